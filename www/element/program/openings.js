// A lesson's opening is its title and the text of its first step. An embedded lesson shows it while the program loads.
// xtask/scripts/openings.mjs writes the files, and load.js downloads them.

/** @typedef {[title: string, step: string]} Opening */

/**
 * The file with a lesson's opening, in the folder of the version. Lessons share a file, because the kit may only have a few.
 *
 * @param {string} lesson
 * @param {string} language
 * @param {boolean} hasSite
 */
export function openingsFile(lesson, language, hasSite) {
  const hash = [...lesson].reduce((sum, letter) => sum + letter.charCodeAt(0), 0);
  return `openings/${hash % (hasSite ? 32 : 8)}.${language}.txt`;
}
