// Plays a scene: an adversary like that of crates/swarm, which also sees logs and answers. It steers only by faults that Raft
// tolerates, in the scenario language, and waits for states. So it works whatever the timing of the learner's servers.
import { symptom } from "../symptoms.js";
/** @import { Seen } from "../../types.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */
/** @import { Scene, Steps } from "./types.js" */

const SERVERS = ["S1", "S2", "S3", "S4", "S5"];
const POLL_MS = 2;
/** Longer than a message and a write take together. */
const HOP_MS = 30;
/** How long a scene waits for one thing, and how long the cluster gets to recover in the end. */
const [PATIENCE_MS, RECOVERY_MS] = [3_000, 8_000];
/** Scenes leave this client to the director. */
const LAST_CLIENT = 9;

/** Ends a scene whose servers don't play along. That alone accuses nobody. */
class Stuck extends Error {}

export class Director {
  /** In microseconds. */
  now = 0;
  /** @type {string[]} All that it has done, so that a film can repeat it. */
  acts = [];
  /** @type {Map<number, string>} The latest operation of each client that hasn't given it up. */
  waiting = new Map();
  /** Whether the cluster has done its work after everything was repaired. */
  hasRecovered = false;
  /** @type {Map<number, number>} */
  #serials = new Map();
  #value = 0;

  /** @param {TopicCluster} cluster */
  constructor(cluster) {
    this.cluster = cluster;
  }

  /** @param {Scene} scene @returns {Steps} */
  *run({ play, mustFinish }) {
    yield* this.#attempt(this.#open(play));
    const isStuck = mustFinish && [...this.waiting.values()].some((operation) => !this.cluster.answers.has(operation));
    if (!this.cluster.failure && !isStuck) yield* this.#attempt(this.#recover());
  }

