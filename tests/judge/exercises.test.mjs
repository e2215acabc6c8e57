// The exercises of Write Raft.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ERROR_KINDS } from "../../www/write/view/explain.js";
import { exerciseOf, NAMES, titleOf } from "../../www/write/tasks/tasks.js";
import { plain } from "../page/writing.mjs";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { judge } from "./judging.mjs";

for (const name of sampleOf(NAMES.filter(Number), 3)) {
  const { start, solution, mistakes, slips = [], topic } = exerciseOf(name);
  test(`“${titleOf(name)}” goes wrong at first, replies to its typical mistakes, and passes with its solution`, () => {
    const first = judge(name, start);
    assert.ok(first.failure && !ERROR_KINDS.includes(first.failure.kind), first.output);
    for (const { change, reply } of sampleOf([...mistakes, ...slips], 12)) {
      const { output } = judge(name, solution.replace(...change));
      assert.ok(output.includes(plain(reply)), `${change}: ${output}`);
      assert.doesNotMatch(output, topic ? /NaN|undefined's/ : /of the (trace|log)\.|undefined\b(?!.*term|\. That)|NaN/);
    }
    assert.ok(solution.split("\n").length <= (topic ? 15 : 11));
    // Twelve runs include each attack of the adversary.
    assert.equal(judge(name, solution, IS_WHOLE ? {} : { runs: 12 }).output, "It passes.");
  });
}

/** The solutions with two typical mistakes in different places. The starting code gets the task's own reason instead of a hint. */
const PAIRS = NAMES.filter(Number).flatMap((name) => {
  const { start, solution, mistakes } = exerciseOf(name);
  const changed = (...some) => some.reduce((text, { change }) => text.replace(...change), solution);
  const isSeparate = (one, other) => changed(one, other) === changed(other, one) && changed(one, other) !== changed(one);
  return mistakes
    .flatMap((one, index) => mistakes.slice(index + 1).map((other) => [one, other]))
    .filter((pair) => isSeparate(...pair) && changed(...pair) !== start)
    .map((pair) => ({ name, text: changed(...pair), replies: pair.map(({ reply }) => plain(reply)) }));
});

test("two typical mistakes together get the hint of one of them", () => {
  const unhelpful = sampleOf(PAIRS, 30).flatMap(({ name, text, replies }) => {
    const { output } = judge(name, text);
    return replies.some((reply) => output.includes(reply)) ? [] : [`exercise ${name}:\n${text}\n${output}`];
  });
  assert.equal(unhelpful.length, 0, unhelpful.join("\n\n"));
});
