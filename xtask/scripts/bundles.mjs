// The scripts that load each other: the module of www/ that each is made of, and its address. Each script gets the addresses of the
// others through generated modules.
import { posix } from "node:path";
import { bundle } from "../esbuild.mjs";
import { LANGUAGE_TAGS } from "../language/po.mjs";
import { moduleOf, objectOf, translatedModule, urlOf } from "./generated.mjs";

/**
 * Where the files of a built page are.
 *
 * @typedef {object} Layout
 * @property {string} version the folder with all that scripts load (version.mjs); empty if that is the top folder
 * @property {Record<string, string>} program the files of the program in that folder, by the names that the scripts know
 * @property {string[]} sandbox the names of the wasm files that the sandbox of Write Raft runs
 * @property {string} [url] where the site is published
 * @property {boolean} [isKit] whether it lacks Write Raft, the pages for homework, and a file for each lesson
 */

/** The scripts that pages load, by their modules. They are in the top folder, and their addresses never change. */
const PUBLIC = {
  "element/raft-playground.js": "raft-playground.js",
  "embed/host.js": "host.js",
  "site/header.js": "header.js",
  "homework/homework.js": "homework.js",
  "homework/check.js": "check.js",
};
/** The scripts that other scripts load. They are in the folder of the version. */
const INNER = {
  "embed/prose.js": "prose.js",
  "embed/frame.js": "frame.js",
  "element/downloads.js": "downloads.js",
  "picture/save.js": "picture.js",
  "element/program/load.js": "files.js",
  "element/program/background-worker.js": "worker.js",
  "write/tasks/tasks.js": "write/tasks.js",
  "write/sandbox/grading.js": "write/grading.js",
};
/** The main script of Write Raft. */
const WRITE_SCRIPT = "view.js";
/** The scripts of Write Raft that each language has, in a folder of its own. */
const OF_LANGUAGE = {
  "write/view/view.js": WRITE_SCRIPT,
  "write/tasks/lazy-tasks.js": "later.js",
  "write/python/dialect.js": "python.js",
};
/** The sandbox's frame stays where hosts allow frames (docs/hosting.md). */
export const FRAME = "write/frame.html";
/** CodeMirror works only with one copy of itself, so the script for Python imports these from the view. */
const FROM_VIEW = [
  "write/editor/libraries.js",
  "@codemirror/autocomplete",
  "@codemirror/language",
  "@lezer/common",
  "@lezer/highlight",
  "@lezer/lr",
];
/** CodeMirror's parser has a log for debugging. */
export const WITHOUT_PARSER_LOG = { pure: ["console.log"], define: { process: "undefined" } };

/** @param {string} language */
export const writeFolderOf = (language) => (language === "en" ? "write" : `write-${language}`);

/**
 * All these scripts, by their paths in the site.
 *
 * @param {Layout} layout
 * @param {import("esbuild").BuildOptions} [options]
 */
