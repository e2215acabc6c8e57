// What wasm-bindgen has generated, in a page that contains the program: from xtask/scripts/bundles.mjs, or glue-inline.js.
import type { Program } from "../types.js";

/** Each call gives another instance. */
export function createProgram(textOfFile: (name: string) => Promise<string>): Program | Promise<Program>;
