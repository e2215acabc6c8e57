// Turns what trunk has built into the page as it ships: the program in parts and in the folder of its version, bundled
// scripts, short styles, and the single file.
//
//     node xtask/pack.mjs DIRECTORY PARTS [URL]
//
// PARTS has the output of xtask/split, and what wasm-bindgen has made of the first file. URL is where the site is published.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { asScript, bundle, minifyStyle } from "./esbuild.mjs";
import { TRANSLATED, WRITE_FOLDERS } from "./language/po.mjs";
import { oneFile } from "./one_file.mjs";
import { write as writeFile } from "./site/html.mjs";

/** The scripts that pages and other scripts load by their address. */
const ENTRIES = [
  "raft-playground.js",
  "prose.js",
  "frame.js",
  "host.js",
  "files.js",
  "worker.js",
  "header.js",
  "homework.js",
  "check.js",
  "write/tasks.js",
  "write/grading.js",
  ...WRITE_FOLDERS.flatMap((folder) => [`${folder}/view.js`, `${folder}/later.js`]),
];
const CATALOGS = TRANSLATED.map((language) => `${language}.txt`);
const STYLES = ["playground.css", "panels.css"];

const [dist, split, url] = process.argv.slice(2);
/** @param {string} name */
const read = (name) => readFileSync(join(dist, name), "utf8");

/**
 * @param {string} name
 * @param {string | Buffer} content
 */
const write = (name, content) => writeFile(join(dist, name), content);

/** @param {(string | Buffer)[]} contents */
const digest = (contents) =>
  contents
    .reduce((hash, content) => hash.update(content), createHash("sha256"))
    .digest("hex")
    .slice(0, 12);

/** The files of the program by their names, the modules that playground.js is made of, and the files for the sandbox. */
async function program() {
  /** @type {Record<string, string[]>} */
  const parts = JSON.parse(readFileSync(join(split, "parts.json"), "utf8"));
  const stems = [...new Set(Object.values(parts).flat())].sort();
  const [first, ...others] = ["playground_bg", ...stems].map((stem) => readFileSync(join(split, `${stem}.wasm`)));
  const glue = readFileSync(join(split, "playground.js"), "utf8");
  // The npm package has no folder for its version, and a part must never meet the first file of another one.
  const version = digest([first, ...others]).slice(0, 6);
  /** @param {string} stem */
  const nameOf = (stem) => `playground-${stem.replace(/^split_/, "").replace("_", "-")}.${version}.wasm`;
  // Write Raft has a style of its own.
  const loaders = Object.entries(parts).map(
    ([part, stems]) =>
      `export const __wasm_split_load_${part} = loaderOf(${JSON.stringify(stems.map(nameOf))}${part === "sandbox" ? ", false" : ""});`,
  );
  const modules = {
    "bindgen.js": glue,
    "__wasm_split.js": `import { loaderOf } from "./parts.js";\n${loaders.join("\n")}`,
    "playground.js": `
      import init, { set_downloads } from "./bindgen.js";
      import { startProgram } from "./parts.js";
      export * from "./bindgen.js";
      export { toolSheet } from "./parts.js";
      export default init;
      export const start = (first, files) => startProgram({ default: init, set_downloads }, first, files);`,
    "sandbox.js": `
      import { initSync as init } from "./bindgen.js";
      import { startWithParts } from "./parts.js";
      export { open_simulation } from "./bindgen.js";
      export const initSync = (modules) => startWithParts(init, modules);`,
  };
  const sandbox = await bundle(dist, "sandbox.js", { modules, options: asScript("glue") });
  /** @type {Record<string, string | Buffer>} */
  const files = {
    "playground_bg.wasm": first,
    ...Object.fromEntries(stems.map((stem, index) => [nameOf(stem), others[index]])),
    ...Object.fromEntries(["tools.css", ...CATALOGS].map((name) => [name, read(name)])),
    "sandbox.js": `${sandbox.code}const { initSync, open_simulation } = glue;`,
  };
  return { files, modules, sandbox: `export const SANDBOX = ${JSON.stringify(["playground_bg.wasm", ...parts.sandbox.map(nameOf)])};` };
}

/**
 * Writes these files and the lessons into the folder of their version, and returns what replaces www/addresses.js.
 *
 * @param {Record<string, string | Buffer>} files
 */
function writeVersion(files) {
  const lessons = readdirSync("scenarios").filter((name) => name.endsWith(".raft"));
  // The digest covers the lessons, too: one part has them all.
  const folder = `app-${digest(Object.values(files))}/`;
  // Users of bundlers copy `playground*` and panels.css (npm.md).
  /** @param {string} name */
  const pathOf = (name) => folder + (/^(playground|panels)/.test(name) ? name : `playground-${name}`);
  for (const [name, content] of Object.entries(files)) write(pathOf(name), content);
  for (const name of lessons) write(`${folder}lessons/${name}`, readFileSync(join("scenarios", name)));
  const addresses = Object.keys(files).map((name) => `"${name}": new URL("./${pathOf(name)}", import.meta.url)`);
  return `export const ADDRESSES = { ${addresses.join(", ")} };\nexport const FOLDER = "${folder}";`;
}

for (const name of [...STYLES, "tools.css", "header.css", "homework.css", "write/write.css"]) write(name, minifyStyle(read(name)));
const { files, modules, sandbox } = await program();
write("raft-playground.html", await oneFile(dist, files, { ...modules, "addresses.js": sandbox }, url));

const script = await bundle(dist, "playground.js", { modules });
const styles = Object.fromEntries(STYLES.map((name) => [name, read(name)]));
const addresses = writeVersion({ ...files, ...styles, "playground.js": script.code });
// The addresses are relative to the top folder, so a script in another one can't contain them.
const how = { modules: { "addresses.js": addresses + sandbox }, options: { external: ["../files.js"] } };
const entries = await Promise.all(ENTRIES.map((entry) => bundle(dist, entry, how)));
const replaced = [script, ...entries].flatMap(({ inputs }) => inputs);
// Homework is graded in English.
const unused = WRITE_FOLDERS.slice(1).map((folder) => `${folder}/grading.js`);
for (const name of [...replaced, ...unused, ...STYLES, ...CATALOGS, "tools.css", "playground_bg.wasm", "one-file.js"])
  rmSync(join(dist, name), { force: true });
for (const [index, entry] of ENTRIES.entries()) write(entry, entries[index].code);
