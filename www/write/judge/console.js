// The `console` that the learner's code gets. Its output is only kept in a replay.
import { tr } from "../../language/tr.js";
import { formatValue } from "./values.js";
/** @import { Anything } from "./types.js" */

/** @param {Anything} value */
const plain = (value) => (typeof value === "string" ? value : formatValue(value));

/**
 * Formats the arguments of `console.log`. The first one may have placeholders such as `%d` for the others.
 *
 * @param {Anything[]} values
 */
function lineOf([first = "", ...rest]) {
  const fill = (/** @type {string} */ placeholder) => {
    if (!rest.length) return placeholder;
    const value = rest.shift();
    return placeholder === "%c" ? "" : plain(value);
  };
  return [typeof first === "string" ? first.replace(/%[sdifoOc]/g, fill) : formatValue(first), ...rest.map(plain)].join(" ");
}

/**
 * @param {(line: () => string) => void} print gets a function, because only a replay needs the line to be formatted
 * @param {() => number} now in microseconds
 */
export function consoleOf(print, now) {
  const [counts, timers] = [new Map(), new Map()];
  let indent = "";
  /** @type {(prefix: string) => (...values: Anything[]) => void} */
  const printWithPrefix =
    (prefix) =>
    (...values) =>
      print(() => indent + prefix + lineOf(values));
  const log = printWithPrefix("");
  const group = (/** @type {Anything[]} */ ...values) => {
    log(...values);
    indent += "  ";
  };
  const timeLog = (label = "default") => log(`${label}: ${(now() - (timers.get(label) ?? now())) / 1_000} ms`);
  return {
    // These methods control a browser's developer tools, and do nothing here.
    ...Object.fromEntries(["clear", "profile", "profileEnd", "timeStamp"].map((name) => [name, () => {}])),
    ...Object.fromEntries(["log", "info", "debug", "trace", "dirxml"].map((name) => [name, log])),
    ...Object.fromEntries(["dir", "table"].map((name) => [name, (/** @type {Anything} */ value) => log(value)])),
    warn: printWithPrefix(tr("Warning: ")),
    error: printWithPrefix(tr("Error: ")),
    assert: (/** @type {Anything} */ condition, /** @type {Anything[]} */ ...values) =>
      void (condition || printWithPrefix(tr("Assertion failed. "))(...values)),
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
