// The `console` of a server. Only a film keeps what it prints.
import { tr } from "../../language/tr.js";
import { written } from "./values.js";
/** @import { Anything } from "./types.js" */

/** @param {Anything} value */
const plain = (value) => (typeof value === "string" ? value : written(value));

/**
 * The line for the arguments of `console.log`. The first one may have places such as `%d` for the others.
 *
 * @param {Anything[]} values
 */
function lineOf([first = "", ...rest]) {
  const fill = (/** @type {string} */ place) => {
    if (!rest.length) return place;
    const value = rest.shift();
    return place === "%c" ? "" : plain(value);
  };
  return [typeof first === "string" ? first.replace(/%[sdifoOc]/g, fill) : written(first), ...rest.map(plain)].join(" ");
}

/**
 * @param {(line: () => string) => void} print gets the line only on request, because most runs don't need it
 * @param {() => number} now in microseconds
 */
export function consoleOf(print, now) {
  const [counts, timers] = [new Map(), new Map()];
  let indent = "";
  /** @type {(prefix: string) => (...values: Anything[]) => void} */
  const printing =
    (prefix) =>
    (...values) =>
      print(() => indent + prefix + lineOf(values));
  const log = printing("");
  const group = (/** @type {Anything[]} */ ...values) => {
    log(...values);
    indent += "  ";
  };
  const timeLog = (label = "default") => log(`${label}: ${(now() - (timers.get(label) ?? now())) / 1_000} ms`);
  return {
    // The methods for a browser's own tools do nothing.
    ...Object.fromEntries(["clear", "profile", "profileEnd", "timeStamp"].map((name) => [name, () => {}])),
    ...Object.fromEntries(["log", "info", "debug", "trace", "dirxml"].map((name) => [name, log])),
    ...Object.fromEntries(["dir", "table"].map((name) => [name, (/** @type {Anything} */ value) => log(value)])),
    warn: printing(tr("Warning: ")),
    error: printing(tr("Error: ")),
    assert: (/** @type {Anything} */ holds, /** @type {Anything[]} */ ...values) =>
      void (holds || printing(tr("Assertion failed. "))(...values)),
    count: (label = "default") => log(`${label}: ${counts.set(label, (counts.get(label) ?? 0) + 1).get(label)}`),
    countReset: (label = "default") => void counts.delete(label),
    group,
    groupCollapsed: group,
    groupEnd() {
      indent = indent.slice(2);
    },
    time: (label = "default") => void timers.set(label, now()),
    timeLog,
    timeEnd: timeLog,
  };
}
