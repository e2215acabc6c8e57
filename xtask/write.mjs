// Compiles the catalog of each language, and makes its copy of Write Raft. Bundles what Write Raft can't load as it is: the
// libraries of its editor, and the judges, which must each be one classic script. Adds Python. Puts www/styles/tokens.css into the style
// sheets that import it, and the translations of the element's screens into www/element/screen-texts.js.
//
//     node xtask/write.mjs DIRECTORY
import { rmSync } from "node:fs";
import { join } from "node:path";
import { asScript, bundle } from "./esbuild.mjs";
import { catalogOf, ofProgram } from "./language/catalog.mjs";
import { entriesOf, TRANSLATED, translatorFor } from "./language/po.mjs";
import { callsIn, translatedModules } from "./language/scripts.mjs";
import { addPython, SOURCES } from "./python.mjs";
import { read, sheetOf, write } from "./site/html.mjs";

/** The packages that the grammars of JavaScript and Python share. */
const SHARED = ["@codemirror/autocomplete", "@codemirror/language", "@lezer/common", "@lezer/highlight", "@lezer/lr"];

const dist = process.argv[2];

/**
 * The scripts of Write Raft in a language, by their paths, with a bundle instead of each judge's modules.
 *
 * @param {(text: string) => string | undefined} translationOf
 * @returns {Promise<Record<string, string>>}
 */
async function scriptsIn(translationOf) {
  const modules = {
    ...translatedModules("www/write", translationOf),
    "judge/python/sources.js": `export const SOURCES = ${JSON.stringify(SOURCES)};`,
  };
  /** @param {string} entry */
  const judge = async (entry) => (await bundle("www/write", entry, { modules, options: asScript("judge") })).code;
  return {
    ...Object.fromEntries(Object.entries(modules).filter(([file]) => !file.startsWith("judge/"))),
    "judge.js": await judge("judge/worker.js"),
    "judge-beyond.js": await judge("judge/beyond/worker.js"),
    "judge-python.js": await judge("judge/python/worker.js"),
  };
}

/**
 * @param {string} folder
 * @param {Record<string, string>} scripts
 */
function writeAll(folder, scripts) {
  for (const [file, source] of Object.entries(scripts)) write(join(dist, folder, file), source);
}

/** @param {(text: string) => string | undefined} translationOf */
function screenTextsIn(translationOf) {
  const calls = ["element", "screens"].flatMap((name) => callsIn(read(`www/${name}.js`)));
  return Object.fromEntries(calls.map(({ text }) => [text, translationOf(text)]));
}

const screenTexts = Object.fromEntries(TRANSLATED.map((language) => [language, screenTextsIn(translatorFor(language))]));
write(join(dist, "screen-texts.js"), `export const SCREEN_TEXTS = ${JSON.stringify(screenTexts)};`);
for (const name of ["header", "playground"]) write(join(dist, `${name}.css`), sheetOf(name));
for (const name of ["judge", "types.d.ts"]) rmSync(join(dist, "write", name), { recursive: true, force: true });
// xtask/pack.mjs leaves out what a script doesn't use, for which it needs the names. The parser has a log for debugging.
const options = { minify: false, minifySyntax: true, pure: ["console.log"], define: { process: "undefined" } };
const libraries = await bundle("www/write", "libraries.js", { options });
const shared = Object.fromEntries(SHARED.map((name) => [name, "../libraries.js"]));
const grammar = await bundle("www/write", "python/grammar.js", { options, moved: shared });
writeAll("write", { ...(await scriptsIn(() => undefined)), "libraries.js": libraries.code, "python/grammar.js": grammar.code });
await addPython(join(dist, "python"));

for (const language of TRANSLATED) {
  const scripts = await scriptsIn(translatorFor(language));
  writeAll(`write-${language}`, {
    ...scripts,
    // All languages share what has no words.
    "files.js": scripts["files.js"].replace(/(?<=")\.\/(?=(write\.css|frame\.html)")/g, "../write/"),
    "libraries.js": 'export * from "../write/libraries.js";',
    "python/grammar.js": 'export * from "../../write/python/grammar.js";',
  });
  write(join(dist, `${language}.txt`), catalogOf(language, ofProgram(entriesOf(language))));
}
