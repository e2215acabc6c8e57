// Wraps the learner's code in a server. It provides the timers, the disk and the key–value store, checks each call, and writes the log that
// crates/sim reads (docs/trace.md). The folder beyond has subclasses.
import { tr } from "../../language/tr.js";
import { consoleOf } from "./console.js";
import { Violation } from "./violation.js";
import { argsOf, checkRequestFields, replyHandlerOf, replyOf, requestOf } from "./messages.js";
import { checkRules, MAX_TIMEOUT_US, MIN_TIMEOUT_US } from "./rules.js";
import { copy, isSame, itemsOf, quoted, replaceContents } from "./values.js";
import { observe, ChangeTracker } from "./variables.js";
import { wording } from "./wording.js";
/** @import { Anything, Command, FinishedCall, Message, RecordedCall, Observation } from "./types.js" */
/** @import { Args, Call, ServerState } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */

const HEARTBEAT_US = 100_000;
/** The most messages that one call may send. No correct server comes near it. */
const MAX_SENT = 200;
/** The error codes of Maelstrom's protocol, which the clients use (docs/own-raft.md). */
const [NOT_LEADER, NO_SUCH_KEY, OTHER_VALUE] = [11, 20, 22];

export class Server {
  /** @type {Server | undefined} The server whose code is running. */
  static current;

  /** @type {ServerState | undefined} Its variables after the last call. */
  serverState;
  /** @type {Anything[]} A copy of its log after the last call. */
  entries = [];
  /** @type {Partial<Observation>} `serverState` and `entries` as the code stores them, without the entries that a snapshot has replaced. */
  stored = {};
  /** @type {RecordedCall | undefined} The latest call that was required to restart the election timer. */
  timerResetCall;
  applied = 0;
  /** @type {Map<number | string, number | undefined>} */
  #values = new Map();
  /** @type {Record<string, Anything>} Copies of the variables in `onDisk`. */
  disk = {};
  /** The terms in its log, cached as a string. */
  #terms = "";
  #electionAt = 0;
  #heartbeatAt = 0;
  callNumber = 0;
  /** @type {number[]} The list that its code has as `peers`. */
  #givenPeers;

  /**
   * @param {Cluster} cluster
   * @param {number} me
   * @param {number} now
   * @param {number} seed
   * @param {Record<string, Anything> | null} disk
   */
  constructor(cluster, me, now, seed, disk) {
    this.cluster = cluster;
    this.me = me;
    this.now = now;
    this.random = seed;
    this.peers = [1, 2, 3, 4, 5].filter((number) => number !== me);
    this.call = this.#beginCall("start", {});
    this.changeTracker = new ChangeTracker(cluster);
    const send = (/** @type {Anything[]} */ ...[to, name, args]) => {
      if (!this.code) throw new Violation(tr("`send` works only in your functions, not while the file loads."));
      if (MAX_SENT < this.call.sent.length) throw new Violation(tr(`One call sends more than ${MAX_SENT} messages.`));
      this.call.sent.push(this.request(to, name, args));
    };
    const restartElectionTimer = () => {
      this.call.restartsTimer = true;
      this.#restartTimer();
    };
    const console = consoleOf(
      (line) => cluster.isReplaying && this.call.printed.push(line()),
      () => this.now,
    );
    this.#givenPeers = [...this.peers];
    /** @type {Record<string, Anything>} */
    this.code = cluster.create(me, this.#givenPeers, send, restartElectionTimer, console, cluster.tracer);
    this.onDisk = this.#namesOnDisk();
    /** Whether the log is an object of the learner's own class. The disk keeps its fields, and the restart gives it its methods. */
    this.hasOwnLog = Boolean(itemsOf(this.code.log)) && this.code.log.constructor !== Array && !Object.isFrozen(this.code.log);
    if (this.hasOwnLog && this.onDisk.includes("log")) checkSavable(this.code.log);
    for (const [name, value] of Object.entries(disk ?? {})) {
      if (name === "log" && this.hasOwnLog) {
        replaceContents(this.code.log, copy(value));
        continue;
      }
      try {
        this.code[name] = copy(value);
      } catch {
        replaceContents(this.code[name], copy(value));
      }
    }
    this.#restartTimer();
  }

  /** @returns {string[]} */
  #namesOnDisk() {
    if (!this.code) throw new Violation(tr("`return` belongs in a function."));
    const names = this.code.onDisk instanceof Set ? [...this.code.onDisk] : this.code.onDisk;
    const detail = tr('It lists the variables that survive a crash by their names in quotes, such as `["commitIndex"]`.');
    if (!Array.isArray(names)) throw new Violation(tr(`\`onDisk\` must be a list, but it is ${quoted(names)}.`), { detail });
    const index = names.findIndex((name) => typeof name !== "string" || !Object.hasOwn(this.code, name));
    if (0 <= index) throw new Violation(tr(`\`onDisk\` has ${quoted(names[index])}, which isn't a top-level variable.`), { detail });
    return [...names];
  }

