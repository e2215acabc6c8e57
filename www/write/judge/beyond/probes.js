// Looks into the variables and functions of the given file, so that a mistake is named in the call that makes it.
import { Fault } from "../fault.js";
import { isSame, quoted } from "../values.js";
import { broken } from "./snapshot_rules.js";
/** @import { Anything, FinishedCall } from "../types.js" */
/** @import { StoreServer } from "./store.js" */

/**
 * A snapshot has the state after its last entry, and that entry's term.
 *
 * @param {StoreServer} server
 * @param {FinishedCall} call
 */
export function probeSnapshot({ me, code, offset, cluster: { ledger } }, { sent }) {
  const { term } = ledger.entries[offset];
  if (code.log[0]?.term !== term) {
    const headline = `S${me} has lost the term of entry ${offset}: \`log[0].term\` is ${quoted(code.log[0]?.term)}, and not ${term}`;
    throw broken("LostTerm", headline, "The consistency check of the next entry needs it, and so does an election.", "log");
  }
  if (code.commitIndex < offset) {
    const headline = `S${me}'s snapshot goes up to entry ${offset}, but its \`commitIndex\` is ${code.commitIndex}`;
    throw broken(
      "CommitBehind",
      headline,
      "All entries in a snapshot are committed. As a leader, it would look for them in its log.",
      "commitIndex",
    );
  }
  /** @type {(name: string, data: Anything, index: number) => void} */
  const compare = (name, data, index) => {
    if (ledger.isAmbiguous || (data?.sessions && isSame(ledger.states[index], data.values))) return;
    const has = data?.sessions ? `has the values ${quoted(data.values)}` : `is ${quoted(data)}, and not what \`saveState()\` returns`;
    const detail = `The snapshot ends with entry ${index}, after which the values are ${quoted(ledger.states[index])}.`;
    throw broken(`Wrong ${name}`, `S${me}'s \`${name}\` ${has}`, detail, "snapshot");
  };
  if (offset) compare("snapshot", code.snapshot, offset);
  for (const { name, args } of sent)
    if (name === "InstallSnapshot" && args.lastIncludedIndex) compare("data", args.data, args.lastIncludedIndex);
}

/**
 * Tries the functions of *Take a snapshot* with each index, whenever the log has changed.
 *
 * @param {StoreServer} server
 * @param {FinishedCall} call
 */
export function probeAccess({ me, code, offset }, { before, after }) {
  if (before?.log === after.log) return;
  const { log } = code;
  const last = offset + log.length - 1;
  /** @type {(name: string, index: number | "", does: string) => Fault} */
  const wrong = (name, index, does) => {
    const range = offset < last ? `ends with entry ${last}` : "has no entry";
    const detail = `The check itself calls this function whenever the log has changed. The log ${range}, and \`log[0]\` stands for entry ${offset}.`;
    return broken(`Access ${name}`, `On S${me}, \`${name}(${index})\` ${does}`, detail);
  };
  const missing = ["lastIndex", "entryAt", "entriesFrom", "deleteFrom"].find((name) => typeof code[name] !== "function");
  if (missing) throw new Fault(`There is no function \`${missing}\`.`);
  const nameOf = (/** @type {Anything} */ entry) => (log.includes(entry) ? `entry ${offset + log.indexOf(entry)}` : quoted(entry));
  if (code.lastIndex() !== last) throw wrong("lastIndex", "", `returns ${quoted(code.lastIndex())}, and not ${last}`);
  for (let index = offset; index <= last + 1; index += 1) {
    const [entry, own] = [code.entryAt(index), log[index - offset]];
    const isRight = own ? entry?.term === own.term && isSame(own.command, entry.command) : !entry;
    if (!isRight) throw wrong("entryAt", index, `returns ${nameOf(entry)}`);
    if (index === offset) continue;
    const entries = code.entriesFrom(index);
    if (!isSame(log.slice(index - offset), entries ?? 0)) {
      const does = entries?.length
        ? `${entries.length} ${entries.length === 1 ? "entry" : "entries"}, from ${nameOf(entries[0])} on`
        : quoted(entries);
      throw wrong("entriesFrom", index, `returns ${does}`);
    }
    code.log = [...log];
    code.deleteFrom(index);
    const end = offset + code.log.length - 1;
    code.log = log;
    if (end !== index - 1) throw wrong("deleteFrom", index, `leaves a log that ends at ${end}, and not at ${index - 1}`);
  }
}
