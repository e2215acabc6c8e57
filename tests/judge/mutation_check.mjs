// The property test that measures the judge: each mutant of our solution is refused, or is listed as correct and passes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { joined } from "../../www/write/tasks/raft-file.js";
import { checkOf, exerciseOf, fileOf, NAMES, taskOf } from "../../www/write/tasks/tasks.js";
import { sampleOf } from "../sweep.mjs";
import { judge } from "./judging.mjs";
import { leftoversOf, mutantsOf } from "./mutants.mjs";
import { BASE, DESIGNS } from "./stores.mjs";

/** As many runs as check.html gives a whole-file task. */
const RUNS = 100;
/** These runs include each attack twice. A correct mutant would otherwise take all runs. */
const RUNS_IF_CORRECT = 24;
/** Beyond Figure 2, the scenes come first. */
const RUNS_AFTER_SCENES = 3;

const lineAt = (text, at) => text.slice(text.lastIndexOf("\n", at) + 1).split("\n", 1)[0];

/**
 * The mutants of the file that an exercise is part of. Each has its `texts`: one for the whole-file task, if there is one, and one for its
 * exercise, unless it changes given code. Given lines that are in `known` are skipped, because another file covers them.
 */
function mutantsIn(exercise, wholeFileTask, known = "") {
  const file = fileOf(exercise, taskOf(exercise).solution);
  const whole = joined(file);
  const knownLines = new Set(known.split("\n"));
  return mutantsOf(whole).flatMap(({ name, from, to, insert }) => {
    const changed = (text, start) => text.slice(0, from - start) + insert + text.slice(to - start);
    const texts = wholeFileTask ? [[wholeFileTask, changed(whole, 0)]] : [];
    let start = 0;
    for (const { text, exercise } of file) {
      if (exercise && start <= from && to <= start + text.length) texts.push([String(exercise), changed(text, start)]);
      start += text.length + 1;
    }
    return texts.some(([task]) => task !== wholeFileTask || !knownLines.has(lineAt(whole, from))) ? { name, texts } : [];
  });
}

/** The solutions that keep a statement of their exercise's starting code, for Figure 2 or for the exercises beyond it. */
const withLeftovers = (isBeyond) =>
  NAMES.filter((name) => Number(name) && Boolean(taskOf(name).topic) === isBeyond).flatMap((name) => {
    const { start, solution } = exerciseOf(name);
    return leftoversOf(start, solution).map((kept) => ({
      name: `exercise ${name} keeps: ${kept.split("\n", 1)[0]}`,
      texts: [[name, `${kept}\n${solution}`]],
    }));
  });

/** The mutants of a store of another design, in the lines that ours doesn't have. */
function mutantsOfDesign([design, text]) {
  const knownLines = new Set(BASE.split("\n"));
  return mutantsOf(text)
    .filter(({ from }) => !knownLines.has(lineAt(text, from)))
    .map(({ name, from, to, insert }) => ({
      name: `${design}/${name}`,
      texts: [["store", text.slice(0, from) + insert + text.slice(to)]],
    }));
}

/** The reasons why mutants are correct, by their names. A name that begins with a task is correct only there. */
const listIn = (file) =>
  new Map(
    readFileSync(new URL(file, import.meta.url), "utf8")
      .split("\n\n")
      .flatMap((group) => {
        const lines = group.split("\n").filter(Boolean);
        const reason = lines.filter((line) => line.startsWith("#")).join(" ");
        return lines.filter((line) => !line.startsWith("#")).map((name) => [name, reason]);
      }),
  );

const RAFT = joined(fileOf("1", taskOf("1").solution));
export const FIGURE_2 = { mutants: [...mutantsIn("1", "all"), ...withLeftovers(false)], correct: listIn("correct_mutants.txt") };
export const BEYOND = {
  mutants: [...mutantsIn("13"), ...mutantsIn("19", "store", RAFT), ...mutantsIn("20"), ...withLeftovers(true)],
  correct: listIn("correct_mutants_beyond.txt"),
};

export const OTHER_DESIGNS = { mutants: Object.entries(DESIGNS).flatMap(mutantsOfDesign), correct: listIn("correct_mutants_designs.txt") };

/** What a headline must not claim about a call that has returned this. */
const UNTRUE = [
  [/returned .*success: false/, /\b(accepts|confirms)\b/],
  [/returned .*success: true/, /\brefuses entries\b/],
  [/returned .*voteGranted: false/, /^S\d votes for .* which Raft forbids/],
  [/returned .*voteGranted: true/, /^S\d refuses/],
];

/** What is wrong with the judge's verdicts on a mutant. */
function problemsWith({ name, texts }, correct) {
  return texts.flatMap(([task, text]) => {
    const isCorrect = correct.has(name) || correct.has(`${task} ${name}`);
    const runs = !isCorrect ? Math.min(checkOf(task).runs, RUNS) : taskOf(task).topic ? RUNS_AFTER_SCENES : RUNS_IF_CORRECT;
    const { failure, output } = judge(task, text, { runs, isVerdictOnly: true });
    const [headline] = output.split("\n");
    const isUntrue =
      UNTRUE.some(([fact, claim]) => fact.test(output) && claim.test(headline)) || /makes no sense|NaN|\bS?undefined's/.test(headline);
    return Boolean(failure) === isCorrect || isUntrue ? [`${name}\n    in ${task}: ${output.replaceAll("\n", " | ")}`] : [];
  });
}

/** The sample has the first of every `stride` mutants. */
export function assertMutantsAreJudged({ mutants, correct }, stride) {
  const problems = sampleOf(mutants, stride).flatMap((mutant) => problemsWith(mutant, correct));
  assert.equal(problems.length, 0, problems.join("\n"));
}

/** Each listed mutant exists once, and has a reason. Returns the counts. */
export function assertListOf({ mutants, correct }) {
  for (const [name, reason] of correct) {
    assert.equal(mutants.filter((mutant) => mutant.name === name.replace(/^store /, "")).length, 1, name);
    assert.ok(reason, name);
  }
  const inStore = [...correct.keys()].filter((name) => name.startsWith("store ")).length;
  return `${mutants.length} mutants, ${mutants.length - correct.size} refused, ${correct.size} listed, ${inStore} of those only for the store`;
}
