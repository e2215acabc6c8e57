// Measures All of Raft in Python for docs/write-internals.md (after cargo xtask dist, on a quiet computer):
//
//     node tests/page/measure_python.mjs [--ratio]
//
// It begins with our solution in both languages, and fails if Python is too slow. With --ratio, it measures nothing else.
import assert from "node:assert/strict";
import { changed, MISTAKES, SOLUTION, TYPED } from "../judge/python/programs.mjs";
import { launch, serveDist } from "./serve.mjs";
import { keepResults, RAFT, replace, result } from "./writing.mjs";

/** Python may take this many times as long as JavaScript. */
const MAX_RATIO = 2.5;
/** The time from an edit to its run, in seconds. */
const PAUSE = 0.9;

/** In the page: the time from the next edit to the next headline. */
function takeTime() {
  const resultPane = document.querySelector("raft-playground").shadowRoot.querySelector(".result");
  window.results.length = 0;
  window.took = new Promise((resolve) => {
    let began;
    addEventListener("beforeinput", () => (began = performance.now()), { capture: true, once: true });
    new MutationObserver(() => {
      if (resultPane.matches(":not(.stale):has(h3)")) resolve(performance.now() - began);
    }).observe(resultPane, { childList: true, attributes: true });
  });
}

const [site, browser] = [await serveDist(), await launch({ isBrief: false })];

async function open(task) {
  // The timers are real, unlike those of a test.
  const page = await browser.newPage({ serviceWorkers: "block" });
  await page.addInitScript(keepResults);
  await page.goto(`${site.url}?write=${task}`);
  console.log(`write=${task}: the first result comes ${Math.round((await result(page)).at)} ms after the visit`);
  await page.locator(".servers.loaded").waitFor();
  return page;
}

/** In seconds, with the pause. */
async function timeOf(page, code, isCorrect = false) {
  await page.evaluate(takeTime);
  await replace(page, code);
  const last = await result(page, (one) => one.code === code);
  assert.equal(last.result === "passed", isCorrect, last.message);
  return Math.round(await page.evaluate(() => window.took)) / 1_000;
}

/** How long a solution takes without the pause, and the result's sentence with the counts of all runs. */
async function pass(task, code) {
  const page = await open(task);
  const seconds = (await timeOf(page, code, true)) - PAUSE;
  const [counts] = (await page.locator(".result").innerText()).match(/[\d,]+ elections.* committed entries/);
  await page.close();
  return { seconds, counts };
}

const [script, python] = [await pass("all", RAFT), await pass("all-python", SOLUTION)];
const ratio = python.seconds / script.seconds;
console.log(`JavaScript ${script.seconds.toFixed(1)} s, Python ${python.seconds.toFixed(1)} s: ${ratio.toFixed(2)} times as long`);
assert.equal(python.counts, script.counts);
console.log(`in both: ${python.counts}`);

if (!process.argv.includes("--ratio")) {
  const page = await open("all-python");
  const times = [];
  for (const [, ...changes] of MISTAKES.flat()) times.push(await timeOf(page, changed(...changes)));
  console.log(`from the edit to the words, in s: ${times.join(" ")}`);
  times.sort((one, other) => one - other);
  console.log(
    `median ${times[times.length >> 1]} s, most ${times.at(-1)} s, ${times.filter((s) => s <= 2).length} of ${times.length} within 2 s`,
  );
  console.log(`typed.py passes in ${(await timeOf(page, TYPED, true)).toFixed(0)} s`);
}
await browser.close();
site.close();
assert.ok(ratio <= MAX_RATIO, `Python may take at most ${MAX_RATIO} times as long as JavaScript`);
