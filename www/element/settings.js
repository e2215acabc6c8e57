// Reads what a playground is asked to show: the element's attributes, the scenario inside it, and the address of the page.
import { languageFor } from "../language/languages.js";
import { pathIn } from "../site/navigation.js";
import { PUBLISHED_AT } from "./program/addresses.js";
import { element } from "./screens.js";
import { SETTINGS, SETTINGS_WITH_LANG } from "./setting-names.js";

/**
 * The playground's own page. It is next to this script, unless a bundler has moved the script; webpack then reports a path on the
 * author's disk.
 */
const OWN_PAGE = PUBLISHED_AT || (import.meta.url.match(/^(?!file:).*\/(?=raft-playground\.js\b)/)?.[0] ?? "");
const SCENARIO_SCRIPT = ':scope > script[type="text/raft"]';
/** The valid values of `theme`. The program reports any other. */
const THEMES = [null, "auto", "light", "dark"];

export class Settings {
  #host;
  /** The query of the page's address when the run started. The address itself changes with the visitor's place. */
  #search = "";
  /** @type {string | undefined} The top folder of the site in the page's language, if each place has a folder in it. */
  folder;
  /** @type {string | undefined} The folder of the fonts, which only the site's own pages name. */
  fonts;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.#host = host;
  }

  readAddress() {
    const { root, siteFonts } = this.#host.dataset;
    this.folder ??= root && new URL(root, location.href).href;
    this.fonts ??= siteFonts && new URL(siteFonts, location.href).href;
    const query = new URLSearchParams(location.search);
    const path = pathIn(this.folder);
    if (path) query.set("at", path);
    this.#search = String(query);
  }

  /**
   * The attributes with these names, and the settings in the page's address, which take precedence.
   *
   * @param {string[]} names
   * @param {string} [seed] replaces that of the settings
   */
  query(names, seed) {
    const query = new URLSearchParams(this.ownsAddress ? this.#search : "");
    // The allowed origins are not a setting of the playground: see www/embed/frame.js.
    query.delete("origin");
    // The site's own `load` is for the addresses without a place. At a place, the visitor sends the requests.
    const isAtPlace = query.has("at");
    for (const name of names.filter((name) => !(isAtPlace && name === "load"))) {
      const value = this.#host.getAttribute(name);
      if (value !== null && !query.has(name) && !(name === "scenario" && scenarioIn(value))) query.append(name, value);
    }
    if (seed !== undefined) query.set("seed", seed);
    return String(query);
  }

  /** @param {string} name */
  get(name) {
    return new URLSearchParams(this.query([name])).get(name);
  }

  /** Whether the playground is the page's own, so that the address of the page is part of its settings. */
  get ownsAddress() {
    return this.#host.hasAttribute("address");
  }

  get language() {
    return languageFor(this.get("lang"));
  }

  /** When the program is loaded: "eager" at once, "lazy" near the viewport, "click" when the visitor starts it. */
  get loading() {
    const asked = this.#host.getAttribute("loading")?.toLowerCase() ?? "";
    if (["eager", "lazy", "click"].includes(asked)) return asked;
    return this.ownsAddress ? "eager" : "lazy";
  }

  /** The author's own scenario. */
  get scenarioText() {
    return this.#host.querySelector(SCENARIO_SCRIPT)?.textContent ?? scenarioIn(this.#host.getAttribute("scenario"));
  }

  /** The name of the lesson to open. Only the program knows whether it exists. */
  get lesson() {
    const name = this.get("scenario") ?? this.get("at")?.match(/^learn\/(.+)\/$/)?.[1];
    return this.scenarioText === undefined && name && /^[a-z\d-]+$/.test(name) ? name : undefined;
  }

  /** The name that the author has given to the element. */
  get label() {
    return this.#host.getAttribute("aria-label") || this.#host.title;
  }

  /** What stands for the playground until it has loaded. */
  get title() {
    const text = this.scenarioText;
    const ofScenario = text === undefined ? this.#host.getAttribute("scenario") : text.match(/^[ \t]*title[ \t]+(.*)/m)?.[1];
    return this.label || ofScenario || "Raft Playground";
  }

  /** Everything that decides what is shown, as a text to compare. */
  get fingerprint() {
    return `${this.query(SETTINGS)}\n${this.scenarioText ?? ""}`;
  }

  /** The page that links lead to: the author's choice, or this page if it opens links; empty if unknown. */
  get page() {
    const chosen = this.#host.getAttribute("page");
    // Links are the same in all languages.
    const top = this.folder && new URL(this.#host.dataset.top ?? "", this.folder).href;
    const page = chosen ? element("a", { href: chosen }).href : this.ownsAddress ? top || location.href : OWN_PAGE;
    return page.split(/[?#]/, 1)[0];
  }

  /** What comes before the path of a place in a link. Only the playground's own page in a window of its own is the site. */
  get site() {
    if (!this.ownsAddress || !this.#mayWelcome) return undefined;
    return this.folder || `${this.page}?at=`;
  }

  /** Whether the start page is shown, because nothing else was asked for. */
  get welcomes() {
    // Platforms append parameters of their own.
    const query = new URLSearchParams(this.#search);
    const asksForMore = SETTINGS_WITH_LANG.some((name) => query.has(name)) || /^#r\d/.test(location.hash);
    return this.#mayWelcome && !(this.ownsAddress && asksForMore);
  }

  get #mayWelcome() {
    return this.#host.hasAttribute("welcome") && window === parent;
  }

  /**
   * Reports changes of these attributes and of the scenario, until `signal` aborts. A valid theme doesn't count as a changed
   * attribute, because it only changes the style.
   *
   * @param {string[]} names
   * @param {(attributes: string[], hasNewScenario: boolean) => void} onChange
   * @param {AbortSignal} signal
   */
  observe(names, onChange, signal) {
    const [host, scenario] = [this.#host, this.scenarioText];
    /** @param {MutationRecord} record */
    const changedAttribute = ({ target, attributeName: name, oldValue }) => {
      if (!name || target !== host) return [];
      const value = host.getAttribute(name);
      return value === oldValue || (name === "theme" && THEMES.includes(value)) ? [] : [name];
    };
    const observer = new MutationObserver((records) => onChange(records.flatMap(changedAttribute), this.scenarioText !== scenario));
    const attributeFilter = [...names, "address", "page"];
    observer.observe(host, { childList: true, characterData: true, subtree: true, attributeFilter, attributeOldValue: true });
    signal.addEventListener("abort", () => observer.disconnect());
  }
}

/**
 * The scenario in an attribute, unless it is the name of a lesson. Some systems join all lines, so a semicolon ends one, too.
 *
 * @param {string | null} value
 */
function scenarioIn(value) {
  const text = value?.trim() ?? "";
  if (!/[\s;]/.test(text)) return undefined;
  return text.includes("\n") ? text : text.replace(/\s*;\s*/g, "\n");
}
