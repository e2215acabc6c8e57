// Plays a scene. The director is an adversary like that of crates/swarm, but it also sees logs and answers. It only causes faults that Raft
// must tolerate, as statements of the scenario language. It waits for states, so a scene works with any timing of the servers.
import { symptom } from "../symptoms.js";
/** @import { ServerState } from "../../types.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */
/** @import { Scene, Steps } from "./types.js" */

const SERVERS = ["S1", "S2", "S3", "S4", "S5"];
const POLL_MS = 2;
/** Longer than a message and a write take together. */
const HOP_MS = 30;
/** How long a scene waits for one thing, and how long the cluster gets to recover in the end. */
const [MAX_WAIT_MS, RECOVERY_MS] = [3_000, 8_000];
/** The client that the director uses for its own requests. Scenes don't use it. */
const DIRECTOR_CLIENT = 9;

/** Ends a scene whose servers never reach the state that it waits for. That alone isn't a failure. */
class SceneStuck extends Error {}

export class Director {
  /** In microseconds. */
  now = 0;
  /** @type {string[]} Every action so far, so that a replay can repeat the run. */
  actions = [];
  /** @type {Map<number, string>} The latest operation of each client that hasn't given it up. */
  waiting = new Map();
  /** Whether the cluster has finished its work after all faults were repaired. */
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
    yield* this.#untilStuck(this.#playFromFirstLeader(play));
    const isStuck = mustFinish && [...this.waiting.values()].some((operation) => !this.cluster.answers.has(operation));
    if (!this.cluster.exception && !isStuck) yield* this.#untilStuck(this.#recover());
  }

  /** @param {Steps} steps @returns {Steps} */
  *#untilStuck(steps) {
    try {
      yield* steps;
    } catch (error) {
      if (!(error instanceof SceneStuck)) throw error;
    }
  }

  /** @param {Scene["play"]} play @returns {Steps} */
  *#playFromFirstLeader(play) {
    yield* this.until(() => this.leader);
    const first = String(this.leader);
    yield* this.pass(2 * HOP_MS);
    yield* play(this, [first, ...SERVERS.filter((server) => server !== first)]);
  }

  /** @returns {Steps} */
  *#recover() {
    const { cluster } = this;
    yield* this.do(
      "intercept off",
      "heal",
      "release all",
      ...SERVERS.flatMap((server) => (this.stateOf(server) ? [] : `restart ${server}`)),
    );
    const end = this.now + 1_000 * RECOVERY_MS;
    const isDone = () => !symptom(cluster) && !this.unfinished;
    for (let term = -1; !this.hasRecovered && !cluster.exception && this.now < end; ) {
      const leader = this.leader ?? "S1";
      // Without an entry of its own term, a leader commits nothing (§5.4.2).
      const isIdle = !this.waiting.has(DIRECTOR_CLIENT) || cluster.answers.has(String(this.waiting.get(DIRECTOR_CLIENT)));
      if (isIdle && (term !== this.stateOf(leader)?.currentTerm || this.stateOf(leader)?.log.at(-1) !== term))
        yield* cluster.hasSessions ? this.ask(DIRECTOR_CLIENT, leader) : this.append(leader, 1);
      term = this.stateOf(leader)?.currentTerm ?? -1;
      for (let remaining = 10; remaining && !isDone(); remaining -= 1) yield* this.pass(100);
      this.hasRecovered = isDone();
    }
    yield* this.pass(HOP_MS);
  }

  // ── Observations ──

  /** A server's variables, or undefined while it is down. @param {string} server */
  stateOf(server) {
    return this.cluster.servers[Number(server[1])]?.serverState;
  }

  /** @param {string} server */
  lastIndex(server) {
    return this.stateOf(server)?.log.length ?? 0;
  }

  /** The leader of the highest term, if it has one. */
  get leader() {
    const terms = SERVERS.map((server) => this.stateOf(server)?.currentTerm ?? 0);
    return SERVERS.find((server, index) => this.stateOf(server)?.state === "leader" && terms[index] === Math.max(...terms));
  }

  /** In a store: the state of a server that hasn't applied all that it has committed, or else an operation without an answer. */
  get unfinished() {
    const { servers, answers } = this.cluster;
    const isBehind = (/** @type {ServerState | undefined} */ serverState) =>
      Number(serverState?.lastApplied) < Number(serverState?.commitIndex);
    return (
      servers.map((server) => server?.serverState).find(isBehind) ?? [...this.waiting.values()].find((operation) => !answers.has(operation))
    );
  }

  // ── Time ──

  /** @param {string[]} statements @returns {Steps} */
  *do(...statements) {
    for (const statement of statements) {
      this.actions.push(`${this.now} ${statement}`);
      yield `${this.now} ${statement}`;
    }
  }

  /** @param {number} ms @returns {Steps} */
  *pass(ms) {
    if (this.cluster.exception) return;
    this.now += 1_000 * ms;
    yield String(this.now);
  }

  /** @param {() => unknown} isTrue @returns {Steps} */
  *until(isTrue, ms = MAX_WAIT_MS) {
    for (const end = this.now + 1_000 * ms; !isTrue(); yield* this.pass(POLL_MS))
      if (this.cluster.exception || end <= this.now) throw new SceneStuck();
  }

  // ── Servers ──

  /** Cuts all links but those between a server and these others. @param {string} center @param {string[]} others */
  connect(center, others) {
    return this.do("cut all -> all", `heal ${center} <-> ${others.join(" ")}`);
  }

  /**
   * Makes a server the leader, with links only to these voters, and returns as soon as it has won.
   *
   * @param {string} candidate
   * @param {string[]} voters
   * @returns {Steps}
   */
  *elect(candidate, voters) {
    const leads = (/** @type {string} */ server) => this.stateOf(server)?.state === "leader";
    const term = Math.max(...[candidate, ...voters].map((server) => this.stateOf(server)?.currentTerm ?? 0));
    if (voters.some(leads)) {
      // A voter that leads would keep the candidate from timing out, so all servers are isolated first.
      yield* this.do("cut all -> all");
      yield* this.pass(700);
    }
    yield* this.connect(candidate, voters);
    yield* this.until(() => leads(candidate) && term <= Number(this.stateOf(candidate)?.currentTerm), 2 * MAX_WAIT_MS);
  }

  /**
   * Restarts a leader and lets it win another term, in which it knows nothing about the others' logs.
   *
   * @param {string} leader
   * @param {string[]} voters
   */
  *reelect(leader, voters) {
    yield* this.do(`crash ${leader}`, `restart ${leader}`);
    yield* this.elect(leader, voters);
  }

  // ── Clients ──

  /**
   * Sends a request, and returns the id of its operation. By default, each request adds a different number.
   *
   * @param {number} client
   * @param {string} server
   * @returns {Steps<string>}
   */
  *ask(client, server, request = `add x ${++this.#value}`) {
    const serial = (this.#serials.get(client) ?? 0) + 1;
    this.#serials.set(client, serial);
    if (this.cluster.hasSessions) this.waiting.set(client, `${client} ${serial}`);
    yield* this.do(`request C${client} ${server} ${request}`);
    return `${client} ${serial}`;
  }

  /** Waits for the next answer to an operation. @param {string} operation @returns {Steps} */
  *answered(operation) {
    yield* this.until(() => this.cluster.answers.has(operation));
    yield* this.pass(HOP_MS);
  }

  /**
   * Sends a request, and waits for the answer.
   *
   * @param {number} client
   * @param {string} server
   * @param {string} [request]
   * @returns {Steps}
   */
  *call(client, server, request) {
    yield* this.answered(yield* this.ask(client, server, request));
  }

  /** Commits entries up to this index. @param {string} leader @param {number} index @returns {Steps} */
  *fill(leader, index) {
    for (let remaining = index; remaining && this.lastIndex(leader) < index; remaining -= 1) yield* this.call(DIRECTOR_CLIENT, leader);
  }

  /**
   * Appends entries to a leader's log, from a client that doesn't wait for the answers.
   *
   * @param {string} leader
   * @param {number} count
   * @returns {Steps}
   */
  *append(leader, count) {
    for (let remaining = count; remaining; remaining -= 1) {
      yield* this.ask(DIRECTOR_CLIENT - 1, leader, `set y ${++this.#value}`);
      yield* this.pass(HOP_MS);
      yield* this.do(`give-up C${DIRECTOR_CLIENT - 1}`);
      this.waiting.delete(DIRECTOR_CLIENT - 1);
    }
  }
}
