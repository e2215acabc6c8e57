// Compares a server's state machine with the ledger after each call, to find the first wrong state. If the file has `peek`, a wrong value
// ends the run. Otherwise, the judge guesses which variable holds the values, and uses that only to explain a wrong answer.
import { tr } from "../../../language/tr.js";
import { Violation } from "../violation.js";
import { quoted } from "../values.js";
import { KEYS, nameOf, operationOf } from "./ledger.js";
/** @import { Anything, FinishedCall, ViolationDetails } from "../types.js" */
/** @import { Reason } from "../../kinds.js" */
/** @import { Values } from "./ledger.js" */
/** @import { StoreServer } from "./store-server.js" */
/** @import { Note } from "./types.js" */

/** @typedef {string[]} Path The property names that lead from the file's top level to the values, or to a function that reads them. */

/** @type {Path} */
const PEEK = ["peek"];

/** @param {Anything} code @param {Path} path @param {string} key */
function read(code, path, key) {
  try {
    const holder = path.reduce((outer, name) => outer[name], code);
    return typeof holder === "function" ? holder(key) : holder instanceof Map ? holder.get(key) : holder[key];
  } catch {
    return undefined;
  }
}

/** A missing value equals 0, because `peek` may return either. @type {(code: Anything, path: Path, values: Values) => boolean} */
const hasValues = (code, path, values) => KEYS.every((key) => (read(code, path, key) ?? 0) === (values[key] ?? 0));

/** @type {(code: Anything, path: Path) => string} */
const formatValues = (code, path) =>
  quoted(Object.fromEntries(KEYS.map((key) => [key, read(code, path, key)]).filter(([, value]) => value !== undefined)));

/** The paths of all objects in the variables, and in their fields. @param {Anything} outer @returns {Path[]} */
const pathsIn = (outer, depth = 2) =>
  Object.entries(outer).flatMap(([name, inner]) =>
    depth && inner && typeof inner === "object" ? [[name], ...pathsIn(inner, depth - 1).map((rest) => [name, ...rest])] : [],
  );

/**
 * Finds where a store keeps its values. A `peek` that returns none is ignored: it may be left over, or have another purpose.
 *
 * @param {StoreServer} server
 * @param {number} from the last index at which the values were right
 * @param {number} lastApplied
 */
function findValuePaths({ code, cluster }, from, lastApplied) {
  const { ledger } = cluster;
  const hasValue = (/** @type {Path} */ path) => KEYS.some((key) => Number.isInteger(read(code, path, key)) && read(code, path, key));
  if (!Object.values(ledger.states[lastApplied]).some(Boolean)) return [];
  if (typeof code.peek === "function" && !cluster.usesLegacyTopicCheck) {
    if (hasValue(PEEK)) return [PEEK];
    cluster.remark("peek", tr("`peek` doesn't return the value of a key, so only the answers were checked, and not each server's values."));
  }
  return pathsIn(code).filter((path) => {
    const fits = (/** @type {Values} */ values) => hasValues(code, path, values);
    return hasValue(path) && (fits(ledger.states[lastApplied]) || ledger.firstMisappliedIndex(from, lastApplied, fits));
  });
}

export class StateCheck {
  /** @type {Note | undefined} The call since which the values have been those of a later entry. */
  #aheadNote;
  #server;

  /** @param {StoreServer} server */
  constructor(server) {
    this.#server = server;
  }

