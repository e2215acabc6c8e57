// The mutants of our code beyond Figure 2.
import { test } from "node:test";
import { assertLawFor, assertListOf, BEYOND } from "./mutant_law.mjs";

test("each mutant of the code beyond Figure 2 is refused in its exercise and in the store, unless it is listed as correct", (t) => {
  t.diagnostic(assertListOf(BEYOND));
  assertLawFor(BEYOND, 30);
});
