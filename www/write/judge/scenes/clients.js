// The scenes about clients: repeated requests, answers and reads (§8).
import { tr } from "../../../language/tr.js";
import { MAX_APPLIED } from "../beyond/snapshot-rules.js";
/** @import { Director } from "../beyond/director.js" */
/** @import { Scene, Steps } from "../beyond/types.js" */

/** @satisfies {Record<string, Scene>} */
export const FAULT_FREE = {
  addSetAndGet: {
    description: tr("There are no faults in this run."),
    mustFinish: true,
    *play(director, [leader]) {
      for (const request of ["add x 5", "set x 7", "get x"]) yield* director.call(1, leader, request);
    },
  },
};

/**
 * Lets C1's request be executed, but drops its answer.
 *
 * @param {Director} director
 * @param {string} leader
 * @returns {Steps<string>}
 */
function* loseAnswer(director, leader) {
  yield* director.do("intercept drop to C1");
  const operation = yield* director.ask(1, leader, "add x 5");
  yield* director.answered(operation);
  yield* director.do("intercept off");
  director.cluster.answers.delete(operation);
  return operation;
}

/** @satisfies {Record<string, Scene>} */
export const RETRIES = {
  lostAnswer: {
    description: tr("In this run, an answer is lost, and its client asks again."),
    *play(director, [leader]) {
      const operation = yield* loseAnswer(director, leader);
      yield* director.call(2, leader);
      yield* director.answered(operation);
    },
  },
  retryAtNewLeader: {
    description: tr("In this run, a client asks a new leader again, before the first attempt is committed."),
    *play(director, [leader, next, ...others]) {
      yield* director.do(`cut all -> ${leader}`);
      const operation = yield* director.ask(1, leader, "add x 5");
      yield* director.pass(160);
      yield* director.do(`crash ${leader}`, "intercept hold from C1");
      yield* director.elect(next, others);
      yield* director.do("intercept off", ...others.map((server) => `intercept hold ${server}->${next}`), "release all from C1");
      const length = director.lastIndex(next);
      yield* director.until(() => length < director.lastIndex(next), 2_000);
      yield* director.do("intercept off", "release all");
      yield* director.answered(operation);
      yield* director.call(1, next, "get x");
    },
  },
  lateRequest: {
    description: tr("In this run, a request is so late that its client has finished the next one."),
    *play(director, [leader]) {
      yield* director.do("intercept hold from C1");
      const operation = yield* director.ask(1, leader, "add x 5");
      yield* director.do("intercept off");
      yield* director.answered(operation);
      yield* director.call(1, leader);
      yield* director.do("release all");
      yield* director.pass(200);
      yield* director.call(1, leader, "get x");
    },
  },
};

/** @satisfies {Record<string, Scene>} */
export const RETRIES_WITH_SNAPSHOTS = {
  retryAfterSnapshot: {
    description: tr("In this run, an answer is lost, and its client asks again after a snapshot and a restart."),
    *play(director, servers) {
      const operation = yield* loseAnswer(director, servers[0]);
      yield* director.do("intercept drop from C1");
      yield* director.fill(servers[0], MAX_APPLIED + 1);
      yield* director.pass(250);
      yield* director.do(...servers.flatMap((server) => [`crash ${server}`, `restart ${server}`]), "intercept off");
      yield* director.answered(operation);
    },
  },
};

/**
 * Puts C1's write, C2's write to the same key, and a repeat of C1's write into the log. Then it drops C1's answer.
 *
 * @param {Director} director
 * @param {string[]} servers
 * @returns {Steps}
 */
function* repeatSet(director, [leader, ...others]) {
  yield* director.do(...others.map((server) => `intercept hold ${server}->${leader}`));
  const operation = yield* director.ask(1, leader, "set x 1");
  yield* director.pass(30);
  yield* director.ask(2, leader, "set x 2");
  yield* director.pass(30);
  yield* director.do("intercept drop from C2");
  yield* director.until(() => 1 < director.cluster.calls.filter(({ command }) => command?.client === 1).length);
  yield* director.do("intercept off", "intercept drop to C1", "release all");
  yield* director.answered(operation);
  director.cluster.answers.delete(operation);
  yield* director.do("intercept off");
  yield* director.call(3, leader, "get x");
  yield* director.answered(operation);
}

