// The controls in the text of a host page: links and buttons that run statements, or go to a moment (prose.js).
import { forAuthors } from "../element/facade.js";
import { argumentOf, elementsWith, GO, playgroundOf, RUN } from "./prose-markup.js";
import { announce, removeNote, report, reportMistake, rethrowWith } from "./prose-notes.js";
/** @import { RaftPlaygroundMoment } from "../element/raft-playground.js" */
/** @import { Playground } from "./types.js" */

/** @param {ParentNode} node */
const controlsIn = (node) => new Set([...elementsWith(node, RUN), ...elementsWith(node, GO)]);

/** Handles a click anywhere in the page, if it is on a control. @param {MouseEvent} event */
export async function onClick(event) {
  const isPlainClick = !event.defaultPrevented && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey;
  // The path ends with the document and the window, which have no `matches`.
  const control = /** @type {Element[]} */ (event.composedPath()).find((node) => node.matches?.(`[${RUN}], [${GO}]`));
  if (!control || !isPlainClick) return;
  event.preventDefault();
  removeNote(control);
  let playground;
  try {
    playground = playgroundOf(control);
    await checkControl(control, playground);
  } catch (caught) {
    const error = /** @type {Error} */ (caught);
    if (!playground || playground.state) return reportMistake(control, error);
    return report(control, error.message, "The playground could not be loaded.");
  }
  const statements = statementsOf(control).map(({ text }) => text);
  try {
    if (control.hasAttribute(GO)) await playground.seek(/** @type {RaftPlaygroundMoment} */ (argumentOf(control, GO)));
    if (statements.length) announce(control, await playground.run(statements.join("\n")));
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    // The author needs to know which statement it was, but the reader doesn't.
    report(control, `${RUN}, “${statements.join("; ")}”: ${message}`, message.replace(/^line \d+: /, ""));
  }
}

/** A button in a form submits it by default, and Enter in a field presses the first such button. @param {ParentNode} node */
export function preventSubmit(node) {
  for (const control of controlsIn(node)) {
    if (control.localName === "button" && !control.hasAttribute("type")) control.setAttribute("type", "button");
  }
}

/**
 * Checks the controls before the reader uses them, so that the author sees mistakes in the console.
 *
 * @param {ParentNode} node
 * @param {Playground} [only] checks the controls of this playground, instead of those of all that have loaded
 */
export function checkControls(node, only) {
  for (const control of controlsIn(node)) {
    let playground;
    try {
      playground = playgroundOf(control);
    } catch {
      // The playground may be added later. Until then, a click reports that it is missing.
      continue;
    }
    if (only ? playground !== only : !playground.state) continue;
    removeNote(control);
    checkControl(control, playground).catch((error) => playground.state && reportMistake(control, error));
  }
}

/** Rejects if the moment or a statement is invalid. @param {Element} control @param {Playground} playground */
async function checkControl(control, playground) {
  const checks = playground[forAuthors];
  const moment = argumentOf(control, GO);
  if (control.hasAttribute(GO)) await checks.checkMoment(moment).catch(rethrowWith(GO, moment));
  for (const { text, where } of statementsOf(control)) await checks.check(text).catch(rethrowWith(RUN + where, text));
}

/** The statements of a control. If it has several lines, `where` names the line for an error message. @param {Element} control */
function statementsOf(control) {
  const lines = (control.getAttribute(RUN) ?? "").split("\n");
  return lines.flatMap((line, index) => {
    const where = lines.length === 1 ? "" : `, line ${index + 1}`;
    return line
      .split(";")
      .map((part) => ({ text: part.trim(), where }))
      .filter(({ text }) => text);
  });
}
