// Finds the English texts that are to be translated: in the Rust and JavaScript sources, in the lessons, and in the pages.
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { sep } from "node:path";
import { fileURLToPath } from "node:url";
import { DESCRIPTION, read } from "../site/html.mjs";
import { callsIn } from "./scripts.mjs";

/**
 * @typedef {object} Text
 * @property {string} text
 * @property {"" | "lesson"} context
 * @property {string} file
 */

/** The tools that stay English, although their controls have the markers `button` and `help`. */
const ENGLISH = /^src\/features\/parts\/(files|homework|incidents|info\/audiences|plan|sharing|traces)/;
/** The lines of a lesson that a reader sees. Of its comments, those are the first, the summary, and the labels of `# focus`. */
const SHOWN =
  /^(?:title| *say|ask|hint|label|name (?:C\d|\w+ -?\d+)|(?:choice|reply|never) .*?:|# Now you know:| *# focus [^:\n]*:(?: [✓✕])?|#(?<!\n#[^]*#)) (.+)/gm;
/** The label of a button. */
const BUTTON = /^button (.+?):/gm;
/** A key whose values have names. A reader sees it beside them. */
const NAMED_KEY = /^name (?!answered )(\w+) -?\d/gm;
/** A text with the filter `tr`, in a template of the pages. */
const IN_TEMPLATE = /(?<=\{\{ ")[^"]+(?=" \| tr )/g;

/** @param {string} folder */
const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => `${folder}/${file.replaceAll(sep, "/")}`)
    .filter((file) => !/\/tests\b/.test(file))
    .sort();

/**
 * The marked texts in files of Rust, which xtask/texts finds.
 *
 * @param {string[]} files absolute, or from the root of the repository
 * @returns {Text[]}
 */
export function textsInRust(files) {
  // In any other folder, cargo finds other settings, and compiles the program again.
  const cwd = fileURLToPath(new URL("../..", import.meta.url));
  const run = ["run", "--quiet", "--locked", "--manifest-path", "xtask/texts/Cargo.toml"];
  const lines = execFileSync("cargo", run, { cwd, input: files.join("\n"), encoding: "utf8" });
  return [...lines.matchAll(/^(.*?)\t(.*?)\t(.*)$/gm)]
    .filter(([, file, marker]) => !(ENGLISH.test(file) && ["button", "help"].includes(marker)))
    .map(([, file, , text]) => ({ text: text.replaceAll("\\n", "\n"), context: "", file }));
}

/** All texts in the order of their files. One that stands in several places is listed for each. */
export function extract() {
  /** @type {(files: string[], find: (source: string, file: string) => string[], context?: Text["context"]) => Text[]} */
  const from = (files, find, context = "") => files.flatMap((file) => find(read(file), file).map((text) => ({ text, context, file })));
  const rust = ["src", "player/src", "crates"].flatMap(filesIn).filter((file) => /\bsrc\/.*\.rs$/.test(file));
  const scripts = filesIn("www").filter((file) => file.endsWith(".js"));
  const lessons = filesIn("scenarios").filter((file) => /^scenarios\/[^/]+\.raft$/.test(file));
  return [
    ...from(["index.html"], (source) => [...(source.match(IN_TEMPLATE) ?? []), DESCRIPTION]),
    ...from(["www/site/offline.html", "www/course/worksheet.html"], (source) => source.match(IN_TEMPLATE) ?? []),
    ...textsInRust(rust),
    ...from(scripts, (source) => callsIn(source).map(({ text }) => text)),
    ...from(
      lessons,
      (source) => [SHOWN, BUTTON, NAMED_KEY].flatMap((kind) => [...source.matchAll(kind)]).map(([, text]) => text),
      "lesson",
    ),
  ].filter(({ text }) => /[a-z,.:;]/i.test(text));
}
