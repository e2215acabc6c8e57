// The titles and first steps that embedded lessons show while the program loads (www/element/program/openings.js).
import { basename } from "node:path";
import { openingsFile } from "../../www/element/program/openings.js";
import { LANGUAGE_TAGS, translatorFor } from "../language/po.mjs";
import { lessonOf } from "../scorm.mjs";

/**
 * The files with the openings in all languages, by their paths in the folder of the version.
 *
 * @param {string[]} lessons the names of their files
 * @param {{ hasSite: boolean }} copy
 */
export function openingFiles(lessons, { hasSite }) {
  /** @type {Map<string, [string, string[]][]>} */
  const files = new Map();
  for (const { name, title, firstStep } of lessons.map((file) => lessonOf(basename(file, ".raft")))) {
    for (const language of LANGUAGE_TAGS) {
      const path = openingsFile(name, language, hasSite);
      const opening = [title, firstStep].map((text) => translatorFor(language)(text, "lesson") ?? text);
      files.set(path, [...(files.get(path) ?? []), [name, opening]]);
    }
  }
  return Object.fromEntries([...files].map(([path, openings]) => [path, JSON.stringify(openings)]));
}
