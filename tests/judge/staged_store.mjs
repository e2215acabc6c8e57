// A store as a learner builds it: each step does what the instruction of one stage says, and no more.
import assert from "node:assert/strict";
import { loadTask, taskOf } from "../../www/write/tasks/tasks.js";

await loadTask("store");

/** The changes of each stage up to Snapshot. */
const STEPS = [
  [
    ["Math.min(leaderCommit, lastNew));", "$&\n    apply();"],
    ["  commit();", "$&\n  apply();"],
    [
      /$/,
      "\nfunction apply() {\n  while (lastApplied < commitIndex) {\n    const entry = log[++lastApplied];\n    if (entry.command) operate(entry.command);\n  }\n}",
    ],
  ],
  [
    [
      /function onCommand\(command\) \{\n.*/,
      "const waiting = {};\nfunction onCommand(command, answer) {\n  log.push({ term: currentTerm, command });\n  waiting[lastIndex()] = { term: currentTerm, answer };",
    ],
    [
      "if (entry.command) operate(entry.command);",
      "const result = entry.command && operate(entry.command);\n    if (waiting[lastApplied]?.term === entry.term) waiting[lastApplied].answer(result);",
    ],
  ],
  [
    ["operate(entry.command)", "execute(entry.command)"],
    [
      /$/,
      "\nlet sessions = {};\nfunction execute(command) {\n  const { client, serial } = command;\n  if (serial > (sessions[client]?.serial ?? 0)) sessions[client] = { serial, result: operate(command) };\n  return sessions[client].result;\n}",
    ],
  ],
  [
    [/^const lastIndex = .*/m, ""],
    ["log.slice(nextIndex[peer])", "entriesFrom(nextIndex[peer])"],
    ["log.length = index;", "deleteFrom(index);"],
    [/log\[(lastIndex\(\)|prevLogIndex|index|n|\+\+lastApplied)\]/g, "entryAt($1)"],
    [/entryAt\((\w+)\)\?\.term ===/g, "$1 < lastIncludedIndex || $&"],
    ["function sendEntries(peer) {", "$&\n  if (nextIndex[peer] <= lastIncludedIndex) return;"],
    ['"log"]', '"log", "snapshot", "lastIncludedIndex"]'],
    ["function onLogFull() {\n}", taskOf("14").solution],
    ["function onStart() {", "$&\n  if (snapshot) loadState(snapshot);\n  commitIndex = lastApplied = lastIncludedIndex;"],
    [
      /$/,
      "\nlet snapshot;\nconst saveState = () => structuredClone({ values, sessions });\nconst loadState = (saved) => ({ values, sessions } = structuredClone(saved));",
    ],
  ],
];

/** Another Raft: a new leader adds a no-op, and entries wait for the next heartbeat. */
export const PATIENT = [
  ["  onHeartbeat();\n}\n\n// Called first", "  log.push({ term: currentTerm });\n$&"],
  ["command });\n  onHeartbeat();", "command });"],
];

/** The file after this many stages. */
export const storeAfter = (stages, raft = []) =>
  [...raft, ...STEPS.slice(0, stages).flat()].reduce((text, [old, replacement]) => {
    assert.notEqual(text.replace(old, replacement), text, String(old));
    return text.replace(old, replacement);
  }, taskOf("store").start);
