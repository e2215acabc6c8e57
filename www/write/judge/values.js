// Copies, compares and prints the learner's values.
import { tr } from "../../language/tr.js";
import { Fault } from "./fault.js";
/** @import { Anything } from "./types.js" */

/** Deeper data contains itself. */
const DEEPEST = 50;
/** A printed value is cut here, with a mark. */
const LONGEST = 10_000;

/** The judge for Python prints values in its own way. */
export const foreign = {
  /** @type {((value: Anything) => string) | undefined} */
  write: undefined,
  cut: (/** @type {string} */ text) => (LONGEST < text.length ? cut(text) : text),
};

const cut = (/** @type {string} */ text) => `${text.slice(0, LONGEST)} … ${tr("(the rest is cut off)")}`;

/** @param {Anything} value @returns {value is number} */
export const isIndex = (value) => Number.isSafeInteger(value) && 0 <= value;

/** @param {Anything} value */
const isObject = (value) => typeof value === "object" && value !== null;

/**
 * What a network or a disk would make of a value: servers share no objects, and an instance loses its methods.
 *
 * @param {Anything} value
 * @returns {Anything}
 */
export function copy(value, depth = 0) {
  if (typeof value === "function") throw new Fault(tr("Messages, entries and the disk carry only data, but here is a function."));
  if (!isObject(value)) return value;
  if (DEEPEST < depth) throw new Fault(tr("Messages, entries and the disk can't carry an object that contains itself."));
  if (Array.isArray(value)) return value.map((item) => copy(item, depth + 1));
  if (value.constructor !== Object) {
    if (value instanceof Set) return new Set(copy([...value], depth));
    if (value instanceof Map) return new Map(copy([...value], depth));
    if (value instanceof Date || ArrayBuffer.isView(value)) return structuredClone(value);
  }
  const own = { ...value };
  for (const key in own) if (typeof own[key] === "object" || typeof own[key] === "function") own[key] = copy(own[key], depth + 1);
  return own;
}

/**
 * Whether a value is still equal to its copy.
 *
 * @param {Anything} copied
 * @param {Anything} value
 * @returns {boolean}
 */
export function isSame(copied, value) {
  if (!isObject(copied) || !isObject(value)) return Object.is(copied, value);
  if (Array.isArray(copied)) return copied.length === value.length && copied.every((item, at) => isSame(item, value[at]));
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
 * Gives an object the content of another one. A `const` can get its value back from the disk only like this.
 *
 * @param {Anything} target
 * @param {Anything} source
 */
export function refill(target, source) {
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
 * A value as it would be written in the code.
 *
 * @param {Anything} value
 * @param {(part: object) => string | undefined} [shorten] may have a short form for an object
 */
export function written(value, shorten) {
  if (foreign.write) return foreign.cut(foreign.write(value));
  let left = LONGEST;
  /** @type {(value: Anything, around: object[]) => string} */
  const write = (value, around) => {
    if (left < 0) return "";
    if (!isObject(value)) {
      const text = writtenAtom(value);
      left -= text.length + 2;
      return text;
    }
    left -= 2;
    if (around.includes(value)) return tr("(itself)");
    /** @param {Anything} part */
    const inner = (part) => write(part, [...around, value]);
    /** @param {string[]} parts */
    const braced = (parts) => (parts.length ? `{ ${parts.join(", ")} }` : "{}");
    const short = shorten?.(value);
    if (short) return short;
    if (Array.isArray(value)) return `[${Array.from(value.slice(0, LONGEST), inner).join(", ")}]`;
    if (value instanceof Set) return `Set ${braced([...value].map(inner))}`;
    if (value instanceof Map) return `Map ${braced([...value].map(([key, item]) => `${inner(key)} => ${inner(item)}`))}`;
    if (value instanceof Error || value instanceof Date || value instanceof RegExp) return String(value);
    return braced(Object.entries(value).map(([key, item]) => `${/^[\w$]+$/.test(key) ? key : JSON.stringify(key)}: ${inner(item)}`));
  };
  const text = write(value, []);
  return left < 0 ? cut(text) : text;
}

/** @param {Anything} value */
function writtenAtom(value) {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function") return tr("a function");
  return typeof value === "bigint" ? `${value}n` : String(value);
}

/**
 * A value for the middle of a sentence. One from Python has the marks that keep python/names.js from renaming it.
 *
 * @param {Anything} value
 */
export function quoted(value) {
  const text = written(value);
  const short = 70 < text.length ? `${text.slice(0, 60)} …` : text;
  return foreign.write ? `⟪${short}⟫` : short;
}
