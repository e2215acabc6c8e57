// Stores of other designs than ours, and their mutants.
import assert from "node:assert/strict";
import { test } from "node:test";
import { IS_WHOLE } from "../sweep.mjs";
import { judge } from "./judging.mjs";
import { assertMutantsAreJudged, assertListOf, OTHER_DESIGNS } from "./mutation_check.mjs";
import { changed, DESIGNS } from "./stores.mjs";

const CORRECT = {
  "durable, with commitIndex 0 after a restart,": changed(
    DESIGNS.durable,
    "  commitIndex = lastApplied;",
    "",
    "n = commitIndex + 1",
    "n = lastApplied + 1",
    "index <= commitIndex",
    "index <= lastApplied",
  ),
  ...DESIGNS,
};

for (const [design, text] of IS_WHOLE ? Object.entries(CORRECT) : []) {
  test(`the store of the design ${design} passes`, () =>
    assert.equal(judge("store", text, { runs: 100, isVerdictOnly: true }).output, "It passes."));
}

test("each mutant of a store of another design is refused, unless it is listed as correct", (t) => {
  t.diagnostic(assertListOf(OTHER_DESIGNS));
  assertMutantsAreJudged(OTHER_DESIGNS, 100);
});
