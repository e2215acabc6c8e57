// The scenes about snapshots (§7, Figure 13).
import { tr } from "../../../language/tr.js";
import { MAX_APPLIED } from "../beyond/snapshot-rules.js";
/** @import { Director } from "../beyond/director.js" */
/** @import { Scene, Steps } from "../beyond/types.js" */

/** @type {(director: Director, server: string) => number} */
const snapshotOf = (director, server) => director.stateOf(server)?.lastIncludedIndex ?? 0;

/** Commits entries until the leader takes its next snapshot. @param {Director} director @param {string} leader @returns {Steps} */
function* nextSnapshot(director, leader) {
  const old = snapshotOf(director, leader);
  for (let remaining = MAX_APPLIED; remaining && snapshotOf(director, leader) === old; remaining -= 1)
    yield* director.fill(leader, director.lastIndex(leader) + 1);
}

/**
 * Elects a server and reads from it, which reveals the values in its state machine.
 *
 * @param {Director} director
 * @param {string} server
 * @param {string[]} voters
 * @returns {Steps}
 */
function* readFrom(director, server, voters) {
  yield* director.do("intercept off");
  yield* director.elect(server, voters);
  yield* director.call(4, server, "get x");
}

/**
 * Holds a few of the leader's snapshots on their way to a follower that has missed the entries.
 *
 * @param {Director} director
 * @param {string} leader
 * @param {string} follower
 * @returns {Steps}
 */
function* holdSnapshots(director, leader, follower) {
  yield* director.do(`cut ${follower} <-> all`);
  yield* nextSnapshot(director, leader);
  // The follower is down meanwhile, because it would otherwise start an election that deposes the leader.
  yield* director.do(`crash ${follower}`, `intercept hold ${leader}->${follower}`, "heal");
  yield* director.pass(220);
  yield* director.do("intercept off", `restart ${follower}`);
}

/**
 * Lets a follower commit three entries at once, so that its snapshots end two entries after those of the leader.
 *
 * @param {Director} director
 * @param {string} leader
 * @param {string} follower
 * @returns {Steps}
 */
function* shiftSnapshots(director, leader, follower) {
  yield* director.fill(leader, MAX_APPLIED - 1);
  const operation = yield* director.ask(1, leader);
  yield* director.until(() => director.lastIndex(follower) === MAX_APPLIED);
  yield* director.do(`cut ${leader} -> ${follower}`);
  yield* director.answered(operation);
  yield* director.do(`crash ${follower}`, "heal");
  yield* director.fill(leader, MAX_APPLIED + 2);
  yield* director.do(`restart ${follower}`);
  yield* caughtUp(director, leader, follower);
}

/** @type {(director: Director, leader: string, follower: string) => Steps} */
const caughtUp = (director, leader, follower) =>
  director.until(() => director.stateOf(follower)?.lastApplied === director.lastIndex(leader));

/** @satisfies {Record<string, Scene>} */
export const TAKE = {
  logFillsUp: {
    description: tr("There are no faults in this run."),
    play: (director, [leader]) => director.fill(leader, 2 * MAX_APPLIED + 2),
  },
  fullLogWithUncommittedEntries: {
    description: tr("In this run, the log is full while some of its entries aren't committed yet."),
    *play(director, [leader, ...others]) {
      yield* director.fill(leader, MAX_APPLIED - 1);
      yield* director.do(...others.map((server) => `intercept hold ${server}->${leader}`));
      yield* director.append(leader, 3);
      yield* director.pass(40);
      yield* director.do("intercept off", "deliver all");
    },
  },
  allRestartAfterSnapshot: {
    description: tr("In this run, all servers restart after a snapshot, and one has missed its last entries."),
    *play(director, [leader, next, behind, ...others]) {
      yield* director.fill(leader, 2);
      yield* director.do(`crash ${behind}`);
      yield* nextSnapshot(director, leader);
      yield* director.pass(250);
      yield* director.do(...[leader, next, behind, ...others].flatMap((server) => [`crash ${server}`, `restart ${server}`]));
      // The server that is behind gets the first chance to be elected, and must lose.
      yield* director.connect(behind, others);
      yield* director.pass(700);
      yield* readFrom(director, next, others);
    },
  },
  lateEntriesAfterSnapshot: {
    description: tr("In this run, an AppendEntries arrives after the follower has put those entries in a snapshot."),
    *play(director, [leader, follower, ...others]) {
      // The message spans an election, and arrives once before the snapshot and once after it.
      yield* director.fill(leader, 1);
      yield* director.do("cut all -> all");
      yield* director.append(leader, 1);
      yield* director.reelect(leader, [follower, ...others]);
      yield* director.do(`cut ${leader} -> ${others.join(" ")}`);
      yield* director.append(leader, 1);
      yield* director.until(() => director.lastIndex(follower) === director.lastIndex(leader));
      yield* director.do(`intercept hold ${leader}->${others[0]}`, "heal");
      yield* director.pass(220);
      yield* director.do("intercept off");
      for (const index of [MAX_APPLIED - 1, MAX_APPLIED + 1]) {
        yield* director.fill(leader, index);
        yield* caughtUp(director, leader, others[0]);
        yield* director.do(`deliver ${leader}->${others[0]}`);
      }
    },
  },
};

