// The five servers of one run after another. src/features/parts/sandbox.rs calls `begin`, `start`, `tell` and `stop`, with the
// lines of docs/own-raft.md, and `deliver` and `nextStep`.
import { tr } from "../../language/tr.js";
import { Fault } from "./fault.js";
import { Server } from "./server.js";
/** @import { Anything, Command, Create, RecordedCall } from "./types.js" */

/** A run of our solution has up to 6,000 calls. */
const MAX_CALLS = 40_000;
/** The limit of the earlier check. */
const MAX_CALLS_EARLIER = 200_000;

export class Cluster {
  /** The number of calls of the learner's functions, in all runs. */
  work = 0;
  /** Hears of each of them. */
  beforeCall = (/** @type {string} */ _name) => {};
  /** Whether the calls keep what they print and change. */
  isFilming = false;
  /** See `Check`. */
  isEarlier = false;
  isRoomy = false;
  /** Whether the servers execute a repeated request only once. Then clients ask until they have an answer. */
  hasSessions = false;
  /** @type {Iterator<string>} What happens in this run, unless the faults are random. */
  steps = [].values();
  /** @type {Map<string, string>} The first remark of each kind, in all runs. */
  remarks = new Map();

  /** @type {(Server | undefined)[]} The running ones, by their numbers. */
  servers = [];
  /** @type {Anything[]} Messages and disks. The world sees only their positions. */
  kept = [];
  /** @type {RecordedCall[]} */
  calls = [];
  /** @type {Map<number, Command>} What clients have asked leaders for. */
  #commands = new Map();
  /** @type {{ error: unknown, call?: RecordedCall } | null} What has ended the run, if the code has. */
  failure = null;

  /** @param {Create} create @param {typeof Server} [Kind] of the servers */
  constructor(create, Kind = Server) {
    this.create = create;
    this.Kind = Kind;
  }

  /** @returns {string | undefined} */
  nextStep() {
    return this.steps.next().value;
  }

  begin() {
    Object.assign(this, { servers: [], kept: [null], calls: [], failure: null });
    this.#commands.clear();
  }

  /** @param {number} number @param {string} first */
  start(number, first) {
    const { now, seed, disk } = JSON.parse(first);
    this.#guarded(() => (this.servers[number] = new this.Kind(this, number, now, seed, this.kept[Number(disk)])));
    if (this.failure) throw this.failure.error;
  }

  /** @param {number} number @param {string} line with the request of a client */
  tell(number, line) {
    const { now, message } = JSON.parse(line);
    return this.deliver(number, now, 0, { client: Number(message.src.slice(1)), ...message.body });
  }

  /**
   * @param {number} number
   * @param {number} now
   * @param {number} message its position in `kept`, or 0
   * @param {Omit<Command, "id">} [request] of a client
   */
  deliver(number, now, message, request) {
    if (this.failure) throw this.failure.error;
    /** @type {string[]} */
    const lines = [];
    // After a failure, the judge still gets the lines so far, because it may know the cause.
    this.#guarded(() => this.servers[number]?.turn(now, this.kept[message], request, lines));
    return lines.join("\n");
  }

  /** @param {number} number */
  stop(number) {
    this.servers[number] = undefined;
  }

  /** @param {() => unknown} work */
  #guarded(work) {
    try {
      work();
    } catch (error) {
      this.failure ??= { error, call: (error instanceof Fault && error.more.call) || this.calls.at(-1) };
    }
  }

  /** @param {unknown} value */
  keep(value) {
    return this.kept.push(value) - 1;
  }

  /**
   * Returns the call's number.
   *
   * @param {RecordedCall} call
   */
  record(call) {
    this.work += 1;
    this.beforeCall(call.name);
    if ((this.isEarlier ? MAX_CALLS_EARLIER : MAX_CALLS) < this.calls.length) throw this.#storm();
    return this.calls.push(call) - 1;
  }

  #storm() {
    const recent = this.calls.slice(-5_000);
    /** @type {Map<string, number>} */
    const sent = new Map();
    for (const call of recent) sent.set(call.name, (sent.get(call.name) ?? 0) + call.sent.length);
    const [[name]] = [...sent].sort(([, one], [, other]) => other - one);
    return new Fault(tr("The servers send too many messages"), {
      sign: "Storm",
      detail: tr(
        `One run was stopped after ${MAX_CALLS.toLocaleString("en")} calls, where a few thousand are enough. In the end, most requests came from \`${name}\`.`,
      ),
      call: recent.findLast((call) => call.name === name && call.sent.length),
    });
  }

  /** @param {Omit<Command, "id">} request */
  addCommand(request) {
    // In a session, all attempts are the same command.
    const command = this.commandIn(request) ?? { id: this.#commands.size + 1, ...request };
    this.#commands.set(keyOf(command), command);
    return command;
  }

  /**
   * The client's command that a value in an entry is a copy of. A leader may also add entries without one (§8).
   *
   * @param {Anything} value
   */
  commandIn(value) {
    return typeof value?.client === "number" ? this.#commands.get(keyOf(value)) : undefined;
  }

  /** @param {string} kind @param {string} remark */
  remark(kind, remark) {
    if (!this.remarks.has(kind)) this.remarks.set(kind, remark);
  }
}

/** There are fewer than 100 clients. @param {Command} command */
const keyOf = ({ client, msg_id, serial = msg_id }) => serial * 100 + client;
