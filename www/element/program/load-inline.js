// Loads the program from the page itself. The single file has this instead of load.js (xtask/one_file.mjs).

import { createProgram } from "./glue.js";

export { SANDBOX } from "./addresses.js";
export { isStored } from "./version.js";

/** @param {string} id */
const textOf = (id) => document.getElementById(id)?.textContent ?? "";
/** @param {string} text */
const css = (text) => `data:text/css,${encodeURIComponent(text)}`;

const poster = /** @type {HTMLTemplateElement} */ (document.getElementById("poster"));
export const style = css(poster.content.querySelector("style")?.textContent ?? "");
export const panels = css(textOf("panels.css"));
/** It comes with the parts. */
export const tools = undefined;
/** The views and the lessons are in the file. */
export const preload = undefined;

/** @param {string} name a file of the program */
export async function fetchFile(name) {
  const { body } = await fetch(`data:application/gzip;base64,${textOf(name)}`);
  return new Response(body?.pipeThrough(new DecompressionStream("gzip")), { headers: { "content-type": "application/wasm" } });
}

/** @param {string} language */
export const fetchCatalog = async (language) => (language === "en" ? "" : (await fetchFile(`${language}.txt`)).text());

/** Each call creates another instance, with memory that no panic has damaged. */
export async function load(_attempt = 0, language = "en") {
  const program = createProgram();
  await program.start?.(fetchFile("playground_bg.wasm"), { part: fetchFile });
  program.install_language(await fetchCatalog(language));
  return program;
}
