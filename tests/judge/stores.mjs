// Our store, and changes to it.
import assert from "node:assert/strict";
import { joined } from "../../www/write/tasks/raft-file.js";
import { fileOf, loadTask, taskOf } from "../../www/write/tasks/tasks.js";

await loadTask("store");

/** Each pair of texts is a replacement. */
export function changed(text, ...changes) {
  for (let index = 0; index < changes.length; index += 2) {
    assert.ok(text.includes(changes[index]), changes[index]);
    text = text.replace(changes[index], () => changes[index + 1]);
  }
  return text;
}

export const solution = (number) => taskOf(number).solution;
export const STORE = joined(fileOf("19", solution("19")));
/** Our store without `onRead`. */
export const BASE = joined(fileOf("18", solution("18")));

/** That store from one text up to another. */
const between = (first, end) => BASE.slice(BASE.indexOf(first), BASE.indexOf(end, BASE.indexOf(first)));

/** Correct stores of other designs. */
export const DESIGNS = {
  // The state machine is on the disk, so it is its own snapshot (thesis 5.2).
  durable: changed(
    BASE,
    '"snapshot", "lastIncludedIndex"]',
    '"lastIncludedIndex", "lastApplied", "values", "sessions"]',
    "let snapshot = null, ",
    "let ",
    "  snapshot = saveState();\n",
    "",
    "  snapshot = data;\n",
    "",
    "lastIncludedIndex, lastIncludedTerm: log[0].term, data: snapshot",
    "lastIncludedIndex: lastApplied, lastIncludedTerm: entryAt(lastApplied).term, data: saveState()",
    between("  if (snapshot) loadState", "\n}"),
    "  commitIndex = lastApplied;",
  ),
  // Reads go through the log. It has maps, a snapshot of JSON and no `peek`, and its clients wait by their serial numbers.
  log: changed(
    BASE,
    between("let values", "const waiting"),
    "let table = new Map(), latest = new Map();\n",
    BASE.slice(BASE.indexOf("// ── Clients")),
    `\
const saveState = () => JSON.stringify([[...table], [...latest]]);
const loadState = (text) => ([table, latest] = JSON.parse(text).map((pairs) => new Map(pairs)));
function onCommand(command, answer) {
  const done = latest.get(command.client);
  if (done?.serial === command.serial) return answer(done.result);
  waiting.set(command.client, { serial: command.serial, answer });
  log.push({ command, term: currentTerm });
  peers.forEach(replicate);
}
function apply() {
  while (commitIndex > lastApplied) carryOut(entryAt((lastApplied += 1)).command);
}
function carryOut({ client, serial, type, key, value }) {
  if (serial > (latest.get(client)?.serial ?? 0)) {
    const before = table.get(key);
    if (type !== "get") table.set(key, type === "add" ? (before ?? 0) + value : value);
    latest.set(client, { serial, result: type === "add" ? table.get(key) : before });
  }
  if (waiting.get(client)?.serial === serial) waiting.get(client).answer(latest.get(client).result);
}`,
  ),
  // ReadIndex with one round at a time: a read waits for the next one (thesis 6.4). Its state machine is never behind.
  readIndex: changed(
    BASE,
    "const waiting",
    "let queue = [], batch = null, batches = 0;\nconst waiting",
    "    matchIndex[peer] = 0;\n  }\n",
    "    matchIndex[peer] = 0;\n  }\n  batch = null;\n  log.push({ term: currentTerm, command: null });\n",
    "    leaderCommit: commitIndex,\n",
    "    leaderCommit: commitIndex,\n    batch: batches,\n",
    "  commit();\n}",
    `\
  commit();
  if (batch && args.batch === batches) confirm(peer);
  beginBatch();
}
function onRead(command, answer) {
  queue.push(() => answer(values[command.key]));
  beginBatch();
}
function beginBatch() {
  if (batch || !queue.length || entryAt(commitIndex).term !== currentTerm) return;
  batch = { reads: queue.splice(0), servers: new Set([me]) };
  batches += 1;
  peers.forEach(replicate);
}
function confirm(peer) {
  batch.servers.add(peer);
  if (batch.servers.size < 3) return;
  for (const read of batch.reads) read();
  batch = null;
}`,
  ),
};
