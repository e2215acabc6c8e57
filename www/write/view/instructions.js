// The texts around the code of a task: what to do, the rule, the names that are needed, why it matters, and the hint.
import { factList, make, paragraph, richText, sentences } from "./dom.js";
import { solutionOf } from "./results.js";
import { tr } from "../../language/tr.js";
/** @import { Child } from "./dom.js" */
/** @import { Exercise, Task } from "../types.js" */

/** @param {Exercise} exercise */
export const instructionOf = ({ task }) =>
  make(
    "p",
    { className: "instruction" },
    task.split("**").flatMap((part, index) => (index % 2 ? make("b", {}, richText(part)) : richText(part))),
  );

/** @param {Exercise} exercise */
export const quotationOf = ({ source, figure: { original, translation } }) =>
  make(
    "blockquote",
    {},
    make("cite", {}, tr(`The rule, from ${source}`)),
    " ",
    translation ? [translation, make("small", { lang: "en" }, original)] : original,
  );

/** @param {Exercise} exercise */
export const needsOf = ({ needs }) => make("div", { className: "needs" }, make("h3", {}, tr("Names that you need")), factList(needs));

/** @param {Task} task */
export const whyOf = ({ why }) => [make("h3", {}, tr("Why it matters")), paragraph(why, "why-it-matters")];

/** A result takes the place of the other texts, so the hint repeats them. @type {(exercise: Exercise, hasSolution: boolean, lesson: Child) => Child} */
export const hintOf = (exercise, hasSolution, lesson) =>
  make(
    "div",
    { className: "hint", tabIndex: 0, role: "group", "aria-label": tr("Hint") },
    paragraph(exercise.hint),
    hasSolution && make("details", {}, make("summary", {}, tr("Show our solution")), solutionOf(exercise)),
    needsOf(exercise),
    whyOf(exercise),
    lesson,
  );

/** Says why code from elsewhere hasn't run. @param {string} name the task @param {{ isLinked: boolean, isFromFile: boolean }} origin */
export const foreignCodeNote = (name, { isLinked, isFromFile }) => [
  make("h3", {}, isFromFile ? tr("Some of this code came from a file") : tr("This code came with a link")),
  paragraph(
    sentences([
      tr("It runs only if you choose Run, in a sandbox without any access to this page or the network."),
      isLinked ? tr("Your own code stays as it is.") : "",
    ]),
  ),
  isLinked && make("a", { href: `?write=${name}` }, tr("Go to your own code")),
];

/** The keys of the editor. Screen readers hear the two that matter most when they enter it. */
export const keysOf = () =>
  make(
    "div",
    { className: "keys-of-editor" },
    make("p", { id: "keys" }, tr("Ctrl+Enter to run. Esc, then Tab to leave.")),
    make("p", {}, tr("Ctrl+Space to complete a name. Ctrl+F to search.")),
  );
