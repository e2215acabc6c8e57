// A server with snapshots (§7). The judge in crates/sim gets its whole log, with the ledger's entries in place of the snapshot, and
// an InstallSnapshot as an AppendEntries with those entries. So all rules of Figure 2 are checked as without snapshots.
import { tr } from "../../../language/tr.js";
import { Fault } from "../fault.js";
import { Server } from "../server.js";
import { isIndex, quoted } from "../values.js";
import {
  checkCompaction,
  checkIndexes,
  checkInstall,
  checkInstalled,
  checkPlaces,
  checkRestart,
  checkSent,
  MAX_APPLIED,
} from "./snapshot-rules.js";
/** @import { Anything, FinishedCall, Message, RecordedCall } from "../types.js" */
/** @import { Args } from "../../types.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */

/** @type {WeakMap<object, number>} For each content of a disk, the end of the snapshot that its server had then. */
const SAVED = new WeakMap();

export class SnapshotServer extends Server {
  /** The end of the latest snapshot that it has got its state from: at its start, or from a leader. */
  loaded;
  /** Whether that one is from a leader. */
  isInstalled = false;
  /** @type {Anything[]} */
  #ownEntries = [];
  /** A state machine on the disk knows that its entries are committed, even if `commitIndex` starts at 0 (thesis 3.8). */
  #restored = 0;

  /** @param {ConstructorParameters<typeof Server>} parameters */
  constructor(...parameters) {
    super(...parameters);
    this.cluster = /** @type {TopicCluster} */ (parameters[0]);
    this.loaded = SAVED.get(parameters[4] ?? {}) ?? 0;
  }

  get offset() {
    return this.code.lastIncludedIndex;
  }

  /** @type {Server["turn"]} */
  turn(now, message, request, lines) {
    if (!this.seen) this.code.onStart?.();
    super.turn(now, message, request, lines);
  }

  /** @type {Server["request"]} */
  request(to, name, args) {
    const sentIn = this.callNumber;
    if (name === "InstallSnapshot") {
      const field = ["term", "leaderId", "lastIncludedIndex", "lastIncludedTerm"].find((field) => !isIndex(args?.[field]));
      if (field) throw new Fault(tr(`InstallSnapshot needs \`${field}\`, a whole number from 0 on, but it is ${quoted(args?.[field])}.`));
    }
    const isHeartbeat = args?.entries?.length === 0 && isIndex(args.prevLogTerm);
    if (name === "AppendEntries" && args?.prevLogIndex < this.offset && 0 <= args.prevLogIndex && !isHeartbeat) {
      throw new Fault(tr(`S${this.me} tries to send entry ${args.prevLogIndex + 1} to S${to}, but has deleted it`), {
        sign: "EntriesGone",
        detail: tr(
          `Its snapshot has replaced the entries up to ${this.offset}. A follower that needs one of them gets the snapshot instead.`,
        ),
        section: "§7",
      });
    }
    return { ...super.request(to, name, args), sentIn };
  }

  /** @type {Server["read"]} */
  read(message) {
    const usual = super.read(message);
    if (message.name !== "InstallSnapshot") return usual;
    const { term, leaderId, lastIncludedIndex } = message.args;
    const entries = this.cluster.ledger.entries.slice(1, lastIncludedIndex + 1).map((entry) => entry.term);
    const args = /** @type {Args} */ ({ term, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: lastIncludedIndex });
    const replyIn = (/** @type {Anything} */ reply) => {
      if (isIndex(reply?.term)) return { term: reply.term, success: reply.term <= term };
      throw new Fault(tr(`\`InstallSnapshot\` must return \`{ term }\`, but it returned ${quoted(reply)}.`), { sign: "NoResult" });
    };
    return { args, replyIn, onReply: this.code[usual.onReply] ? usual.onReply : "onInstalled" };
  }

  /** A server can't compare an entry that its snapshot has replaced, so it may refuse. @param {RecordedCall} call */
  isUnlogged(call) {
    const { name, args, result, before } = call;
    const isReplaced = name === "AppendEntries" && Number(args?.prevLogIndex) < Number(before?.lastIncludedIndex);
    return (isReplaced && !result?.success) || super.isUnlogged(call);
  }

  look() {
    const { code, call, seen: before, entries: old } = this;
    const { ledger } = this.cluster;
    for (const name of ["lastIncludedIndex", "lastApplied"]) {
      if (isIndex(code[name])) continue;
      const headline =
        name in code
          ? tr(`\`${name}\` must be a whole number, but it is ${quoted(code[name])}.`)
          : tr(`\`${name}\` must be a whole number, in a variable at the top level of the file.`);
      throw new Fault(headline, { variable: name });
    }
    if (!before) checkRestart(this);
    const own = super.look();
    const { lastIncludedIndex, lastApplied } = code;
    if (this.cluster.isFilming) call.ownLog = { lastIncludedIndex, terms: own.seen.log };
    while (own.seen.state === "leader" && ledger.lastIndex < own.seen.commitIndex) {
      const index = ledger.lastIndex + 1;
      const entry = lastIncludedIndex < index ? own.entries[index - lastIncludedIndex] : old[index];
      if (!entry) break;
      ledger.add(entry, this.cluster.commandIn(entry.command));
    }
    if (!before && this.onDisk.includes("lastApplied")) this.#restored = Math.min(lastApplied, ledger.lastIndex);
    const commitIndex = Math.max(own.seen.commitIndex, this.#restored);
    checkIndexes(this, call, { ...own.seen, commitIndex, lastIncludedIndex, lastApplied });
    const isSame = own.entries === this.#ownEntries && lastIncludedIndex === before?.lastIncludedIndex;
    this.#ownEntries = own.entries;
    const entries = isSame ? old : [...ledger.entries.slice(0, lastIncludedIndex + 1), ...own.entries.slice(1)];
    const log = isSame && before ? before.log : entries.slice(1).map(({ term }) => term);
    const seen = { ...own.seen, log, commitIndex: Math.max(commitIndex, lastIncludedIndex), lastIncludedIndex, lastApplied };
    if (call.name === "onLogFull") checkCompaction(this, seen, entries);
    if (call.name === "AppendEntries" && lastIncludedIndex && !isSame) checkPlaces(this, call, entries);
    if (call.name === "InstallSnapshot") checkInstall(this, call, seen, entries);
    return { seen, entries };
  }

  /** @param {FinishedCall} call */
  check(call) {
    super.check(call);
    for (const message of call.sent) if (message.name === "InstallSnapshot") checkSent(this, message, call.after);
    if (call.peer && call.message?.name === "InstallSnapshot") checkInstalled(call);
    if (call.name === "InstallSnapshot" && call.before?.lastIncludedIndex !== this.offset)
      [this.loaded, this.isInstalled] = [this.offset, true];
  }

  /** @param {string[]} lines @param {Message} [reply] */
  finish(lines, reply) {
    super.finish(lines, reply);
    if (!SAVED.has(this.disk)) SAVED.set(this.disk, this.offset);
    this.afterCall(lines);
    if (this.cluster.isRoomy || this.code.lastApplied - this.offset < MAX_APPLIED) return;
    this.run("onLogFull", {});
    this.finish(lines);
  }

  /** When the call's messages have left. @param {string[]} _lines */
  afterCall(_lines) {}
}
