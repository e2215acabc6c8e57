// A server with snapshots (§7). crates/sim gets its whole log, with the ledger's entries in place of the snapshot, and gets each
// InstallSnapshot as an AppendEntries with those entries. So it checks all rules of Figure 2 as if there were no snapshots.
import { tr } from "../../../language/tr.js";
import { Violation } from "../violation.js";
import { Server } from "../server.js";
import { isIndex, quoted } from "../values.js";
import {
  checkCompaction,
  checkIndexes,
  checkInstall,
  checkInstalled,
  checkEntryIndexes,
  checkRestart,
  checkSent,
  MAX_APPLIED,
} from "./snapshot-rules.js";
/** @import { Anything, FinishedCall, Message, RecordedCall } from "../types.js" */
/** @import { Args } from "../../types.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */

/** @type {WeakMap<object, number>} For each saved disk, the server's `lastIncludedIndex` when it was saved. */
const SAVED_SNAPSHOT_INDEXES = new WeakMap();

export class SnapshotServer extends Server {
  /** The last index of the snapshot that the server has most recently loaded, at its start or from a leader. */
  loadedIndex;
  /** Whether that snapshot came from a leader. */
  isInstalled = false;
  /** @type {Anything[]} */
  #storedEntries = [];
  /** With a durable state machine, the applied entries count as committed, even if `commitIndex` restarts at 0 (thesis 3.8). */
  #restoredCommitIndex = 0;

  /** @param {ConstructorParameters<typeof Server>} parameters */
  constructor(...parameters) {
    super(...parameters);
    this.cluster = /** @type {TopicCluster} */ (parameters[0]);
    this.loadedIndex = SAVED_SNAPSHOT_INDEXES.get(parameters[4] ?? {}) ?? 0;
  }

  get offset() {
    return this.code.lastIncludedIndex;
  }

  /** @type {Server["handleEvent"]} */
  handleEvent(now, message, request, lines) {
    if (!this.serverState) this.code.onStart?.();
    super.handleEvent(now, message, request, lines);
  }

  /** @type {Server["request"]} */
  request(to, name, args) {
    const sentInCall = this.callNumber;
    if (name === "InstallSnapshot") {
      const field = ["term", "leaderId", "lastIncludedIndex", "lastIncludedTerm"].find((field) => !isIndex(args?.[field]));
      if (field)
        throw new Violation(tr(`InstallSnapshot needs \`${field}\`, a whole number from 0 on, but it is ${quoted(args?.[field])}.`));
    }
    const isHeartbeat = args?.entries?.length === 0 && isIndex(args.prevLogTerm);
    if (name === "AppendEntries" && args?.prevLogIndex < this.offset && 0 <= args.prevLogIndex && !isHeartbeat) {
      throw new Violation(tr(`S${this.me} tries to send entry ${args.prevLogIndex + 1} to S${to}, but has deleted it`), {
        kind: "EntriesGone",
        servers: [this.me, to],
        entries: [args.prevLogIndex + 1],
        variable: "log",
        detail: tr(
          `Its snapshot has replaced the entries up to ${this.offset}. A follower that needs one of them gets the snapshot instead.`,
        ),
        section: "§7",
      });
    }
    return { ...super.request(to, name, args), sentInCall };
  }

  /** @type {Server["read"]} */
  read(message) {
    const inherited = super.read(message);
    if (message.name !== "InstallSnapshot") return inherited;
    const { term, leaderId, lastIncludedIndex } = message.args;
    const entries = this.cluster.ledger.entries.slice(1, lastIncludedIndex + 1).map((entry) => entry.term);
    const args = /** @type {Args} */ ({ term, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: lastIncludedIndex });
    const replyIn = (/** @type {Anything} */ reply) => {
      if (isIndex(reply?.term)) return { term: reply.term, success: reply.term <= term };
      throw new Violation(tr(`\`InstallSnapshot\` must return \`{ term }\`, but it returned ${quoted(reply)}.`), { kind: "NoResult" });
    };
    return { args, replyIn, onReply: this.code[inherited.onReply] ? inherited.onReply : "onInstalled" };
  }

