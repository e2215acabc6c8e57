// Extra checks for the exercises about snapshots. They use variables and functions of the given file, so that a mistake is reported in the
// call that makes it, and not when it causes harm.
import { tr } from "../../../language/tr.js";
import { Violation } from "../violation.js";
import { isSame, quoted } from "../values.js";
import { snapshotViolation } from "./snapshot-rules.js";
/** @import { Anything, FinishedCall } from "../types.js" */
/** @import { StoreServer } from "./store-server.js" */

/**
 * Checks that a snapshot has the state after its last entry, and that entry's term.
 *
 * @param {StoreServer} server
 * @param {FinishedCall} call
 */
export function probeSnapshot({ me, code, offset, cluster: { ledger } }, { sent }) {
  const { term } = ledger.entries[offset];
  if (code.log[0]?.term !== term) {
    const headline = tr(`S${me} has lost the term of entry ${offset}: \`log[0].term\` is ${quoted(code.log[0]?.term)}, and not ${term}`);
    throw snapshotViolation("LostTerm", headline, tr("The consistency check of the next entry needs it, and so does an election."), {
      variable: "log",
      entries: [offset],
    });
  }
  if (code.commitIndex < offset) {
    const headline = tr(`S${me}'s snapshot goes up to entry ${offset}, but its \`commitIndex\` is ${code.commitIndex}`);
    throw snapshotViolation(
      "CommitBehind",
      headline,
      tr("All entries in a snapshot are committed. As a leader, it would look for them in its log."),
      { variable: "commitIndex", entries: [offset] },
    );
  }
  /** @type {(name: "snapshot" | "data", data: Anything, index: number) => void} */
  const compare = (name, data, index) => {
    if (ledger.isAmbiguous || (data?.sessions && isSame(ledger.states[index], data.values))) return;
    const headline = data?.sessions
      ? tr(`S${me}'s \`${name}\` has the values ${quoted(data.values)}`)
      : tr(`S${me}'s \`${name}\` is ${quoted(data)}, and not what \`saveState()\` returns`);
    const detail = tr(`The snapshot ends with entry ${index}, after which the values are ${quoted(ledger.states[index])}.`);
    const isAhead = ledger.states.slice(index + 1).some((values) => isSame(values, data?.values));
    throw snapshotViolation(name === "data" ? "WrongData" : "WrongSnapshot", headline, detail, {
      reason: isAhead ? "Ahead" : undefined,
      variable: "snapshot",
      entries: [index],
    });
  };
  if (offset) compare("snapshot", code.snapshot, offset);
  for (const { name, args } of sent)
    if (name === "InstallSnapshot" && args.lastIncludedIndex) compare("data", args.data, args.lastIncludedIndex);
}

/**
 * Tests the four functions of the exercise *Take a snapshot* with each index, whenever the log has changed.
 *
 * @param {StoreServer} server
 * @param {FinishedCall} call
 */
export function probeAccess({ me, code, offset }, { before, after }) {
  if (before?.log === after.log) return;
  const { log } = code;
  const last = offset + log.length - 1;
  /** @type {(finding: string, offBy: number, returned?: Anything) => Violation} */
  const accessViolation = (finding, offBy, returned) => {
    const range = offset < last ? tr(`The log ends with entry ${last}`) : tr("The log has no entry");
    const detail = tr(
      `The check itself calls this function whenever the log has changed. ${range}, and \`log[0]\` stands for entry ${offset}.`,
    );
    const entries = [offset, last, ...(log.includes(returned) ? [offset + log.indexOf(returned)] : [])];
    return snapshotViolation("Access", tr(`On S${me}, ${finding}`), detail, {
      reason: Math.abs(offBy) === 1 ? "OffByOne" : undefined,
      entries,
    });
  };
  const missing = ["lastIndex", "entryAt", "entriesFrom", "deleteFrom"].find((name) => typeof code[name] !== "function");
  if (missing) throw new Violation(tr(`There is no function \`${missing}\`.`));
  const nameOf = (/** @type {Anything} */ entry) => (log.includes(entry) ? tr(`entry ${offset + log.indexOf(entry)}`) : quoted(entry));
  if (code.lastIndex() !== last)
    throw accessViolation(tr(`\`lastIndex()\` returns ${quoted(code.lastIndex())}, and not ${last}`), code.lastIndex() - last);
  for (let index = offset; index <= last + 1; index += 1) {
    const [entry, expected] = [code.entryAt(index), log[index - offset]];
    const isRight = expected ? entry?.term === expected.term && isSame(expected.command, entry.command) : !entry;
    if (!isRight) throw accessViolation(tr(`\`entryAt(${index})\` returns ${nameOf(entry)}`), log.indexOf(entry) + offset - index, entry);
    if (index === offset) continue;
    const entries = code.entriesFrom(index);
    if (!isSame(log.slice(index - offset), entries ?? 0)) {
      const count = entries?.length === 1 ? tr("1 entry") : tr(`${entries?.length} entries`);
      const result = entries?.length ? tr(`${count}, from ${nameOf(entries[0])} on`) : quoted(entries);
      throw accessViolation(tr(`\`entriesFrom(${index})\` returns ${result}`), entries?.length - (last + 1 - index), entries?.[0]);
    }
    code.log = [...log];
    code.deleteFrom(index);
    const end = offset + code.log.length - 1;
    code.log = log;
    if (end !== index - 1)
      throw accessViolation(tr(`\`deleteFrom(${index})\` leaves a log that ends at ${end}, and not at ${index - 1}`), end + 1 - index);
  }
}
