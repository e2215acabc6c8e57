// Bundles and minifies the scripts and styles of www/ with esbuild.
import { existsSync, readdirSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import esbuild from "esbuild";
import { RUNS_IN } from "./browsers.mjs";
import { translatedScript } from "./language/scripts.mjs";

const WWW = fileURLToPath(new URL("../www", import.meta.url));
const COMMON = { minify: true, target: [`chrome${RUNS_IN.chrome}`, `firefox${RUNS_IN.firefox}`, `safari${RUNS_IN.safari}`] };
/** wasm-bindgen's glue code has the same key for each import of a module. */
const QUIET = /** @type {const} */ ({ "duplicate-object-key": "silent" });
/** The scripts that are translated when they are built. Those of the element look their texts up when they run. */
const TRANSLATED_FOLDERS = ["site/", "write/"];

/** The bundlers of host pages need the comments in this `import()`. esbuild would drop them, so it doesn't get to see the function. */
const IMPORT = {
  module: { "element/program/import.js": "export const importFrom = (address) => importUnbundled(address);" },
  declaration: "const importUnbundled=a=>import(/* @vite-ignore */ /* webpackIgnore: true */a);",
};

/**
 * The options for a classic script, which puts its exports into a variable.
 *
 * @param {string} globalName
 * @returns {import("esbuild").BuildOptions}
 */
export const asScript = (globalName) => ({ format: "iife", globalName, define: { "import.meta.url": '""' } });

/** @type {(script: string, define?: Record<string, string>) => string} */
export const minifyScript = (script, define) => esbuild.transformSync(script, { ...COMMON, define, format: "iife" }).code;

/**
 * A style sheet, followed by the sheets of features in the folder of the same name. What they import is inlined, because a shadow root
 * can't import, and a page would have to wait.
 *
 * @param {string} path in www/, without `.css`
 */
export function bundleStyle(path) {
  const features = existsSync(join(WWW, path)) ? readdirSync(join(WWW, path)).filter((file) => file.endsWith(".css")) : [];
  const imports = [`${path}.css`, ...features.sort().map((file) => `${path}/${file}`)].map((sheet) => `@import "./${sheet}";`);
  const stdin = { contents: imports.join("\n"), resolveDir: WWW, loader: /** @type {const} */ ("css") };
  const { text } = esbuild.buildSync({ ...COMMON, stdin, bundle: true, write: false }).outputFiles[0];
  // esbuild keeps the space before the value of a custom property.
  const minified = text.replace(/(?<=[{;]--[\w-]+:) (?=[^;}])/g, "");
  return Object.entries(SIZES).reduce((style, [name, condition]) => style.replaceAll(`(--${name})`, `(${condition})`), minified);
}

/**
 * The sizes of the frame, for queries such as `@container app (--phone)`. CSS can't name the condition of a container query itself.
 * www/styles/playground/frame.css says what they are for.
 */
const SIZES = {
  phone: "width<=35em",
  "above-phone": "width>35em",
  "one-column": "width<=42em",
  "two-columns": "width>42em",
  "below-laptop": "width<60em",
  laptop: "width>=60em",
  low: "height<=32.5em",
  high: "height>32.5em",
  thumbnail: "height<=18.75em",
  upright: "aspect-ratio<=1",
  landscape: "aspect-ratio>1",
};

/**
 * Modules are named by their paths in www/, and packages by their names. `PATH?TAG` is a module of Write Raft in one language, so
 * that one script can have several.
 *
 * @typedef {object} Bundling
 * @property {string} [language] the tag of the language of its texts
 * @property {Record<string, string>} [modules] generated sources, which replace the files
 * @property {(module: string, language: string, isDynamic: boolean) => string | undefined} [addressOf] from where to import a module that is left out
 * @property {import("esbuild").BuildOptions} [options]
 */

/**
 * One script with a module and all that it imports.
 *
 * @param {string} entry its path in www/
 * @param {Bundling} [how]
 */
export async function bundle(entry, how = {}) {
  const { outputFiles } = await esbuild.build({
    ...COMMON,
    format: "esm",
    // Browsers always read a module as UTF-8, so it needs no escapes.
    charset: how.options?.format ? "ascii" : "utf8",
    logOverride: QUIET,
    ...how.options,
    absWorkingDir: WWW,
    entryPoints: [`./${entry}`],
    bundle: true,
    plugins: [{ name: "www", setup: (build) => loadModules(build, how) }],
    write: false,
  });
  const [{ text }] = outputFiles;
  return text.includes("importUnbundled(") ? IMPORT.declaration + text : text;
}

/**
 * @param {import("esbuild").PluginBuild} build
 * @param {Bundling} how
 */
function loadModules(build, { language: ofEntry = "en", modules, addressOf }) {
  /** @type {Record<string, string | undefined>} */
  const generated = { ...IMPORT.module, ...modules };
  const nameOf = (/** @type {string} */ path) => relative(WWW, path).replaceAll(sep, "/");
  build.onResolve({ filter: /./ }, ({ kind, path, resolveDir, pluginData }) => {
    const [file, language = pluginData ?? ofEntry] = path.split("?");
    const isPackage = !file.startsWith(".");
    const name = isPackage ? file : nameOf(resolve(resolveDir, file));
    const address = kind !== "entry-point" && addressOf?.(name, language, kind === "dynamic-import");
    if (address) return { path: address, external: true, sideEffects: false };
    if (isPackage || name.startsWith("../")) return undefined;
    return { path: join(WWW, name), suffix: name.startsWith("write/") ? `?${language}` : "" };
  });
  build.onLoad({ filter: /./ }, ({ path, suffix }) => {
    const [name, language] = [nameOf(path), suffix.slice(1) || ofEntry];
    const isTranslated = TRANSLATED_FOLDERS.some((folder) => name.startsWith(folder));
    const contents = generated[name + suffix] ?? generated[name] ?? (isTranslated ? translatedScript(path, language) : undefined);
    return contents === undefined ? undefined : { contents, pluginData: language };
  });
}
