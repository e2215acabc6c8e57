// Loads the program from a web server. The single file has one-file.js instead.

import { ADDRESSES, FOLDER } from "./addresses.js";

export { SANDBOX } from "./addresses.js";
export { isStored } from "./version.js";

export const style = ADDRESSES["playground.css"];
export const panels = ADDRESSES["panels.css"];
export const tools = ADDRESSES["tools.css"];

/** @param {string} name a file of the program */
export const fetchFile = (name) => fetch(ADDRESSES[name]);

let isPrinting = false;
for (const type of ["beforeprint", "afterprint"]) globalThis.addEventListener?.(type, () => (isPrinting = type === "beforeprint"));

/** A short text, before the browser lays out the page for print. It doesn't wait for `fetch`. @param {URL} address */
async function fetchAtOnce(address) {
  const request = new XMLHttpRequest();
  request.open("GET", address, false);
  request.send();
  return { ok: request.status === 200, status: request.status, text: async () => request.responseText };
}

/**
 * The translations for the program (crates/language); empty for English.
 *
 * @param {string} language
 */
export async function fetchCatalog(language) {
  if (language === "en") return "";
  const answer = await fetchFile(`${language}.txt`);
  if (!answer.ok) throw new Error(`${answer.url}: ${answer.status}`);
  return answer.text();
}

/**
 * Loads the first file of the program, which downloads its other parts when it needs them.
 *
 * @param {number} again the number of panics so far
 * @param {string} [language] its tag; each has an instance of its own
 * @returns {Promise<Record<string, Function>>} the exports of src/element.rs
 */
export async function load(again = 0, language = "en") {
  const { href } = ADDRESSES["playground.js"];
  // Another address gives another instance, with memory that no panic has damaged.
  const query = [again && `again=${again}`, language !== "en" && `lang=${language}`].filter(Boolean).join("&");
  const address = href + (query && `?${query}`);
  // Both are downloaded at the same time. If the script fails, its error is reported, not this one.
  const first = fetchFile("playground_bg.wasm");
  first.catch(() => {});
  const catalog = fetchCatalog(language);
  catalog.catch(() => {});
  const program = await import(/* @vite-ignore */ /* webpackIgnore: true */ address);
  /** A part or a lesson arrives with its translations, or not at all. @param {URL} address @param {URL} [texts] */
  const withTexts = async (address, texts) => {
    const get = isPrinting && address.pathname.endsWith(".raft") ? fetchAtOnce : fetch;
    const [file, piece] = await Promise.all([get(address), texts && language !== "en" && get(texts)]);
    if (piece && !piece.ok) return piece;
    if (piece) program.install_language(await piece.text());
    return file;
  };
  /** @param {string} name */
  const part = (name) => withTexts(ADDRESSES[name], ADDRESSES[`${name}.${language}.txt`]);
  /** @param {string} name */
  const lesson = (name) => withTexts(new URL(`lessons/${name}.raft`, href), new URL(`lessons/${name}.raft.${language}.txt`, href));
  // `cargo xtask serve` builds the program in one file.
  if (!program.start) await program.default({ module_or_path: first });
  else await program.start(first, { part, lesson: FOLDER ? lesson : undefined });
  program.install_language(await catalog);
  return program;
}
