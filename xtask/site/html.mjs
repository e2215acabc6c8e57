// What the scripts that write the site's pages share.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** What a page without a description of its own says to search engines. It is translated. */
export const DESCRIPTION =
  "See how the Raft consensus algorithm works: run a cluster in your browser, crash its leader, and ask why things happen.";

/** @param {string} path */
export const read = (path) => readFileSync(path, "utf8");

/**
 * @param {string} path
 * @param {string | Buffer} content
 */
export function write(path, content) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

/**
 * @param {string} folder
 * @param {Record<string, string | Buffer>} files by their paths in it
 */
export function writeAll(folder, files) {
  for (const [path, content] of Object.entries(files)) write(join(folder, path), content);
}

/** @param {string} text */
export const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

/**
 * The way from a page back to the top folder.
 *
 * @param {string} path
 */
export const rootOf = (path) => "../".repeat(path.split("/").length - 1) || "./";

/**
 * How a security policy names an inline script or style.
 *
 * @param {string} content
 */
export const digestOf = (content) => `'sha256-${createHash("sha256").update(content).digest("base64")}'`;

/**
 * The part of a text that must be there.
 *
 * @param {string} text
 * @param {RegExp} pattern
 */
export function part(text, pattern) {
  const found = text.match(pattern);
  if (!found) throw new Error(`A text has no ${pattern}, which a script in xtask/ looks for.`);
  return found[0];
}
