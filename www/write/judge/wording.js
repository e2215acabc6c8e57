// The names, the code and the terms of the learner's programming language, for the holes in the judge's sentences.
import { tr } from "../../language/tr.js";
/** @import { Wording } from "./types.js" */

/** @type {Wording} That of JavaScript. A worker judges only one programming language, and the judge for another one replaces all of it. */
export const wording = {
  name: (name) => name,
  field: (name, value) => `${name}: ${value}`,
  reply: (_rpc, answer) => `{ term, ${answer} }`,
  newEntry: "{ term: currentTerm, command }",
  logLength: "log.length",
  true: "true",
  null: "null",
  initialLog: tr("a list that begins with { term: 0 }"),
  missingFunction: (name) => tr(`There is no function \`${name}\`.`),
  entriesAreNoList: (value) => tr(`AppendEntries needs \`entries\`, a list, but it is ${value}.`),
};
