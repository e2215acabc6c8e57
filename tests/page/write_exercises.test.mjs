// The exercises of Write Raft.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { EXERCISES } from "../../www/write/exercises.js";
import { start } from "./visit.mjs";
import { learner, plain, result, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

for (const [at, { title, solution, mistakes }] of EXERCISES.entries()) {
  test(`“${title}” goes wrong at first, replies to each typical mistake, and passes with its solution`, async () => {
    const { page, errors, close } = await learner(browser, `${site.url}?write=${at + 1}`);
    assert.equal((await result(page)).result, "wrong");
    for (const { change, reply } of mistakes) {
      const { words } = await write(page, solution.replace(...change));
      assert.ok(words.includes(plain(reply)), `${change}: ${words}`);
      assert.doesNotMatch(words, /of the (trace|log)\.|undefined\b(?!.*term|\. That)|NaN/);
    }
    assert.ok(solution.split("\n").length <= 11);
    assert.equal((await write(page, solution)).result, "passed");
    assert.deepEqual(errors, []);
    await close();
  });
}