  /** Returns a number from 0 to 1, by the generator mulberry32. */
  nextRandom() {
    this.random = (this.random + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.random ^ (this.random >>> 15), 1 | this.random);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  #restartTimer() {
    this.#electionAt = this.now + Math.floor(MIN_TIMEOUT_US + this.nextRandom() * (MAX_TIMEOUT_US - MIN_TIMEOUT_US));
  }

  get isLeader() {
    return this.serverState?.state === "leader";
  }

  /** The index that `log[0]` stands for. */
  get offset() {
    return 0;
  }

  /** @param {Anything} to @param {Anything} name @param {Anything} args */
  request(to, name, args) {
    return requestOf(this, to, name, args);
  }

  /** Returns a message's fields of Figure 2, a reader for its reply, and the name of the reply's handler. @param {Message} message */
  read(message) {
    const replyIn = (/** @type {Anything} */ reply) => replyOf(message, reply);
    return { args: argsOf(message), replyIn, onReply: replyHandlerOf(message.name, this.code) };
  }

  /**
   * Whether to hide a call from crates/sim. Any answer to a pre-vote is safe, but it would be checked as a real vote.
   *
   * @param {RecordedCall} call
   */
  isUnlogged(call) {
    return Boolean(call.message?.isPreVote && call.result?.voteGranted && !couldVote(call));
  }

  /** Reads and validates the server's variables. */
  observe() {
    return observe(this);
  }

  /** Throws if a call breaks a rule. @param {FinishedCall} call */
  check(call) {
    for (const request of call.sent) checkRequestFields(request, call.after);
    checkLog(call);
    if (!this.cluster.usesLegacyCheck) checkRules(this, call);
  }

  // ── Events ──

  /**
   * Handles a message, a request or a timer. The lines for the simulation are appended to `lines`.
   *
   * @param {number} now
   * @param {Message | null} message from a server
   * @param {Omit<Command, "id"> | undefined} request from a client
   * @param {string[]} lines
   */
  handleEvent(now, message, request, lines) {
    this.now = now;
    if (!this.serverState) this.finish(lines);
    if (request && !this.isLeader) lines.push(answer(request, { type: "error", code: NOT_LEADER }));
    else if (request) this.serve(request, lines);
    else if (message) this.receive(message, lines);
    if (this.isLeader && this.#heartbeatAt <= now) {
      this.#heartbeatAt = now + HEARTBEAT_US;
      this.run("onHeartbeat", {});
      this.finish(lines);
    } else if (!this.isLeader && this.#electionAt <= now) {
      this.#restartTimer();
      this.run("onElectionTimeout", {});
      this.finish(lines);
    }
    lines.push(`{"wait":${this.isLeader ? this.#heartbeatAt : this.#electionAt}}`);
  }

  /** Copies a message or an entry of the learner's code, so that it shares nothing with others. @param {Anything} value */
  copy(value) {
    return copy(value);
  }

  /** @param {Message} message @param {string[]} lines */
  receive(message, lines) {
    const { from, name } = message;
    const { args, replyIn, onReply } = this.read(message);
    if ("reply" in message) {
      const fields = { message, peer: from, args, reply: replyIn(message.reply) };
      this.run(onReply, fields, from, this.copy(message.args), this.copy(message.reply));
      return this.finish(lines);
    }
    const returned = this.copy(this.run(name, { message, args }, this.copy(message.args)));
    this.call.returned = returned;
    this.call.result = replyIn(returned);
    // The fields are listed, because spreading the message took a tenth of a run's time.
    const [{ to, args: sent, isPreVote, sentInCall }, isUnlogged, receiver] = [message, this.isUnlogged(this.call), this.serverState];
    this.call.message = { from, to, name, args: sent, isPreVote, sentInCall, isUnlogged, receiver };
    const reply = { from: to, to: from, name, args: sent, isPreVote, sentInCall, isUnlogged, receiver, reply: returned };
    this.finish(lines, returned === undefined ? undefined : reply);
  }

