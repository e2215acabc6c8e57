// Writes the page as it ships, except for its HTML: the program in parts, the scripts, the styles, the single file and the kit.
// All that a script loads is in the folder of its version (version.mjs).
//
//     node xtask/pack.mjs DIRECTORY PARTS [URL]
//
// PARTS has the output of xtask/split, and what wasm-bindgen has made of the main bundle. URL is where the site is published.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isFileOfViews } from "../www/element/views.js";
import { KIT, kit } from "./kit.mjs";
import { piecesOf } from "./language/pieces.mjs";
import { TRANSLATED } from "./language/po.mjs";
import { oneFile } from "./one_file.mjs";
import { compactPython } from "./python.mjs";
import { scripts, standaloneScript } from "./scripts/bundles.mjs";
import { catalogs, programStyles, publicFiles, toolFiles } from "./scripts/files.mjs";
import { openingFiles } from "./scripts/openings.mjs";
import { programIn } from "./scripts/program.mjs";
import { writeAll } from "./site/html.mjs";
import { digestOfFiles, LAYOUT_FILE } from "./version.mjs";

const LESSONS = readdirSync("scenarios").filter((name) => name.endsWith(".raft"));

const [dist, split, url] = process.argv.slice(2);
const [{ first, parts, sandbox, glue }, tools] = await Promise.all([programIn(split), toolFiles()]);
const [styles, wholeCatalogs, unversioned] = [programStyles(), catalogs(), publicFiles()];
/** @type {Record<string, Buffer>} */
const wasm = { "playground_bg.wasm": first, ...parts };
// The sandbox can't download further translations, and those of the views are too few for a request of their own.
const early = [...sandbox, ...Object.keys(parts).filter((name) => isFileOfViews(name))].map((name) => wasm[name]);
const pieces = TRANSLATED.map((language) => piecesOf(language, early, parts, LESSONS));

const programScripts = {
  "sandbox.js": glue.forSandbox,
  "playground.js": glue.forPages,
  "standalone.js": await standaloneScript(glue.inline),
};
/** The files of the program, by the names that the scripts know. */
const program = {
  ...wasm,
  ...styles,
  ...Object.fromEntries(pieces.flatMap(({ first, parts }, index) => [[`${TRANSLATED[index]}.txt`, first], ...parts])),
  ...programScripts,
};
/** Users of bundlers copy `playground*` and panels.css (npm.md). @param {string} name */
const fileOf = (name) => (/^(playground|panels)/.test(name) ? name : `playground-${name}`);
const versioned = {
  ...Object.fromEntries(Object.entries(program).map(([name, content]) => [fileOf(name), content])),
  ...tools,
  "python/python.wasm": await compactPython(),
  ...Object.fromEntries(LESSONS.map((name) => [`lessons/${name}`, readFileSync(join("scenarios", name))])),
  ...Object.fromEntries(pieces.flatMap(({ lessons }) => lessons.map(([name, texts]) => [`lessons/${name}`, texts]))),
  ...openingFiles(LESSONS, { hasSite: true }),
};

// The scripts contain the version, so its digest is of scripts that are built without one.
const layout = { version: "", program: Object.fromEntries(Object.keys(program).map((name) => [name, fileOf(name)])), sandbox, url };
const contents = [versioned, unversioned, await scripts(layout)].flatMap(Object.values);
const version = `app-${digestOfFiles(contents).slice(0, 12)}`;

const inline = { ...wasm, "tools.css": styles["tools.css"], ...wholeCatalogs, ...programScripts };
const singleFile = { layout, glue: glue.inline, program: inline, panels: styles["panels.css"], others: { ...tools, ...unversioned } };
writeAll(join(dist, version), versioned);
writeAll(dist, {
  ...unversioned,
  ...(await scripts({ ...layout, version })),
  "raft-playground.html": await oneFile(singleFile),
  [KIT]: await kit(version, { ...inline, ...styles }, openingFiles(LESSONS, { hasSite: false })),
  "version.txt": `${version}\n`,
  [LAYOUT_FILE]: JSON.stringify(layout),
});
