// Mistakes in the use of JavaScript, as people make them on their first try.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findLanguageMistake } from "../../www/write/editor/language-mistakes.js";
import { Outline } from "../../www/write/editor/syntax.js";
import { joined } from "../../www/write/tasks/raft-file.js";
import { exerciseOf, fileOf, NAMES, taskOf } from "../../www/write/tasks/tasks.js";
import { explain } from "../../www/write/view/explain.js";
import { judge } from "./judging.mjs";
import { DESIGNS } from "./stores.mjs";

for (const [name, old, changed, expected] of [
  ["1", "votedFor !== candidateId", "!votedFor.equals(candidateId)", /has no equals\(\)\. .* a === b/],
  ["1", "votedFor = c", "votedfor = c", /The name is votedFor/],
  ["2", '"follower"', "follower", /needs quotes: "follower"/],
  ["2", "> currentTerm", "> this.currentTerm", /Write currentTerm instead of this\.currentTerm/],
  ["3", "term: currentTerm", "term", /\{ term \} needs a variable named term/],
  ["3", "peer of peers", "peer in peers", /goes through the positions/],
  ["4", "votes.size", "votes.length", /votes is a set/],
  ["4", "votes.size", "votes.size()", /has no size\(\)/],
  ["6", "log.slice(nextIndex[peer])", "log[prevLogIndex + 1:]", /list\.slice\(from, to\)/],
  ["7", "]?.term", "]", /An entry of log is an object/],
  ["10", "let n", "int n", /has no int\. .* let/],
  ["11", ">= lastIndex()", ">= lastIndex", /lastIndex is a function/],
]) {
  test(`“${changed}” in exercise ${name} is explained as a mistake in JavaScript, and gets no hint about Raft`, () => {
    const { output, reply } = judge(name, exerciseOf(name).solution.replace(old, changed));
    assert.match(output, expected);
    assert.ok(!reply, output);
  });
}

test("no correct solution has such a mistake", () => {
  const ours = NAMES.filter(Number).map((name) => joined(fileOf(name, exerciseOf(name).solution)));
  for (const text of [...ours, ...Object.values(DESIGNS)]) {
    const lines = text.split("\n").map((_, index) => index + 1);
    for (const kind of ["NoLeader", "Thrown", "Syntax"])
      assert.equal(findLanguageMistake(new Outline(text), { kind, headline: "x is null" }, lines), undefined);
  }
});

test("an exception in given code is traced to the learner's line that has set the value", () => {
  const file = fileOf("3", exerciseOf("3").solution.replace("new Set([me])", "null"));
  const lineOf = (code) =>
    1 +
    joined(file)
      .split("\n")
      .findIndex((line) => line.includes(code));
  const call = { name: "onVote", server: 1, facts: [], variables: [], printed: [] };
  const { lines } = explain({ kind: "Thrown", headline: "votes is null", lines: [lineOf("votes.add")], call }, taskOf("3"), file);
  assert.deepEqual(lines, [lineOf("votes = null")]);
});
