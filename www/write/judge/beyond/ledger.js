// The committed entries of a run, and what a correct state machine makes of them. The servers delete them, but the judge needs them.
import { tr } from "../../../language/tr.js";
/** @import { Anything, Command } from "../types.js" */

/** @typedef {Record<string, number>} Values */

/** As in crates/guests/src/line.rs. */
export const KEYS = ["x", "y", "z", "healed"];
/** Each entry doubles the ways to get it wrong. */
const MAX_WAYS = 256;

/** @param {Command} command */
export const nameOf = ({ client, serial, type, key, value }) =>
  tr(`C${client}'s request ${serial} (${[type, key, value].join(" ").trim()})`);

/** How the judge and the chart tell requests apart. @param {Command} command */
export const operationOf = ({ client, serial }) => `${client} ${serial}`;

/** @type {(values: Values, command: Command) => Values} */
const operated = (values, { type, key, value = 0 }) =>
  type === "get" ? values : { ...values, [key]: type === "set" ? value : (values[key] ?? 0) + value };

/** Whether an entry has other requests than its `command`, as a batch does. @type {(part: Anything, command?: Command) => boolean} */
const hasOthers = (part, command) =>
  part?.serial && part.client
    ? part.serial !== command?.serial || part.client !== command?.client
    : typeof part === "object" && Object.values(part ?? {}).some((inner) => hasOthers(inner, command));

export class Ledger {
  /** @type {Anything[]} */
  entries = [{ term: 0 }];
  /** @type {(Command | undefined)[]} That of each entry. */
  commands = [undefined];
  /** @type {Values[]} The values after each entry. */
  states = [{}];
  /** @type {Map<Command, { index: number, result: number | undefined }>} The first entry of each command. */
  executed = new Map();
  /** @type {Map<number, { command: Command, isOlder: boolean }>} The entries that repeat a write, by their indexes. */
  repeats = new Map();
  /** Whether the values are unknown: after a batch, or a request that its client had given up and that comes after a later one. */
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
    this.isAmbiguous ||= hasOthers(entry, command);
    if (!command) return;
    const { client, serial = 0, type, key } = command;
    const isOlder = serial < (this.#serials.get(client) ?? 0);
    if (this.executed.has(command)) return void (type === "get" || this.repeats.set(index, { command, isOlder }));
    if (isOlder) this.isAmbiguous = true;
    else this.#serials.set(client, serial);
    this.states[index] = operated(values, command);
    this.executed.set(command, { index, result: (type === "add" ? this.states[index] : values)[key] });
  }

  /**
   * The first entry that was skipped, or executed although it is a repeat, if that explains a server's values. Otherwise 0.
   *
   * @param {number} from the values were right after this entry
   * @param {number} to
   * @param {(values: Values) => boolean} fits
   */
  firstSlip(from, to, fits) {
    let ways = [{ values: this.states[from], slip: 0 }];
    for (let index = from + 1; index <= to; index += 1) {
      const command = this.commands[index];
      if (!command || command.type === "get") continue;
      ways = ways.slice(0, MAX_WAYS).flatMap(({ values, slip }) => {
        const [right, wrong] = this.repeats.has(index) ? [values, operated(values, command)] : [operated(values, command), values];
        return [
          { values: right, slip },
          { values: wrong, slip: slip || index },
        ];
      });
    }
    return ways.find(({ values }) => fits(values))?.slip ?? 0;
  }
}
