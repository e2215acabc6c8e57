// The law that measures the judge: each mutant of our solution is refused, or is listed as correct and passes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { EXERCISES } from "../../www/write/exercises.js";
import { joined, pieces } from "../../www/write/raft.js";
import { judge } from "./judging.mjs";
import { mutantsOf } from "./mutants.mjs";

const FILE = pieces((exercise) => ({ text: EXERCISES[exercise - 1].solution }));
const RAFT = joined(FILE);
/** As many as check.html gives all of Raft. */
const RUNS = 100;
/** Enough for each attack, twice. A mutant that is correct would otherwise take all of them. */
const RUNS_IF_CORRECT = 24;

/** The reasons why mutants are correct, by their names. */
export const CORRECT = new Map(
  readFileSync(new URL("correct_mutants.txt", import.meta.url), "utf8")
    .split("\n\n")
    .flatMap((group) => {
      const lines = group.split("\n").filter(Boolean);
      const reason = lines.filter((line) => line.startsWith("#")).join(" ");
      return lines.filter((line) => !line.startsWith("#")).map((name) => [name, reason]);
    }),
);

/** Each with its `texts`: that for all of Raft, and that for its exercise unless it changes given code. */
export const MUTANTS = mutantsOf(RAFT).map(({ name, from, to, insert }) => {
  const changed = (text, start) => text.slice(0, from - start) + insert + text.slice(to - start);
  const texts = [["all", changed(RAFT, 0)]];
  let start = 0;
  for (const { text, exercise } of FILE) {
    if (exercise && start <= from && to <= start + text.length) texts.push([String(exercise), changed(text, start)]);
    start += text.length + 1;
  }
  return { name, texts };
});

/** What the words must not claim about a call that has returned this. */
const UNTRUE = [
  [/returned .*success: false/, /\b(accepts|confirms)\b/],
  [/returned .*success: true/, /\brefuses entries\b/],
  [/returned .*voteGranted: false/, /^S\d votes for .* which Raft forbids/],
  [/returned .*voteGranted: true/, /^S\d refuses/],
];

/** What is wrong with the judge's verdicts on a mutant. */
export function problemsWith({ name, texts }) {
  return texts.flatMap(([task, text]) => {
    const isCorrect = CORRECT.has(name);
    const runs = isCorrect ? RUNS_IF_CORRECT : task === "all" ? RUNS : 60;
    const { wrong, words } = judge(task, text, { runs, isBrief: true });
    const [headline] = words.split("\n");
    const isUntrue =
      UNTRUE.some(([fact, claim]) => fact.test(words) && claim.test(headline)) || /makes no sense|NaN|\bS?undefined's/.test(headline);
    return Boolean(wrong) === isCorrect || isUntrue ? [`${name}\n    in ${task}: ${words.replaceAll("\n", " | ")}`] : [];
  });
}

export function assertLawFor(mutants) {
  const problems = mutants.flatMap(problemsWith);
  assert.equal(problems.length, 0, problems.join("\n"));
}
