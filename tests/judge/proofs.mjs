// Checks that what a hint claims has really happened in the run. judging.mjs applies this to every typical mistake and every mutant.
import assert from "node:assert/strict";

const lastNew = ({ prevLogIndex, entries }) => prevLogIndex + entries.length;
const hasSnapshot = ({ before, after }) => 0 < (after ?? before)?.lastIncludedIndex;
const losesEntry = ({ before, after }) => after && before?.log.some((term, index) => after.log[index] !== term);
const isRepeat = ({ command }, at, calls) => command && calls.slice(0, at).some((call) => call.command === command);
const isOfEarlierTerm = ({ reply, args, before }) => reply && args.term < before.currentTerm;

/** The words of a hint, and a call that proves them: on the server that is blamed, or on `any`. */
const PROOFS = [
  [/put its own entry|replaced this request's entry|entry has taken this index/, losesEntry],
  [
    /leads again/,
    ({ before, after }, at, calls) => after?.state === "leader" && before?.state !== "leader" && calls.slice(0, at).some(losesEntry),
  ],
  [/got its state from a snapshot/, (call) => /^(start|InstallSnapshot)$/.test(call.name) && hasSnapshot(call)],
  [/This server has a snapshot|After a snapshot|a copy of both/, hasSnapshot],
  [/Is the snapshot in `onDisk`/, ({ name }, at) => name === "start" && 0 < at],
  [/has survived the crash/, ({ name, after }) => name === "start" && 0 < after?.lastApplied],
  [/snapshot is late/, ({ name, args, before }) => name === "InstallSnapshot" && args.leaderCommit < before.lastApplied],
  [
    /begins inside the follower's snapshot/,
    ({ name, args, before }) => name === "AppendEntries" && args.prevLogIndex < before.lastIncludedIndex,
  ],
  [
    /follower's snapshot replaced/,
    ({ args, result, before }) => result?.success === false && args.prevLogIndex < before.lastIncludedIndex,
    "any",
  ],
  [/taken a newer snapshot/, ({ name, args, before }) => name === "onInstalled" && args.leaderCommit < before.lastIncludedIndex],
  [/state machine has changed since/, ({ after }) => after?.lastIncludedIndex < after?.lastApplied],
  [/first attempt|was executed before|never got the first answer|A repeated "set"/, isRepeat, "any"],
  [/A heartbeat from before the read|rely on a lease/, ({ command }) => command?.type === "get"],
  [/a request (of|from) an earlier|belongs to an earlier election/, isOfEarlierTerm],
  [/was overtaken/, ({ name, args, before }) => name === "AppendEntries" && lastNew(args) < before.log.length],
  [/log may have grown/, ({ name, args, before }) => name === "onAppended" && lastNew(args) < before.log.length],
  [/keeps saying no|refusal is late/, ({ reply }) => reply?.success === false],
  [/Figure 8/, ({ before, after }) => before?.commitIndex < after?.commitIndex && after.log[after.commitIndex - 1] < after.currentTerm],
];

/** @param calls those of the run that went wrong */
export function assertProven(reply, { call }, calls) {
  for (const [pattern, proves, where] of PROOFS) {
    const relevant = calls.filter(({ server }) => where || !call || server === call.server);
    assert.ok(!pattern.test(reply) || relevant.some(proves), `The run doesn't prove “${reply}”`);
  }
}
