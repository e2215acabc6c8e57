// Loads the program from a web server. The single file has load-inline.js instead.

import { isPrinting } from "../printing.js";
import { isFileOfViews } from "../views.js";
import { ADDRESSES, HAS_SITE, VERSION } from "./addresses.js";
import { importFrom } from "./import.js";
import { openingsFile } from "./openings.js";
import { fetchUnlessStalled, stalls, unlessStalled } from "./stalls.js";
/** @import { Opening } from "./openings.js" */
/** @import { Program } from "../types.js" */

export { SANDBOX } from "./addresses.js";
export { fetchUnlessStalled, unlessStalled };
export { isStored } from "./version.js";

export const style = ADDRESSES["playground.css"];
export const panels = ADDRESSES["panels.css"];
export const tools = ADDRESSES["tools.css"];

export const fileNames = () => Object.keys(ADDRESSES);

/** @param {string} name a file of the program */
export const fetchFile = (name) => fetchUnlessStalled(ADDRESSES[name]);

/** A short text, before the browser lays out the page for print. It doesn't wait for `fetch`. @param {URL} address */
async function fetchAtOnce(address) {
  const request = new XMLHttpRequest();
  request.open("GET", address, false);
  request.send();
  // The body of a real `Response` can only be read in a later task.
  return /** @type {Response} */ ({ ok: request.status === 200, status: request.status, text: async () => request.responseText });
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
 * Downloads a lesson's opening. Undefined if that fails, or if this copy has no openings.
 *
 * @param {string} lesson
 * @param {string} language
 * @param {AbortSignal} signal
 * @returns {Promise<Opening | undefined>}
 */
export async function fetchOpening(lesson, language, signal) {
  if (!VERSION) return undefined;
  return fetch(new URL(openingsFile(lesson, language, HAS_SITE), ADDRESSES["playground.js"]), { signal })
    .then(async (response) => new Map(await response.json()).get(lesson))
    .catch(() => undefined);
}

/** @type {Map<string, Promise<Response>>} The files that were requested before the program asked for them, by their addresses. */
const preloaded = new Map();
// A response that has stalled in its body looks fine until it is read.
stalls.addEventListener("error", () => preloaded.clear());

/** The address of a lesson, and that of its translations. @param {string} name @param {string} language */
const lessonFiles = (name, language) =>
  ["", ...(language === "en" ? [] : [`.${language}.txt`])].map((end) => new URL(`lessons/${name}.raft${end}`, ADDRESSES["playground.js"]));

/**
 * Requests views and a lesson while the program is still on its way.
 *
 * @param {string[]} views
 * @param {string | undefined} lesson
 * @param {string} language
 */
export function preload(views, lesson, language) {
  const parts = fileNames().filter((name) => isFileOfViews(name, views));
  const texts = HAS_SITE && lesson ? lessonFiles(lesson, language) : [];
  for (const { href } of [...parts.map((name) => ADDRESSES[name]), ...texts]) {
    if (preloaded.has(href)) continue;
    const response = fetchUnlessStalled(href);
    preloaded.set(href, response);
    // After a failure, the program's own request tries again.
    response.then(
      ({ ok }) => ok || preloaded.delete(href),
      () => preloaded.delete(href),
    );
  }
}

/** @param {URL} address */
function takePreloaded(address) {
  const early = preloaded.get(address.href);
  preloaded.delete(address.href);
  return early;
}

/** @param {URL} address */
const fetchLesson = (address) => takePreloaded(address) ?? (isPrinting() ? fetchAtOnce(address) : fetchUnlessStalled(address));

/** @param {string} name */
const fetchPart = (name) => takePreloaded(ADDRESSES[name]) ?? fetchFile(name);

/**
 * Starts the program as `cargo xtask serve` builds it, in one file. A second start would replace the memory that the first one uses.
 * Each script of a page has its own copy of this module, so they share the promise through the program's function.
 *
 * @param {Program["default"] & { started?: Promise<unknown> }} init
 * @param {Promise<Response>} file
 */
function startOneFile(init, file) {
  init.started ??= init({ module_or_path: file });
  init.started.catch(() => (init.started = undefined));
  return init.started;
}

/**
 * Loads the main bundle of the program, which downloads its other parts when it needs them.
 *
 * @param {number} attempt the number of panics and failed downloads so far
 * @param {string} [language] its tag; each has an instance of its own
 */
export async function load(attempt = 0, language = "en") {
  // Another address gives another instance, with memory that no panic has damaged.
  const query = [attempt && `again=${attempt}`, language !== "en" && `lang=${language}`].filter(Boolean).join("&");
  // All three are downloaded at the same time. If the script fails, its error is reported, not theirs.
  const [first, catalog] = [fetchFile("playground_bg.wasm"), fetchCatalog(language)];
  for (const download of [first, catalog]) download.catch(() => {});
  /** @type {Program} */
  const program = await unlessStalled(importFrom(ADDRESSES["playground.js"].href + (query && `?${query}`)));
  /** A part or a lesson arrives with its translations, or not at all. @param {Promise<Response>[]} downloads */
  const withTexts = async (downloads) => {
    const [file, texts] = await Promise.all(downloads);
    if (texts && !texts.ok) return texts;
    if (texts) program.install_language(await texts.text());
    return file;
  };
  const part = (/** @type {string} */ name) =>
    withTexts([name, `${name}.${language}.txt`].filter((file) => file in ADDRESSES).map(fetchPart));
  const lesson = (/** @type {string} */ name) => withTexts(lessonFiles(name, language).map(fetchLesson));
  if (!program.start) await startOneFile(program.default, first);
  else await program.start(first, { part, lesson: HAS_SITE ? lesson : undefined });
  program.install_language(await catalog);
  return program;
}
