// Scenes about what clients are told (§8).
import { tr } from "../../../language/tr.js";
import { MAX_APPLIED } from "../beyond/snapshot-rules.js";
/** @import { Director } from "../beyond/director.js" */
/** @import { Scene, Steps } from "../beyond/types.js" */

/** @type {Scene} */
export const CALM = {
  about: tr("There are no faults in this run."),
  mustFinish: true,
  *play(director, [leader]) {
    for (const words of ["add x 5", "set x 7", "get x"]) yield* director.call(1, leader, words);
  },
};

/**
 * C1's request is executed, but its answer is lost.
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

/** @type {Scene[]} Only the last one needs snapshots. */
export const RETRIES = [
  {
    about: tr("In this run, an answer is lost, and its client asks again."),
    *play(director, [leader]) {
      const operation = yield* loseAnswer(director, leader);
      yield* director.call(2, leader);
      yield* director.answered(operation);
    },
  },
  {
    about: tr("In this run, a client asks a new leader again, before that one has committed the first attempt."),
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
  {
    about: tr("In this run, a request is so late that its client has finished the next one."),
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
  {
    about: tr("In this run, an answer is lost, and its client asks again after a snapshot and a restart."),
    *play(director, servers) {
      const operation = yield* loseAnswer(director, servers[0]);
      yield* director.do("intercept drop from C1");
      yield* director.fill(servers[0], MAX_APPLIED + 1);
      yield* director.pass(250);
      yield* director.do(...servers.flatMap((server) => [`crash ${server}`, `restart ${server}`]), "intercept off");
      yield* director.answered(operation);
    },
  },
];

/**
 * The log gets C1's write, C2's write to the same key, and C1's again. Then C1's answer is lost.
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

/** @type {Scene[]} */
export const REPEATED_SETS = [
  {
    about: tr("In this run, a client repeats a write after another client has written to the same key."),
    isNew: true,
    *play(director, servers) {
      yield* director.call(3, servers[0], "set x 3");
      yield* repeatSet(director, servers);
    },
  },
  { about: tr("In this run, a client repeats the first write to a key."), isNew: true, play: repeatSet },
];

/**
 * C1 asks a leader that is cut off, and nobody else.
 *
 * @param {Director} director
 * @param {string} leader
 * @returns {Steps}
 */
function* waitInVain(director, leader) {
  yield* director.do(`partition ${leader}`);
  yield* director.ask(1, leader);
  yield* director.pass(30);
  yield* director.do("intercept drop from C1");
}

/** @type {Scene[]} */
export const ANSWERS = [
  {
    about: tr("In this run, a leader is cut off while clients wait for it, and the next leader puts other entries at the same indexes."),
    *play(director, [leader, next, ...others]) {
      yield* director.do(`partition ${leader}`);
      for (const client of [1, 2, 3]) {
        yield* director.ask(client, leader);
        yield* director.pass(30);
      }
      yield* director.do(...[1, 2, 3].map((client) => `intercept drop from C${client}`));
      yield* director.elect(next, others);
      // One index gets another client's request with the same serial number, and one the same client's next request.
      yield* director.do("intercept off from C3");
      yield* director.answered("3 1");
      if (director.lastIndex(next) + 2 === director.lastIndex(leader)) yield* director.call(4, next);
      yield* director.call(3, next);
      yield* director.do("heal");
      yield* director.until(() => director.seen(leader)?.lastApplied === director.lastIndex(next));
      yield* director.pass(60);
    },
  },
  {
    about: tr("In this run, a deposed leader gets another leader's entry where a client waits, and then leads again."),
    *play(director, [leader, next, ...others]) {
      yield* waitInVain(director, leader);
      yield* director.elect(next, others);
      yield* director.connect(next, [leader]);
      yield* director.ask(2, next);
      yield* director.until(() => director.seen(leader)?.log.at(-1) === director.seen(next)?.currentTerm);
      yield* director.elect(leader, others);
      yield* director.call(3, leader);
    },
  },
  {
    about: tr("In this run, a client waits at a deposed leader, and a late copy of its previous request takes that index."),
    *play(director, [leader, next, ...others]) {
      yield* director.call(2, leader);
      yield* director.do("intercept hold from C1");
      const operation = yield* director.ask(1, next);
      yield* director.do("intercept off");
      yield* director.answered(operation);
      yield* waitInVain(director, leader);
      yield* director.elect(next, others);
      yield* director.do("release all");
      yield* director.pass(60);
      yield* director.do("heal");
      yield* director.until(() => director.seen(leader)?.lastApplied === director.lastIndex(next));
    },
  },
];

/**
 * A leader commits a write and answers it, and only it knows. Of the others, `next` and `second` have the entry.
 *
 * @param {Director} director
 * @param {string[]} servers
 * @returns {Steps}
 */
function* commitInSecret(director, [leader, next, second]) {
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
 * A leader is frozen, with replies on their way to it. The others elect another one, which overwrites x.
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

/** A frozen leader gets a read, and then its replies. @param {Director} director @param {string} leader @returns {Steps} */
function* wakeToRead(director, leader) {
  yield* director.ask(2, leader, "get x");
  yield* director.pass(30);
  yield* director.do(`resume ${leader}`);
  yield* director.pass(1);
  yield* director.do(`deliver all to ${leader}`);
  yield* director.pass(200);
}

/** @type {Scene["play"]} */
function* readWithOneFollower(director, [leader, friend, next, ...others]) {
  yield* director.call(1, leader, "set x 1");
  yield* director.pass(60);
  yield* director.connect(next, others);
  yield* director.do(`heal ${leader} <-> ${friend}`);
  yield* director.until(() => director.seen(next)?.state === "leader");
  yield* director.call(1, next, "set x 2");
  yield* director.ask(2, leader, "get x");
  yield* director.pass(300);
}

/** @type {Scene[]} */
export const READS = [
  {
    about: tr("In this run, a leader is cut off, and a client asks it after the others have elected another one."),
    *play(director, [leader, next, ...others]) {
      yield* director.call(1, leader, "set x 1");
      yield* director.elect(next, others);
      yield* director.call(1, next, "set x 2");
      yield* director.ask(2, leader, "get x");
      yield* director.pass(200);
    },
  },
  {
    about: tr("In this run, a leader is frozen while the others elect another one. It wakes up to a read, and to replies from before."),
    *play(director, servers) {
      yield* freeze(director, servers);
      yield* wakeToRead(director, servers[0]);
    },
  },
  {
    about: tr("In this run, a leader is cut off with one follower, and a client asks it after the others have elected another one."),
    play: readWithOneFollower,
  },
  {
    about: tr("In this run, a client reads from a new leader, whose followers have fallen behind."),
    *play(director, servers) {
      const [, next, , ...behind] = servers;
      yield* commitInSecret(director, servers);
      yield* director.elect(next, behind);
      yield* director.do(...behind.map((server) => `intercept hold ${server}->${next}`));
      yield* director.ask(2, next, "get x");
      yield* director.pass(80);
      yield* director.do("intercept off", "release all");
      yield* director.pass(600);
    },
  },
  {
    about: tr("In this run, a read waits at a deposed leader until that one leads again."),
    *play(director, [leader, next, third, voter, last]) {
      yield* director.call(1, leader, "set x 1");
      yield* director.pass(110);
      yield* director.elect(next, [third, voter]);
      yield* commitInSecret(director, [next, third, voter]);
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
  {
    about: tr("In this run, a new leader gets only a read."),
    mustFinish: true,
    *play(director, [leader, next, ...others]) {
      yield* director.call(1, leader);
      yield* director.pass(110);
      yield* director.do(`crash ${leader}`);
      yield* director.elect(next, others);
      yield* director.call(2, next, "get x");
    },
  },
  {
    about: tr("In this run, two of the five servers are down."),
    mustFinish: true,
    *play(director, [leader, first, second]) {
      yield* director.do(`crash ${first}`, `crash ${second}`);
      for (const words of ["set x 1", "get x"]) yield* director.call(1, leader, words);
    },
  },
  {
    about: tr("In this run, a deposed leader gets a read while it waits for the replies that confirm an earlier one."),
    isNew: true,
    *play(director, servers) {
      yield* freeze(director, servers, true);
      yield* wakeToRead(director, servers[0]);
    },
  },
  {
    about: tr("In this run, a deposed leader gets replies to old heartbeats, and then a read."),
    isNew: true,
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
  {
    about: tr(
      "In this run, followers answer a heartbeat, restart, and vote for another server right away. Then their old leader gets a read.",
    ),
    isNew: true,
    *play(director, [leader, next, ...others]) {
      const { calls } = director.cluster;
      const isCandidate = () => director.seen(next)?.state === "candidate";
      yield* director.do("latency 3ms");
      yield* director.call(1, leader, "set x 1");
      // The candidate's requests wait for the next heartbeat.
      yield* director.do(`cut ${leader} <-> ${next}`, `intercept hold from ${next}`);
      yield* director.pass(600);
      if (!isCandidate()) {
        // It gets pre-votes only from servers that don't hear the leader (thesis 9.6).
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
      // Sooner than `answered`, so that even a short lease still holds.
      yield* director.until(() => director.cluster.answers.has(operation));
      yield* director.pass(10);
      yield* director.ask(2, leader, "get x");
      yield* director.pass(200);
    },
  },
  {
    about: tr("In this run, a deposed leader reaches one follower, whose replies arrive twice."),
    isNew: true,
    *play(director, servers) {
      yield* director.do(`duplication ${servers[1]} -> ${servers[0]} 100%`);
      yield* readWithOneFollower(director, servers);
    },
  },
];
