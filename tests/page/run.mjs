// Runs the page tests named (after cargo xtask dist):
//
//     node tests/page/run.mjs tests/page/*.test.mjs
//
// Each processor runs a few files in one process at a time, because a process takes a second to load Playwright.
import { spawn } from "node:child_process";
import { availableParallelism } from "node:os";
import { basename, resolve } from "node:path";
import { before } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { launchServer } from "./serve.mjs";

/** These take longest, so they start first, and no processor is idle at the end. Each runs alone. */
const LONG = ["write", "write_exercises", "layout", "axe", "course", "share", "recipes", "phone", "walk", "npm"];
const FILES_TOGETHER = 6;
/** Far longer than any files take, even on a busy machine: one that waits in vain must not stop the others. */
const LONGEST_MS = 900_000;
const ONE_PROCESS = "--in-this-process";

const [how, ...rest] = process.argv.slice(2);
if (how === ONE_PROCESS) await load(rest);
else await runAll([how, ...rest]);

/** Loads files with tests, which run one after the other when all are loaded. */
async function load(files) {
  let begin;
  const loaded = new Promise((resolve) => (begin = resolve));
  before(() => loaded);
  for (const file of files) await import(pathToFileURL(resolve(file)));
  begin();
}

async function runAll(files) {
  const isLong = (file) => LONG.includes(basename(file, ".test.mjs"));
  const waiting = files.filter(isLong).map((file) => [file]);
  const short = files.filter((file) => !isLong(file));
  while (short.length) waiting.push(short.splice(0, FILES_TOGETHER));
  const work = async () => {
    // One browser for all processes would be slower, and one for each file, too.
    const browser = await launchServer();
    while (waiting.length) await run(waiting.shift(), browser.wsEndpoint());
    await browser.close();
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}

/** Runs the tests of these files, and then prints their results. */
async function run(files, browser) {
  const begun = performance.now();
  const args = ["--test-reporter=spec", fileURLToPath(import.meta.url), ONE_PROCESS, ...files];
  const tests = spawn(process.execPath, args, { env: { ...process.env, SHARED_BROWSER: browser }, timeout: LONGEST_MS });
  const printed = [];
  for (const stream of [tests.stdout, tests.stderr]) stream.on("data", (bytes) => printed.push(bytes));
  const status = await new Promise((resolve) => tests.on("close", resolve));
  if (status !== 0) process.exitCode = 1;
  const names = files.map((file) => basename(file, ".test.mjs")).join(", ");
  const seconds = ((performance.now() - begun) / 1000).toFixed(1);
  process.stdout.write(Buffer.concat([...printed, Buffer.from(`${seconds} s  ${names}\n\n`)]));
}
