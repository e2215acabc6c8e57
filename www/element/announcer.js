// The announcer: the playground's one live region. It stays for as long as the element does, so that no screen reader misses a change.
//
// The views only mark what is worth saying, with these attributes:
//
//   data-say      The element's text is said when it appears or changes. If the attribute has a value, that names the subject. A
//                 subject is remembered while no element has it, and doesn't repeat a sentence that was just said.
//   data-again    The text is also said when this value changes.
//   data-news     The text waits until the previous announcement is over. If it changes meanwhile, only the latest one is said.
//   data-usual    The text describes the usual state, so it is only said after another text about the subject.
//   data-silent   Around such an element: its text counts as said, because another element has other words for it.
//   data-spoken   Inside such an element, words that aren't on the screen (src/ui/symbols.rs).

/** Changes within this time belong to one announcement. */
const GATHER_MS = 80;
/** Speech takes about this long for each letter, at 200 words a minute. */
const MS_PER_LETTER = 50;
/** News never waits longer than this, because most listeners have a faster voice. */
const MAX_PAUSE_MS = 4_000;
/** After a key or a click, news waits this long. The next key would cut it off, and a quick result makes it unnecessary. */
const PAUSE_AFTER_USE_MS = 1_500;
const UNSAID = "[aria-hidden], [hidden], a, button, details, .explanation";

/** What a screen reader would read in a node, with a line for each paragraph. @param {Node} node @returns {string} */
function textOf(node) {
  if (!(node instanceof HTMLElement)) return node.textContent ?? "";
  const children = [...node.childNodes].filter((child) => !(child instanceof Element && child.matches(UNSAID)));
  return (node.dataset.spoken ?? children.map(textOf).join("")) + (node.matches("p, li, h2, h3") ? "\n" : "");
}

/** @param {string} text */
const sentencesOf = (text) =>
  text
    .split(/\n|(?<=[.?!])\s|(?<=[。？！])(?!”)/)
    .map((sentence) => sentence.replace(/\s+/g, " ").trim())
    .filter(Boolean)
    .map((sentence) => (/[\p{L}\d)]$/u.test(sentence) ? `${sentence}.` : sentence));

/** @param {string} sentence @param {string[]} others */
const isAmong = (sentence, others) => others.includes(sentence);

/**
 * A step's text often contains the news: "S1 has crashed, and S5 has been elected" has "S1 has crashed." without its full stop.
 * @param {string} sentence @param {string[]} others
 */
const isPartOfAny = (sentence, others) => others.some((other) => other.includes(sentence.slice(0, -1)));

export class Announcer {
  /** It must stay in the shadow root. */
  element = document.createElement("div");
  #region = document.createElement("div");
  #root;
  /** @type {Map<string | Element, string>} What was last said about each subject, or by each element without one. */
  #said = new Map();
  /** @type {string[][]} The sentences of the last two announcements, since the visitor's last click or key. */
  #recent = [];
  /** @type {Element | null} */
  #focused = null;
  #isOn = false;
  #isGathering = false;
  /** The timer that ends the pause after an announcement, or 0. */
  #pause = 0;