/** @satisfies {Record<string, Scene>} */
export const REPEATED_SETS = {
  repeatedSet: {
    description: tr("In this run, a client repeats a write after another client has written to the same key."),
    isNotInLegacyCheck: true,
    *play(director, servers) {
      yield* director.call(3, servers[0], "set x 3");
      yield* repeatSet(director, servers);
    },
  },
  repeatedFirstSet: {
    description: tr("In this run, a client repeats the first write to a key."),
    isNotInLegacyCheck: true,
    play: repeatSet,
  },
};

/**
 * Cuts a leader off, lets C1 send it a request, and drops C1's retries.
 *
 * @param {Director} director
 * @param {string} leader
 * @returns {Steps}
 */
function* askIsolatedLeader(director, leader) {
  yield* director.do(`partition ${leader}`);
  yield* director.ask(1, leader);
  yield* director.pass(30);
  yield* director.do("intercept drop from C1");
}

/** @satisfies {Record<string, Scene>} */
export const ANSWERS = {
  waitingEntriesReplaced: {
    description: tr(
      "In this run, a leader is cut off while clients wait for it, and the next leader puts other entries at the same indexes.",
    ),
    *play(director, [leader, next, ...others]) {
      yield* director.do(`partition ${leader}`);
      for (const client of [1, 2, 3]) {
        yield* director.ask(client, leader);
        yield* director.pass(30);
      }
      yield* director.do(...[1, 2, 3].map((client) => `intercept drop from C${client}`));
      yield* director.elect(next, others);
      // One index gets another client's request with the same serial number. Another one gets the same client's next request.
      yield* director.do("intercept off from C3");
      yield* director.answered("3 1");
      if (director.lastIndex(next) + 2 === director.lastIndex(leader)) yield* director.call(4, next);
      yield* director.call(3, next);
      yield* director.do("heal");
      yield* director.until(() => director.stateOf(leader)?.lastApplied === director.lastIndex(next));
      yield* director.pass(60);
    },
  },
  deposedLeaderLeadsAgain: {
    description: tr("In this run, a deposed leader's entry is overwritten while its client waits. That server then leads again."),
    *play(director, [leader, next, ...others]) {
      yield* askIsolatedLeader(director, leader);
      yield* director.elect(next, others);
      yield* director.connect(next, [leader]);
      yield* director.ask(2, next);
      yield* director.until(() => director.stateOf(leader)?.log.at(-1) === director.stateOf(next)?.currentTerm);
      yield* director.elect(leader, others);
      yield* director.call(3, leader);
    },
  },
  lateRequestTakesIndex: {
    description: tr("In this run, a client waits at a deposed leader, and a late copy of its previous request takes that index."),
    *play(director, [leader, next, ...others]) {
      yield* director.call(2, leader);
      yield* director.do("intercept hold from C1");
      const operation = yield* director.ask(1, next);
      yield* director.do("intercept off");
      yield* director.answered(operation);
      yield* askIsolatedLeader(director, leader);
      yield* director.elect(next, others);
      yield* director.do("release all");
      yield* director.pass(60);
      yield* director.do("heal");
      yield* director.until(() => director.stateOf(leader)?.lastApplied === director.lastIndex(next));
    },
  },
};

/**
 * Lets a leader commit and answer a write, and crash before any follower learns of the commit. `next` and `second` have the entry.
 *
 * @param {Director} director
 * @param {string[]} servers
 * @returns {Steps}
 */
