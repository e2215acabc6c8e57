// Measures All of Raft in Python for docs/write-internals.md (after cargo xtask dist, on a quiet computer):
//
//     node tests/page/measure_python.mjs
import assert from "node:assert/strict";
import { changed, MISTAKES, SOLUTION, TYPED } from "../judge/python/programs.mjs";
import { launch, serveDist } from "./serve.mjs";
import { keepResults, replace, result } from "./writing.mjs";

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
// The timers are real, unlike those of a test.
const page = await browser.newPage({ serviceWorkers: "block" });
await page.addInitScript(keepResults);
await page.goto(`${site.url}?write=all-python`);
console.log(`the first result: ${Math.round((await result(page)).at)} ms after the visit`);
await page.locator(".servers.loaded").waitFor();

/** In seconds, with the pause of 0.9 s. */
async function timeOf(code, isCorrect = false) {
  await page.evaluate(takeTime);
  await replace(page, code);
  const last = await result(page, (one) => one.code === code);
  assert.equal(last.result === "passed", isCorrect, last.message);
  return Math.round(await page.evaluate(() => window.took)) / 1_000;
}

const times = [];
for (const [, ...changes] of MISTAKES.flat()) times.push(await timeOf(changed(...changes)));
console.log(`from the edit to the words, in s: ${times.join(" ")}`);
times.sort((one, other) => one - other);
console.log(
  `median ${times[times.length >> 1]} s, most ${times.at(-1)} s, ${times.filter((s) => s <= 2).length} of ${times.length} within 2 s`,
);
for (const [name, code] of Object.entries({ SOLUTION, TYPED })) console.log(`${name} passes in ${(await timeOf(code, true)).toFixed(0)} s`);
await browser.close();
site.close();
