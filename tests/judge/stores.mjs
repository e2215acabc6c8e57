// Our store, and changes to it.
import assert from "node:assert/strict";
import { joined } from "../../www/write/raft.js";
import { fileOf, loadTask, taskOf } from "../../www/write/tasks.js";

await loadTask("store");

/** Each pair of texts is a replacement. */
export function changed(text, ...changes) {
  for (let at = 0; at < changes.length; at += 2) {
    assert.ok(text.includes(changes[at]), changes[at]);
    text = text.replace(changes[at], () => changes[at + 1]);
  }
  return text;
}

export const solution = (number) => taskOf(number).solution;
export const STORE = joined(fileOf("19", solution("19")));
