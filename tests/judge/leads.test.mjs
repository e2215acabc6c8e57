// What the judge says about a Raft that is stuck, and that it says only what the run proves.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Outline } from "../../www/write/editor/syntax.js";
import { leadOf } from "../../www/write/judge/leads.js";
import { joined } from "../../www/write/tasks/raft-file.js";
import { ADDED_NAMES, exerciseOf, fileOf, NAMES } from "../../www/write/tasks/tasks.js";
import { RAFT } from "../page/writing.mjs";
import { judge } from "./judging.mjs";

function changed(...changes) {
  let text = RAFT;
  for (let index = 0; index < changes.length; index += 2) {
    assert.ok(text.includes(changes[index]), changes[index]);
    text = text.replaceAll(changes[index], () => changes[index + 1]);
  }
  return text;
}
const outputOf = (...changes) => judge("all", changed(...changes), { runs: 12 }).output;
const lineOf = (words) => RAFT.split("\n").findIndex((line) => line.includes(words)) + 1;

test("a Raft that is stuck gets the first step that didn't happen, with its call, its variables and its last line", () => {
  for (const [step, call, ...changes] of [
    ["Not sent", "onHeartbeat", "log.slice(nextIndex[peer])", "[]"],
    ["Not counted", "onAppended", "matchIndex[peer] = Math.max(", "Math.max("],
    ["Not committed", "onAppended", "isMajority(others + 1)", "isMajority(others - 9)"],
  ]) {
    assert.match(outputOf(...changes), RegExp(`\n${step}: .*that ran in this call is line \\d+[^]*in ${call} [^]*\nnextIndex `), step);
  }
  // One call proves each of these, so the run ends before it is stuck.
  assert.match(outputOf("follow(term) && fits", "follow(term) && !entries.length && fits"), /that fit its log[^]*in AppendEntries /);
  assert.match(
    outputOf("    store(prevLogIndex, entries);\n", "    return { term, success };\n"),
    /does not store it[^]*in AppendEntries /,
  );
  assert.match(outputOf("  commit();", "  if (peer) return;"), RegExp(`that ran in this call is line ${lineOf("  commit();")}\\.\n`));
});

test("a follower that stays behind is led to its own call, unless it is right to refuse", () => {
  const reply = { server: 1, peer: 2, name: "onAppended", after: { currentTerm: 2 } };
  const args = { term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: [{ term: 2 }] };
  for (const [success, log, step, isOwn] of [
    [true, [1], /^Not stored: S2/, true],
    [false, [1], /^Not accepted: S2/, true],
    [false, [], /^Not accepted: S2/, false],
  ]) {
    const request = { server: 2, name: "AppendEntries", args, before: { log }, result: { success } };
    const lead = leadOf({ kind: "Behind", servers: [1, 2], entries: [2] }, [request, reply]);
    assert.match(lead.step, step);
    assert.equal(lead.call, isOwn ? request : reply);
  }
});

test("an exception that the code has caught there is shown", () => {
  for (const clause of ["catch", "catch (error)"])
    assert.match(outputOf("  commit();", `  try { comit(); } ${clause} {}`), /caught an exception.*comit is not defined/);
});

test("a wrong vote shows both last entries, and doesn't blame the vote", () => {
  const output = outputOf("return lastLogTerm > lastTerm()", "return lastLogIndex > lastIndex()");
  assert.match(output, /ends with entry \d+ from term \d+, and that of S\d with entry \d+ from term \d+\. The term decides first/);
  assert.doesNotMatch(output, /You set/);
});

test("a change of peers is named in place of the line that counts them", () => {
  const output = outputOf("  votes.add(peer);", "  votes.add(peer);\n  peers.pop();");
  assert.match(output, /onVote has changed peers to \[/);
  assert.doesNotMatch(output, /You set/);
});

test("only a loop that turns a million times is endless, also if the code catches that", () => {
  const inCommit = (code) => outputOf("  commit();", `  commit(); ${code}`);
  for (const loop of ["for (;;);", "do peer++; while (peer)\n", "try { while (peer) {} } catch {}"])
    assert.match(inCommit(loop), /^onAppended never returns/);
  assert.match(inCommit("for (let left = 1_000; left; left--) continue;"), /^It passes/);
});

const OWN_LOG = `class Log {
  rows = [{ term: 0 }];
  get length() { return this.rows.length; }
  at(index) { return this.rows[index]; }
}
let log = new Log();`;
const withOwnLog = (kind) => RAFT.replace(/\blog(?=[.[])/g, "log.rows").replace("let log = [{ term: 0 }];", kind);

test("a log may be an object with a length and an index, unless its entries can't be saved", () => {
  const subclass = changed(
    "let log = [{ term: 0 }];",
    "class Log extends Array { last() { return this[lastIndex()]; } }\nlet log = Log.of({ term: 0 });",
    "log[lastIndex()]",
    "log.last()",
  );
  for (const text of [withOwnLog(OWN_LOG), subclass]) assert.match(judge("all", text, { runs: 12 }).output, /^It passes/);
  const hidden = OWN_LOG.replaceAll("rows", "#rows").replace("  at(", "  get rows() { return this.#rows; }\n  at(");
  assert.match(judge("all", withOwnLog(hidden)).output, /can't read the entries of log.\n.*public fields/);
  assert.match(outputOf("let log = [{ term: 0 }];", "let log = new Set();"), /must be a list, or an object with length and at/);
});

test("servers share no global, and none survives a crash", () => {
  const marked = "if (globalThis.mark) throw new Error('It is shared');\nglobalThis.mark = me;\nlet currentTerm";
  assert.match(outputOf("let currentTerm", marked, "  commit();", "  if (globalThis.mark === me) commit();"), /^It passes/);
  delete globalThis.mark;
});

test("given code declares no name that a released solution may have for itself", () => {
  const released = readFileSync(new URL("../released/given-names.txt", import.meta.url), "utf8").split(/\s+/);
  for (const name of NAMES.filter(Number)) {
    const { solution } = exerciseOf(name);
    const declared = new Outline(joined(fileOf(name, solution))).top.map(({ name }) => name);
    assert.deepEqual(
      declared.filter((one) => !released.includes(one) && !ADDED_NAMES.includes(one)),
      [],
    );
  }
  const check = { scenes: [], runs: 1, isVerdictOnly: true };
  for (const own of ["const peek = (client) => sessions[client];", "function peek() { return 7; }", "peek('x'); let tracer$;"])
    assert.match(judge("17", `${exerciseOf("17").solution}\n${own}`, check).output, /^It passes/, own);
});