/** @satisfies {Record<string, Scene>} */
export const SEND = {
  followerMissesSnapshot: {
    description: tr("In this run, a follower is down while the leader takes a snapshot, and leads later."),
    *play(director, [leader, follower, ...others]) {
      yield* director.do(`crash ${follower}`);
      yield* nextSnapshot(director, leader);
      yield* director.do(`restart ${follower}`);
      yield* director.until(() => snapshotOf(director, follower));
      yield* director.do(`crash ${leader}`);
      yield* readFrom(director, follower, others);
    },
  },
  followerLacksLastEntry: {
    description: tr("In this run, a follower lacks only the last entry of the snapshot. Later, it restarts and leads."),
    *play(director, [leader, follower, ...others]) {
      yield* director.fill(leader, MAX_APPLIED - 1);
      yield* director.pass(140);
      yield* director.do(`cut ${follower} <-> all`);
      yield* nextSnapshot(director, leader);
      yield* director.do("heal");
      yield* director.fill(leader, MAX_APPLIED + 2);
      yield* caughtUp(director, leader, follower);
      yield* director.pass(30);
      yield* director.do(`crash ${follower}`, `restart ${follower}`, `crash ${leader}`);
      yield* readFrom(director, follower, others);
    },
  },
  snapshotFromEarlierTerm: {
    description: tr("In this run, a snapshot arrives when its sender leads again, in a later term."),
    *play(director, [leader, follower, ...others]) {
      yield* holdSnapshots(director, leader, follower);
      yield* director.reelect(leader, [follower, others[0]]);
      yield* director.do(`intercept drop ${leader}->${follower}`, `deliver all ${leader}->${follower}`);
      yield* director.pass(60);
    },
  },
  lateSnapshotReply: {
    description: tr("In this run, the reply to a snapshot arrives after the leader has taken the next one."),
    *play(director, [leader, follower]) {
      yield* holdSnapshots(director, leader, follower);
      yield* director.do(`intercept hold ${follower}->${leader}`, `deliver all ${leader}->${follower}`);
      yield* director.pass(30);
      yield* director.do(`crash ${follower}`);
      yield* nextSnapshot(director, leader);
      yield* director.do("intercept off", "deliver all");
    },
  },
  snapshotFromDeposedLeader: {
    description: tr("In this run, a snapshot arrives from a leader that has been deposed."),
    *play(director, [leader, follower, next, ...others]) {
      yield* holdSnapshots(director, leader, follower);
      yield* director.elect(next, [follower, others[0]]);
      yield* director.do(
        `crash ${next}`,
        `heal ${leader} <-> ${follower}`,
        `intercept hold ${leader}->${follower}`,
        `deliver ${leader}->${follower}`,
      );
      yield* director.pass(60);
    },
  },
};

