// The result for a whole-file task that has passed. It has an image to share, with a dot for each run in the colors of the terms.
import { button, copyButton, fill, make, paragraph, title } from "./dom.js";
import { tr } from "../../language/tr.js";
import { withoutCommentText } from "../tasks/raft-file.js";
/** @import { Result } from "./results.js" */
/** @import { Counts, Dialect } from "../types.js" */

const [WIDTH, HEIGHT] = [1_200, 630];
/** We haven't published the package, so npx must not install whatever has its name in the registry. */
const LAB = "npx --no-install --package raft-playground raft-lab";
const TERM_COLORS = ["#56b4e9", "#e69f00", "#009e73", "#cc79a7", "#0072b2"];
const count = (/** @type {unknown} */ number) => (Number(number) || 0).toLocaleString("en");

const summary = (/** @type {Partial<Counts>} */ { elections, starts, commits } = {}) =>
  tr(`${count(elections)} elections, ${count(starts)} crashes, and ${count(commits)} committed entries`);

/** @param {string} survived @param {number} runs @param {Counts | undefined} counts @param {number} lines @param {string} language */
function successPicture(survived, runs, counts, lines, language) {
  const canvas = make("canvas", { width: WIDTH, height: HEIGHT, role: "img", "aria-label": tr(`${survived}: ${summary(counts)}`) });
  const context = canvas.getContext("2d");
  if (!context) return canvas;
  /** @type {(text: string, y: number, font: string, color: string) => void} */
  const drawText = (text, y, font, color) => {
    Object.assign(context, { font: `${font} system-ui, sans-serif`, fillStyle: color });
    context.fillText(text, 72, y, WIDTH - 144);
  };
  context.fillStyle = "#f6f4ef";
  context.fillRect(0, 0, WIDTH, HEIGHT);
  drawText(survived, 130, "600 68px", "#171b24");
  drawText(tr(`${summary(counts)}. No wrong decisions.`), 186, "27px", "#5b616d");
  const COLUMNS = 63;
  for (let run = 0; run < runs; run += 1) {
    context.fillStyle = TERM_COLORS[Math.floor((TERM_COLORS.length * run) / runs)];
    context.beginPath();
    context.arc(79 + 16.8 * Math.floor(run / 16), 246 + 17.4 * (run % 16), WIDTH / COLUMNS / 3, 0, 2 * Math.PI);
    context.fill();
  }
  drawText(tr(`${count(lines)} lines of ${language}, written in Raft Playground`), 574, "600 25px", "#171b24");
  return canvas;
}

/** How to go on with a saved file, in a terminal. @param {string} fileName */
export function nextSteps(fileName) {
  const command = (/** @type {string} */ line) =>
    make(
      "p",
      { className: "code" },
      make("code", {}, line),
      copyButton(tr("Copy"), () => line),
    );
  const inProcesses = fileName.endsWith(".py") && [
    paragraph(tr("It also runs as real processes:")),
    ...[`${LAB} adapter python-raft --save raft.py`, `${LAB} try -- python3 raft.py ${fileName}`].map(command),
  ];
  return make(
    "div",
    { className: "next-step" },
    paragraph(tr("To continue in your own editor, install the npm package of Raft Playground, and run the same tests on the saved file:")),
    command(`${LAB} judge ${fileName} --watch`),
    inProcesses,
    paragraph(tr("Or write Raft in Rust, with the same methods:")),
    command(`${LAB} new my-raft`),
  );
}

/**
 * @param {object} result
 * @param {string} result.survived the headline
 * @param {string} result.fileName
 * @param {number} result.runs
 * @param {Counts | undefined} result.counts
 * @param {string[]} result.remarks
 * @param {string} result.text
 * @param {Dialect} [result.dialect]
 * @param {false | ((student: string) => Promise<string | undefined>)} result.codeFor makes a completion code
 * @returns {Result}
 */
export function successResult({ survived, fileName, runs, counts, remarks, text, dialect, codeFor }) {
  const lines = withoutCommentText(text).match(/^[ \t]*[^\s/].*/gm)?.length ?? 0;
  const picture = successPicture(survived, runs, counts, lines, dialect?.name ?? "JavaScript");
  const save = () => make("a", { href: picture.toDataURL(), download: "my-raft.png" }).click();
  const number = make("input", { autocomplete: "off", size: 10 });
  const code = make("output", { className: "code" });
  const onsubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const completionCode = codeFor && (await codeFor(number.value.trim()));
    fill(
      code,
      completionCode
        ? [make("code", {}, completionCode), copyButton(tr("Copy code"), () => completionCode)]
        : tr("A number has letters from A to Z, digits and - . _ @, but no spaces."),
    );
  };
  const form = make(
    "form",
    { className: "acts", onsubmit },
    make("label", {}, tr("Your student number "), number),
    make("button", {}, tr("Make the code")),
  );
  return {
    kind: "passed",
    summary: [title("★", survived, "safe"), paragraph(tr(`${summary(counts)}, without one wrong decision.`), "reason")],
    detailsName: tr("What next"),
    details: [
      ...remarks.map((remark) => paragraph(remark, "remark")),
      make("div", { className: "success" }, picture, button(tr("Save picture"), save)),
      codeFor && make("details", {}, make("summary", {}, tr("Hand it in as homework")), form, code),
      make("details", {}, make("summary", {}, tr("Continue in a terminal or in Rust")), nextSteps(fileName)),
    ],
  };
}