  /** @param {Omit<Command, "id">} request @param {string[]} lines @param {unknown[]} extraArguments for the learner's function */
  serve(request, lines, name = "onCommand", ...extraArguments) {
    const [command, length] = [this.cluster.addCommand(request), this.entries.length];
    this.run(name, { command }, { ...command }, ...extraArguments);
    this.finish(lines);
    const added = this.entries.slice(length);
    if (name === "onCommand" && added.length && !added.some((entry) => this.cluster.commandIn(entry.command))) {
      const detail = tr(
        `Its field \`command\` must be what \`${wording.name(name)}\` gets, or a copy: \`${wording.newEntry}\`. Other fields are allowed too.`,
      );
      throw new Violation(tr(`The new entry has no command to apply: it is ${quoted(added[0])}.`), { detail, value: quoted(added[0]) });
    }
  }

  /**
   * Every call starts with all its fields, because objects of one shape are faster.
   *
   * @param {string} name
   * @param {Partial<RecordedCall>} fields
   */
  #beginCall(name, { message, peer, args, reply, command }) {
    Server.current = this;
    this.cluster.globals?.switchTo(this);
    /** @type {RecordedCall} */
    const call = {
      name,
      server: this.me,
      now: this.now,
      before: this.serverState,
      sent: [],
      restartsTimer: false,
      printed: [],
      changes: [],
      facts: [],
      message,
      peer,
      args,
      reply,
      command,
      result: undefined,
      after: undefined,
      trace: undefined,
    };
    this.callNumber = this.cluster.record(call);
    return call;
  }

  /** @param {string} name @param {Partial<RecordedCall>} fields @param {unknown[]} values */
  run(name, fields, ...values) {
    this.call = this.#beginCall(name, fields);
    const handler = this.code[name];
    if (typeof handler !== "function") throw new Violation(wording.missingFunction(wording.name(name)));
    const count = this.#givenPeers.length;
    const result = handler(...values);
    this.call.trace = this.cluster.tracer.end();
    if (this.#givenPeers.length < count) {
      const [now, call] = [this.#givenPeers.join(", "), wording.name(name)];
      this.cluster.observe(
        "peers",
        tr(`On S${this.me}, \`${call}\` has changed \`peers\` to [${now}]. To remove servers from a list, copy it first.`),
      );
    }
    return result;
  }

  // ── After each call ──

  /**
   * Saves what has changed, and only then logs the event, sends the messages and applies what is committed.
   *
   * @param {string[]} lines
   * @param {Message} [reply]
   */
  finish(lines, reply) {
    const { cluster, serverState: before } = this;
    if (cluster.isReplaying) this.call.changes = this.changeTracker.changes(this.code);
    const { serverState, entries } = this.observe();
    this.call.after = serverState;
    const call = /** @type {FinishedCall} */ (this.call);
    const commands =
      entries === this.entries ? "" : `"commands":[${entries.slice(1).map(({ command }) => cluster.commandIn(command)?.id ?? 0)}],`;
    this.serverState = serverState;
    this.entries = entries;
    if (this.isLeader !== (before?.state === "leader")) {
      if (this.isLeader) this.#heartbeatAt = this.now + HEARTBEAT_US;
      else this.#restartTimer();
    }
    if (this.#save() && before) lines.push(`{"disk":"${cluster.keep(this.disk)}"}`);
    const { state, currentTerm, votedFor, commitIndex, log } = serverState;
    if (log !== before?.log) this.#terms = log.join();
    const variables = `"state":"${state}","currentTerm":${currentTerm},"votedFor":${votedFor},"log":[${this.#terms}],"commitIndex":${commitIndex}`;
    lines.push(`{"server":${this.me},"call":${this.callNumber},${eventOf(call)}${commands}${variables}}`);
    this.check(call);
    for (const message of reply ? [...call.sent, reply] : call.sent)
      lines.push(`{"dest":"n${message.to}","body":{"is":${cluster.keep(message)}}}`);
    for (; this.applied < commitIndex; this.applied += 1) this.apply(cluster.commandIn(entries[this.applied + 1].command), lines);
  }

  /** Copies the variables in `onDisk` to the disk, and returns whether any has changed. */
  #save() {
    const old = this.disk;
    for (const name of this.onDisk) {
      const isList = name === "log" && !this.hasOwnLog;
      if (isList ? old.log === this.stored.entries : name in old && isSame(old[name], this.code[name])) continue;
      this.disk = { ...this.disk, [name]: isList ? this.stored.entries : copy(this.code[name]) };
    }
    return this.disk !== old;
  }

  /** @param {Command | undefined} command @param {string[]} lines */
  apply(command, lines) {
    if (!command) return;
    const { type, key, value, from, to } = command;
    const before = this.#values.get(key);
    /** @type {object} */
    let body = { type: `${type}_ok` };
    if (type === "write") this.#values.set(key, value);
    else if (before === undefined) body = { type: "error", code: NO_SUCH_KEY };
    else if (type === "read") body = { ...body, value: before };
    else if (before === from) this.#values.set(key, to);
    else body = { type: "error", code: OTHER_VALUE };
    if (this.isLeader) lines.push(answer(command, body));
  }
}

