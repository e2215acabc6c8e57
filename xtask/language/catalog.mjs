// Compiles translations into the catalog that the program reads (crates/language/src/catalog.rs).

/** @typedef {{ text: string, context: string, translation: string, files: string[] }} Entry A text, with the files that have it. */

/** The character for the first hole, as in crates/tr. */
const FIRST_HOLE = 0x10;

/** Whether the program shows the texts of a file, and not a script or a page. @param {string} file */
export const isOfProgram = (file) => /\.(rs|raft)$/.test(file);

/** The translations that belong into the program's catalog. @param {Entry[]} entries */
export const ofProgram = (entries) => entries.filter(({ files }) => files.some(isOfProgram));

/**
 * A text and its translation, with a character for each hole. In a lesson, the number of each server is a hole.
 *
 * @param {Entry} entry
 */
export function compile({ text, context, translation }) {
  /** @type {string[]} */
  const names = [];
  let unnamed = 0;
  /** @param {string} name */
  const hole = (name) => String.fromCharCode(FIRST_HOLE + (names.includes(name) ? names.indexOf(name) : names.push(name) - 1));
  if (context) return [`#${text}`, translation].map((line) => line.replace(/(?<=S)\d/g, hole));
  return [
    text.replace(/\{(\w*)\}/g, (_, name) => hole(name || String(unnamed++))),
    translation.replace(/\{(\w*)\}/g, (_, name) => hole(name || "0")),
  ];
}

/**
 * FNV-1a, in eight digits.
 *
 * @param {string} key
 */
export const hashOf = (key) =>
  (Buffer.from(key).reduce((hash, byte) => Math.imul(hash ^ byte, 0x1000193), 0x811c9dc5) >>> 0).toString(16).padStart(8, "0");

/**
 * @param {string} language
 * @param {Entry[]} entries
 */
export function catalogOf(language, entries) {
  const lines = new Map(entries.map(compile).map(([key, translation]) => [hashOf(key), translation]));
  return [language, ...[...lines].map((line) => line.join("")).sort()].join("\n");
}
