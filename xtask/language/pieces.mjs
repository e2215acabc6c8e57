// Divides a language's catalog, so that each text arrives with the file that has its English.
import { catalogOf, compile, ofProgram } from "./catalog.mjs";
import { entriesOf } from "./po.mjs";
/** @import { Entry } from "./catalog.mjs" */

/**
 * The catalog for the first file, and the pieces for parts and lessons, by the names of their files.
 *
 * @param {string} language
 * @param {Buffer[]} first the wasm whose texts are needed from the start
 * @param {Record<string, Buffer>} parts the other wasm files, by their names
 * @param {string[]} lessons the names of their files
 */
export function piecesOf(language, first, parts, lessons) {
  const all = ofProgram(entriesOf(language));
  // The call graph decides which file has a text, so only the bytes can tell.
  /** @type {(entries: Entry[], wasm: Buffer) => Entry[]} */
  const foundIn = (entries, wasm) => entries.filter((entry) => wasm.includes(entry.text) || wasm.includes(compile(entry)[0]));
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
