// The whole-file task of the store: a key–value store on top of a complete Raft.
import { ALL_OF_RAFT } from "./all-of-raft.js";
import { ALL_FAULTS } from "./exercises.js";
import { comment } from "./raft-file.js";
import { tr } from "../../language/tr.js";
import { chartOf } from "../view/client-chart.js";
import { EXERCISES } from "./advanced-exercises.js";
import { OPERATE, OUR_RAFT, PEEK } from "./advanced-files.js";
/** @import { FailureKind, Reason } from "../kinds.js" */
/** @import { Mistake, Task, Failure } from "../types.js" */

const HEAD = `// ── ${tr("The store")} ──\n`;
const OWN_HEAD = `\n// ── ${tr("Your Raft")} ──\n`;

/** The code that the store adds to a Raft, by the name that each piece declares. */
const ADDITIONS = {
  lastApplied: "let lastApplied = 0;",
  lastIncludedIndex: "let lastIncludedIndex = 0;",
  values: "let values = {};",
  operate: `\n${OPERATE}`,
  peek: `\n${PEEK}`,
  onStart: `\n${comment(tr("The server starts, and has read the variables in onDisk."))}\nfunction onStart() {\n}`,
  onLogFull: `\n${comment(tr("The log has 6 entries that are applied."))}\nfunction onLogFull() {\n}`,
  InstallSnapshot: `\n${comment(tr('A leader sends "InstallSnapshot" with these fields. Return { term }.'))}\nfunction InstallSnapshot({ term, leaderId, lastIncludedIndex, lastIncludedTerm, data }) {\n}`,
  onInstalled: `\n${comment(tr("`peer` has replied to the InstallSnapshot `args`."))}\nfunction onInstalled(peer, args, reply) {\n}`,
  // `onRead` is commented out, because an empty function would leave every read without an answer.
  onRead: `\n${comment(tr('Optional: if you write this, it gets each "get" in place of onCommand.'))}\n// function onRead(command, answer) {\n// }`,
};

/** @type {NonNullable<Task["startWith"]>} */
const startWith = (raft, has) =>
  [HEAD, ...Object.entries(ADDITIONS).flatMap(([name, text]) => (has(name) ? [] : text)), OWN_HEAD, raft].join("\n");

/**
 * Reuses the mistakes of an exercise that have one of these kinds or reasons. Their replies must not mention its given code.
 *
 * @param {number} exercise
 * @param {(FailureKind | Reason)[]} wanted
 */
const mistakesOf = (exercise, wanted) =>
  EXERCISES[exercise].mistakes.filter(({ kinds, reason }) =>
    wanted.some((word) => word === reason || kinds?.some((kind) => kind === word)),
  );

/** The source line that has accessed a missing entry or set an invalid length, or "". @param {Failure} failure @param {string} code */
const lineOfBadAccess = ({ headline, lines = [] }, code) =>
  (/undefined|array length/.test(headline) && code.split("\n")[lines[0] - 1]?.replace(/\/\/.*/, "")) || "";

/** The fields of a request that come from the sender's log. */
const LOG_FIELDS = ["prevLogIndex", "prevLogTerm", "lastLogIndex", "lastLogTerm"];

const OFFSET_HINT = tr(
  "This server has a snapshot, so entry `index` is at `log[index - lastIncludedIndex]`, and earlier ones are gone. Does every use of `log` allow for that?",
);

