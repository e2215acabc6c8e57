// Loads the program and its style sheets, once for all playgrounds on a page.
import { LANGUAGES } from "../language/translated.js";
import { fetchUnlessStalled } from "./program/stalls.js";
/** @import { ProgramFiles } from "./types.js" */

/**
 * Work that is done once for all callers, until one of them discards the result.
 *
 * @template T
 */
class Cached {
  /** How many results have been discarded. */
  attempt = 0;
  #work;
  /** @type {Promise<T> | undefined} */
  #result;

  /** @param {(attempt: number) => Promise<T>} work */
  constructor(work) {
    this.#work = work;
  }

  get() {
    this.#result ??= this.#work(this.attempt);
    return this.#result;
  }

  /** Saves the work, unless it has begun. @param {T} result */
  provide(result) {
    this.#result ??= Promise.resolve(result);
  }

  /** Discards the result of an attempt, unless another caller has done so. */
  discard(attempt = this.attempt) {
    if (attempt !== this.attempt) return;
    this.attempt += 1;
    this.#result = undefined;
  }
}

/** The number by which an instance of the program names itself in a panic. @param {number} attempt @param {string} language */
export const instanceNumber = (attempt, language) => attempt * LANGUAGES.length + LANGUAGES.indexOf(language);

export class Loader {
  /** Whether a program has loaded. Later playgrounds share its version for as long as its files are there. */
  hasLoaded = false;
  /** @type {Record<string, (value?: unknown) => void>} */
  #onLoad = {};
  /** For each language, a promise that its program has loaded. */
  #loaded = Object.fromEntries(LANGUAGES.map((tag) => [tag, new Promise((resolve) => (this.#onLoad[tag] = resolve))]));

  /** @param {ProgramFiles} files */
  constructor(files) {
    this.files = files;
    /** Each language has its own instance of the program. */
    this.programs = Object.fromEntries(LANGUAGES.map((tag) => [tag, new Cached((attempt) => this.#load(attempt, tag))]));
    this.style = new Cached(() => fetchSheet(files.style));
    this.panels = new Cached(() => fetchSheet(files.panels));
    this.tools = new Cached(() => fetchSheet(files.tools));
  }

  /** The program, once a playground has loaded it. @param {string} language */
  async whenLoaded(language) {
    await this.#loaded[language];
    return this.programs[language].get();
  }

  /** Makes the next run download everything again. @param {string} language */
  discardAll(language) {
    for (const cached of [this.programs[language], this.style, this.panels, this.tools]) cached.discard();
  }

  /** @param {number} attempt @param {string} language */
  async #load(attempt, language) {
    const program = await this.files.load(attempt, language);
    program.number_instance(instanceNumber(attempt, language));
    this.hasLoaded = true;
    this.#onLoad[language]();
    return program;
  }
}

/** @param {string | URL | undefined} address */
async function fetchSheet(address) {
  if (!address) return new CSSStyleSheet();
  const response = await fetchUnlessStalled(address);
  if (!response.ok) throw new Error(`${address}: ${response.status} ${response.statusText}`);
  return new CSSStyleSheet().replace(await response.text());
}
