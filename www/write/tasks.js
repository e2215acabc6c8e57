// What a learner can work on: an exercise by its number, or all of Raft. Each knows its file, and how it is checked.
import { ALL_FAULTS, EXERCISES } from "./exercises.js";
import { EMPTY, joined, pieces } from "./raft.js";

export const WHOLE = "all";
/** As in the setting `write`. */
export const NAMES = [...EXERCISES.map((_, at) => String(at + 1)), WHOLE];

/** The check of homework usually takes up to four seconds. */
const LONGEST_CHECK_MS = 120_000;

const REAL_THING = {
  title: "All of Raft",
  why: "Now it is all yours: an empty file, and every fault that the world has. Servers crash and pause, messages are lost, late and doubled, disks are slow, and clocks drift.",
  task: "Write Figure 2. Begin with elections: the result tells you what is missing next. Your Raft has to survive 1,000 runs.",
  start: EMPTY,
  mistakes: [],
};

/** Its texts, as in exercises.js. */
export const taskOf = (name) => (name === WHOLE ? REAL_THING : EXERCISES[name - 1]);

/**
 * The file for a task, in pieces. `text` is the learner's part, and `earlier` has the parts of other exercises that they have
 * solved, if any.
 */
export function fileOf(name, text, earlier = () => undefined) {
  if (name === WHOLE) return [{ text, isOpen: true }];
  const own = (exercise) => (exercise < name ? earlier(String(exercise)) : undefined);
  const part = (exercise) => (String(exercise) === name ? text : (own(exercise) ?? EXERCISES[exercise - 1].solution));
  return pieces(part).map((piece) => ({ ...piece, isOpen: String(piece.exercise) === name, isOwn: own(piece.exercise) !== undefined }));
}

/** The job for runner.js. In an exercise, a mistake that does no harm counts, too, because Figure 2 names it. */
export const checkOf = (name) =>
  name === WHOLE ? { faults: ALL_FAULTS, runs: 1_000, seconds: 10, isStrict: false } : { faults: taskOf(name).faults, runs: 60, seconds: 5, isStrict: true };

/** For homework: whether a part passes its check, with our solutions around it. All of Raft gets the first 100 runs. */
export async function passes(sandbox, name, text) {
  const check = checkOf(name);
  sandbox.load(joined(fileOf(name, text)));
  // One student's code must not hold up the class.
  const deadline = setTimeout(() => sandbox.stop(), LONGEST_CHECK_MS);
  const last = await sandbox.do({ check: { ...check, runs: Math.min(check.runs, 100), isBrief: true } });
  clearTimeout(deadline);
  // Only news from the worker has an id.
  if (last?.wrong?.isUnavailable && !last.id) throw new Error(last.wrong.headline);
  return Boolean(last && !last.wrong);
}