  /** @param {FinishedCall} call */
  check(call) {
    const { code, cluster } = this.#server;
    const { ledger, topic } = cluster;
    const lastApplied = Number(call.after.lastApplied);
    const expected = ledger.states[lastApplied];
    if (!expected || ledger.isAmbiguous || cluster.firstWrongState) return;
    if (!cluster.valuePaths.length && !topic.isWholeFile) cluster.valuePaths = [["values"]];
    const from = call.before?.lastApplied ?? 0;
    if (!cluster.valuePaths.length && from < lastApplied) cluster.valuePaths = findValuePaths(this.#server, from, lastApplied);
    const [path] = cluster.valuePaths;
    const matching = cluster.valuePaths.filter((path) => hasValues(code, path, expected));
    if (!path || matching.length) {
      [cluster.valuePaths, this.#aheadNote] = [matching, undefined];
      return;
    }
    // Values that are ahead do no harm if the table of clients is ahead, too, because the server then skips those entries.
    const isAhead = ledger.states.slice(lastApplied).some((values) => hasValues(code, path, values));
    const note = this.#aheadNote ?? { violation: this.#violationIn(call, path, isAhead), call };
    if (isAhead && topic.isWholeFile) {
      this.#aheadNote = note;
      return;
    }
    cluster.firstWrongState = note;
    if (path === PEEK || !topic.isWholeFile) throw note.violation;
  }

  /** @param {FinishedCall} call @param {Path} path @param {boolean} isAhead */
  #violationIn({ name, before, after }, path, isAhead) {
    const { me, code, cluster, loadedIndex, isInstalled } = this.#server;
    const { ledger } = cluster;
    const lastApplied = Number(after.lastApplied);
    const values = tr(
      `After entry ${lastApplied}, its values are ${formatValues(code, path)}, where the log gives ${formatValues(ledger.states[lastApplied], [])}.`,
    );
    /** @type {string[]} */
    const namedOperations = [];
    /** @type {(headline: string, details: ViolationDetails, more?: string) => Violation} */
    const violation = (headline, { entries = [], ...details }, more) =>
      new Violation(headline, {
        ...details,
        detail: more ? tr(`${values} ${more}`) : values,
        entries: [lastApplied, ...entries],
        namedOperations,
        variable: path === PEEK ? "values" : path[0],
      });
    if (!before || name === "InstallSnapshot") {
      const headline = before ? tr(`S${me} has the wrong values after InstallSnapshot`) : tr(`S${me} restarts with the wrong values`);
      const index = hasValues(code, path, {}) ? 0 : ledger.states.findLastIndex((values) => hasValues(code, path, values));
      return violation(
        headline,
        { kind: "WrongState", reason: isAhead ? "Ahead" : undefined, section: "§7", entries: 0 < index ? [index] : [] },
        0 < index ? tr(`Its values are those after entry ${index}.`) : "",
      );
    }
    const index = ledger.firstMisappliedIndex(Number(before.lastApplied), lastApplied, (values) => hasValues(code, path, values));
    const command = ledger.commands[index];
    if (!command) return violation(tr(`S${me}'s state machine has the wrong values`), { kind: "WrongState" });
    namedOperations.push(operationOf(command));
    const first = /** @type {{ index: number, result?: number }} */ (ledger.executed.get(command));
    if (first.index === index)
      return violation(tr(`S${me} doesn't execute ${nameOf(command)}`), { kind: "Skipped", reason: loadedIndex ? "Loaded" : undefined });
    /** @type {(reason: Reason | undefined, more: string) => Violation} */
    const twice = (reason, more) =>
      violation(
        tr(`S${me} executes ${nameOf(command)} twice`),
        { kind: "AppliedTwice", reason, section: "§8", entries: [index, first.index] },
        more,
      );
    if (first.index <= loadedIndex) {
      const source = isInstalled
        ? tr(`Entry ${index} repeats entry ${first.index}, which is in the snapshot it got from a leader.`)
        : tr(`Entry ${index} repeats entry ${first.index}, which is in the snapshot it loaded on restart.`);
      return twice("AfterSnapshot", source);
    }
    const proposal = cluster.calls.findLast((call) => call.command === command && call.after?.log.length === index);
    /** @type {[Reason, boolean | undefined][]} */
    const reasons = [
      ["Older", ledger.repeats.get(index)?.isOlder],
      ["NoResult", first.result === undefined],
      ["Set", command.type === "set"],
      ["Pending", Number(proposal?.before?.lastApplied) < first.index],
    ];
    return twice(reasons.find(([, holds]) => holds)?.[0], tr(`Entry ${index} repeats entry ${first.index}.`));
  }
}
