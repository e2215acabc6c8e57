// The mutants of our code beyond Figure 2.
import { test } from "node:test";
import { assertMutantsAreJudged, assertListOf, BEYOND } from "./mutation_check.mjs";

test("each mutant of the code beyond Figure 2 is refused in its exercise and in the store, unless it is listed as correct", (t) => {
  t.diagnostic(assertListOf(BEYOND));
  assertMutantsAreJudged(BEYOND, 30);
});