/** @satisfies {Record<string, Scene>} */
export const INSTALL = {
  oldSnapshotsAfterCatchUp: {
    description: tr("In this run, old snapshots arrive after their follower has caught up."),
    *play(director, [leader, follower, ...others]) {
      yield* holdSnapshots(director, leader, follower);
      for (const index of [MAX_APPLIED + 2, 2 * MAX_APPLIED + 1]) {
        yield* director.fill(leader, index);
        yield* caughtUp(director, leader, follower);
        yield* director.do(`deliver ${leader}->${follower}`);
      }
      yield* director.do(`crash ${leader}`);
      yield* readFrom(director, follower, others);
    },
  },
  snapshotOfKnownEntries: {
    description: tr("In this run, a follower gets a snapshot of entries that it has, because its replies are late."),
    *play(director, servers) {
      const [leader, follower, ...others] = servers;
      yield* director.fill(leader, MAX_APPLIED - 1);
      yield* director.pass(140);
      // The snapshot will end with the first entry of a term.
      yield* director.reelect(leader, [follower, ...others]);
      yield* director.do(...[follower, ...others].map((server) => `intercept hold ${server}->${leader}`));
      if (director.lastIndex(leader) < MAX_APPLIED) yield* director.ask(1, leader);
      yield* director.pass(140);
      yield* director.do(`cut ${leader} -> ${others.join(" ")}`);
      yield* director.append(leader, 2);
      yield* director.pass(40);
      yield* director.do(`cut ${leader} -> all`, ...others.map((server) => `deliver all ${server}->${leader}`));
      yield* director.until(() => snapshotOf(director, leader));
      yield* director.pass(10);
      yield* director.do(`heal ${leader} -> ${follower}`);
      yield* director.pass(140);
    },
  },
  longerLogThanSnapshot: {
    description: tr("In this run, a deposed leader has a longer log than the snapshot that it gets."),
    *play(director, [leader, next, ...others]) {
      yield* director.do(`partition ${leader}`);
      yield* director.append(leader, MAX_APPLIED + 3);
      yield* director.elect(next, others);
      yield* nextSnapshot(director, next);
      yield* director.do("heal");
      yield* caughtUp(director, next, leader);
    },
  },
  resentEntriesInSnapshot: {
    description: tr("In this run, a follower's replies are lost, and its own snapshot replaces the entries that the leader sends again."),
    *play(director, [leader, follower]) {
      yield* shiftSnapshots(director, leader, follower);
      yield* director.fill(leader, 2 * MAX_APPLIED);
      yield* director.do(`cut ${follower} -> ${leader}`);
      yield* director.fill(leader, 2 * MAX_APPLIED + 2);
      yield* caughtUp(director, leader, follower);
    },
  },
  snapshotBehindStateMachine: {
    description: tr("In this run, a snapshot is newer than the follower's own, but older than its state machine."),
    *play(director, [leader, follower, ...others]) {
      yield* shiftSnapshots(director, leader, follower);
      yield* director.fill(leader, 2 * MAX_APPLIED - 1);
      yield* director.do(`intercept hold ${follower}->${leader}`);
      yield* nextSnapshot(director, leader);
      yield* director.do(`intercept hold ${leader}->${follower}`);
      yield* director.pass(120);
      yield* director.do("intercept off", `deliver all ${follower}->${leader}`);
      yield* director.fill(leader, 2 * MAX_APPLIED + 1);
      yield* caughtUp(director, leader, follower);
      yield* director.do(`deliver all ${leader}->${follower}`, `crash ${leader}`);
      yield* readFrom(director, follower, others);
    },
  },
  oldSnapshotAfterRestart: {
    description: tr("In this run, an old snapshot is the first message that a follower gets after a restart."),
    isNotInLegacyCheck: true,
    *play(director, [leader, follower, ...others]) {
      yield* holdSnapshots(director, leader, follower);
      yield* director.fill(leader, 2 * MAX_APPLIED + 1);
      yield* caughtUp(director, leader, follower);
      yield* director.do(`intercept drop ${leader}->${follower}`);
      yield* director.pass(30);
      yield* director.do(`crash ${follower}`, `restart ${follower}`, `deliver ${leader}->${follower}`, `crash ${leader}`);
      yield* readFrom(director, follower, others);
    },
  },
  retryOnlyInSnapshot: {
    description: tr("In this run, answers are lost, and their clients ask a new leader that has their requests only in a snapshot."),
    isNotInLegacyCheck: true,
    *play(director, [leader, follower, ...others]) {
      // The follower will restart with a snapshot of its own, whose table of clients has an older request of C2.
      yield* director.call(2, leader);
      yield* nextSnapshot(director, leader);
      yield* caughtUp(director, leader, follower);
      yield* director.pass(30);
      const oldSnapshot = snapshotOf(director, follower);
      yield* director.do(`crash ${follower}`, "intercept drop to C1", "intercept drop to C2");
      const operations = [yield* director.ask(1, leader, "set y 1"), yield* director.ask(2, leader)];
      for (const operation of operations) yield* director.answered(operation);
      yield* director.do("intercept drop from C1", "intercept drop from C2");
      for (const operation of operations) director.cluster.answers.delete(operation);
      yield* director.call(3, leader, "set y 2");
      yield* nextSnapshot(director, leader);
      yield* director.do(`restart ${follower}`);
      yield* director.until(() => oldSnapshot < snapshotOf(director, follower));
      yield* director.do(`crash ${leader}`);
      yield* director.elect(follower, others);
      yield* director.do("intercept off");
      for (const operation of operations) yield* director.answered(operation);
      yield* director.call(4, follower, "get y");
    },
  },
};

/** @satisfies {Record<string, Scene>} Only the store needs this, because the exercises have the rule in their given code. */
export const STEP_DOWN = {
  candidateGetsSnapshot: {
    description: tr("In this run, a snapshot is the first message that a candidate gets from the leader of its term."),
    isNotInLegacyCheck: true,
    *play(director, [leader, candidate, ...others]) {
      yield* director.do(`crash ${candidate}`);
      yield* director.reelect(leader, others);
      yield* nextSnapshot(director, leader);
      yield* director.do(`intercept hold ${leader}->${candidate}`, `heal ${leader} -> ${candidate}`);
      yield* director.pass(220);
      yield* director.do("intercept off", `intercept drop ${leader}->${candidate}`, `restart ${candidate}`);
      yield* director.until(() => director.stateOf(candidate)?.currentTerm === director.stateOf(leader)?.currentTerm);
      yield* director.do(`deliver ${leader}->${candidate}`);
      yield* director.pass(30);
    },
  },
};
