// Compiles the catalog of each language, and makes its copy of Write Raft. Bundles what Write Raft can't load as it is: the
// libraries of its editor, and the judges, which must each be one classic script.
//
//     node xtask/write.mjs DIRECTORY
import { rmSync } from "node:fs";
import { join } from "node:path";
import { asScript, bundle } from "./esbuild.mjs";
import { catalogOf, isOfProgram } from "./language/catalog.mjs";
import { extract } from "./language/extract.mjs";
import { entriesOf, TRANSLATED, translatorFor } from "./language/po.mjs";
import { translatedModules } from "./language/scripts.mjs";
import { write } from "./site/html.mjs";

const dist = process.argv[2];

/**
 * @param {string} name of the folder
 * @param {(text: string) => string | undefined} translationOf
 */
async function writeFolder(name, translationOf) {
  const modules = translatedModules("www/write", translationOf);
  /** @param {string} entry */
  const judge = async (entry) => (await bundle("www/write", entry, { modules, options: asScript("judge") })).code;
  const judges = { "judge.js": await judge("judge/worker.js"), "judge-beyond.js": await judge("judge/beyond/worker.js") };
  for (const [file, source] of Object.entries({ ...modules, ...judges })) {
    if (file.startsWith("judge/")) continue;
    // All languages share what has no words.
    const shared = source.replace(/(?<=")\.\/(?=(write\.css|frame\.html)")/g, "../write/");
    write(join(dist, name, file), name === "write" ? source : file === "libraries.js" ? 'export * from "../write/libraries.js";' : shared);
  }
}

for (const name of ["judge", "types.d.ts"]) rmSync(join(dist, "write", name), { recursive: true, force: true });
await writeFolder("write", () => undefined);
// xtask/pack.mjs leaves out what a script doesn't use, for which it needs the names. The parser has a log for debugging.
const options = { minify: false, minifySyntax: true, pure: ["console.log"], define: { process: "undefined" } };
write(join(dist, "write/libraries.js"), (await bundle("www/write", "libraries.js", { options })).code);

const ofProgram = new Set(
  extract()
    .filter(isOfProgram)
    .map(({ text }) => text),
);
for (const language of TRANSLATED) {
  await writeFolder(`write-${language}`, translatorFor(language));
  const entries = entriesOf(language).filter(({ text }) => ofProgram.has(text));
  write(join(dist, `${language}.txt`), catalogOf(language, entries));
}
