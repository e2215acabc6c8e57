// The addresses of the files that Write Raft loads. The build generates this module for each language (xtask/scripts/bundles.mjs); this
// file describes its exports, and stands in for it in tests.

const NOWHERE = new URL("about:blank");

export const style = NOWHERE;
/** The page in which the sandbox starts its worker. */
export const frame = NOWHERE;
/** The judge for the tasks of Figure 2, as one classic script. */
export const judge = NOWHERE;
/** The judge for the tasks beyond Figure 2. */
export const judgeBeyond = NOWHERE;
/** The judge for a file in Python. */
export const judgePython = NOWHERE;
/** The script that starts Python. */
export const pyodide = NOWHERE;
/** The Python interpreter with its standard library. */
export const pythonWasm = NOWHERE;
