// The ledger: all committed entries of a run, and the states that a correct state machine goes through. The servers delete entries when
// they take a snapshot, but the judge still needs them.
import { tr } from "../../../language/tr.js";
/** @import { Anything, Command } from "../types.js" */

/** @typedef {Record<string, number>} Values */

/** The keys of the store, in the order of crates/guests/src/line.rs. */
export const KEYS = ["x", "y", "z", "healed"];
/** Limits the search in `firstMisappliedIndex`, where each entry doubles the number of candidates. */
const MAX_CANDIDATES = 256;

/** @param {Command} command */
export const nameOf = ({ client, serial, type, key, value }) =>
  tr(`C${client}'s request ${serial} (${[type, key, value].join(" ").trim()})`);

/** The id of an operation, in the judge and in the chart. @param {Command} command */
export const operationOf = ({ client, serial }) => `${client} ${serial}`;

/** @type {(values: Values, command: Command) => Values} */
const applyCommand = (values, { type, key, value = 0 }) =>
  type === "get" ? values : { ...values, [key]: type === "set" ? value : (values[key] ?? 0) + value };

/** Whether an entry holds other requests besides its `command`, as a batch does. @type {(value: Anything, command?: Command) => boolean} */
const hasOtherRequests = (value, command) =>
  value?.serial && value.client
    ? value.serial !== command?.serial || value.client !== command?.client
    : typeof value === "object" && Object.values(value ?? {}).some((inner) => hasOtherRequests(inner, command));

export class Ledger {
  /** @type {Anything[]} */
  entries = [{ term: 0 }];
  /** @type {(Command | undefined)[]} The command of each entry. */
  commands = [undefined];
  /** @type {Values[]} The values after each entry. */
  states = [{}];
  /** @type {Map<Command, { index: number, result: number | undefined }>} For each command, the index of its first entry, and its result. */
  executed = new Map();
  /** @type {Map<number, { command: Command, isOlder: boolean }>} The entries that repeat a write, by their indexes. */
  repeats = new Map();
  /** Whether the right values are unknown. That happens after a batch, or if an abandoned request follows its client's next one. */
  isAmbiguous = false;
  /** @type {Map<number, number>} The highest serial number of each client. */
  #serials = new Map();

  get lastIndex() {
    return this.entries.length - 1;
  }

  /** @param {Anything} entry @param {Command | undefined} command */
  add(entry, command) {
    const [index, values] = [this.entries.push(entry) - 1, this.states[this.states.length - 1]];
    this.states.push(values);
    this.commands.push(command);
    this.isAmbiguous ||= hasOtherRequests(entry, command);
    if (!command) return;
    const { client, serial = 0, type, key } = command;
    const isOlder = serial < (this.#serials.get(client) ?? 0);
    if (this.executed.has(command)) return void (type === "get" || this.repeats.set(index, { command, isOlder }));
    if (isOlder) this.isAmbiguous = true;
    else this.#serials.set(client, serial);
    this.states[index] = applyCommand(values, command);
    this.executed.set(command, { index, result: (type === "add" ? this.states[index] : values)[key] });
  }

  /**
   * Tries to explain a server's wrong values by entries that it has skipped, or by repeats that it has executed. Returns the index of the
   * first such entry, or 0 if there is no such explanation.
   *
   * @param {number} from the last index at which the values were right
   * @param {number} to
   * @param {(values: Values) => boolean} fits
   */
  firstMisappliedIndex(from, to, fits) {
    let candidates = [{ values: this.states[from], firstWrong: 0 }];
    for (let index = from + 1; index <= to; index += 1) {
      const command = this.commands[index];
      if (!command || command.type === "get") continue;
      candidates = candidates.slice(0, MAX_CANDIDATES).flatMap(({ values, firstWrong }) => {
        const [right, wrong] = this.repeats.has(index) ? [values, applyCommand(values, command)] : [applyCommand(values, command), values];
        return [
          { values: right, firstWrong },
          { values: wrong, firstWrong: firstWrong || index },
        ];
      });
    }
    return candidates.find(({ values }) => fits(values))?.firstWrong ?? 0;
  }
}