export async function scripts(layout, options) {
  const inVersion = (/** @type {string[]} */ ...path) => posix.join(layout.version, ...path);
  const all = [
    ...Object.entries(PUBLIC).map(([module, path]) => ({ module, language: "en", path })),
    ...Object.entries(INNER).map(([module, path]) => ({ module, language: "en", path: inVersion(path) })),
    ...LANGUAGE_TAGS.flatMap((language) =>
      Object.entries(OF_LANGUAGE).map(([module, name]) => ({ module, language, path: inVersion(writeFolderOf(language), name) })),
    ),
  ].filter(({ module }) => !layout.isKit || !/^(write|homework|site)\//.test(module));
  /** @type {(module: string, language: string) => string | undefined} */
  const pathOf = (module, language) => all.find((script) => script.module === module && script.language === language)?.path;
  const translated = translatedModule({ hasWriteRaft: !layout.isKit });

  const bundled = all.map(async ({ module: entry, language, path }) => {
    const addressOf = (/** @type {string} */ target) => relativeAddress(path, target);
    const modules = {
      "language/translated.js": translated,
      "element/program/addresses.js": addressesModule(layout, addressOf),
      "write/urls.js": writeUrlsModule(layout, language, addressOf),
    };
    /** @type {import("../esbuild.mjs").Bundling["addressOf"]} */
    const external = (module, language, isDynamic) => {
      const isShared = entry.startsWith("write/") && module === "element/program/load.js";
      const isFromView = entry === "write/python/dialect.js" && FROM_VIEW.includes(module);
      if (!isDynamic && !isShared && !isFromView) return undefined;
      const target = isFromView ? pathOf("write/view/view.js", language) : (pathOf(module, language) ?? pathOf(module, "en"));
      if (!target) throw new Error(`www/${entry} loads www/${module} on demand; give that an address in xtask/scripts/bundles.mjs.`);
      return addressOf(target);
    };
    const code = await bundle(entry, { language, modules, addressOf: external, options: { ...WITHOUT_PARSER_LOG, ...options } });
    return /** @type {const} */ ([path, code]);
  });
  return Object.fromEntries(await Promise.all(bundled));
}

/** The module for glue.js. @param {string} glue a classic script that puts the exports of the program into the variable `program` */
export const glueModule = (glue) => `export const createProgram = () => { ${glue}; return program; };`;

/**
 * The element for a saved page, which contains the program (www/element/downloads.js).
 *
 * @param {string} [glue] without it, the page imports a `data:` address, which the policies of course platforms forbid
 */
export function standaloneScript(glue) {
  const modules = {
    "language/translated.js": translatedModule({ hasWriteRaft: false }),
    "element/program/load.js": 'export * from "./load-inline.js";',
    "element/program/glue.js": glue ? glueModule(glue) : 'export * from "./glue-inline.js";',
  };
  return bundle("element/raft-playground.js", { modules });
}

/** The script for `raft-lab judge`, as the npm package has it at this path. @param {Layout} layout @param {string} path */
export function judgingScript(layout, path) {
  const addressOf = (/** @type {string} */ target) => relativeAddress(path, target);
  const modules = {
    "language/translated.js": translatedModule(),
    "element/program/addresses.js": addressesModule(layout, addressOf),
    "write/urls.js": writeUrlsModule(layout, "en", addressOf),
  };
  return bundle("write/terminal/verdict.js", { modules, options: WITHOUT_PARSER_LOG });
}

/** @type {(script: string, target: string) => string} */
function relativeAddress(script, target) {
  const path = posix.relative(posix.dirname(script), target);
  return path.startsWith("../") ? path : `./${path}`;
}

/**
 * The source of www/element/program/addresses.js.
 *
 * @param {Layout} layout
 * @param {(path: string) => string} addressOf
 */
export function addressesModule({ version, program, sandbox, url, isKit }, addressOf) {
  const inVersion = (/** @type {string} */ file) => urlOf(addressOf(posix.join(version, file)));
  return moduleOf({
    ADDRESSES: objectOf(Object.entries(program).map(([name, file]) => [name, inVersion(file)])),
    SANDBOX: JSON.stringify(sandbox),
    VERSION: JSON.stringify(version),
    HAS_SITE: String(Boolean(version) && !isKit),
    PUBLISHED_AT: JSON.stringify(url ?? ""),
    PAST_LESSONS: inVersion("past-lessons.txt"),
    WRITE_SCRIPTS: JSON.stringify(Object.fromEntries(LANGUAGE_TAGS.map((tag) => [tag, `${writeFolderOf(tag)}/${WRITE_SCRIPT}`]))),
    createWorker: `() => new Worker(${inVersion("worker.js")}, { type: "module" })`,
  });
}

/**
 * The source of www/write/urls.js.
 *
 * @param {Layout} layout
 * @param {string} language
 * @param {(path: string) => string} addressOf
 */
function writeUrlsModule({ version }, language, addressOf) {
  const inVersion = (/** @type {string[]} */ ...path) => urlOf(addressOf(posix.join(version, ...path)));
  const folder = writeFolderOf(language);
  return moduleOf({
    style: inVersion("write/write.css"),
    frame: urlOf(addressOf(FRAME) + (version && `?v=${version}`)),
    judge: inVersion(folder, "judge.js"),
    judgeBeyond: inVersion(folder, "judge-beyond.js"),
    judgePython: inVersion(folder, "judge-python.js"),
    pyodide: inVersion("python/pyodide.js"),
    pythonWasm: inVersion("python/python.wasm"),
  });
}
