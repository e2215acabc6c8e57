// A server whose own code applies entries and answers clients (§8). Whether the answers are linearizable is decided in crates/check.
// The notes here say which call is to blame.
import { tr } from "../../../language/tr.js";
import { Fault } from "../fault.js";
import { answer } from "../server.js";
import { quoted } from "../values.js";
import { KEYS, nameOf, operationOf } from "./ledger.js";
import { SnapshotServer } from "./snapshot-server.js";
import { StateCheck } from "./state.js";
/** @import { Anything, Command, FinishedCall } from "../types.js" */

/** @type {Record<string, string>} */
const TYPES = { read: "get", write: "set", add: "add" };

/**
 * An answer that the code has given.
 *
 * @typedef {object} Given
 * @property {Omit<Command, "id">} request
 * @property {Command} command
 * @property {boolean} mayRead whether it needs no entry
 * @property {number} arrivedIn the number of the call that got the request
 * @property {number} committed the last entry that was committed then
 * @property {number} index of the entry that the request has got, or 0
 * @property {number} lastApplied when the code answered
 * @property {Anything} result
 */

export class StoreServer extends SnapshotServer {
  /** @type {Given[]} Those of the current call. */
  #given = [];
  /** @type {Map<number, number>} For each peer, the latest call whose message it has answered in that message's term. */
  #confirmed = new Map();
  #state = new StateCheck(this);

  /** @param {Omit<Command, "id">} request @param {string[]} lines */
  serve(request, lines) {
    const { cluster, code } = this;
    const { client, serial, type, key, value } = request;
    const fields = { client, serial, type: TYPES[type], key: KEYS[Number(key)], ...(type !== "read" && { value }) };
    // The code must find a repeat by the client and the serial number.
    const command = Object.defineProperty(cluster.addCommand(/** @type {Command} */ (fields)), "id", { enumerable: false });
    const isRead = type === "read" && typeof code.onRead === "function";
    const mayRead = isRead || (type === "read" && Boolean(cluster.topic.isSummit));
    const asked = { request, command, mayRead, arrivedIn: cluster.calls.length, committed: cluster.ledger.lastIndex, index: 0 };
    const answer = (/** @type {Anything} */ result) => {
      if (result !== undefined && result !== null && !Number.isSafeInteger(result))
        throw new Fault(tr("`answer` needs the result: a whole number, or `undefined` for no value"), {
          detail: tr(`It got ${quoted(result)}.`),
        });
      this.#given.push({ ...asked, result: result ?? undefined, lastApplied: code.lastApplied });
      this.call.facts.push(["answer", `C${client}.${serial}: ${result}`]);
    };
    const index = this.entries.length;
    super.serve(command, lines, isRead ? "onRead" : "onCommand", answer);
    if (cluster.commandIn(this.entries[index]?.command) === command) asked.index = index;
  }

  /** Its own code applies entries. */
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
      this.#confirmed.set(peer, Math.max(this.#confirmed.get(peer) ?? 0, message?.sentIn ?? 0));
    this.#state.check(call);
  }

  /** @param {string[]} lines */
  afterCall(lines) {
    for (const given of this.#given.splice(0)) {
      const operation = operationOf(given.command);
      const [sign, headline, detail] = this.#faultIn(given) ?? [];
      if (headline) this.cluster.note(this.call, headline, { sign, detail, section: "§8", named: [operation] });
      this.cluster.answers.set(operation, this.call);
      this.cluster.allAnswers.push({ operation, call: this.call });
      lines.push(answer(given.request, { type: "read_ok", value: given.result }));
    }
  }

  /**
   * The sign, the headline and the detail, if an answer breaks a rule.
   *
   * @param {Given} given
   * @returns {[string, string, string] | undefined}
   */
  #faultIn(given) {
    const { command, result, mayRead, index, lastApplied } = given;
    const { ledger } = this.cluster;
    // Its client has gone on, and takes no answer to it any more.
    if (this.cluster.commandIn({ client: command.client, serial: Number(command.serial) + 1 })) return undefined;
    const [answers, executed] = [tr(`S${this.me} answers ${nameOf(command)}`), ledger.executed.get(command)];
    if (!executed && mayRead) return this.#faultInRead(given, answers);
    const isReplaced = Number(this.call.before?.lastApplied) < index && index <= lastApplied && ledger.commands[index] !== command;
    if (!executed) {
      const detail = tr("So it hasn't taken effect, and perhaps it never will.");
      return [isReplaced ? "Uncommitted Replaced" : "Uncommitted", tr(`${answers}, which no committed entry has`), detail];
    }
    if (command.type === "get" || ledger.isAmbiguous || result === executed.result) return undefined;
    const isRepeat = [...ledger.repeats.values()].some((repeat) => repeat.command === command);
    const detail = tr(`It was executed in entry ${executed.index}, with the result ${executed.result}.`);
    const sign = isReplaced ? "WrongAnswer Replaced" : isRepeat ? "WrongAnswer Repeat" : "WrongAnswer";
    return [sign, tr(`S${this.me} answers ${nameOf(command)} with ${result}`), detail];
  }

  /**
   * The steps of thesis 6.4.
   *
   * @param {Given} given
   * @param {string} answers
   * @returns {[string, string, string] | undefined}
   */
  #faultInRead({ arrivedIn, committed, lastApplied }, answers) {
    const { log = [], commitIndex = 0, currentTerm } = this.seen ?? {};
    const others = [...this.#confirmed.values()].filter((sentIn) => arrivedIn <= sentIn).length;
    if (others < 2) {
      const detail = others
        ? tr("Only one other server has answered a message that was sent after the read arrived.")
        : tr("No other server has answered a message that was sent after the read arrived.");
      return [others ? "Unconfirmed Minority" : "Unconfirmed", tr(`${answers} without knowing that it still leads`), detail];
    }
    if (committed <= lastApplied) return undefined;
    const detail = tr(`Entry ${committed} was committed when the read arrived, and this server has applied only ${lastApplied}.`);
    return log[commitIndex - 1] === currentTerm
      ? ["ReadBeforeApply", tr(`${answers} before its state machine has caught up`), detail]
      : ["ReadBeforeCommit", tr(`${answers} before it has committed an entry of its term`), detail];
  }
}
