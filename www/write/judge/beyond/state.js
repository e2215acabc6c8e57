// Compares a server's state machine with the ledger after each call, to find the first wrong state. `peek` shows the values, and a wrong
// one ends the run. Without it, a variable that has had the right values is only a guess, so it can only explain a wrong answer.
import { tr } from "../../../language/tr.js";
import { Fault } from "../fault.js";
import { quoted } from "../values.js";
import { KEYS, nameOf, operationOf } from "./ledger.js";
/** @import { Anything, FinishedCall } from "../types.js" */
/** @import { Values } from "./ledger.js" */
/** @import { StoreServer } from "./store-server.js" */
/** @import { Note } from "./types.js" */

/** @typedef {string[]} Place The names that lead to the values, or to a function that reads them. */

/** @type {Place} */
const PEEK = ["peek"];

/** @param {Anything} code @param {Place} place @param {string} key */
function read(code, place, key) {
  try {
    const holder = place.reduce((outer, name) => outer[name], code);
    return typeof holder === "function" ? holder(key) : holder instanceof Map ? holder.get(key) : holder[key];
  } catch {
    return undefined;
  }
}

/** `peek` may return 0 for a key without a value. @type {(code: Anything, place: Place, values: Values) => boolean} */
const has = (code, place, values) => KEYS.every((key) => (read(code, place, key) ?? 0) === (values[key] ?? 0));

/** @type {(code: Anything, place: Place) => string} */
const shown = (code, place) =>
  quoted(Object.fromEntries(KEYS.map((key) => [key, read(code, place, key)]).filter(([, value]) => value !== undefined)));

/** The objects in the variables, and in their fields. @param {Anything} outer @returns {Place[]} */
const placesIn = (outer, depth = 2) =>
  Object.entries(outer).flatMap(([name, inner]) =>
    depth && inner && typeof inner === "object" ? [[name], ...placesIn(inner, depth - 1).map((rest) => [name, ...rest])] : [],
  );

/**
 * Where a store has its values. A `peek` without any may be left over from the given code, or have another meaning.
 *
 * @param {StoreServer} server
 * @param {number} from its values were right after this entry
 * @param {number} lastApplied
 */
function findPlaces({ code, cluster }, from, lastApplied) {
  const { ledger } = cluster;
  const hasValue = (/** @type {Place} */ place) => KEYS.some((key) => Number.isInteger(read(code, place, key)) && read(code, place, key));
  if (!Object.values(ledger.states[lastApplied]).some(Boolean)) return [];
  if (typeof code.peek === "function" && !cluster.isBeforePeek) {
    if (hasValue(PEEK)) return [PEEK];
    cluster.remark("peek", tr("`peek` doesn't return the value of a key, so only the answers were checked, and not each server's values."));
  }
  return placesIn(code).filter((place) => {
    const fits = (/** @type {Values} */ values) => has(code, place, values);
    return hasValue(place) && (fits(ledger.states[lastApplied]) || ledger.firstSlip(from, lastApplied, fits));
  });
}

export class StateCheck {
  /** @type {Note | undefined} Since when the values are those of a later entry. */
  #ahead;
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
    if (!expected || ledger.isAmbiguous || cluster.wrongState) return;
    if (!cluster.places.length && !topic.isSummit) cluster.places = [cluster.isBeforePeek ? ["values"] : PEEK];
    const from = call.before?.lastApplied ?? 0;
    if (!cluster.places.length && from < lastApplied) cluster.places = findPlaces(this.#server, from, lastApplied);
    const [place] = cluster.places;
    const right = cluster.places.filter((place) => has(code, place, expected));
    if (!place || right.length) {
      [cluster.places, this.#ahead] = [right, undefined];
      return;
    }
    // Values that are ahead do no harm if the table of clients is, too: it skips the entries that they have already.
    const isAhead = ledger.states.slice(lastApplied).some((values) => has(code, place, values));
    const note = this.#ahead ?? { fault: this.#faultIn(call, place, isAhead), call };
    if (isAhead && topic.isSummit) {
      this.#ahead = note;
      return;
    }
    cluster.wrongState = note;
    if (place === PEEK || !topic.isSummit) throw note.fault;
  }

  /** @param {FinishedCall} call @param {Place} place @param {boolean} isAhead */
  #faultIn({ name, before, after }, place, isAhead) {
    const { me, code, cluster, loaded, isInstalled } = this.#server;
    const { ledger } = cluster;
    const lastApplied = Number(after.lastApplied);
    const values = tr(
      `After entry ${lastApplied}, its values are ${shown(code, place)}, where the log gives ${shown(ledger.states[lastApplied], [])}.`,
    );
    /** @type {string[]} */
    const named = [];
    /** @type {(sign: string, headline: string, more?: string, section?: string) => Fault} */
    const fault = (sign, headline, more, section) =>
      new Fault(headline, {
        sign,
        detail: more ? tr(`${values} ${more}`) : values,
        section,
        named,
        variable: place === PEEK ? "values" : place[0],
      });
    if (!before || name === "InstallSnapshot") {
      const headline = before ? tr(`S${me} has the wrong values after InstallSnapshot`) : tr(`S${me} restarts with the wrong values`);
      const index = has(code, place, {}) ? 0 : ledger.states.findLastIndex((values) => has(code, place, values));
      return fault(
        isAhead ? "WrongState Ahead" : "WrongState",
        headline,
        0 < index ? tr(`Its values are those after entry ${index}.`) : "",
        "§7",
      );
    }
    const index = ledger.firstSlip(Number(before.lastApplied), lastApplied, (values) => has(code, place, values));
    const command = ledger.commands[index];
    if (!command) return fault("WrongState", tr(`S${me}'s state machine has the wrong values`));
    named.push(operationOf(command));
    const first = /** @type {{ index: number, result?: number }} */ (ledger.executed.get(command));
    if (first.index === index) return fault(loaded ? "Skipped Loaded" : "Skipped", tr(`S${me} doesn't execute ${nameOf(command)}`));
    const twice = tr(`S${me} executes ${nameOf(command)} twice`);
    if (first.index <= loaded) {
      const source = isInstalled
        ? tr(`Entry ${index} repeats entry ${first.index}, which is in the snapshot that it has got from a leader.`)
        : tr(`Entry ${index} repeats entry ${first.index}, which is in the snapshot that it has restarted with.`);
      return fault("AppliedTwice AfterSnapshot", twice, source, "§8");
    }
    const proposal = cluster.calls.findLast((call) => call.command === command && call.after?.log.length === index);
    const kinds = {
      Older: ledger.repeats.get(index)?.isOlder,
      NoResult: first.result === undefined,
      Set: command.type === "set",
      Pending: Number(proposal?.before?.lastApplied) < first.index,
    };
    const [kind = ""] = Object.entries(kinds).find(([, holds]) => holds) ?? [];
    return fault(`AppliedTwice ${kind}`.trim(), twice, tr(`Entry ${index} repeats entry ${first.index}.`), "§8");
  }
}
