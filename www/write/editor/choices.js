// Lets a learner on a phone tap lines instead of typing them. It offers the lines of the solution, mixed with wrong ones.
import { button, fill, make } from "../view/dom.js";
import { tr } from "../../language/tr.js";
/** @import { Exercise } from "../types.js" */

const linesOf = (/** @type {string} */ text) =>
  text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);

/** Indents lines by their brackets, and joins them. @param {string[]} lines @param {number} depth */
function indented(lines, depth) {
  return lines
    .map((line) => {
      depth -= Number(/^[})]/.test(line));
      const text = "  ".repeat(Math.max(depth, 0)) + line;
      depth += Number(/[{(]$/.test(line));
      return text;
    })
    .join("\n");
}

/**
 * @param {Exercise} exercise
 * @param {() => string} text reads the learner's part
 * @param {(text: string) => void} set replaces it
 */
export function choicesOf({ solution, start, mistakes }, text, set) {
  const wrongTexts = mistakes.map(({ change }) => solution.replace(...change));
  // The lines are sorted, so that their order doesn't reveal the solution.
  const all = [...new Set([solution, ...wrongTexts].flatMap(linesOf))].sort();
  const chosen = () => (text() === start ? [] : linesOf(text()));
  const put = (/** @type {string[]} */ lines) => set(lines.length ? indented(lines, Number(solution.startsWith(" "))) : start);
  return fill(
    make("div", { className: "choices", role: "group", "aria-label": tr("Lines to choose from") }),
    make(
      "div",
      {},
      make("p", {}, tr("Tap the lines you need, in order.")),
      button(tr("Remove the last line"), () => put(chosen().slice(0, -1)), { className: "undo" }),
    ),
    all.map((line) => button(make("code", {}, line), () => put([...chosen(), line]))),
  );
}
