// xtask/one_file.mjs generates this module from wasm-bindgen's glue code.
import type { Program } from "../types.js";

/** Each call gives another instance. */
export function createProgram(): Program;
