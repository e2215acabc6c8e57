// The worker's script for a file in Python. xtask/write.mjs bundles it as judge-python.js, which follows the script of pyodide.js.
import { start as startWith } from "../../judge/judge-worker.js";
import { PythonJudge } from "./mirror.js";
// @ts-expect-error: the build makes this module of the files in Python here, and of lab/adapters/raft.py.
import { SOURCES } from "./sources.js";

/** @param {Parameters<typeof startWith>[0]} program @param {typeof import("./pyodide.js")} pyodide */
export function start(program, { startPython }) {
  /** @type {Parameters<typeof startWith>[2]} */
  const judgeOf = async (simulation, [python]) => new PythonJudge(simulation, await startPython(python, SOURCES));
  startWith(program, () => ({}), judgeOf, 1);
}
