import assert from "node:assert/strict";
import { test } from "node:test";
import { assertLawFor, CORRECT, MUTANTS } from "./mutant_law.mjs";

test("each mutant of our Raft is refused in its exercise and in all of Raft, unless it is listed as correct", (t) => {
  assertLawFor(MUTANTS);
  t.diagnostic(`${MUTANTS.length} mutants, ${MUTANTS.length - CORRECT.size} refused, ${CORRECT.size} listed`);
});

test("each mutant that is listed as correct exists once, and has a reason", () => {
  for (const [name, reason] of CORRECT) {
    assert.equal(MUTANTS.filter((mutant) => mutant.name === name).length, 1, name);
    assert.ok(reason, name);
  }
});
