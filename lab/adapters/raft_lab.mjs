// Runs a Maelstrom program in simulated time:
//
//     raft-lab try -- node raft_lab.mjs my_raft.mjs
//
// The program reads messages from process.stdin, and waits with setTimeout or setInterval. To survive a crash, it calls
// save(text) before it sends what depends on it, and reads `disk` when it starts:
//
//     const { disk, save } = globalThis.raftLab;
//
// A module hides its variables, so call the logging function of docs/trace.md to have each decision judged.
import { Readable } from "node:stream";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";

const [, , program] = process.argv;
// raft-lab writes a line of JSON for each step, with the time and perhaps a message. All times are in microseconds.
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
/** @param {object} line */
const send = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);
const { setImmediate } = globalThis;
const { now: start, seed, disk, ...init } = JSON.parse((await lines.next()).value);
/** @type {Map<number, { due: number, interval: number | false, callback: () => void }>} */
const timers = new Map();
/** @type {number} */
let now = start;
/** @type {number} */
let randomState = seed;
let latestTimerId = 0;

/** @type {(repeats: boolean) => (callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => number} */
const timerFunction =
  (repeats) =>
  (callback, ms = 0, ...args) => {
    latestTimerId += 1;
    const delay = Math.max(1_000, ms * 1_000);
    timers.set(latestTimerId, { due: now + delay, interval: repeats && delay, callback: () => callback(...args) });
    return latestTimerId;
  };
/** @param {number} id */
const clearTimer = (id) => timers.delete(id);
Object.assign(globalThis, {
  setTimeout: timerFunction(false),
  setInterval: timerFunction(true),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  raftLab: { disk, save: (/** @type {string} */ text) => send({ disk: text }) },
});
Date.now = performance.now = () => 1_700_000_000_000 + now / 1_000;
// The generator mulberry32.
Math.random = () => {
  randomState = (randomState + 0x6d2b79f5) | 0;
  let mixed = Math.imul(randomState ^ (randomState >>> 15), 1 | randomState);
  mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
  return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
};
// As in Maelstrom, standard error is a log, even if a line looks like a message. It goes to standard output with a prefix,
// so that the lines of both stay in order.
let unfinishedLine = "";
process.stderr.write = (/** @type {string | Uint8Array} */ text) => {
  const logLines = (unfinishedLine + text).split("\n");
  unfinishedLine = logLines.pop() ?? "";
  for (const line of logLines) process.stdout.write(`stderr: ${line}\n`);
  return true;
};
const programInput = new Readable();
/** A program may read in its top-level code, and then its import never finishes. */
const startsReading = new Promise((resolve) => (programInput._read = resolve));
Object.defineProperty(process, "stdin", { value: programInput });

/** Waits until the program has reacted to everything. */
async function settle() {
  for (let turn = 0; turn < 4; turn += 1) await new Promise((resolve) => setImmediate(resolve));
}

send({ wait: 0 });
await lines.next();
await Promise.race([import(pathToFileURL(program).href), startsReading]);
programInput.push(`${JSON.stringify(init)}\n`);
for (;;) {
  await settle();
  // Asks for the next step when the first timer is due, or else in an hour.
  send({ wait: Math.min(now + 3_600_000_000, ...[...timers.values()].map(({ due }) => due)) });
  const { value, done } = await lines.next();
  if (done) process.exit();
  const step = JSON.parse(value);
  now = step.now;
  if (step.message) programInput.push(`${JSON.stringify(step.message)}\n`);
  for (const [id, timer] of timers) {
    if (timer.due > now) continue;
    if (timer.interval) timer.due = now + timer.interval;
    else timers.delete(id);
    timer.callback();
  }
}
