// Finds the English texts that are to be translated: in the Rust and JavaScript sources, in the lessons, and in the pages.
import { readdirSync } from "node:fs";
import { sep } from "node:path";
import { DESCRIPTION, read } from "../site/html.mjs";
import { callsIn } from "./scripts.mjs";

/**
 * @typedef {object} Text
 * @property {string} text
 * @property {"" | "lesson"} context
 * @property {string} file
 */

/** A comment, a string, a character, a word or a sign of Rust. */
const TOKEN = /\/\/.*|r#"[^]*?"#|"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\.)'|\w+|\S/g;
/** This comment marks all strings in the item below it, also in a crate that knows no language. */
const ALL = "// Translated where it is shown.";
/** The functions and macros whose strings are texts, each with the positions of those arguments. */
const MARKERS = { tr: [0], translated: [0], translatable: [0] };
/** @type {[RegExp, Record<string, number[]>][]} The tables that have more of them, by their files. */
const TABLES = [
  [/^src\/(?!features\/parts\/(?!cards|library\/scenarios))/, { button: [1, 2], help: [0] }],
  [/^src\/features\/shared\/options\.rs$/, { help: [] }],
  [/^src\/words\/glossary\.rs$/, { word: [0, 3] }],
  [/^crates\/lessons\/src\/search\.rs$/, { asked: [1, 2] }],
];
/** The lines of a lesson that a reader sees. Of its comments, those are the first and the summary. */
const SHOWN = /^(?:title|say|ask|hint|(?:choice|reply) .*?:|# Now you know:|#(?<!\n#[^]*#)) (.+)/gm;
/** What a reader sees or hears of a piece of HTML. */
export const IN_HTML = /(?<=>)[^<>\n]*[a-z][^<>\n]*(?=<)|(?<=(?:aria-label|data-copied)=")[^"]+/g;

/** @param {string} folder */
const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => `${folder}/${file.replaceAll(sep, "/")}`)
    .filter((file) => !/\/tests\b/.test(file))
    .sort();

/** @param {string} literal */
const unescaped = (literal) =>
  JSON.parse(literal.replace(/\\\n\s*/g, "").replace(/\\u\{(\w+)\}/g, (_, code) => String.fromCodePoint(Number.parseInt(code, 16))));

/**
 * @param {string} source
 * @param {string} file
 */
export function textsInRust(source, file) {
  const markers = Object.assign(Object.create(null), MARKERS, ...TABLES.filter(([files]) => files.test(file)).map(([, more]) => more));
  /** @type {{ wanted: number[], argument: number }[]} */
  const open = [];
  const texts = [];
  let [name, markedAt] = ["", -1];
  for (const token of source.split("\nmod tests {")[0].match(TOKEN) ?? []) {
    const call = open.at(-1);
    if (token === ALL) markedAt = open.length;
    else if ("([{".includes(token)) open.push({ wanted: (token === "(" && markers[name]) || [], argument: 0 });
    else if (")]}".includes(token)) open.pop();
    else if (token === "," && call) call.argument += 1;
    else if (token.startsWith('"') && (markedAt >= 0 || call?.wanted.includes(call.argument))) texts.push(unescaped(token));
    if (open.length <= markedAt && ";}".includes(token)) markedAt = -1;
    if (token !== "!") name = token;
  }
  return texts;
}

/** All texts in the order of their files. One that stands in several places is listed for each. */
export function extract() {
  /** @type {(files: string[], find: (source: string, file: string) => string[], context?: Text["context"]) => Text[]} */
  const from = (files, find, context = "") => files.flatMap((file) => find(read(file), file).map((text) => ({ text, context, file })));
  const rust = ["src", "player/src", "crates"].flatMap(filesIn).filter((file) => /\bsrc\/.*\.rs$/.test(file));
  const scripts = filesIn("www").filter((file) => file.endsWith(".js"));
  const lessons = filesIn("scenarios").filter((file) => /^scenarios\/[^/]+\.raft$/.test(file));
  return [
    ...from(["www/header.html"], (source) => source.match(IN_HTML) ?? []),
    ...from(["index.html"], (source) => source.match(DESCRIPTION) ?? []),
    ...from(rust, textsInRust),
    ...from(scripts, (source) => callsIn(source).map(({ text }) => text)),
    ...from(lessons, (source) => [...source.matchAll(SHOWN)].map(([, text]) => text), "lesson"),
  ].filter(({ text }) => /[a-z,.:;]/i.test(text));
}
