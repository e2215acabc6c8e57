// The program, its styles and all that its scripts load are in a folder whose name has a digest of them. So a browser that still knows an older entry
// never gets a newer program with it, and can keep the files for ever.
import { readdirSync } from "node:fs";

const VERSIONED = /\bapp-[0-9a-f]{12}\//;

/**
 * A text that refers to the program without that folder.
 *
 * @param {string} text
 */
export const unversioned = (text) =>
  text.replaceAll(new RegExp(VERSIONED, "g"), "").replace(/\.\.\/(\.\.\/write\/frame\.html)\?[^"]*/, "$1");

/**
 * The folder with the program, in a built page.
 *
 * @param {string} folder
 */
export const versionOf = (folder) => readdirSync(folder).find((name) => VERSIONED.test(`${name}/`)) ?? ".";
