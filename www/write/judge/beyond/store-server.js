// A server whose own code applies entries and answers clients (§8). crates/check decides whether the answers are linearizable. The notes
// that this file takes say which call is to blame if they aren't.
import { tr } from "../../../language/tr.js";
import { Violation } from "../violation.js";
import { answer } from "../server.js";
import { quoted } from "../values.js";
import { KEYS, nameOf, operationOf } from "./ledger.js";
import { SnapshotServer } from "./snapshot-server.js";
import { StateCheck } from "./state.js";
/** @import { Anything, Command, FinishedCall, ViolationDetails } from "../types.js" */

/** @type {Record<string, string>} */
const TYPES = { read: "get", write: "set", add: "add" };

/**
 * An answer that the learner's code has given in the current call. It is checked and sent after the call.
 *
 * @typedef {object} PendingAnswer
 * @property {Omit<Command, "id">} request
 * @property {Command} command
 * @property {boolean} mayRead whether it may be answered without a log entry
 * @property {number} arrivedInCall the number of the call that received the request
 * @property {number} committed the last committed index at that time
 * @property {number} index the index of the request's entry, or 0
 * @property {number} lastApplied the server's value when it answered
 * @property {Anything} result
 */

export class StoreServer extends SnapshotServer {
  /** @type {PendingAnswer[]} */
  #pendingAnswers = [];
  /** @type {Map<number, number>} For each peer, the number of the latest call whose AppendEntries it has answered in the same term. */
  #confirmed = new Map();
  #stateCheck = new StateCheck(this);

  /** @param {Omit<Command, "id">} request @param {string[]} lines */
  serve(request, lines) {
    const { cluster, code } = this;
    const { client, serial, type, key, value } = request;
    const fields = { client, serial, type: TYPES[type], key: KEYS[Number(key)], ...(type !== "read" && { value }) };
    // `id` is hidden, because the learner's code must recognize a repeat by its client and its serial number.
    const command = Object.defineProperty(cluster.addCommand(/** @type {Command} */ (fields)), "id", { enumerable: false });
    const isRead = type === "read" && typeof code.onRead === "function";
    const mayRead = isRead || (type === "read" && Boolean(cluster.topic.isWholeFile));
    const asked = { request, command, mayRead, arrivedInCall: cluster.calls.length, committed: cluster.ledger.lastIndex, index: 0 };
    const answer = (/** @type {Anything} */ result) => {
      if (result !== undefined && result !== null && !Number.isSafeInteger(result))
        throw new Violation(tr("`answer` needs the result: a whole number, or `undefined` for no value"), {
          detail: tr(`It got ${quoted(result)}.`),
        });
      this.#pendingAnswers.push({ ...asked, result: result ?? undefined, lastApplied: code.lastApplied });
      this.call.facts.push(["answer", `C${client}.${serial}: ${result}`]);
    };
    const index = this.entries.length;
    super.serve(command, lines, isRead ? "onRead" : "onCommand", answer);
    if (cluster.commandIn(this.entries[index]?.command) === command) asked.index = index;
  }

  /** Does nothing, because the learner's code applies the entries. */
  apply() {}

  /** @param {FinishedCall} call */
  check(call) {
    super.check(call);
    for (const probe of this.cluster.topic.probes ?? []) probe(this, call);
    const { name, peer, message, args, reply, before, after } = call;
    const applied = Number(after.lastApplied);
    if (name !== "InstallSnapshot" && Number(before?.lastApplied) < applied && applied < after.commitIndex)
      this.cluster.remark(
        "apply",
        tr("A call applies only some of the committed entries, so clients wait. `commitIndex` can rise by several: apply them in a loop."),
      );
    if (peer && args?.entries && args.term === after.currentTerm && reply?.term === args.term)
      this.#confirmed.set(peer, Math.max(this.#confirmed.get(peer) ?? 0, message?.sentInCall ?? 0));
    this.#stateCheck.check(call);
  }

