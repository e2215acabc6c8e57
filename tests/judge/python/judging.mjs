// The judge of a file in Python, right here in Node.js, with the interpreter that ships.
import { webcrypto } from "node:crypto";
import { readFileSync } from "node:fs";
import { explain, unsupportedIn } from "../../../www/write/view/explain.js";
import { PythonJudge } from "../../../www/write/python/runtime/mirror.js";
import { Server } from "../../../www/write/judge/server.js";
import { checkOf, fileOf, loadTask, PYTHON, taskOf } from "../../../www/write/tasks/tasks.js";
import { SOURCES } from "../../../xtask/python.mjs";
import { versionOf } from "../../../xtask/version.mjs";
import { DIST } from "../../page/serve.mjs";
import { plain } from "../../page/writing.mjs";
import { simulation } from "../judging.mjs";

export const shipped = (name) => readFileSync(`${DIST}/${versionOf(DIST)}/python/${name}`);

// A script takes Node.js for a classic worker, and gets the same time and chance as there.
Object.assign(globalThis, { self: globalThis, location: "blob:null/1", WorkerGlobalScope: Object, importScripts() {} });
// Its open port would keep Node.js running.
globalThis.MessageChannel = undefined;
globalThis.crypto ??= webcrypto;
const { startPython } = new Function(`${shipped("pyodide.js")}; return pyodide;`)();
const call = await startPython(await WebAssembly.compile(shipped("python.wasm")), SOURCES);
Date.now = () => Math.floor(Server.current.now / 1_000);
Math.random = () => Server.current.roll();
const python = new PythonJudge(simulation, call);
await loadTask(PYTHON);

/** As `judge` in ../judging.mjs. */
export function judge(text, { film, ...check } = {}) {
  const [file, task] = [fileOf(PYTHON, text), taskOf(PYTHON)];
  let last = { wrong: unsupportedIn(file) ?? python.load(text) };
  if (film) return python.film(film, true);
  for (const news of last.wrong ? [] : python.check({ ...checkOf(PYTHON), ...check })) last = JSON.parse(JSON.stringify(news));
  if (!last.wrong) return { ...last, words: plain(["It passes.", ...last.remarks.map(task.dialect.reworded)].join("\n")) };
  const { headline, reply, detail, aside, where, inCall, facts, lines } = explain(last.wrong, task, file);
  const words = [headline, reply, detail, aside, where, inCall, ...facts.map((fact) => fact.join(" "))].filter(Boolean).join("\n");
  return { ...last, lines, words: plain(words) };
}
