// The judge of the tasks beyond Figure 2. exercises.test.mjs has their typical mistakes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { answerOf, operationsIn } from "../../www/write/view/client-chart.js";
import { answeredAt, withSnapshots } from "../../www/write/judge/beyond/store-replay.js";
import { parseLog } from "../../www/write/judge/run-log.js";
import { explain } from "../../www/write/view/explain.js";
import { joined } from "../../www/write/tasks/raft-file.js";
import { fileOf, taskOf } from "../../www/write/tasks/tasks.js";
import { sampleOf } from "../sweep.mjs";
import { judge } from "./judging.mjs";
import { OTHER_SOLUTIONS } from "./other_solutions.mjs";
import { changed, STORE, solution } from "./stores.mjs";

for (const [name, text] of sampleOf(Object.entries(OTHER_SOLUTIONS), 4)) {
  test(`exercise ${name} passes with a solution in another style`, () => {
    assert.ok(text.split("\n").length <= 15);
    assert.match(judge(name, text, { isVerdictOnly: true }).output, /^It passes/);
  });
}

test("a store of all those other solutions passes, with and without onRead", () => {
  for (const name of ["18", "19"]) {
    const file = fileOf(name, OTHER_SOLUTIONS[name], { solved: (earlier) => OTHER_SOLUTIONS[earlier] });
    assert.match(judge("store", joined(file), { runs: 24, isVerdictOnly: true }).output, /^It passes/);
  }
});

test("the store leads from a whole Raft to the next missing part, step by step", () => {
  const without = (name) => joined(fileOf(name, taskOf(name).start));
  for (const [text, expected] of [
    [taskOf("store").start, /^S\d never applies entry 1/],
    [without("18"), /^C1 asks again and again, and gets no answer[^]*Keep the answer/],
    [without("17"), /^S\d executes C1's request 1 \(add x 5\) twice/],
    [without("14"), /^S\d's log is full/],
    [without("15"), /^S\d tries to send entry \d to S\d, but has deleted it/],
    [without("16"), /^S\d doesn't install a snapshot/],
    [changed(STORE, ', "lastIncludedIndex"]', "]"), /^S\d restarts with lastIncludedIndex 0/],
    [changed(STORE, "  commitIndex = lastApplied = lastIncludedIndex;\n", ""), /onStart must load the snapshot/],
    [changed(STORE, '"snapshot", ', ""), /Is the snapshot in onDisk/],
  ])
    assert.match(judge("store", text, { isVerdictOnly: true }).output, expected);
});

test("the store refuses the typical mistakes of its exercises", () => {
  for (const name of ["14", "15", "16", "17", "18", "19"]) {
    // A state that is ahead of its index does no harm in a store: its table of clients skips the entries that it has already.
    const harmful = taskOf(name).mistakes.filter(({ change }) => change[1] !== "data: saveState()");
    for (const { change } of sampleOf(harmful, 4)) {
      const { failure } = judge("store", joined(fileOf(name, solution(name).replace(...change))), { runs: 100, isVerdictOnly: true });
      assert.ok(failure, `${name}: ${change}`);
    }
  }
});

test("the client alone doesn't tell whose entry has taken an index", () => {
  const text = changed(
    changed(solution("18"), "term: currentTerm, answer", "command, answer"),
    "client?.term === entry.term",
    "client?.command.client === entry.command.client",
  );
  assert.match(judge("18", text, { isVerdictOnly: true }).output, /a late copy of its previous request/);
});

test("the picture's log has a snapshot as an InstallSnapshot, also if its call fails", () => {
  for (const text of [taskOf("16").start, changed(solution("16"), "snapshot = data;", "")])
    assert.match(
      judge("16", text).log,
      /"event":"InstallSnapshot","args":\{"term":1,"leaderId":1,"lastIncludedIndex":6,"lastIncludedTerm":1\}/,
    );
});

test("a stale read is shown with the one write that it contradicts, and a retry with its servers", () => {
  const stale = judge("19", taskOf("19").start);
  const descriptions = (replay, ids) => operationsIn(replay.log).flatMap(({ id, description }) => (ids.includes(id) ? description : []));
  assert.deepEqual(descriptions(stale, stale.failure.operations), ["C1's request 2 (set x 2)", "C2's request 1 (get x)"]);
  const [repeated] = operationsIn(judge("17", changed(solution("17"), "return session.result;", "return;")).log);
  assert.ok(1 < repeated.attempts.length && repeated.requestedAt < repeated.answeredAt, JSON.stringify(repeated));
});

test("the chart and the replay read a log whose fields have another order, and new ones among them", () => {
  const { log } = judge("19", taskOf("19").start);
  const reversed = (line) => JSON.stringify({ note: { call: 0, log: [9] }, ...Object.fromEntries(Object.entries(line).reverse()) });
  const [other, operations] = [parseLog(log).map(reversed).join("\n"), operationsIn(log)];
  assert.deepEqual(operationsIn(`{"client":\nnull\n${other}`), operations);
  assert.deepEqual(answeredAt(other, operations[0].answeredAt), [operations[0].id]);

  const args = { term: 2, leaderId: 1, lastIncludedIndex: 2, lastIncludedTerm: 1 };
  const calls = [
    {},
    { after: { lastIncludedIndex: 2, log: [1, 1, 2] }, message: { name: "InstallSnapshot", args: { ...args, data: {} } } },
  ];
  const line = reversed({ commands: [1, 2, 3], call: 1, event: "AppendEntries", args: { entries: [1, 1] }, log: [1, 1, 2] });
  assert.deepEqual(parseLog(withSnapshots({ log: line }, { calls })), [
    { note: { call: 0, log: [9] }, call: 1, event: "InstallSnapshot", args, logStart: 2, log: [2] },
  ]);
});

test("an exception after a snapshot gets a hint about the log only if its line reads the log", () => {
  const replyTo = (line, next, headline = "Cannot read properties of undefined (reading 'term')") => {
    const before = { log: Array(7).fill(1), lastIncludedIndex: 6, nextIndex: { 2: next } };
    const call = { name: "onHeartbeat", server: 1, before, facts: [], variables: [], printed: [] };
    const explanation = explain({ kind: "Thrown", headline, lines: [1], call }, taskOf("store"), fileOf("store", line));
    assert.deepEqual(explanation.lines, [1]);
    return explanation.reply ?? "";
  };
  assert.match(replyTo("term = entryAt(prevLogIndex).term;", 3), /^A follower needs entries/);
  assert.match(replyTo("term = log[prevLogIndex].term;", 8), /^This server has a snapshot/);
  assert.equal(replyTo("term = snapshot.last.term;", 3), "");
  assert.equal(replyTo("term = log[index - lastIncludedIndex].term;", 8), "");
  assert.equal(replyTo("term = log[prevLogIdx].term;", 3, "prevLogIdx is not defined"), "");
});

test("the headline, the detail and the chart agree on a wrong answer, and on the server that has sent it", () => {
  const text = changed(STORE, "client?.term === entry.term", "client");
  const { output, failure, log, answers } = judge("store", text, { scenes: ["waitingEntriesReplaced"], runs: 0 });
  const [, client, server] = output.match(/^Client (\d) .*\n.*\nS(\d) answers C\1's request 1/) ?? assert.fail(output);
  assert.deepEqual(failure.namedOperations, [`${client} 1`]);
  const operation = operationsIn(log).find(({ id }) => id === failure.namedOperations[0]);
  assert.match(answerOf(operation, answers, failure.at, true), RegExp(`^→ \\d+ from S${server}$`));
  assert.equal(answerOf(operation, answers, failure.at - 1, true), `waits for S${server}'s answer`);
});