function* commitUnknownToFollowers(director, [leader, next, second]) {
  yield* director.connect(leader, [next, second]);
  yield* director.call(1, leader);
  yield* director.do(`intercept hold ${next}->${leader}`, `intercept hold ${second}->${leader}`);
  const operation = yield* director.ask(1, leader);
  yield* director.pass(110);
  yield* director.do(`cut ${leader} -> all`, "intercept off", "release all");
  yield* director.answered(operation);
  yield* director.do(`crash ${leader}`);
}

/**
 * Pauses a leader while replies are on their way to it. The others elect a new leader, which overwrites x.
 *
 * @param {Director} director
 * @param {string[]} servers
 * @param {boolean} [hasRead] whether a read waits for those replies
 * @returns {Steps}
 */
function* freeze(director, [leader, next, ...others], hasRead) {
  yield* director.call(1, leader, "set x 1");
  yield* director.do(...[next, ...others].map((server) => `intercept hold ${server}->${leader}`));
  if (hasRead) yield* director.ask(3, leader, "get x");
  yield* director.pass(hasRead ? 140 : 110);
  yield* director.do(`pause ${leader}`);
  yield* director.pass(60);
  yield* director.do("intercept off");
  yield* director.elect(next, others);
  yield* director.call(1, next, "set x 2");
}

/**
 * Resumes a paused leader, which gets a read first, and then the held replies.
 *
 * @param {Director} director
 * @param {string} leader
 * @returns {Steps}
 */
function* wakeToRead(director, leader) {
  yield* director.ask(2, leader, "get x");
  yield* director.pass(30);
  yield* director.do(`resume ${leader}`);
  yield* director.pass(1);
  yield* director.do(`deliver all to ${leader}`);
  yield* director.pass(200);
}

/** @type {Scene["play"]} */
function* readWithOneFollower(director, [leader, follower, next, ...others]) {
  yield* director.call(1, leader, "set x 1");
  yield* director.pass(60);
  yield* director.connect(next, others);
  yield* director.do(`heal ${leader} <-> ${follower}`);
  yield* director.until(() => director.stateOf(next)?.state === "leader");
  yield* director.call(1, next, "set x 2");
  yield* director.ask(2, leader, "get x");
  yield* director.pass(300);
}

