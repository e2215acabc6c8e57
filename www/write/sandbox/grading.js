// Runs a student's text again, with our solutions around it: for check.html, and to tell a learner's part from their earlier ones.
import { unsupportedIn } from "../view/explain.js";
import { checkOf, fileOf, loadTask, NAMES, PYTHON, PYTHON_MARK, taskOf } from "../tasks/tasks.js";
/** @import { Sandbox } from "./sandbox.js" */

export { Sandbox } from "./sandbox.js";

/** A check usually takes up to four seconds, and one student's code must not hold up the class. */
const MAX_CHECK_MS = 120_000;
/** As `RunVerdict` in src/features/parts/homework.rs. */
const [FAILS, PASSES, PASSED_EARLIER] = [0, 1, 2];

/**
 * Whether a text passes its check. A summit gets the first 100 runs.
 *
 * @param {Sandbox} sandbox
 * @param {string} name
 * @param {string} text
 * @param {boolean} [isEarlier] see `Check`
 */
export async function passes(sandbox, name, text, isEarlier = false) {
  const [check, file] = [checkOf(name), fileOf(name, text, { isEarlier })];
  if ((!isEarlier || taskOf(name).topic) && unsupportedIn(file)) return false;
  sandbox.load(file);
  const deadline = setTimeout(() => sandbox.stop(), MAX_CHECK_MS);
  const last = await sandbox.do({ check: { ...check, runs: Math.min(check.runs, 100), isBrief: true, isEarlier } });
  clearTimeout(deadline);
  // Only news from the worker has an id.
  if (last?.wrong?.isUnavailable && !last.id) throw new Error(last.wrong.headline);
  return Boolean(last && !last.wrong);
}

/** The verdict on the text in a completion code. @param {Sandbox} sandbox @param {string} name @param {string} text */
export async function verdictOn(sandbox, name, text) {
  if (!NAMES.includes(name)) return FAILS;
  if (name === "all" && text.startsWith(PYTHON_MARK)) {
    await loadTask(PYTHON);
    return (await passes(sandbox, PYTHON, text.slice(PYTHON_MARK.length))) ? PASSES : FAILS;
  }
  await loadTask(name);
  if (await passes(sandbox, name, text)) return PASSES;
  return (await passes(sandbox, name, text, true)) ? PASSED_EARLIER : FAILS;
}
