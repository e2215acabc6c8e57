// A sample of write_mutants.test.mjs, which is quick enough for a debug build.
import { test } from "node:test";
import { assertLawFor, CORRECT, MUTANTS } from "./mutant_law.mjs";

test("every twentieth mutant of our Raft that isn't correct is refused", () => {
  assertLawFor(MUTANTS.filter(({ name }) => !CORRECT.has(name)).filter((_, at) => at % 20 === 0));
});
