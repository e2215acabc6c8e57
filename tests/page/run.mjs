// Runs a group of the page tests, or the files named (after cargo xtask dist):
//
//     node tests/page/run.mjs --debug | --release | tests/page/time.test.mjs …
//
// Each processor runs a few files in one process at a time, because a process takes a second to load Playwright.
import { spawn } from "node:child_process";
import { readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, resolve } from "node:path";
import { before } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { launchServer } from "./serve.mjs";

/** `cargo xtask test` runs these in a debug build. `cargo xtask test release` runs all others in the page as it ships. */
const DEBUG = ["logs", "time", "why", "partition", "verbs", "message", "crash", "question", "tasks", "write_sample"];
/** These take longest, so they start first, in this order, and no processor is idle at the end. Each runs alone. */
const LONG = [
  "commands",
  "layout",
  "write",
  "write_mutants_beyond",
  "write_mutants",
  "pseudo_language",
  "npm",
  "recipes",
  "axe",
  "course",
  "poster",
  "write_exercises",
  "write_beyond",
  "write_judge",
  "share",
  "phone",
  "scorm",
  "walk",
];
const FILES_TOGETHER = 3;
/** Far longer than any files take, even on a busy machine: one that waits in vain must not stop the others. */
const TIMEOUT_MS = 1_800_000;
const ONE_PROCESS = "--in-this-process";

const [how, ...rest] = process.argv.slice(2);
if (how === ONE_PROCESS) await load(rest);
else await runAll(["--debug", "--release"].includes(how) ? group(how === "--debug") : [how, ...rest]);

function nameOf(file) {
  return basename(file, ".test.mjs");
}

function group(isDebug) {
  // `cargo xtask test FILE…` sets this.
  if (process.env.PAGE_TESTS) return process.env.PAGE_TESTS.split("\n");
  const folder = fileURLToPath(new URL(".", import.meta.url));
  const all = readdirSync(folder)
    .filter((file) => file.endsWith(".test.mjs"))
    .map(nameOf);
  return (isDebug ? DEBUG : all.filter((name) => !DEBUG.includes(name))).map((name) => `${folder}${name}.test.mjs`);
}

/** Loads files with tests, which run one after the other when all are loaded. */
async function load(files) {
  let begin;
  const loaded = new Promise((resolve) => (begin = resolve));
  before(() => loaded);
  for (const file of files) await import(pathToFileURL(resolve(file)));
  begin();
}

async function runAll(files) {
  const waiting = LONG.flatMap((name) => files.filter((file) => nameOf(file) === name)).map((file) => [file]);
  const short = files.filter((file) => !LONG.includes(nameOf(file)));
  while (short.length) waiting.push(short.splice(0, FILES_TOGETHER));
  const work = async () => {
    // One browser for all processes would be slower, and one for each file, too.
    const browser = await launchServer();
    while (waiting.length) await run(waiting.shift(), browser.wsEndpoint());
    await browser.close();
  };
  // One more than there are processors, because some tests mostly wait.
  await Promise.all(Array.from({ length: availableParallelism() + 1 }, work));
}

/** Runs the tests of these files, and then prints their results. */
async function run(files, browser) {
  const begun = performance.now();
  const args = ["--test-reporter=spec", fileURLToPath(import.meta.url), ONE_PROCESS, ...files];
  const tests = spawn(process.execPath, args, { env: { ...process.env, SHARED_BROWSER: browser }, timeout: TIMEOUT_MS });
  const printed = [];
  for (const stream of [tests.stdout, tests.stderr]) stream.on("data", (bytes) => printed.push(bytes));
  const status = await new Promise((resolve) => tests.on("close", resolve));
  if (status !== 0) process.exitCode = 1;
  const names = files.map(nameOf).join(", ");
  const seconds = ((performance.now() - begun) / 1000).toFixed(1);
  process.stdout.write(Buffer.concat([...printed, Buffer.from(`${seconds} s  ${names}\n\n`)]));
}