  /**
   * A server may refuse an AppendEntries whose previous entry is in its snapshot, so crates/sim isn't shown that.
   *
   * @param {RecordedCall} call
   */
  isUnlogged(call) {
    const { name, args, result, before } = call;
    const isReplaced = name === "AppendEntries" && Number(args?.prevLogIndex) < Number(before?.lastIncludedIndex);
    return (isReplaced && !result?.success) || super.isUnlogged(call);
  }

  observe() {
    const { code, call, serverState: before, entries: old } = this;
    const { ledger } = this.cluster;
    for (const name of ["lastIncludedIndex", "lastApplied"]) {
      if (isIndex(code[name])) continue;
      const headline =
        name in code
          ? tr(`\`${name}\` must be a whole number, but it is ${quoted(code[name])}.`)
          : tr(`\`${name}\` must be a whole number, in a variable at the top level of the file.`);
      throw new Violation(headline, { variable: name });
    }
    if (!before) checkRestart(this);
    const stored = super.observe();
    const { lastIncludedIndex, lastApplied } = code;
    if (this.cluster.isReplaying) call.storedLog = { lastIncludedIndex, terms: stored.serverState.log };
    while (stored.serverState.state === "leader" && ledger.lastIndex < stored.serverState.commitIndex) {
      const index = ledger.lastIndex + 1;
      const entry = lastIncludedIndex < index ? stored.entries[index - lastIncludedIndex] : old[index];
      if (!entry) break;
      ledger.add(entry, this.cluster.commandIn(entry.command));
    }
    if (!before && this.onDisk.includes("lastApplied")) this.#restoredCommitIndex = Math.min(lastApplied, ledger.lastIndex);
    const commitIndex = Math.max(stored.serverState.commitIndex, this.#restoredCommitIndex);
    checkIndexes(this, call, { ...stored.serverState, commitIndex, lastIncludedIndex, lastApplied });
    const isSame = stored.entries === this.#storedEntries && lastIncludedIndex === before?.lastIncludedIndex;
    this.#storedEntries = stored.entries;
    const entries = isSame ? old : [...ledger.entries.slice(0, lastIncludedIndex + 1), ...stored.entries.slice(1)];
    const log = isSame && before ? before.log : entries.slice(1).map(({ term }) => term);
    const serverState = {
      ...stored.serverState,
      log,
      commitIndex: Math.max(commitIndex, lastIncludedIndex),
      lastIncludedIndex,
      lastApplied,
    };
    if (call.name === "onLogFull") checkCompaction(this, serverState, entries);
    if (call.name === "AppendEntries" && lastIncludedIndex && !isSame) checkEntryIndexes(this, call, entries);
    if (call.name === "InstallSnapshot") checkInstall(this, call, serverState, entries);
    return { serverState, entries };
  }

  /** @param {FinishedCall} call */
  check(call) {
    super.check(call);
    for (const message of call.sent) if (message.name === "InstallSnapshot") checkSent(this, message, call.after);
    if (call.peer && call.message?.name === "InstallSnapshot") checkInstalled(call);
    if (call.name === "InstallSnapshot" && call.before?.lastIncludedIndex !== this.offset)
      [this.loadedIndex, this.isInstalled] = [this.offset, true];
  }

  /** @param {string[]} lines @param {Message} [reply] */
  finish(lines, reply) {
    super.finish(lines, reply);
    if (!SAVED_SNAPSHOT_INDEXES.has(this.disk)) SAVED_SNAPSHOT_INDEXES.set(this.disk, this.offset);
    this.afterCall(lines);
    if (this.cluster.hasUnlimitedLog || this.code.lastApplied - this.offset < MAX_APPLIED) return;
    this.run("onLogFull", {});
    this.finish(lines);
  }

  /** A hook for subclasses, which runs after the call's messages have been sent. @param {string[]} _lines */
  afterCall(_lines) {}
}
