// Copies, compares and formats the values of the learner's code.
import { tr } from "../../language/tr.js";
import { Violation } from "./violation.js";
/** @import { Anything } from "./types.js" */

/** Data that is nested deeper than this is assumed to contain itself. */
const MAX_DEPTH = 50;
/** A formatted value is truncated after this many characters. */
const MAX_LENGTH = 10_000;

/** The judge for Python sets `format`, so that values look as they do in Python. */
export const printer = {
  /** @type {((value: Anything) => string) | undefined} */
  format: undefined,
  truncate: (/** @type {string} */ text) => (MAX_LENGTH < text.length ? truncate(text) : text),
};

const truncate = (/** @type {string} */ text) => `${text.slice(0, MAX_LENGTH)} … ${tr("(the rest is cut off)")}`;

/** @param {Anything} value @returns {value is number} */
export const isIndex = (value) => Number.isSafeInteger(value) && 0 <= value;

/** @param {Anything} value */
const isObject = (value) => typeof value === "object" && value !== null;

/**
 * The items of a list, or of an object with a `length` and with indexes or `at`.
 *
 * @param {Anything} value
 * @returns {Anything[] | undefined}
 */
export function itemsOf(value) {
  if (Array.isArray(value)) return value;
  const hasAt = typeof value?.at === "function";
  if (!isObject(value) || !isIndex(value.length) || MAX_LENGTH < value.length || !(hasAt || value[0])) return undefined;
  return Array.from({ length: value.length }, (_, index) => (hasAt ? value.at(index) : value[index]));
}

/**
 * Copies a value as a network or a disk would: the copy shares no objects, and an instance of a class loses its methods.
 *
 * @param {Anything} value
 * @returns {Anything}
 */
export function copy(value, depth = 0) {
  if (typeof value === "function") throw new Violation(tr("Messages, entries and the disk carry only data, but here is a function."));
  if (!isObject(value)) return value;
  if (MAX_DEPTH < depth) throw new Violation(tr("Messages, entries and the disk can't carry an object that contains itself."));
  // `map` would keep a subclass, whose methods see the variables of the sender.
  if (Array.isArray(value)) return (value.constructor === Array ? value : [...value]).map((item) => copy(item, depth + 1));
  if (value.constructor !== Object) {
    if (value instanceof Set) return new Set(copy([...value], depth));
    if (value instanceof Map) return new Map(copy([...value], depth));
    if (value instanceof Date || ArrayBuffer.isView(value)) return structuredClone(value);
  }
  const copied = { ...value };
  for (const key in copied)
    if (typeof copied[key] === "object" || typeof copied[key] === "function") copied[key] = copy(copied[key], depth + 1);
  return copied;
}

/**
 * Whether a value is still equal to its copy.
 *
 * @param {Anything} copied
 * @param {Anything} value
 * @returns {boolean}
 */
export function isSame(copied, value) {
  if (copied === value || !isObject(copied) || !isObject(value)) return Object.is(copied, value);
  if (Array.isArray(copied)) return copied.length === value.length && copied.every((item, index) => isSame(item, value[index]));
  if (copied.constructor !== Object) {
    if (copied instanceof Set || copied instanceof Map) return Symbol.iterator in value && isSame([...copied], [...value]);
    if (copied instanceof Date) return Number(copied) === Number(value);
  }
  let keys = 0;
  for (const key in copied) {
    if (copied[key] !== value[key] && !isSame(copied[key], value[key])) return false;
    keys += 1;
  }
  for (const _ in value) keys -= 1;
  return keys === 0;
}

/**
 * Replaces the contents of an object in place. This is the only way to restore a `const` from the disk.
 *
 * @param {Anything} target
 * @param {Anything} source
 */
export function replaceContents(target, source) {
  if (!isObject(target) || Object.isFrozen(target)) return;
  if (target instanceof Set || target instanceof Map) {
    target.clear();
    for (const [key, item] of source.entries()) target instanceof Set ? target.add(item) : target.set(key, item);
    return;
  }
  for (const key of Object.keys(target)) delete target[key];
  if (Array.isArray(target)) target.length = 0;
  Object.assign(target, source);
}

/**
 * Formats a value as it would be written in the code.
 *
 * @param {Anything} value
 * @param {(part: object) => string | undefined} [shorten] may return a short form for an object
 */
export function formatValue(value, shorten) {
  if (printer.format) return printer.truncate(printer.format(value));
  let remaining = MAX_LENGTH;
  /** @type {(value: Anything, ancestors: object[]) => string} */
  const format = (value, ancestors) => {
    if (remaining < 0) return "";
    if (!isObject(value)) {
      const text = formatPrimitive(value);
      remaining -= text.length + 2;
      return text;
    }
    remaining -= 2;
    if (ancestors.includes(value)) return tr("(itself)");
    /** @param {Anything} part */
    const inner = (part) => format(part, [...ancestors, value]);
    /** @param {string[]} parts */
    const braced = (parts) => (parts.length ? `{ ${parts.join(", ")} }` : "{}");
    const short = shorten?.(value);
    if (short) return short;
    if (Array.isArray(value)) return `[${Array.from(value.slice(0, MAX_LENGTH), inner).join(", ")}]`;
    if (value instanceof Set) return `Set ${braced([...value].map(inner))}`;
    if (value instanceof Map) return `Map ${braced([...value].map(([key, item]) => `${inner(key)} => ${inner(item)}`))}`;
    if (value instanceof Error || value instanceof Date || value instanceof RegExp) return String(value);
    return braced(Object.entries(value).map(([key, item]) => `${/^[\w$]+$/.test(key) ? key : JSON.stringify(key)}: ${inner(item)}`));
  };
  const text = format(value, []);
  return remaining < 0 ? truncate(text) : text;
}

/** @param {Anything} value */
function formatPrimitive(value) {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function") return tr("a function");
  return typeof value === "bigint" ? `${value}n` : String(value);
}

/** Formats a value briefly, for use in a sentence. @param {Anything} value */
export function quoted(value) {
  const text = formatValue(value);
  return 70 < text.length ? `${text.slice(0, 60)} …` : text;
}
