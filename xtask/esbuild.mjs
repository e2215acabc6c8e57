// Bundles and minifies scripts and styles with esbuild.
import { basename, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import esbuild from "esbuild";
import { RUNS_IN } from "./browsers.mjs";

/** A built page, whose scripts import packages, may be anywhere. */
const PACKAGES = fileURLToPath(new URL("../node_modules", import.meta.url));
const COMMON = { minify: true, target: [`chrome${RUNS_IN.chrome}`, `firefox${RUNS_IN.firefox}`, `safari${RUNS_IN.safari}`] };
/** wasm-bindgen's glue code has the same key for each import of a module. */
const QUIET = /** @type {const} */ ({ "duplicate-object-key": "silent" });
/** What www/element/program/load.js tells the bundlers of host pages, and esbuild drops. */
const UNTOUCHED = "/* @vite-ignore */ /* webpackIgnore: true */";

/**
 * The options for a classic script, which puts its exports into a variable.
 *
 * @param {string} globalName
 * @returns {import("esbuild").BuildOptions}
 */
export const asScript = (globalName) => ({ format: "iife", globalName, define: { "import.meta.url": '""' } });

/** @param {string} css */
export const minifyStyle = (css) => esbuild.transformSync(css, { ...COMMON, loader: "css" }).code;

/** @type {(script: string, define?: Record<string, string>) => string} */
export const minifyScript = (script, define) => esbuild.transformSync(script, { ...COMMON, define, format: "iife" }).code;

/**
 * One script of a module and all that it imports.
 *
 * @param {string} folder where the modules are
 * @param {string} entry
 * @param {object} [how]
 * @param {Record<string, string>} [how.modules] sources by their path in the folder, which replace the files
 * @param {Record<string, string>} [how.moved] packages and files that it leaves out, and from where it imports each instead
 * @param {boolean} [how.isWhole] whether it also has the modules that are imported later, with `import()`
 * @param {import("esbuild").BuildOptions} [how.options]
 * @returns {Promise<{ code: string, inputs: string[] }>} the script, and the paths of the modules in it
 */
export async function bundle(folder, entry, { modules = {}, moved = {}, isWhole = false, options } = {}) {
  const root = resolve(folder);
  /** @param {string} path */
  const nameOf = (path) => relative(root, path).replaceAll(sep, "/");
  /** @type {import("esbuild").Plugin} */
  const plugin = {
    name: "modules",
    setup(build) {
      build.onResolve({ filter: /./ }, ({ kind, path, resolveDir }) => {
        const other = moved[path] ?? moved[basename(path)];
        if (other) return { path: other, external: true, sideEffects: false };
        if ((kind === "dynamic-import" && !isWhole) || options?.external?.includes(path)) return { external: true };
        const isPackage = kind !== "entry-point" && !path.startsWith(".");
        return isPackage ? undefined : { path: resolve(resolveDir, path) };
      });
      build.onLoad({ filter: /./ }, ({ path }) => (nameOf(path) in modules ? { contents: modules[nameOf(path)] } : undefined));
    },
  };
  const { outputFiles, metafile } = await esbuild.build({
    ...COMMON,
    format: "esm",
    logOverride: QUIET,
    ...options,
    absWorkingDir: root,
    nodePaths: [PACKAGES],
    entryPoints: [entry],
    bundle: true,
    plugins: [plugin],
    write: false,
    metafile: true,
  });
  return { code: outputFiles[0].text.replace(/\bimport\((?!")/g, `import(${UNTOUCHED}`), inputs: Object.keys(metafile.inputs) };
}
