// The addresses of the program and its style sheets. Written like this, bundlers find them, too.
// `cargo xtask dist` generates this module instead, with the files of all parts (xtask/pack.mjs).

/** @type {Record<string, URL>} */
export const ADDRESSES = {
  "playground.js": new URL("./playground.js", import.meta.url),
  "sandbox.js": new URL("./playground.js", import.meta.url),
  "playground_bg.wasm": new URL("./playground_bg.wasm", import.meta.url),
  "playground.css": new URL("./playground.css", import.meta.url),
  "panels.css": new URL("./panels.css", import.meta.url),
  "tools.css": new URL("./tools.css", import.meta.url),
  "zh-Hans.txt": new URL("./zh-Hans.txt", import.meta.url),
};

/** The wasm files for the sandbox of Write Raft: the first file, and then those of its part. */
export const SANDBOX = ["playground_bg.wasm"];

/** The folder of this version, if there is one. Only then each lesson has a file of its own, next to the program. */
export const FOLDER = "";
