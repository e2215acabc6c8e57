// Checks a text with our solutions around it, and without a picture. check.html grades completion codes with this, and the view finds out
// whether a failure comes from the learner's solutions of earlier exercises.
import { unsupportedIn } from "../view/explain.js";
import { checkOf, fileOf, loadTask, NAMES, PYTHON, PYTHON_MARK, taskOf } from "../tasks/tasks.js";
/** @import { Sandbox } from "./sandbox.js" */

export { framesIn } from "./open-frame.js";
export { Sandbox } from "./sandbox.js";

/** A check usually takes up to four seconds, and one student's code must not hold up the class. */
const MAX_CHECK_MS = 120_000;
/** The values of `RunVerdict` in src/features/parts/homework.rs. */
const [FAILS, PASSES, PASSES_LEGACY_CHECK] = [0, 1, 2];

/**
 * Whether a text passes the check of its task. A whole-file task gets only its first 100 random runs.
 *
 * @param {Sandbox} sandbox
 * @param {string} name
 * @param {string} text
 * @param {boolean} [usesLegacyCheck] see `Check`
 */
export async function passes(sandbox, name, text, usesLegacyCheck = false) {
  const [check, file] = [checkOf(name), fileOf(name, text, { usesLegacyCheck })];
  if ((!usesLegacyCheck || taskOf(name).topic) && unsupportedIn(file)) return false;
  sandbox.load(file);
  const deadline = setTimeout(() => sandbox.stop(), MAX_CHECK_MS);
  const lastUpdate = await sandbox.runJob({ check: { ...check, runs: Math.min(check.runs, 100), isVerdictOnly: true, usesLegacyCheck } });
  clearTimeout(deadline);
  // An update with an id comes from the worker, where a student's code could forge `isUnavailable`.
  if (lastUpdate?.failure?.isUnavailable && !lastUpdate.id) throw new Error(lastUpdate.failure.headline);
  return Boolean(lastUpdate && !lastUpdate.failure);
}

/** The verdict on the text in a completion code. @param {Sandbox} sandbox @param {string} name @param {string} text */
export async function verdictOn(sandbox, name, text) {
  if (!NAMES.includes(name)) return FAILS;
  if (name === "all" && text.startsWith(PYTHON_MARK)) {
    await loadTask(PYTHON);
    // A failure counts only if it repeats.
    const check = () => passes(sandbox, PYTHON, text.slice(PYTHON_MARK.length));
    return (await check()) || (await check()) ? PASSES : FAILS;
  }
  await loadTask(name);
  if (await passes(sandbox, name, text)) return PASSES;
  if (!(await passes(sandbox, name, text, true))) return FAILS;
  // No replay has confirmed the first failure.
  return (await passes(sandbox, name, text)) ? PASSES : PASSES_LEGACY_CHECK;
}