  /** @param {ShadowRoot} root */
  constructor(root) {
    this.#root = root;
    this.element.style.cssText = "position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); direction: ltr";
    this.#region.setAttribute("aria-live", "polite");
    // Its text is a copy, which a host page's scripts shouldn't find a second time.
    this.element.attachShadow({ mode: "closed" }).append(this.#region);
  }

  /** Announces changes from now on. What is already on the screen is no news. @param {AbortSignal} signal */
  start(signal) {
    if (this.#isOn) return;
    this.#isOn = true;
    this.#takeDue();
    const observer = new MutationObserver(() => this.#gather());
    const attributeFilter = ["data-say", "data-again", "data-news", "data-spoken"];
    observer.observe(this.#root, { subtree: true, childList: true, characterData: true, attributeFilter });
    const onUse = () => {
      this.#recent = [];
      this.#pauseFor(PAUSE_AFTER_USE_MS);
    };
    for (const type of ["click", "keydown"]) this.#root.addEventListener(type, onUse, { capture: true, signal });
    this.#root.addEventListener("keyup", (event) => this.#explainRefusal(event), { signal });
    signal.addEventListener("abort", () => {
      observer.disconnect();
      this.#isOn = false;
      clearTimeout(this.#pause);
      this.#pause = 0;
      this.#region.replaceChildren();
    });
  }

  /** Says why a button is unavailable when Tab reaches it. As a description, the reason would also be said after a successful click. */
  #explainRefusal(/** @type {Event} */ event) {
    const reason = this.#root.querySelector("[aria-disabled=true]:focus")?.getAttribute("title");
    if (reason && "key" in event && event.key === "Tab") this.#say([reason], "");
  }

  #gather() {
    if (this.#isGathering) return;
    this.#isGathering = true;
    setTimeout(() => {
      this.#isGathering = false;
      if (this.#isOn) this.#announce();
    }, GATHER_MS);
  }

  #announce() {
    // A screen reader ignores everything outside an element that fills the screen.
    const parent = this.#root.fullscreenElement ?? this.#root;
    if (this.element.parentNode !== parent) return void parent.append(this.element);
    const { sentences, language } = this.#takeDue();
    if (sentences.length > 0) this.#say(sentences, language);
  }

  /** @param {string[]} sentences @param {string} language */
  #say(sentences, language) {
    const text = sentences.join(" ");
    this.#recent = [sentences, ...this.#recent.slice(0, 1)];
    // A new element is announced even if its text is the same.
    this.#region.replaceChildren(Object.assign(document.createElement("p"), { textContent: text, lang: language }));
    this.#pauseFor(Math.min(1_000 + MS_PER_LETTER * text.length, MAX_PAUSE_MS));
  }

  /** @param {number} ms */
  #pauseFor(ms) {
    clearTimeout(this.#pause);
    const endPause = () => {
      this.#pause = 0;
      // Otherwise a visitor who reads the page would come across it again.
      this.#region.replaceChildren();
      this.#gather();
    };
    this.#pause = window.setTimeout(endPause, ms);
  }

  /** The sentences that are due now, in the order of the page. They then count as said. */
  #takeDue() {
    const newlyFocused = this.#root.activeElement === this.#focused ? null : this.#root.activeElement;
    this.#focused = this.#root.activeElement;
    for (const subject of this.#said.keys()) if (subject instanceof Element && !subject.isConnected) this.#said.delete(subject);
    const all = [.../** @type {NodeListOf<HTMLElement>} */ (this.#root.querySelectorAll("[data-say]"))].map((source) => {
      const text = textOf(source);
      return { source, text, subject: source.dataset.say || source, version: `${source.dataset.again} ${text}` };
    });
    const changed = all.filter(({ subject, version }) => this.#said.get(subject) !== version);
    const mustWait = this.#pause !== 0 && changed.every(({ source, text }) => "news" in source.dataset || !text.trim());
    /** @type {string[]} */
    const sentences = [];
    for (const { source, text, subject, version } of changed) {
      const isNoNews = ("usual" in source.dataset && !this.#said.has(subject)) || source.closest("[data-silent]") !== null;
      if (mustWait && text.trim() && !isNoNews) continue;
      this.#said.set(subject, version);
      // The screen reader has just read what has got the focus.
      if (source === newlyFocused) this.#recent.unshift(sentencesOf(text));
      if (isNoNews || source === newlyFocused) continue;
      const known = [...(source.dataset.say ? this.#recent.flat() : []), ...sentences];
      const isKnown = "news" in source.dataset ? isPartOfAny : isAmong;
      for (const sentence of sentencesOf(text)) if (!isKnown(sentence, known)) sentences.push(sentence);
    }
    return { sentences, language: changed[0]?.source.closest("[lang]")?.getAttribute("lang") ?? "" };
  }
}
