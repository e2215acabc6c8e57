// The committed entries of a run, and what a correct state machine makes of them. The servers delete them, but the judge needs them.
/** @import { Anything, Command } from "../types.js" */

export class Ledger {
  /** @type {Anything[]} */
  entries = [{ term: 0 }];
  /** @type {Record<string, number>[]} The values after each entry. */
  states = [{}];
  /** @type {Map<Command, { index: number, result: number | undefined }>} The first entry of each command. */
  executed = new Map();
  /** @type {Map<number, { command: Command, isOlder: boolean }>} The entries that repeat a write, by their indexes. */
  repeats = new Map();
  /** Whether a request has come after a later one of its client, which had given it up. It may be executed or not. */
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
    if (!command) return;
    const { client, serial = 0, type, key, value = 0 } = command;
    const isOlder = serial < (this.#serials.get(client) ?? 0);
    if (this.executed.has(command)) return void (type === "get" || this.repeats.set(index, { command, isOlder }));
    if (isOlder) this.isAmbiguous = true;
    else this.#serials.set(client, serial);
    if (type !== "get") this.states[index] = { ...values, [key]: type === "set" ? value : (values[key] ?? 0) + value };
    this.executed.set(command, { index, result: (type === "add" ? this.states[index] : values)[key] });
  }
}
