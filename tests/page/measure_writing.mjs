// Measures Write Raft for docs/write-internals.md (after cargo xtask dist, on a quiet computer):
//
//     node tests/page/measure_writing.mjs
import { joined } from "../../www/write/tasks/raft-file.js";
import { checkOf, exerciseOf, fileOf, loadTask, NAMES } from "../../www/write/tasks/tasks.js";
import { launch, serveDist } from "./serve.mjs";
import { RAFT, editor, learner, plain, result, write } from "./writing.mjs";

/** In the page: when the next Ctrl+Enter is pressed, when the words follow, and when the picture does. */
function takeTimes() {
  const root = document.querySelector("raft-playground").shadowRoot;
  const [resultPane, picture] = [".result", ".servers"].map((selector) => root.querySelector(selector));
  const next = (listen) => new Promise((resolve) => listen(() => requestAnimationFrame(() => resolve(performance.now()))));
  window.times = Promise.all([
    new Promise((resolve) => root.addEventListener("keydown", ({ key, timeStamp }) => key === "Enter" && resolve(timeStamp), true)),
    next((done) => new MutationObserver(done).observe(resultPane, { childList: true })),
    next((done) => addEventListener("result", () => picture.addEventListener("change", done))),
  ]).then(([key, ...later]) => later.map((at) => Math.round(at - key)));
}

const [site, browser] = [await serveDist(), await launch({ isBrief: false })];
const [resultTimes, pictures, named] = [[], [], []];
await loadTask("store");
for (const name of NAMES.filter(Number)) {
  const { solution, mistakes } = exerciseOf(name);
  const { page, close } = await learner(browser, `${site.url}?write=${name}`, { hasAllRuns: true });
  await result(page);
  await page.locator(".servers.loaded").waitFor();
  for (const { change, reply } of mistakes) {
    await page.evaluate(takeTimes);
    named.push((await write(page, solution.replace(...change))).output.includes(plain(reply)));
    const times = await page.evaluate(() => window.times);
    resultTimes.push(times[0]);
    pictures.push(times[1]);
  }
  await close();
}
console.log(`${named.filter(Boolean).length} of ${named.length} mistakes get their reply`);
for (const [name, times, goal] of [
  ["words", resultTimes, 300],
  ["picture", pictures, 1_000],
]) {
  times.sort((one, other) => one - other);
  console.log(
    `${name}: median ${times[times.length >> 1]} ms, most ${times.at(-1)} ms, ${times.filter((ms) => ms <= goal).length} within ${goal} ms`,
  );
}
const store = joined(fileOf("19", exerciseOf("19").solution));
for (const [task, code = exerciseOf(task).solution] of [["12"], ["16"], ["all", RAFT], ["store", store]]) {
  const { runs } = checkOf(task);
  const { page, close } = await learner(browser, `${site.url}?write=${task}`, { hasAllRuns: true });
  await result(page);
  await editor(page).evaluate((area) => area.addEventListener("keydown", ({ timeStamp }) => (window.pressed = timeStamp), true));
  const seconds = ((await write(page, code)).at - (await page.evaluate(() => window.pressed))) / 1_000;
  console.log(`write=${task}: ${runs} runs in ${seconds.toFixed(1)} s, ${Math.round(runs / seconds)} a second`);
  await close();
}
await browser.close();
site.close();