/** @satisfies {Record<string, Scene>} */
export const READS = {
  readAtIsolatedLeader: {
    description: tr("In this run, a leader is cut off, and a client asks it after the others have elected another one."),
    *play(director, [leader, next, ...others]) {
      yield* director.call(1, leader, "set x 1");
      yield* director.elect(next, others);
      yield* director.call(1, next, "set x 2");
      yield* director.ask(2, leader, "get x");
      yield* director.pass(200);
    },
  },
  readAtPausedLeader: {
    description: tr(
      "In this run, a leader is frozen while the others elect another one. When it wakes up, it gets a read and some old replies.",
    ),
    *play(director, servers) {
      yield* freeze(director, servers);
      yield* wakeToRead(director, servers[0]);
    },
  },
  readWithOneFollower: {
    description: tr("In this run, a leader is cut off with one follower, and a client asks it after the others have elected another one."),
    play: readWithOneFollower,
  },
  readAtNewLeader: {
    description: tr("In this run, a client reads from a new leader, whose followers have fallen behind."),
    *play(director, servers) {
      const [, next, , ...behind] = servers;
      yield* commitUnknownToFollowers(director, servers);
      yield* director.elect(next, behind);
      yield* director.do(...behind.map((server) => `intercept hold ${server}->${next}`));
      yield* director.ask(2, next, "get x");
      yield* director.pass(80);
      yield* director.do("intercept off", "release all");
      yield* director.pass(600);
    },
  },
  readWaitsForLaterTerm: {
    description: tr("In this run, a read waits at a deposed leader until it leads again."),
    *play(director, [leader, next, third, voter, last]) {
      yield* director.call(1, leader, "set x 1");
      yield* director.pass(110);
      yield* director.elect(next, [third, voter]);
      yield* commitUnknownToFollowers(director, [next, third, voter]);
      yield* director.ask(2, leader, "get x");
      yield* director.pass(30);
      // The first leader gets the write, and doesn't learn that it is committed.
      yield* director.do("intercept drop from C2");
      yield* director.elect(third, [voter, last]);
      yield* director.connect(third, [leader]);
      yield* director.until(() => director.lastIndex(leader) === director.lastIndex(third));
      yield* director.pass(30);
      yield* director.elect(leader, [voter, last]);
      yield* director.pass(900);
    },
  },
  onlyReadAfterElection: {
    description: tr("In this run, a new leader gets only a read."),
    mustFinish: true,
    *play(director, [leader, next, ...others]) {
      yield* director.call(1, leader);
      yield* director.pass(110);
      yield* director.do(`crash ${leader}`);
      yield* director.elect(next, others);
      yield* director.call(2, next, "get x");
    },
  },
  readWithTwoServersDown: {
    description: tr("In this run, two of the five servers are down."),
    mustFinish: true,
    *play(director, [leader, first, second]) {
      yield* director.do(`crash ${first}`, `crash ${second}`);
      for (const request of ["set x 1", "get x"]) yield* director.call(1, leader, request);
    },
  },
  readDuringEarlierRound: {
    description: tr("In this run, a deposed leader gets a read while it waits for the replies that confirm an earlier one."),
    isNotInLegacyCheck: true,
    *play(director, servers) {
      yield* freeze(director, servers, true);
      yield* wakeToRead(director, servers[0]);
    },
  },
  readAfterOldReplies: {
    description: tr("In this run, a deposed leader gets replies to old heartbeats, and then a read."),
    isNotInLegacyCheck: true,
    *play(director, servers) {
      const [leader] = servers;
      yield* freeze(director, servers);
      yield* director.do(`resume ${leader}`);
      yield* director.pass(1);
      yield* director.do(`deliver all to ${leader}`);
      yield* director.ask(2, leader, "get x");
      yield* director.pass(200);
    },
  },
  readAfterFollowersVote: {
    description: tr(
      "In this run, followers answer a heartbeat, restart, and vote for another server right away. Then their old leader gets a read.",
    ),
    isNotInLegacyCheck: true,
    *play(director, [leader, next, ...others]) {
      const { calls } = director.cluster;
      const isCandidate = () => director.stateOf(next)?.state === "candidate";
      yield* director.do("latency 3ms");
      yield* director.call(1, leader, "set x 1");
      // The candidate's requests are held until after the next heartbeat.
      yield* director.do(`cut ${leader} <-> ${next}`, `intercept hold from ${next}`);
      yield* director.pass(600);
      if (!isCandidate()) {
        // With Pre-Vote, `next` only becomes a candidate if the others don't hear the leader either (thesis 9.6).
        yield* director.do("intercept off");
        yield* director.connect(next, others);
        yield* director.until(isCandidate);
        yield* director.do(`intercept hold from ${next}`, `hold all from ${next}`, `heal ${leader} <-> ${others.join(" ")}`);
      }
      const count = calls.length;
      yield* director.until(() => calls.slice(count).some(({ name }) => name === "onHeartbeat"));
      yield* director.pass(10);
      yield* director.do(`partition ${leader}`, ...others.flatMap((server) => [`crash ${server}`, `restart ${server}`]));
      yield* director.do("intercept off", "release all");
      yield* director.until(() => director.leader === next);
      const operation = yield* director.ask(1, next, "set x 2");
      // This waits less than `answered` would, so that even a short lease is still valid.
      yield* director.until(() => director.cluster.answers.has(operation));
      yield* director.pass(10);
      yield* director.ask(2, leader, "get x");
      yield* director.pass(200);
    },
  },
  readWithDuplicateReplies: {
    description: tr("In this run, a deposed leader reaches one follower, whose replies arrive twice."),
    isNotInLegacyCheck: true,
    *play(director, servers) {
      yield* director.do(`duplication ${servers[1]} -> ${servers[0]} 100%`);
      yield* readWithOneFollower(director, servers);
    },
  },
};