/** Throws if a copy of a log's fields wouldn't have its entries. @param {Anything} log */
function checkSavable(log) {
  const [first] = itemsOf(log) ?? [];
  if (!first || Object.values(log).flat().includes(first)) return;
  throw new Violation(tr("The disk can't read the entries of `log`."), {
    detail: tr("It saves the public fields of that object. Keep the entries in a list in one of them, without `#`."),
    variable: "log",
  });
}

/** @param {Omit<Command, "id">} request @param {object} body */
export const answer = ({ client, msg_id }, body) => JSON.stringify({ dest: `c${client}`, body: { ...body, in_reply_to: msg_id } });

/**
 * Formats the fields of a log line that say which event a call has handled.
 *
 * @param {FinishedCall} call
 */
function eventOf(call) {
  const { name, message, peer, args, reply = call.result } = call;
  if (name === "start") return '"event":"start",';
  if (!message || message.isUnlogged || !args || !reply) return "";
  const { isPreVote } = message;
  // Most events are AppendEntries, and JSON.stringify is slower than a template.
  const fields = args.entries
    ? `"event":"AppendEntries","args":{"term":${args.term},"leaderId":${args.leaderId},"prevLogIndex":${args.prevLogIndex},"prevLogTerm":${args.prevLogTerm},"leaderCommit":${args.leaderCommit},"entries":[${args.entries}]},"reply":{"term":${reply.term},"success":${reply.success}},`
    : `"event":"RequestVote","args":${JSON.stringify(isPreVote ? { ...args, preVote: true } : args)},"reply":${JSON.stringify(reply)},`;
  return peer ? `"from":${peer},${fields}` : fields;
}

/** @param {Call} call */
function couldVote({ args, before }) {
  return args && before && before.currentTerm < args.term && isUpToDate(args, before);
}

/** Whether a candidate's log is at least as up to date as a voter's (§5.4.1). @param {Args} args @param {ServerState} voter */
export function isUpToDate({ lastLogTerm, lastLogIndex }, { log }) {
  const lastTerm = log.at(-1) ?? 0;
  return lastTerm < lastLogTerm || (lastTerm === lastLogTerm && log.length <= lastLogIndex);
}

/**
 * Checks that the log has the entries that the server has accepted or committed. crates/sim would assume that a snapshot has them.
 *
 * @param {FinishedCall} call
 */
function checkLog({ server, args, result, before, after: { log, commitIndex } }) {
  if (result?.success && args && log.length < args.prevLogIndex) {
    throw new Violation(tr(`S${server} accepts entries that follow entry ${args.prevLogIndex}, but its log ends at ${log.length}`), {
      kind: "Gap",
      entries: [args.prevLogIndex],
    });
  }
  if (commitIndex <= log.length) return;
  if (before && commitIndex <= before.commitIndex)
    throw new Violation(tr(`S${server} deletes entry ${commitIndex}, which is committed`), {
      kind: "DeletedEntries",
      entries: [commitIndex],
      variable: "log",
      detail: tr("A server deletes only entries that conflict with the leader's. A message can end before the server's log does."),
      section: "§5.3",
    });
  throw new Violation(tr(`\`${wording.name("commitIndex")}\` is ${commitIndex}, but the log ends at ${log.length}.`));
}