  /** @param {string[]} lines */
  afterCall(lines) {
    for (const pending of this.#pendingAnswers.splice(0)) {
      const operation = operationOf(pending.command);
      const [headline, details] = this.#violationIn(pending) ?? [];
      if (headline) this.cluster.note(this.call, headline, { ...details, section: "§8", namedOperations: [operation] });
      this.cluster.answers.set(operation, this.call);
      this.cluster.allAnswers.push({ operation, call: this.call });
      lines.push(answer(pending.request, { type: "read_ok", value: pending.result }));
    }
  }

  /**
   * Returns the headline and the details if an answer breaks a rule.
   *
   * @param {PendingAnswer} pending
   * @returns {[string, ViolationDetails] | undefined}
   */
  #violationIn(pending) {
    const { command, result, mayRead, index, lastApplied } = pending;
    const { ledger } = this.cluster;
    // The client has sent its next request, so it ignores this answer.
    if (this.cluster.commandIn({ client: command.client, serial: Number(command.serial) + 1 })) return undefined;
    const [answers, executed] = [tr(`S${this.me} answers ${nameOf(command)}`), ledger.executed.get(command)];
    if (!executed && mayRead) return this.#violationInRead(pending, answers);
    const isReplaced = Number(this.call.before?.lastApplied) < index && index <= lastApplied && ledger.commands[index] !== command;
    const applied = ledger.commands.slice(Number(this.call.before?.lastApplied) + 1, lastApplied + 1);
    // In an exercise, the given code says how clients wait, so there the index is known to be the cause.
    const isSameClient =
      this.cluster.topic.isWholeFile && !applied.includes(command) && applied.some((other) => other?.client === command.client);
    const mixUp = isSameClient ? "SameClient" : isReplaced ? "Replaced" : undefined;
    if (!executed) {
      const detail = tr("So it hasn't taken effect, and perhaps it never will.");
      return [tr(`${answers}, which isn't in any committed entry`), { kind: "Uncommitted", reason: mixUp, detail }];
    }
    if (command.type === "get" || ledger.isAmbiguous || result === executed.result) return undefined;
    const isRepeat = [...ledger.repeats.values()].some((repeat) => repeat.command === command);
    const detail = tr(`It was executed in entry ${executed.index}, with the result ${executed.result}.`);
    const reason = mixUp ?? (isRepeat ? "Repeat" : undefined);
    return [
      tr(`S${this.me} answers ${nameOf(command)} with ${result}`),
      { kind: "WrongAnswer", reason, detail, entries: [executed.index] },
    ];
  }

  /**
   * Checks a read without a log entry against the steps of thesis 6.4.
   *
   * @param {PendingAnswer} pending
   * @param {string} answers
   * @returns {[string, ViolationDetails] | undefined}
   */
  #violationInRead({ arrivedInCall, committed, lastApplied }, answers) {
    const { log = [], commitIndex = 0, currentTerm } = this.serverState ?? {};
    const others = [...this.#confirmed.values()].filter((sentInCall) => arrivedInCall <= sentInCall).length;
    if (others < 2) {
      const detail = others
        ? tr("Only one other server has answered a message that was sent after the read arrived.")
        : tr("No other server has answered a message that was sent after the read arrived.");
      return [
        tr(`${answers} without knowing that it still leads`),
        { kind: "Unconfirmed", reason: others ? "Minority" : undefined, detail },
      ];
    }
    if (committed <= lastApplied) return undefined;
    const detail = tr(`Entry ${committed} was committed when the read arrived, and this server has applied only ${lastApplied}.`);
    return log[commitIndex - 1] === currentTerm
      ? [tr(`${answers} before its state machine has caught up`), { kind: "ReadBeforeApply", detail, entries: [committed] }]
      : [tr(`${answers} before it has committed an entry of its term`), { kind: "ReadBeforeCommit", detail, entries: [committed] }];
  }
}