/** @type {Mistake[]} */
const MISTAKES = [
  {
    kinds: ["NotApplied"],
    reply: tr("Whenever `commitIndex` rises, on the leader and on the followers, execute the entries up to it, and raise `lastApplied`."),
  },
  {
    kinds: ["NoAnswer"],
    reason: "Ever",
    reply: tr("Keep the `answer` that `onCommand` gets, and call it with the result when that command's entry is applied."),
  },
  {
    kinds: ["AppliedTwice"],
    reason: "AfterSnapshot",
    reply: tr("This server got its state from a snapshot. Snapshots must also include the table of clients."),
  },
  {
    kinds: ["WrongState", "Skipped"],
    when: (_, { reason }) => reason === "Ahead" || reason === "Loaded",
    reply: tr(
      "The values, the table of clients and `lastApplied` must be from the same moment. Is the snapshot a copy of both the values and the table? If not, later commands change it.",
    ),
  },
  {
    kinds: ["WrongState"],
    when: ({ name, after }, _, code) =>
      name === "start" && Number(after.lastIncludedIndex) < Number(after.lastApplied) && /onDisk[^;\]]*lastApplied/.test(code),
    reply: tr("`lastApplied` has survived the crash, so the values and the table of clients must survive it, too."),
  },
  {
    kinds: ["WrongState"],
    when: ({ name, after }) => name === "start" && 0 < Number(after.lastIncludedIndex),
    reply: tr("Is the snapshot in `onDisk`? Both `onLogFull` and `InstallSnapshot` must save it there, and `onStart` must load it."),
  },
  {
    kinds: ["RolledBack", "WrongState"],
    when: ({ name, args, before }) => name === "InstallSnapshot" && args.leaderCommit < Number(before.lastApplied),
    reply: tr(
      "This snapshot is late: the server has applied later entries already. Ignore one that ends at or before `lastApplied`. If you compare it with `commitIndex`, `onStart` must restore that.",
    ),
  },
  ...mistakesOf(17, ["Older", "Set", "NoResult", "Repeat"]),
  ...mistakesOf(19, ["Minority", "ReadBeforeCommit", "ReadBeforeApply"]),
  {
    kinds: ["Unconfirmed"],
    when: ({ name }, _, code) => /onRead|onCommand/.test(name) && /\.now\(/.test(code),
    reply: tr(
      "Does your code rely on a lease? A lease must start when the heartbeat is sent, and no follower may vote until it ends (thesis 6.4.1). Figure 2 lets them vote at any time, so ask a majority after the read has arrived.",
    ),
  },
  {
    kinds: ["Unconfirmed"],
    reply: tr(
      "A heartbeat from before the read proves nothing about now. A majority must answer a round that begins after the read has arrived.",
    ),
  },
  {
    kinds: ["AppliedTwice"],
    reply: tr("Keep each client's latest serial number and its result, and look at them when you apply an entry (exercise 17)."),
  },
  {
    kinds: ["Uncommitted", "WrongAnswer"],
    reason: "SameClient",
    reply: tr("This call applied a different request from the same client. Before you answer, compare the `serial`, too."),
  },
  {
    kinds: ["Uncommitted", "WrongAnswer"],
    reason: "Replaced",
    reply: tr(
      "Another leader replaced this request's entry. Before you answer, check that the applied entry belongs to the request (exercise 18).",
    ),
  },
  {
    kinds: ["Thrown"],
    when: ({ name, before }, failure, code) =>
      name !== "AppendEntries" &&
      Object.values(before.nextIndex ?? {}).some((next) => next <= Number(before.lastIncludedIndex)) &&
      /[[(](prev|next)[^;,]*[\])]\.term/.test(lineOfBadAccess(failure, code)),
    reply: tr("A follower needs entries that the leader's snapshot has replaced. Send it the snapshot instead (exercise 15)."),
  },
  {
    kinds: ["Behind"],
    reason: "InSnapshot",
    reply: tr(
      "Has this follower's snapshot replaced that entry? If so, the entry is committed and matches the leader's. Accept the message and skip the entries in the snapshot.",
    ),
  },
  {
    kinds: ["Misplaced"],
    reason: "Overlap",
    reply: tr(
      "This message begins inside the follower's snapshot. Skip the entries that the snapshot has, so that the others keep their indexes.",
    ),
  },
  {
    kinds: ["Thrown"],
    when: ({ before }, failure, code) =>
      0 < Number(before.lastIncludedIndex) &&
      /\blog\[(?!0\]|log\.length|[^\]]*lastIncludedIndex)|\blog\.length = /.test(lineOfBadAccess(failure, code)),
    reply: OFFSET_HINT,
  },
  {
    kinds: ["Misuse", "Misplaced", "EarlyEntries", "LateEntries"],
    when: ({ before }, { kind, field = "" }) => 0 < Number(before.lastIncludedIndex) && (kind !== "Misuse" || LOG_FIELDS.includes(field)),
    reply: OFFSET_HINT,
  },
];

/** @type {Task} */
export const STORE = {
  why: tr("Raft replicates a log, but clients want answers. Build a key–value store on top of the log, one stage at a time."),
  start: startWith(OUR_RAFT, () => false),
  startWith,
  fileName: "my_store.js",
  mistakes: [...MISTAKES, ...ALL_OF_RAFT.mistakes],
  check: { faults: ALL_FAULTS, runs: 200, seconds: 6, isStrict: false },
  topic: "store",
  chart: chartOf,
};
