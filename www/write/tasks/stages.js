// The stages of the two whole-file tasks, with their instructions and their tests. A test plays scenes, which judge/judge.js and
// judge/scenes define. A scene belongs to the first stage whose instruction is enough to pass it.
import { tr } from "../../language/tr.js";
/** @import { SceneName } from "../types.js" */

/**
 * @typedef {object} Test
 * @property {string} name
 * @property {SceneName[]} [scenes]
 * @property {number} [seed] makes the test a single random run with this seed
 * @property {boolean} [isExtra] whether it runs only when the learner clicks it
 *
 * @typedef {object} Stage
 * @property {string} name
 * @property {string} instruction
 * @property {Test[]} tests
 * @property {boolean} [hasUnlimitedLog] see `Check`
 */

/** @type {(name: string, ...scenes: SceneName[]) => Test} */
const test = (name, ...scenes) => ({ name, scenes });
const scenesIn = (/** @type {Stage[]} */ stages) => stages.flatMap(({ tests }) => tests.flatMap(({ scenes = [] }) => scenes));

/** What a link calls a test. It is a stored format. @param {Test} test */
export const idOf = ({ scenes, seed }) => (seed ? `seed-${seed}` : scenes && [scenes[0], scenes.at(-1)].join("-"));

/** @type {Test} */
export const RANDOM = { name: tr("Random runs") };
/** @type {Test} */
export const NEW_SEEDS = { name: tr("Try new seeds"), isExtra: true };

/** @type {(...tests: Test[]) => Stage} */
const lastStage = (...tests) => ({
  name: tr("Any faults"),
  instruction: tr(
    "Now the faults are random, and in every third run an adversary chooses them. These runs have the same seeds each time. You can also try new seeds until you stop them. A seed that fails joins the list, so that you can run it again after a change.",
  ),
  tests: [...tests, RANDOM, NEW_SEEDS],
});

/** @type {Stage[]} */
export const RAFT_STAGES = [
  {
    name: tr("No faults"),
    instruction: tr(
      "Implement Figure 2. Begin with elections and heartbeats. Then have the leader append each command, send it to its followers, and commit it. The result says what is missing next.",
    ),
    tests: [test(tr("Elect a leader and commit"), "noFaults"), test(tr("Commit a single request"), "singleRequest")],
  },
  {
    name: tr("Simple faults"),
    instruction: tr(
      "Elections can fail, and followers can fall behind. A majority must be enough to commit, and the leader must find the place where a follower's log agrees with its own.",
    ),
    tests: [
      test(tr("Messages are slow"), "slowMessages"),
      test(tr("All servers are cut off"), "allServersIsolated"),
      test(tr("Two servers are down"), "twoServersDown"),
      test(tr("A follower misses an election"), "followerMissesElection"),
    ],
  },
  lastStage(),
];

/** @type {Stage[]} */
const BEFORE_SNAPSHOTS = [
  {
    name: tr("Apply"),
    instruction: tr(
      "Whenever `commitIndex` rises, on the leader and on the followers, apply the new entries in order: raise `lastApplied`, and call `operate` with the entry's `command`, if it has one.",
    ),
    tests: [test(tr("Every server applies the log"), "everyServerApplies"), test(tr("A follower restarts"), "followerAppliesAfterRestart")],
  },
  {
    name: tr("Answer"),
    instruction: tr(
      "`onCommand` gets `{ client, serial, type, key, value }`, and now a second parameter, `answer`. Keep it, and call `answer(result)` when that command's entry is applied. If another leader has put its own entry at that index, say nothing: the client asks again.",
    ),
    tests: [test(tr("Add, set and get"), "addSetAndGet"), test(tr("Another entry takes the index"), "waitingEntriesReplaced")],
  },
  {
    name: tr("Repeats"),
    instruction: tr(
      "A client repeats a command, with the same `serial`, until it has an answer. So the log can have it twice, even after that client's next command. Execute it only once, on every server. A client's serials increase, and it waits only for its latest command, so keep that result to answer repeats.",
    ),
    tests: [
      test(tr("An answer is lost"), "lostAnswer"),
      test(tr("A client asks the next leader"), "retryAtNewLeader"),
      test(tr("A set is repeated"), "repeatedSet", "repeatedFirstSet"),
      test(tr("An old request arrives late"), "lateRequest", "lateRequestTakesIndex"),
      test(tr("A deposed leader leads again"), "deposedLeaderLeadsAgain"),
    ],
  },
];

