// The entry of the worker's script for Python. The build bundles it as a classic script, which runs after that of pyodide.js.
import { start as startWith } from "../../judge/judge-worker.js";
import { PythonJudge } from "./mirror.js";
import { SOURCES } from "./sources.js";

/** @param {Parameters<typeof startWith>[0]} program @param {typeof import("./pyodide.js")} pyodide */
export function start(program, { startPython }) {
  /** @type {Parameters<typeof startWith>[2]} */
  const judgeOf = async (simulation, [python]) => new PythonJudge(simulation, await startPython(python, SOURCES));
  startWith(program, () => ({}), judgeOf, 1);
}
