// The program as it ships: the main bundle and the parts, and the scripts that start them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { VIEWS } from "../../www/element/views.js";
import { asScript, bundle } from "../esbuild.mjs";
import { read } from "../site/html.mjs";
import { digestOfFiles } from "../version.mjs";

/**
 * Pages don't need all of wasm-bindgen's glue code. Its warnings are about ways of starting that we don't use, and about a content type
 * that docs/hosting.md covers. No script of ours has a `using` declaration, or reads the glue's private members.
 */
const FOR_PAGES = {
  pure: ["console.warn"],
  define: { "Symbol.dispose": "undefined" },
  mangleProps: /^(__wbg_ptr|__wrap|__destroy_into_raw|_wbg_cb_unref)$/,
};

/**
 * @param {string} split the folder with the output of xtask/split, and with what wasm-bindgen has made of the main bundle
 * @returns the wasm files by their names, the names of those that the sandbox runs, and the glue code for each place
 */
export async function programIn(split) {
  /** @type {Record<string, string[]>} The files of each part, without their endings. */
  const parts = JSON.parse(read(join(split, "parts.json")));
  const stems = [...new Set(Object.values(parts).flat())].sort();
  const [first, ...others] = ["playground_bg", ...stems].map((stem) => readFileSync(join(split, `${stem}.wasm`)));
  // The npm package has no folder for its version, and a part must never meet the main bundle of another one.
  const digest = digestOfFiles([first, ...others]).slice(0, 6);
  /** @param {string} stem */
  const nameOf = (stem) => `playground-${stem.replace(/^split_/, "").replace("_", "-")}.${digest}.wasm`;
  // Write Raft has a style of its own, and that of the views comes with the main bundle.
  const unstyled = ["sandbox", ...VIEWS];
  const loaders = Object.entries(parts).map(
    ([part, stems]) =>
      `export const __wasm_split_load_${part} = loaderOf(${JSON.stringify(stems.map(nameOf))}${unstyled.includes(part) ? ", false" : ""});`,
  );
  const bindgen = read(join(split, "playground.js"));
  // Pages construct no class, and start the program asynchronously.
  const functions = bindgen.match(/(?<=^export function )\w+/gm);
  const modules = {
    "bindgen.js": bindgen,
    "__wasm_split.js": `import { loaderOf } from "./element/program/parts.js";\n${loaders.join("\n")}`,
    "playground.js": `
      import init, { set_downloads } from "./bindgen.js";
      import { startProgram } from "./element/program/parts.js";
      export { ${functions} } from "./bindgen.js";
      export { toolSheet } from "./element/program/parts.js";
      export default init;
      export const start = (first, files) => startProgram({ default: init, set_downloads }, first, files);`,
    "sandbox.js": `
      import { initSync as init } from "./bindgen.js";
      import { startWithParts } from "./element/program/parts.js";
      export { open_simulation } from "./bindgen.js";
      export const initSync = (modules) => startWithParts(init, modules);`,
  };
  const [forPages, inline, forSandbox] = await Promise.all([
    bundle("playground.js", { modules, options: FOR_PAGES }),
    bundle("playground.js", { modules, options: asScript("program") }),
    bundle("sandbox.js", { modules, options: asScript("glue") }),
  ]);
  return {
    first,
    parts: Object.fromEntries(stems.map((stem, index) => [nameOf(stem), others[index]])),
    sandbox: ["playground_bg.wasm", ...parts.sandbox.map(nameOf)],
    glue: { forPages, inline, forSandbox: `${forSandbox}const { initSync, open_simulation } = glue;` },
  };
}