  /** @param {Steps} steps @returns {Steps} */
  *#attempt(steps) {
    try {
      yield* steps;
    } catch (error) {
      if (!(error instanceof Stuck)) throw error;
    }
  }

  /** @param {Scene["play"]} play @returns {Steps} */
  *#open(play) {
    yield* this.until(() => this.leader);
    const first = String(this.leader);
    yield* this.pass(2 * HOP_MS);
    yield* play(this, [first, ...SERVERS.filter((server) => server !== first)]);
  }

  /** @returns {Steps} */
  *#recover() {
    const { cluster } = this;
    yield* this.do("intercept off", "heal", "release all", ...SERVERS.flatMap((server) => (this.seen(server) ? [] : `restart ${server}`)));
    const end = this.now + 1_000 * RECOVERY_MS;
    const isDone = () => !symptom(cluster) && !this.unfinished;
    for (let term = -1; !this.hasRecovered && !cluster.failure && this.now < end; ) {
      const leader = this.leader ?? "S1";
      // Without an entry of its own term, a leader commits nothing (§5.4.2).
      const isIdle = !this.waiting.has(LAST_CLIENT) || cluster.answers.has(String(this.waiting.get(LAST_CLIENT)));
      if (isIdle && (term !== this.seen(leader)?.currentTerm || this.seen(leader)?.log.at(-1) !== term))
        yield* cluster.hasSessions ? this.ask(LAST_CLIENT, leader) : this.append(leader, 1);
      term = this.seen(leader)?.currentTerm ?? -1;
      for (let left = 10; left && !isDone(); left -= 1) yield* this.pass(100);
      this.hasRecovered = isDone();
    }
    yield* this.pass(HOP_MS);
  }

  // ── What it sees ──

  /** Undefined while it is down. @param {string} server */
  seen(server) {
    return this.cluster.servers[Number(server[1])]?.seen;
  }

  /** @param {string} server */
  lastIndex(server) {
    return this.seen(server)?.log.length ?? 0;
  }

  /** That of the highest term. */
  get leader() {
    const terms = SERVERS.map((server) => this.seen(server)?.currentTerm ?? 0);
    return SERVERS.find((server, at) => this.seen(server)?.state === "leader" && terms[at] === Math.max(...terms));
  }

  /** In a store: a server that hasn't applied what it has committed, or else an operation without an answer. */
  get unfinished() {
    const { servers, answers } = this.cluster;
    const isBehind = (/** @type {Seen | undefined} */ seen) => Number(seen?.lastApplied) < Number(seen?.commitIndex);
    return servers.map((server) => server?.seen).find(isBehind) ?? [...this.waiting.values()].find((operation) => !answers.has(operation));
  }

  // ── Time ──

  /** @param {string[]} statements @returns {Steps} */
  *do(...statements) {
    for (const statement of statements) {
      this.acts.push(`${this.now} ${statement}`);
      yield `${this.now} ${statement}`;
    }
  }

  /** @param {number} ms @returns {Steps} */
  *pass(ms) {
    if (this.cluster.failure) return;
    this.now += 1_000 * ms;
    yield String(this.now);
  }

  /** @param {() => unknown} isTrue @returns {Steps} */
  *until(isTrue, ms = PATIENCE_MS) {
    for (const end = this.now + 1_000 * ms; !isTrue(); yield* this.pass(POLL_MS))
      if (this.cluster.failure || end <= this.now) throw new Stuck();
  }

  // ── Servers ──

  /** Cuts all links but those between a server and these others. @param {string} center @param {string[]} others */
  connect(center, others) {
    return this.do("cut all -> all", `heal ${center} <-> ${others.join(" ")}`);
  }

  /**
   * Makes a server the leader, with links only to these voters, and returns at that moment.
   *
   * @param {string} candidate
   * @param {string[]} voters
   * @returns {Steps}
   */
  *elect(candidate, voters) {
    const leads = (/** @type {string} */ server) => this.seen(server)?.state === "leader";
    const term = Math.max(...[candidate, ...voters].map((server) => this.seen(server)?.currentTerm ?? 0));
    if (voters.some(leads)) {
      // It would keep hearing that leader.
      yield* this.do("cut all -> all");
      yield* this.pass(700);
    }
    yield* this.connect(candidate, voters);
    yield* this.until(() => leads(candidate) && term <= Number(this.seen(candidate)?.currentTerm), 2 * PATIENCE_MS);
  }

  /** Lets a leader win another term, in which it knows nothing about the others' logs. @param {string} leader @param {string[]} voters */
  *reelect(leader, voters) {
    yield* this.do(`crash ${leader}`, `restart ${leader}`);
    yield* this.elect(leader, voters);
  }

  // ── Clients ──

  /**
   * Sends a request, and returns its operation. No two of them add the same.
   *
   * @param {number} client
   * @param {string} server
   * @returns {Steps<string>}
   */
  *ask(client, server, words = `add x ${++this.#value}`) {
    const serial = (this.#serials.get(client) ?? 0) + 1;
    this.#serials.set(client, serial);
    if (this.cluster.hasSessions) this.waiting.set(client, `${client} ${serial}`);
    yield* this.do(`request C${client} ${server} ${words}`);
    return `${client} ${serial}`;
  }

  /** Waits for the next answer to an operation. @param {string} operation @returns {Steps} */
  *answered(operation) {
    yield* this.until(() => this.cluster.answers.has(operation));
    yield* this.pass(HOP_MS);
  }

  /** Asks, and waits for the answer. @param {number} client @param {string} server @param {string} [words] @returns {Steps} */
  *call(client, server, words) {
    yield* this.answered(yield* this.ask(client, server, words));
  }

  /** Commits entries up to this index. @param {string} leader @param {number} index @returns {Steps} */
  *fill(leader, index) {
    for (let left = index; left && this.lastIndex(leader) < index; left -= 1) yield* this.call(LAST_CLIENT, leader);
  }

  /** Gives a leader entries whose clients don't wait. @param {string} leader @param {number} count @returns {Steps} */
  *append(leader, count) {
    for (let left = count; left; left -= 1) {
      yield* this.ask(LAST_CLIENT - 1, leader, `set y ${++this.#value}`);
      yield* this.pass(HOP_MS);
      yield* this.do(`give-up C${LAST_CLIENT - 1}`);
      this.waiting.delete(LAST_CLIENT - 1);
    }
  }
}
