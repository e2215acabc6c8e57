// Divides a language's catalog, so that each text arrives with the file that has its English.
import { catalogOf, compile, ofProgram } from "./catalog.mjs";
import { entriesOf } from "./po.mjs";
/** @import { Entry } from "./catalog.mjs" */

/**
 * The catalog for the main bundle, and the pieces for parts and lessons, by the names of their files.
 *
 * @param {string} language
 * @param {Buffer[]} first the wasm whose texts are needed from the start
 * @param {Record<string, Buffer>} parts the other wasm files, by their names
 * @param {string[]} lessons the names of their files
 */
export function piecesOf(language, first, parts, lessons) {
  const all = ofProgram(entriesOf(language));
  const spellings = new Map(all.map((entry) => [entry, [entry.text, compile(entry)[0]].map((text) => Buffer.from(text))]));
  // The call graph decides which file has a text, so only the bytes can tell.
  /** @type {(entries: Entry[], wasm: Buffer) => Entry[]} */
  const foundIn = (entries, wasm) => {
    const isInFile = searchIn(wasm);
    return entries.filter((entry) => spellings.get(entry)?.some(isInFile));
  };
  const early = new Set(foundIn(all, Buffer.concat(first)));
  const later = all.filter((entry) => !early.has(entry));
  const ofParts = Object.entries(parts).map(([name, wasm]) => /** @type {const} */ ([name, foundIn(later, wasm)]));
  const placed = new Set(ofParts.flatMap(([, entries]) => entries));
  /** @type {(name: string, entries: Entry[]) => [string, string]} */
  const piece = (name, entries) => [`${name}.${language}.txt`, catalogOf(language, entries)];
  const ofLesson = (/** @type {string} */ name) => later.filter(({ files }) => files.includes(`scenarios/${name}`));
  return {
    first: catalogOf(
      language,
      all.filter((entry) => !placed.has(entry)),
    ),
    parts: ofParts.filter(([, entries]) => entries.length).map(([name, entries]) => piece(name, entries)),
    lessons: lessons.map((name) => piece(name, ofLesson(name))),
  };
}

const HASH_BITS = 22;

/**
 * A function that tells whether a file has a text. Most texts have a run of four bytes that the file lacks, and need no search.
 *
 * @param {Buffer} file
 * @returns {(text: Buffer) => boolean}
 */
function searchIn(file) {
  /** @type {(bytes: Buffer, at: number) => number} */
  const hashAt = (bytes, at) => Math.imul(bytes.readInt32LE(at), 0x9e3779b1) >>> (32 - HASH_BITS);
  const hasRun = new Uint8Array(2 ** HASH_BITS);
  for (let at = 0; at + 4 <= file.length; at += 1) hasRun[hashAt(file, at)] = 1;
  return (text) => {
    for (let at = 0; at + 4 <= text.length; at += 1) if (!hasRun[hashAt(text, at)]) return false;
    return file.includes(text);
  };
}
