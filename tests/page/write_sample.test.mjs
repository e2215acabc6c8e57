// A sample of write_mutants.test.mjs and write_mutants_beyond.test.mjs, which is quick enough for a debug build.
import { test } from "node:test";
import { assertLawFor, BEYOND, FIGURE_2 } from "./mutant_law.mjs";

const sample = ({ mutants, correct }, every) => ({
  mutants: mutants.filter(({ name }) => !correct.has(name) && !correct.has(`store ${name}`)).filter((_, at) => at % every === 0),
  correct,
});

test("every twentieth mutant of our Raft that isn't correct is refused", () => assertLawFor(sample(FIGURE_2, 20)));

test("so is every sixtieth mutant of the code beyond Figure 2", () => assertLawFor(sample(BEYOND, 60)));
