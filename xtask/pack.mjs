// Turns what trunk has built into the page as it ships: the program in parts, bundled scripts, short styles, and the single
// file. All that a script loads is in the folder of its version (version.mjs).
//
//     node xtask/pack.mjs DIRECTORY PARTS [URL]
//
// PARTS has the output of xtask/split, and what wasm-bindgen has made of the first file. URL is where the site is published.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { asScript, bundle, minifyStyle } from "./esbuild.mjs";
import { piecesOf } from "./language/pieces.mjs";
import { TRANSLATED, WRITE_FOLDERS } from "./language/po.mjs";
import { oneFile } from "./one_file.mjs";
import { compactPython } from "./python.mjs";
import { write as writeFile } from "./site/html.mjs";

/** The scripts that pages load. Their addresses stay the same. */
const ENTRIES = ["raft-playground.js", "host.js", "header.js", "homework.js", "check.js"];
/** The scripts that other scripts load. They belong to one version, as do the files that these load. */
const INNER = [
  "prose.js",
  "frame.js",
  "files.js",
  "worker.js",
  "write/tasks.js",
  "write/grading.js",
  ...WRITE_FOLDERS.flatMap((folder) => [`${folder}/view.js`, `${folder}/later.js`, `${folder}/python.js`]),
];
const LOADED = [
  "past-lessons.txt",
  "write/write.css",
  ...WRITE_FOLDERS.flatMap((folder) => [`${folder}/judge.js`, `${folder}/judge-beyond.js`, `${folder}/judge-python.js`]),
  "python/pyodide.js",
  "python/licenses.txt",
];
/** It stays where hosts allow frames (docs/hosting.md). */
const FRAME = "write/frame.html";
/** Stands for the folder of the version, until the digest of its files is known. */
const SOME_VERSION = "app-000000000000";
const CATALOGS = TRANSLATED.map((language) => `${language}.txt`);
const LESSONS = readdirSync("scenarios").filter((name) => name.endsWith(".raft"));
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

/** The files of the program by their names, the modules that playground.js is made of, the files for the sandbox, and the pieces of each catalog. */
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
  const later = Object.fromEntries(stems.map((stem, index) => [nameOf(stem), others[index]]));
  /** @type {Record<string, string | Buffer>} */
  const files = {
    "playground_bg.wasm": first,
    ...later,
    ...Object.fromEntries(["tools.css", ...CATALOGS].map((name) => [name, read(name)])),
    "sandbox.js": `${sandbox.code}const { initSync, open_simulation } = glue;`,
  };
  // The sandbox can't download further pieces.
  const early = [first, ...parts.sandbox.map((stem) => others[stems.indexOf(stem)])];
  return {
    files,
    modules,
    sandbox: `export const SANDBOX = ${JSON.stringify(["playground_bg.wasm", ...parts.sandbox.map(nameOf)])};`,
    pieces: TRANSLATED.map((language) => piecesOf(language, early, later, LESSONS)),
  };
}

/** Users of bundlers copy `playground*` and panels.css (npm.md). @param {string} name */
const fileOf = (name) => (/^(playground|panels)/.test(name) ? name : `playground-${name}`);

for (const name of [...STYLES, "tools.css", "header.css", "homework.css", "write/write.css"]) write(name, minifyStyle(read(name)));
const { files, modules, sandbox, pieces } = await program();
const unversioned = `export const ADDRESSES = {}, FOLDER = "";${sandbox}`;
write("raft-playground.html", await oneFile(dist, files, { ...modules, "addresses.js": unversioned }, url));

const script = await bundle(dist, "playground.js", { modules });
// The single file has each catalog whole.
const texts = Object.fromEntries(pieces.flatMap(({ first, parts }, index) => [[CATALOGS[index], first], ...parts]));
const ofProgram = { ...files, ...texts, ...Object.fromEntries(STYLES.map((name) => [name, read(name)])), "playground.js": script.code };
const addresses = Object.keys(ofProgram).map((name) => `"${name}": new URL("./${fileOf(name)}", import.meta.url)`);
// The addresses are relative to one folder, so a script in another one can't contain them.
const how = {
  modules: { "addresses.js": `export const ADDRESSES = { ${addresses.join(", ")} }, FOLDER = "${SOME_VERSION}/";${sandbox}` },
  options: { external: ["../files.js"] },
};
/** The editor for Python must use the view's copy of CodeMirror. @param {string} name */
const bundled = (name) => bundle(dist, name, name.endsWith("/python.js") ? { ...how, moved: { "libraries.js": "./view.js" } } : how);
const [entries, inner] = await Promise.all([ENTRIES, INNER].map((names) => Promise.all(names.map(bundled))));

/** @type {(readonly [string, string | Buffer])[]} Each file by its path in the site. */
const packed = [
  ...[
    ...Object.entries(ofProgram).map(([name, content]) => [fileOf(name), content]),
    ...INNER.map((name, index) => [name, inner[index].code.replace(/"[\w./]*frame\.html"/, `"../../${FRAME}?v=${SOME_VERSION}"`)]),
    ...LOADED.map((name) => [name, read(name)]),
    ["python/python.wasm", await compactPython()],
    ...LESSONS.map((name) => [`lessons/${name}`, readFileSync(join("scenarios", name))]),
    ...pieces.flatMap(({ lessons }) => lessons.map(([name, texts]) => [`lessons/${name}`, texts])),
  ].map(([name, content]) => /** @type {const} */ ([`${SOME_VERSION}/${name}`, content])),
  ...ENTRIES.map(
    (name, index) => /** @type {const} */ ([name, entries[index].code.replace(/(?<=\b(import|new URL)\("\.\/)/g, `${SOME_VERSION}/`)]),
  ),
  [FRAME, read(FRAME)],
  ["version.txt", `${SOME_VERSION}\n`],
];
const version = `app-${digest(packed.map(([, content]) => content))}`;

const replaced = [script, ...entries, ...inner].flatMap(({ inputs }) => inputs);
for (const name of [
  ...replaced,
  ...LOADED,
  ...WRITE_FOLDERS,
  "python",
  ...STYLES,
  ...CATALOGS,
  "tools.css",
  "playground_bg.wasm",
  "one-file.js",
])
  rmSync(join(dist, name), { recursive: true, force: true });
for (const [path, content] of packed)
  write(path.replace(SOME_VERSION, version), typeof content === "string" ? content.replaceAll(SOME_VERSION, version) : content);
