// The exercises of Write Raft.
import assert from "node:assert/strict";
import { test } from "node:test";
import { EXERCISES } from "../../www/write/exercises.js";
import { exerciseOf, NAMES, titleOf } from "../../www/write/tasks.js";
import { ERRORS, judge } from "./judging.mjs";
import { start } from "./visit.mjs";
import { learner, plain, result, write } from "./writing.mjs";

for (const name of NAMES.filter(Number)) {
  const { start, solution, mistakes, topic } = exerciseOf(name);
  test(`“${titleOf(name)}” goes wrong at first, replies to each typical mistake, and passes with its solution`, () => {
    const first = judge(name, start);
    assert.ok(first.wrong && !ERRORS.includes(first.wrong.sign), first.words);
    for (const { change, reply } of mistakes) {
      const { words } = judge(name, solution.replace(...change));
      assert.ok(words.includes(plain(reply)), `${change}: ${words}`);
      assert.doesNotMatch(words, topic ? /NaN|undefined's/ : /of the (trace|log)\.|undefined\b(?!.*term|\. That)|NaN/);
    }
    assert.ok(solution.split("\n").length <= (topic ? 15 : 11));
    assert.equal(judge(name, solution).words, "It passes.");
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
