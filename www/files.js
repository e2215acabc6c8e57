// Loads the program from a web server. The single file has one-file.js instead.

import { ADDRESSES, FOLDER } from "./addresses.js";

export { SANDBOX } from "./addresses.js";

export const style = ADDRESSES["playground.css"];
export const panels = ADDRESSES["panels.css"];
export const tools = ADDRESSES["tools.css"];

/** @param {string} name a file of the program */
export const fetchFile = (name) => fetch(ADDRESSES[name]);

/**
 * Loads the first file of the program, which downloads its other parts when it needs them.
 *
 * @param {number} again the number of panics so far
 * @returns {Promise<Record<string, Function>>} the exports of src/element.rs
 */
export async function load(again = 0) {
  const { href } = ADDRESSES["playground.js"];
  // Another address gives another instance, with memory that no panic has damaged.
  const address = again === 0 ? href : `${href}?again=${again}`;
  // Both are downloaded at the same time. If the script fails, its error is reported, not this one.
  const first = fetchFile("playground_bg.wasm");
  first.catch(() => {});
  const program = await import(/* @vite-ignore */ /* webpackIgnore: true */ address);
  /** @param {string} name */
  const lesson = (name) => fetch(new URL(`lessons/${name}.raft`, href));
  // `cargo xtask serve` builds the program in one file.
  if (!program.start) await program.default({ module_or_path: first });
  else await program.start(first, { part: fetchFile, lesson: FOLDER ? lesson : undefined });
  return program;
}
