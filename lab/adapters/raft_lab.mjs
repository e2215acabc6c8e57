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
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const say = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);
const { setImmediate } = globalThis;
const { now: start, seed, disk, ...init } = JSON.parse((await lines.next()).value);
const timers = new Map();
let now = start;
let random = seed;
let count = 0;

const timer =
  (repeats) =>
  (act, ms = 0, ...words) => {
    count += 1;
    const every = Math.max(1_000, ms * 1_000);
    timers.set(count, { at: now + every, every: repeats && every, act: () => act(...words) });
    return count;
  };
globalThis.setTimeout = timer(false);
globalThis.setInterval = timer(true);
globalThis.clearTimeout = globalThis.clearInterval = (id) => timers.delete(id);
Date.now = performance.now = () => 1_700_000_000_000 + now / 1_000;
// The generator mulberry32.
Math.random = () => {
  random = (random + 0x6d2b79f5) | 0;
  let mixed = Math.imul(random ^ (random >>> 15), 1 | random);
  mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
  return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
};
// As in Maelstrom, standard error is a log, even if a line looks like a message. Its lines keep their place among the others.
let part = "";
process.stderr.write = (text) => {
  const whole = (part + text).split("\n");
  part = whole.pop();
  for (const line of whole) process.stdout.write(`stderr: ${line}\n`);
  return true;
};
globalThis.raftLab = { disk, save: (text) => say({ disk: text }) };
let input;
/** A program can read on its top level, so that its import never ends. */
const isReading = new Promise((resolve) => (input = new Readable({ read: resolve })));
Object.defineProperty(process, "stdin", { value: input });

/** Waits until the program has reacted to everything. */
async function settle() {
  for (let turn = 0; turn < 4; turn += 1) await new Promise((resolve) => setImmediate(resolve));
}

say({ wait: 0 });
await lines.next();
await Promise.race([import(pathToFileURL(program)), isReading]);
input.push(`${JSON.stringify(init)}\n`);
for (;;) {
  await settle();
  say({ wait: Math.min(now + 3_600_000_000, ...[...timers.values()].map(({ at }) => at)) });
  const { value, done } = await lines.next();
  if (done) process.exit();
  const event = JSON.parse(value);
  now = event.now;
  if (event.message) input.push(`${JSON.stringify(event.message)}\n`);
  for (const [id, due] of timers) {
    if (due.at > now) continue;
    if (due.every) due.at = now + due.every;
    else timers.delete(id);
    due.act();
  }
}
