// The points of a student's own codes.
import { asPastLesson, loadChecker } from "./checker.js";
import { counted } from "./homework-view.js";
/** @import { CheckedCodes } from "./types.js" */

/** The verdict of the sandbox on a solution for Write Raft. A student only gets a code for one that has passed. */
const PASSES = 1;

/**
 * The total that check.html has for these codes, such as “4 of 6 points”.
 *
 * @param {string[]} codes
 * @param {string[]} ownScenarios the texts of the lecturer's own scenarios
 * @param {string} link that of the homework, to count all its lessons; or empty
 */
export async function pointsOf(codes, ownScenarios, link) {
  const [{ check_codes }, pastLessons] = await loadChecker();
  const table = new TextEncoder().encode(codes.join("+"));
  const verdicts = new Uint8Array(codes.length).fill(PASSES);
  const texts = pastLessons + ownScenarios.map(asPastLesson).join("");
  /** @type {CheckedCodes} */
  const checked = JSON.parse(await check_codes(table, texts, verdicts, ",", link, () => {}));
  const [[total], most] = checked[6];
  return `${total} of ${counted(most, "point")}`;
}