/** @type {Stage[]} */
export const STORE_STAGES = [
  ...BEFORE_SNAPSHOTS.map((stage) => ({ ...stage, hasUnlimitedLog: true })),
  {
    name: tr("Snapshot"),
    instruction: tr(
      "Now a log has room for 6 applied entries. In `onLogFull`, replace them with a snapshot: a copy of the values and of the table of clients. `log[0]` then has the term of entry `lastIncludedIndex`, so each use of `log` needs that offset; indexes in messages don't change. Put that variable and the snapshot in `onDisk`, and restore the state, `lastApplied` and `commitIndex` in `onStart`. For now, send nothing to a follower that needs a deleted entry.",
    ),
    tests: [
      test(tr("The log is full"), "logFillsUp"),
      test(tr("Some entries aren't committed"), "fullLogWithUncommittedEntries"),
      test(tr("A repeat after a restart"), "retryAfterSnapshot"),
    ],
  },
  {
    name: tr("Install"),
    instruction: tr(
      'A follower that needs a deleted entry gets the snapshot: send it `"InstallSnapshot"`, with the snapshot as `data`. Follow Figure 13 in `InstallSnapshot`, and handle the reply in `onInstalled`. Both messages can arrive late or twice.',
    ),
    tests: [
      test(tr("A follower needs a snapshot"), "followerMissesSnapshot", "followerLacksLastEntry", "allRestartAfterSnapshot"),
      test(
        tr("A snapshot or a reply is late"),
        "snapshotFromEarlierTerm",
        "lateSnapshotReply",
        "snapshotFromDeposedLeader",
        "oldSnapshotsAfterCatchUp",
        "snapshotBehindStateMachine",
      ),
      test(tr("A late snapshot after a restart"), "oldSnapshotAfterRestart"),
      test(tr("A repeat is in the snapshot"), "retryOnlyInSnapshot"),
      test(tr("A candidate gets a snapshot"), "candidateGetsSnapshot"),
      test(tr("A log goes past the snapshot"), "snapshotOfKnownEntries", "longerLogThanSnapshot"),
      test(tr("Old entries arrive again"), "lateEntriesAfterSnapshot", "resentEntriesInSnapshot"),
      test(tr("Stages 2 and 3 with full logs"), ...scenesIn(BEFORE_SNAPSHOTS.slice(1))),
    ],
  },
  {
    name: tr("Reads"),
    instruction: tr(
      "Reads come to `onCommand`, and it is correct to put them in the log. To answer them without an entry, write `onRead(command, answer)`. The leader must then make sure that it still leads, and that it has applied everything that is committed (exercise 19). It may add fields to messages, and entries without a command.",
    ),
    tests: [
      test(tr("A leader is cut off"), "readAtIsolatedLeader", "readWithOneFollower", "readWithDuplicateReplies"),
      test(tr("A leader is frozen"), "readAtPausedLeader", "readAfterOldReplies"),
      test(tr("A read follows another one"), "readDuringEarlierRound"),
      test(tr("Followers vote right away"), "readAfterFollowersVote"),
      test(tr("A new leader gets a read"), "readAtNewLeader", "onlyReadAfterElection"),
      test(tr("A read waits for a later term"), "readWaitsForLaterTerm"),
      test(tr("Two servers are down"), "readWithTwoServersDown"),
    ],
  },
  lastStage(test(tr("Elections and replication"), ...scenesIn(RAFT_STAGES))),
];
