// The exercises of Write Raft.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ERROR_KINDS } from "../../www/write/view/explain.js";
import { exerciseOf, NAMES, titleOf } from "../../www/write/tasks/tasks.js";
import { plain } from "../page/writing.mjs";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { judge } from "./judging.mjs";

for (const name of sampleOf(NAMES.filter(Number), 3)) {
  const { start, solution, mistakes, topic } = exerciseOf(name);
  test(`“${titleOf(name)}” goes wrong at first, replies to its typical mistakes, and passes with its solution`, () => {
    const first = judge(name, start);
    assert.ok(first.failure && !ERROR_KINDS.includes(first.failure.kind), first.output);
    for (const { change, reply } of sampleOf(mistakes, 12)) {
      const { output } = judge(name, solution.replace(...change));
      assert.ok(output.includes(plain(reply)), `${change}: ${output}`);
      assert.doesNotMatch(output, topic ? /NaN|undefined's/ : /of the (trace|log)\.|undefined\b(?!.*term|\. That)|NaN/);
    }
    assert.ok(solution.split("\n").length <= (topic ? 15 : 11));
    // Twelve runs include each attack of the adversary.
    assert.equal(judge(name, solution, IS_WHOLE ? {} : { runs: 12 }).output, "It passes.");
  });
}
