// Loads the program from the page itself. The single file (xtask/one_file.mjs) and a saved page (../downloads.js) have this instead
// of load.js.

import { createProgram } from "./glue.js";

export { SANDBOX } from "./addresses.js";
export { isStored } from "./version.js";

/** @param {string} id */
const textOf = (id) => document.getElementById(id)?.textContent ?? "";
/** @param {string} text */
const css = (text) => `data:text/css,${encodeURIComponent(text)}`;

const poster = /** @type {HTMLTemplateElement | null} */ (document.getElementById("poster"));
export const style = css(poster?.content.querySelector("style")?.textContent ?? textOf("playground.css"));
export const panels = css(textOf("panels.css"));
/** It comes with the parts. */
export const tools = undefined;
/** The views and the lessons are in the file. */
export const preload = undefined;
export const fetchOpening = undefined;
/** Nothing is downloaded, so nothing can stall. @param {string | URL} address */
export const fetchUnlessStalled = (address) => fetch(address);
/** @template T @param {Promise<T>} download */
export const unlessStalled = (download) => download;

export const fileNames = () => [...document.querySelectorAll('script[type="application/gzip;base64"]')].map(({ id }) => id);

/** @param {string} name a file of the program */
export async function fetchFile(name) {
  const { body } = await fetch(`data:application/gzip;base64,${textOf(name)}`);
  return new Response(body?.pipeThrough(new DecompressionStream("gzip")), { headers: { "content-type": "application/wasm" } });
}

/** @param {string} name */
const textOfFile = async (name) => (await fetchFile(name)).text();

/** @param {string} language */
export const fetchCatalog = async (language) => (language === "en" ? "" : textOfFile(`${language}.txt`));

/** Each call creates another instance, with memory that no panic has damaged. */
export async function load(_attempt = 0, language = "en") {
  const program = await createProgram(textOfFile);
  await program.start?.(fetchFile("playground_bg.wasm"), { part: fetchFile });
  const catalogs = fileNames().filter((name) => name.endsWith(`${language}.txt`));
  for (const catalog of await Promise.all(catalogs.map(textOfFile))) program.install_language(catalog);
  return program;
}
