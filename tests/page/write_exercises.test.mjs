// The exercises of Write Raft. The sandbox's script judges them right here, because a page would also play each run.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { mock, test } from "node:test";
import { EXERCISES } from "../../www/write/exercises.js";
import { explain } from "../../www/write/explain.js";
import { scripts } from "../../www/write/files.js";
import { programOf } from "../../www/write/program.js";
import { joined } from "../../www/write/raft.js";
import { checkOf, fileOf } from "../../www/write/tasks.js";
import { DIST } from "./serve.mjs";
import { start } from "./visit.mjs";
import { learner, plain, result, write } from "./writing.mjs";

const { SANDBOX, fetchFile } = await import(`${DIST}files.js`);
// Node.js doesn't fetch files.
const fetching = mock.method(globalThis, "fetch", (address) => readFile(address));
const OURS = (await Promise.all([fetchFile("sandbox.js"), ...scripts.map((script) => readFile(script))])).map(String);
const SIMULATION = await Promise.all(SANDBOX.map((name) => fetchFile(name).then(WebAssembly.compile)));
fetching.mock.restore();
/** With these, the code didn't get as far as a decision. */
const ERRORS = ["Syntax", "Thrown", "Endless", "Misuse", "NoResult", "Broken"];

/** The learner's file as a function. The script around it stays, so that it is optimized only once. */
let current;
let startServers;
const surroundings = {
  current: (...given) => current(...given),
  addEventListener: (_, listener) => (startServers = listener),
  // The script replaces Math.random and Date.now.
  Math: Object.create(Math),
  Date: class extends Date {},
};
const evaluate = (ours, code) =>
  new Function(...Object.keys(surroundings), `return ${programOf(ours, code).program}`)(...Object.values(surroundings));
evaluate(OURS, "return current(...arguments);");

/** What is wrong with this part of an exercise, if anything, and the words that the learner reads about it. */
async function judge(name, part) {
  const file = fileOf(name, part);
  current = evaluate(["var initSync, open_simulation;", "return (file) => file;"], joined(file));
  const { wrong } = await new Promise((resolve) => {
    const port = { postMessage: (text) => text.includes('"isDone":true') && resolve(JSON.parse(text)) };
    startServers({ data: SIMULATION, ports: [port], stopImmediatePropagation() {} });
    port.onmessage({ data: { id: 1, check: checkOf(name) } });
  });
  if (!wrong) return {};
  const { headline, reply, detail, where, facts } = explain(wrong, EXERCISES[name - 1], file);
  return { wrong, words: plain([headline, reply, detail, where, ...facts.flat()].join("\n")) };
}

for (const [at, { title, start, solution, mistakes }] of EXERCISES.entries()) {
  test(`“${title}” goes wrong at first, replies to each typical mistake, and passes with its solution`, async () => {
    const name = String(at + 1);
    const first = await judge(name, start);
    assert.ok(first.wrong && !ERRORS.includes(first.wrong.sign), first.words);
    for (const { change, reply } of mistakes) {
      const { words = "it passes" } = await judge(name, solution.replace(...change));
      assert.ok(words.includes(plain(reply)), `${change}: ${words}`);
      assert.doesNotMatch(words, /of the (trace|log)\.|undefined\b(?!.*term|\. That)|NaN/);
    }
    assert.ok(solution.split("\n").length <= 11);
    assert.deepEqual(await judge(name, solution), {});
  });
}

test("the page shows the reply to a typical mistake, and that the solution passes", async (t) => {
  const { browser, site, stop } = await start();
  t.after(stop);
  const { page, errors } = await learner(browser, `${site.url}?write=${EXERCISES.length}`);
  assert.equal((await result(page)).result, "wrong");
  const { solution, mistakes: [{ change, reply }] } = EXERCISES.at(-1);
  const { words } = await write(page, solution.replace(...change));
  assert.ok(words.includes(plain(reply)), words);
  assert.equal((await write(page, solution)).result, "passed");
  assert.deepEqual(errors, []);
});
