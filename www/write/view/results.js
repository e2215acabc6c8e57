// What the tab Result shows after a run.
import { colored } from "../editor/colors.js";
import { factList, make, paragraph, title } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { GoTo, Part } from "./dom.js" */
/** @import { Explanation } from "./explain.js" */
/** @import { Exercise } from "../types.js" */

/**
 * A wrong decision or an error.
 *
 * @param {Explanation} told
 * @param {string} before says which code it is about
 * @param {GoTo} goTo
 */
export function wrongResult({ headline, detail, reply, aside, where, inCall, facts, folds }, before, goTo) {
  const cause = [paragraph(reply, "reply"), paragraph(aside, "remark", goTo), paragraph(detail, "", goTo), paragraph(where, "where", goTo)];
  const call = [0 < facts.length && make("div", { className: "call" }, paragraph(inCall, "where", goTo), factList(facts))];
  const [shown, folded] = folds === "all" ? [[], [...cause, ...call]] : folds ? [cause, call] : [[...cause, ...call], []];
  return [
    paragraph(before, "before"),
    // The learner has made no mistake yet.
    title("✕", headline, folds === "all" ? "opening" : "broken", goTo),
    ...shown,
    folded.some(Boolean) && make("details", { className: "unfold" }, make("summary", {}, tr("Details")), folded),
  ];
}

/** @param {Exercise} exercise @param {string} words */
export const solutionOf = ({ solution }, words) =>
  make("details", {}, make("summary", {}, words), make("div", { className: "solution" }, colored(solution)));

export const followed = (/** @type {number} */ runs) => tr(`Your servers followed Raft in all ${runs} runs`);

/** @type {(exercise: Exercise, runs: number, remarks: string[], next: Part) => Part[]} */
export const passedResult = (exercise, runs, remarks, next) => [
  title("✓", followed(runs), "safe"),
  ...remarks.map((remark) => paragraph(remark, "remark")),
  paragraph(tr("The cluster is running your code. Click a server to see its variables or to crash it, or cut the network.")),
  next,
  solutionOf(exercise, tr("Compare with our solution")),
];
