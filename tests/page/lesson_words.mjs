// Tests read a lesson's sentences from its file, so that rewording one breaks none of them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** The rest of a lesson's line, by how it starts and its index among those that do. */
export function wordsOf(lesson, start, index = 0) {
  const lines = readFileSync(`scenarios/${lesson}.raft`, "utf8").split("\n");
  return lines
    .filter((line) => line.startsWith(start))
    [index].slice(start.length)
    .trim();
}

/** Whether a text has these words, however its lines break. */
export const hasWords = (text, words) => text.replace(/\s/g, "").includes(words.replace(/\s/g, ""));

export const assertWords = (text, words) => assert.ok(hasWords(text, words), `“${words}” is missing in: ${text}`);
