// The mutants of our Raft of Figure 2.
import { test } from "node:test";
import { assertMutantsAreJudged, assertListOf, FIGURE_2 } from "./mutation_check.mjs";

test("each mutant of our Raft is refused in its exercise and in all of Raft, unless it is listed as correct", (t) => {
  t.diagnostic(assertListOf(FIGURE_2));
  assertMutantsAreJudged(FIGURE_2, 20);
});
