// The exercises of Write Raft.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ERRORS } from "../../www/write/view/explain.js";
import { exerciseOf, NAMES, titleOf } from "../../www/write/tasks/tasks.js";
import { plain } from "../page/writing.mjs";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { judge } from "./judging.mjs";

for (const name of sampleOf(NAMES.filter(Number), 3)) {
  const { start, solution, mistakes, topic } = exerciseOf(name);
  test(`“${titleOf(name)}” goes wrong at first, replies to its typical mistakes, and passes with its solution`, () => {
    const first = judge(name, start);
    assert.ok(first.wrong && !ERRORS.includes(first.wrong.sign), first.words);
    for (const { change, reply } of sampleOf(mistakes, 12)) {
      const { words } = judge(name, solution.replace(...change));
      assert.ok(words.includes(plain(reply)), `${change}: ${words}`);
      assert.doesNotMatch(words, topic ? /NaN|undefined's/ : /of the (trace|log)\.|undefined\b(?!.*term|\. That)|NaN/);
    }
    assert.ok(solution.split("\n").length <= (topic ? 15 : 11));
    // Twelve runs have each attack.
    assert.equal(judge(name, solution, IS_WHOLE ? {} : { runs: 12 }).words, "It passes.");
  });
}
