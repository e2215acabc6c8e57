// The line below a printed playground, with a link to it. Its text is short enough to type, and its target is the exact moment.
import { element } from "./screens.js";
import { SETTINGS_WITH_LANG } from "./setting-names.js";
/** @import { Settings } from "./settings.js" */

/** The link to a moment is made after this time without a change, because the visitor may step several times. */
const DELAY_MS = 800;

export class PrintLink {
  #host;
  #settings;
  #link = element("a");
  #timer = 0;
  #cancel = () => clearTimeout(this.#timer);
  /** Only print shows it. */
  line = element("p", { className: "printed", dir: "ltr", lang: "en" }, ["Raft Playground: ", this.#link]);

  /** @param {HTMLElement} host @param {Settings} settings */
  constructor(host, settings) {
    this.#host = host;
    this.#settings = settings;
  }

  /**
   * Points the link at the settings, and soon after at the moment, if there is one.
   *
   * @param {string | undefined} seed that of the picture
   * @param {{ link: () => Promise<string>, language: string, signal: AbortSignal }} [moment] of a paused run
   */
  update(seed, moment) {
    const address = this.#addressOfSettings(seed);
    if (!address) return;
    this.#show(address, address);
    this.#cancel();
    if (!moment) return;
    const { link, language, signal } = moment;
    // The link to a moment is the same in all languages.
    const beforeMoment = language === "en" ? "#" : `?lang=${language}#`;
    const show = (/** @type {string} */ exact) => signal.aborted || this.#show(address, exact.replace("#", beforeMoment));
    // The timer would keep a removed element in memory.
    signal.addEventListener("abort", this.#cancel);
    this.#timer = setTimeout(() => signal.aborted || link().then(show, () => {}), DELAY_MS);
  }

  /** @param {string | undefined} seed */
  #addressOfSettings(seed) {
    const { page, scenarioText } = this.#settings;
    // A scenario inside the element only exists on this page.
    if (scenarioText !== undefined) return location.href;
    const hasOwnSeed = ["scenario", "link"].some((name) => this.#host.hasAttribute(name));
    const query = this.#settings.query(SETTINGS_WITH_LANG, hasOwnSeed ? undefined : seed);
    return page && page + (query && `?${query.replace(/=(?=&|$)/g, "")}`);
  }

  /** @param {string} textContent @param {string} href */
  #show(textContent, href) {
    Object.assign(this.#link, { textContent, href });
  }
}
