// The learner's five servers, as the simulation sees them. One cluster is reused for all runs. Rust calls the members that
// src/platform/learner.rs declares, and exchanges the lines of docs/own-raft.md with them.
import { tr } from "../../language/tr.js";
import { Violation } from "./violation.js";
import { Globals } from "./globals.js";
import { Server } from "./server.js";
import { Tracer } from "./tracer.js";
import { wording } from "./wording.js";
/** @import { Anything, Command, ServerFactory, RecordedCall } from "./types.js" */

/** A run of our solution has up to 6,000 calls. */
const MAX_CALLS = 40_000;
/** The limit with `usesLegacyCheck`. */
const MAX_CALLS_LEGACY = 200_000;

export class Cluster {
  /** The number of calls of the learner's functions, in all runs. */
  callCount = 0;
  /** Called before each of those calls. */
  beforeCall = () => {};
  tracer = new Tracer();
  /** Whether calls record what they print and change, which only a replay needs. */
  isReplaying = false;
  /** See `Check`. */
  usesLegacyCheck = false;
  /** Replaces `usesLegacyCheck` beyond Figure 2, where the legacy check leaves out less. */
  usesLegacyTopicCheck = false;
  hasUnlimitedLog = false;
  /** Whether the servers execute a repeated request only once. Then clients ask until they have an answer. */
  hasSessions = false;
  /** @type {Iterator<string>} The steps of this run, unless its faults are random. */
  steps = [].values();
  /** @type {Map<string, string>} The first remark of each kind, in all runs. */
  remarks = new Map();

  /** @type {(Server | undefined)[]} The running servers, by their numbers. */
  servers = [];
  /** @type {Anything[]} The messages and disks of this run. The simulation only gets their indexes. */
  kept = [];
  /** @type {RecordedCall[]} */
  calls = [];
  /** @type {Map<number, Command>} The commands that leaders have received, by `keyOf`. */
  #commands = new Map();
  /** @type {Map<string, string>} The first observation of each kind in this run: see `Failure`. */
  observations = new Map();
  /** @type {{ error: unknown, call?: RecordedCall } | null} The exception or violation that has ended the run, if any. */
  exception = null;

  /** @param {ServerFactory} create @param {typeof Server} [ServerClass] of the servers */
  constructor(create, ServerClass = Server) {
    this.create = create;
    this.ServerClass = ServerClass;
    // Switching takes time, and hardly any code needs it.
    this.globals = /\b(globalThis|self)\b/.test(String(create)) ? new Globals() : undefined;
  }

  /** @returns {string | undefined} */
  nextStep() {
    return this.steps.next().value;
  }

  begin() {
    Object.assign(this, { servers: [], kept: [null], calls: [], exception: null });
    this.#commands.clear();
    this.observations.clear();
  }

  /** @param {number} number @param {string} firstLine */
  start(number, firstLine) {
    const { now, seed, disk } = JSON.parse(firstLine);
    this.#catchException(() => (this.servers[number] = new this.ServerClass(this, number, now, seed, this.kept[Number(disk)])));
    if (this.exception) throw this.exception.error;
  }

  /** @param {number} number @param {string} line has the request of a client */
  deliverRequest(number, line) {
    const { now, message } = JSON.parse(line);
    return this.deliver(number, now, 0, { client: Number(message.src.slice(1)), ...message.body });
  }

  /**
   * @param {number} number
   * @param {number} now
   * @param {number} message its index in `kept`, or 0 for none
   * @param {Omit<Command, "id">} [request] from a client
   */
  deliver(number, now, message, request) {
    if (this.exception) throw this.exception.error;
    /** @type {string[]} */
    const lines = [];
    // After an exception, the simulation still gets the lines so far, because it may find an earlier cause in them.
    this.#catchException(() => this.servers[number]?.handleEvent(now, this.kept[message], request, lines));
    return lines.join("\n");
  }

  /** @param {number} number */
  stop(number) {
    this.servers[number] = undefined;
  }

  /** @param {() => unknown} action */
  #catchException(action) {
    try {
      action();
    } catch (error) {
      this.exception ??= { error, call: (error instanceof Violation && error.details.call) || this.calls.at(-1) };
    }
  }

  /** @param {unknown} value */
  keep(value) {
    return this.kept.push(value) - 1;
  }

  /**
   * Records a call, and returns its number. Throws if the run has too many.
   *
   * @param {RecordedCall} call
   */
  record(call) {
    this.callCount += 1;
    this.beforeCall();
    this.tracer.begin();
    if ((this.usesLegacyCheck ? MAX_CALLS_LEGACY : MAX_CALLS) < this.calls.length) throw this.#messageStorm();
    return this.calls.push(call) - 1;
  }

  #messageStorm() {
    const recent = this.calls.slice(-5_000);
    /** @type {Map<string, number>} */
    const sent = new Map();
    for (const call of recent) sent.set(call.name, (sent.get(call.name) ?? 0) + call.sent.length);
    const [[name]] = [...sent].sort(([, one], [, other]) => other - one);
    const sender = wording.name(name);
    return new Violation(tr("The servers send too many messages"), {
      kind: "Storm",
      detail: tr(
        `One run was stopped after ${MAX_CALLS.toLocaleString("en")} calls (a few thousand should be enough). Near the end, most requests came from \`${sender}\`.`,
      ),
      call: recent.findLast((call) => call.name === name && call.sent.length),
    });
  }

  /** @param {Omit<Command, "id">} request */
  addCommand(request) {
    // With sessions, all attempts of a request share one command.
    const command = this.commandIn(request) ?? { id: this.#commands.size + 1, ...request };
    this.#commands.set(keyOf(command), command);
    return command;
  }

  /**
   * Finds the client's command that a value is a copy of. There may be none, because a leader can add entries of its own (§8).
   *
   * @param {Anything} value
   */
  commandIn(value) {
    return typeof value?.client === "number" ? this.#commands.get(keyOf(value)) : undefined;
  }

  /** @param {string} kind @param {string} observation */
  observe(kind, observation) {
    if (!this.observations.has(kind)) this.observations.set(kind, observation);
  }

  /** @param {string} kind @param {string} remark */
  remark(kind, remark) {
    if (!this.remarks.has(kind)) this.remarks.set(kind, remark);
  }
}

/** The key is unique because there are fewer than 100 clients. @param {Command} command */
const keyOf = ({ client, msg_id, serial = msg_id }) => serial * 100 + client;
