// Runs a benchmark in wasm with Node.js, like harness::time natively.
//
//     node wasm.mjs raft_bench.wasm SCENARIO COUNT        prints the count and the seconds
//     node wasm.mjs raft_bench.wasm hour SECONDS SEEKS    prints the same as bin/hour.rs
import { readFile } from "node:fs/promises";

/**
 * The functions of bench/src. Wasm has no unsigned integers, so a large count arrives as a negative number.
 *
 * @typedef {object} Exports
 * @property {(events: number) => number} simulate
 * @property {(events: number) => number} experiment
 * @property {(window: number, isBatched: boolean, commits: number) => number} replicate
 * @property {(seconds: number) => number} record
 * @property {() => number} keyframes
 * @property {(number: number) => number} seek
 * @property {(times: number) => number} clone_world
 * @property {{ buffer: ArrayBuffer }} memory
 */

/** @type {{ instantiate(bytes: Uint8Array): Promise<{ instance: { exports: Exports } }> }} TypeScript declares it only for browsers. */
const WebAssembly = Reflect.get(globalThis, "WebAssembly");

const [file, scenario, ...args] = process.argv.slice(2);
const { instance } = await WebAssembly.instantiate(await readFile(file));
const { clone_world, experiment, keyframes, memory, record, replicate, seek, simulate } = instance.exports;

/** Calls a function, and returns its result and the milliseconds that it took. @param {() => number} work */
function measure(work) {
  const start = performance.now();
  const result = work();
  return { ms: performance.now() - start, result };
}

/** @param {number} count */
function runScenario(count) {
  /** @type {Record<string, Exports["simulate"] | undefined>} */
  const worlds = { simulation: simulate, experiment };
  const run = () => worlds[scenario]?.(count) ?? replicate(parseInt(scenario, 10), scenario.endsWith("-batched"), count);
  // The engine optimizes only code that has run for a while.
  run();
  const { ms, result } = measure(run);
  return [result >>> 0, ms / 1000];
}

/** @param {number} seconds @param {number} seeks */
function runHour(seconds, seeks) {
  const { ms: recordMs, result: events } = measure(() => record(seconds));
  const bytes = memory.buffer.byteLength;
  const cloneMs = measure(() => clone_world(100)).ms / 100;
  const moments = [...Array(seeks).keys()];
  const rounds = [1, 2, 3].map(() => moments.map((moment) => measure(() => seek(moment)).ms));
  // Each seek counts with its fastest round.
  const seekMs = moments.map((moment) => Math.min(...rounds.map((round) => round[moment]))).sort((a, b) => a - b);
  return [bytes, keyframes(), events >>> 0, recordMs / 1000, cloneMs, seekMs[seeks >> 1], seekMs[seeks - 1]];
}

const [count, seeks] = args.map(Number);
console.log((scenario === "hour" ? runHour(count, seeks) : runScenario(count)).join(" "));
