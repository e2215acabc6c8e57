// The content of a result: one headline and one reason, and the details for the tab below the code.
import { highlightLines } from "../editor/colors.js";
import { factList, make, paragraph, title } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { GoTo, Child } from "./dom.js" */
/** @import { Explanation } from "./explain.js" */
/** @import { Exercise } from "../types.js" */

/**
 * @typedef {object} Result
 * @property {"failed" | "passed" | "other"} kind
 * @property {Child[]} summary what stands above the picture
 * @property {Child[]} [details]
 * @property {string} [detailsName] the name of their tab
 */

/**
 * The result for a wrong decision or an error. Its reason is the most specific sentence that the explanation has.
 *
 * @param {Explanation} explanation
 * @param {string} context says what was run
 * @param {GoTo} goTo
 * @returns {Result}
 */
export function failureResult({ headline, detail, reply, pitfall, lead, where, callLabel, facts }, context, goTo) {
  const [reason, ...others] = [reply, pitfall, detail, lead].filter(Boolean);
  const hasCall = 0 < facts.length;
  return {
    kind: "failed",
    summary: [title("✕", headline, "broken", goTo), paragraph(reason, "reason", goTo)],
    detailsName: hasCall ? tr("The failed call") : undefined,
    details: [
      paragraph(context, "before"),
      hasCall && make("div", { className: "call" }, paragraph(callLabel, "where", goTo), factList(facts)),
      ...[where, ...others].map((sentence) => paragraph(sentence, "", goTo)),
    ],
  };
}

/** @param {Exercise} exercise */
export const solutionOf = ({ solution }) => make("div", { className: "solution" }, highlightLines(solution));

export const passedHeadline = (/** @type {number} */ runs) => tr(`Your servers followed Raft in all ${runs} runs`);

/** @type {(exercise: Exercise, runs: number, remarks: string[]) => Result} */
export const passedResult = (exercise, runs, [remark, ...otherRemarks]) => ({
  kind: "passed",
  summary: [
    title("✓", passedHeadline(runs), "safe"),
    paragraph(remark ?? tr("The cluster is running your code now. Click a server to see its variables, or to crash it."), "reason"),
  ],
  detailsName: tr("Our solution"),
  details: [...otherRemarks.map((other) => paragraph(other, "remark")), solutionOf(exercise)],
});
