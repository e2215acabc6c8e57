// What a learner can work on: an exercise by its number, or all of Raft. Each knows its file, and how it is checked.
import { ALL_FAULTS, EXERCISES } from "./exercises.js";
import { EMPTY, pieces } from "./raft.js";
/** @import { Check, Exercise, Mistake, Piece, Task } from "./types.js" */

export const WHOLE = "all";
/** As in the setting `write`. */
export const NAMES = [...EXERCISES.map((_, at) => String(at + 1)), WHOLE];

/** @type {Mistake[]} Only what a run shows whatever the code looks like. */
const MISTAKES = [
  {
    sign: /CommittedWithoutMajority/,
    when: ({ heard, after }) => heard.some(({ args, reply }) => reply.success && args.term < after.currentTerm),
    reply:
      "In this term, the leader has got a yes to a request of an earlier one. Its log has changed since, so that yes confirms nothing. Compare `args.term` with `currentTerm`.",
  },
  {
    sign: /Thrown|Misuse/,
    when: ({ heard, before }) =>
      heard.some(({ args }) => args.term < before.currentTerm && before.log.length < args.prevLogIndex + args.entries?.length) &&
      Object.values(before.nextIndex ?? {}).some((next) => before.log.length + 1 < next),
    reply:
      "`nextIndex` is beyond the log, after a reply to a request of an earlier term. The log was longer then. Compare `args.term` with `currentTerm`.",
  },
  {
    sign: /LedWithoutMajority/,
    when: ({ heard, after }) => heard.some(({ args, reply }) => reply.voteGranted && args.term < after.currentTerm),
    reply:
      "In this election, the candidate has got a yes that answers its request in an earlier term. Compare `args.term` with `currentTerm`.",
  },
  {
    sign: /LedWithoutMajority/,
    when: ({ heard }) =>
      heard.some(
        ({ peer, reply }, at) => reply.voteGranted && heard.slice(0, at).some((other) => other.peer === peer && other.reply.voteGranted),
      ),
    reply: "The network has delivered one server's yes twice in this election. Count the voters, not the replies.",
  },
  {
    sign: /CommittedOldTerm/,
    reply: "You have found the most famous trap in Raft, Figure 8 of the paper. Count only for entries of `currentTerm`.",
  },
  {
    sign: /Thrown/,
    when: (_, { headline }) => /\.\w+ is not a function/.test(headline),
    reply: "Messages and the disk carry only data. An instance of a class comes back from them as a plain object, without its methods.",
  },
  {
    sign: /Storm/,
    reply:
      "If each reply leads to a new request, every heartbeat and every duplicate starts one more chain of them. Send again only if the reply has moved `nextIndex`.",
  },
];

/** @type {Task} */
const REAL_THING = {
  title: "All of Raft",
  task: "Write Figure 2, and let it survive 1,000 runs with crashes, lost messages and an adversary. Begin with elections: the result says what is missing next.",
  start: EMPTY,
  mistakes: MISTAKES,
};

/** @type {(name: string) => Exercise | undefined} */
export const exerciseOf = (name) => EXERCISES[Number(name) - 1];

/** @type {(name: string) => Task} */
export const taskOf = (name) => exerciseOf(name) ?? REAL_THING;

/**
 * The file for a task.
 *
 * @param {string} name
 * @param {string} text the learner's part
 * @param {object} [how]
 * @param {(name: string) => string | undefined} [how.solved] the learner's parts of earlier exercises
 * @param {boolean} [how.isEarlier] see `Check`
 * @returns {Piece[]}
 */
export function fileOf(name, text, { solved, isEarlier } = {}) {
  if (name === WHOLE) return [{ text, isOpen: true, isOwn: true }];
  return pieces((exercise) => {
    if (String(exercise) === name) return { text, isOpen: true, isOwn: true };
    const own = exercise < Number(name) ? solved?.(String(exercise)) : undefined;
    if (own !== undefined) return { text: own, isOwn: true };
    const { solution } = EXERCISES[exercise - 1];
    const change = isEarlier ? undefined : exerciseOf(name)?.around?.[exercise];
    return { text: change ? solution.replace(...change) : solution };
  });
}

/** @param {string} name @returns {Check} */
export function checkOf(name) {
  const faults = exerciseOf(name)?.faults;
  return faults ? { faults, runs: 60, seconds: 5, isStrict: true } : { faults: ALL_FAULTS, runs: 1_000, seconds: 10, isStrict: false };
}
