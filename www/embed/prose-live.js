// The live texts of a host page: those that show a value of a playground, and those that appear when a condition is true (prose.js).
import { argumentOf, elementsWith, playgroundOf, playgroundsIn, SHOW, VALUE } from "./prose-markup.js";
import { announce, removeNote, reportMistake, rethrowWith } from "./prose-notes.js";
/** @import { Playground } from "./types.js" */

/** During playback most changes have no event, so the texts are also refreshed at this interval. */
const POLL_MS = 150;

/** Keeps the live texts of a document or a shadow root up to date. */
export class LiveTexts {
  #root;
  /** @type {Set<HTMLElement>} The texts that show a value. */
  #values = new Set();
  /** @type {Set<HTMLElement>} The texts that wait for their condition. */
  #conditionals = new Set();
  /** @type {Set<Playground>} The playgrounds that have changed since the latest frame. */
  #changed = new Set();
  /** @type {Set<Playground>} */
  #playing = new Set();
  /** @type {number | null} */
  #pollTimer = null;
  #isFrameRequested = false;

  /** @param {ParentNode} root */
  constructor(root) {
    this.#root = root;
  }

  /** Adds the live texts in and below a node. @param {ParentNode} node */
  add(node) {
    const [values, conditionals] = [elementsWith(node, VALUE), elementsWith(node, SHOW)];
    const texts = [...values, ...conditionals];
    texts.forEach(removeNote);
    for (const text of values) this.#values.add(text);
    for (const text of conditionals) {
      this.#conditionals.add(text);
      hide(text);
    }
    if (texts.length === 0) return;
    for (const playground of playgroundsIn(this.#root)) {
      const { state } = playground;
      if (!state) continue;
      this.refresh(playground);
      this.setPlaying(playground, state.playing);
    }
  }

  /** Updates the texts of a playground before the next frame, once for all changes until then. @param {Playground} playground */
  refresh(playground) {
    if (this.#isEmpty) return;
    this.#changed.add(playground);
    if (this.#isFrameRequested) return;
    this.#isFrameRequested = true;
    requestAnimationFrame(() => this.#onFrame());
  }

  /** Starts or stops polling a playground. @param {Playground} playground @param {boolean} isPlaying */
  setPlaying(playground, isPlaying) {
    if (isPlaying && !this.#isEmpty) this.#playing.add(playground);
    else this.#playing.delete(playground);
    if (this.#pollTimer === null && this.#playing.size) this.#pollTimer = setTimeout(() => this.#poll(), POLL_MS);
  }

  #poll() {
    this.#pollTimer = null;
    for (const playground of this.#playing) {
      this.refresh(playground);
      this.setPlaying(playground, playground.isConnected);
    }
    if (this.#isEmpty) this.#playing.clear();
  }

  get #isEmpty() {
    return this.#values.size + this.#conditionals.size === 0;
  }

  #onFrame() {
    this.#isFrameRequested = false;
    // Asking a playground that hasn't loaded would load it.
    const changed = [...this.#changed].filter((playground) => playground.state);
    this.#changed.clear();
    updateEach(this.#values, VALUE, changed, async (text, playground, name) => setText(text, await playground.value(name)));
    updateEach(this.#conditionals, SHOW, changed, async (text, playground, condition) => {
      if (!(await playground.holds(condition))) return;
      this.#conditionals.delete(text);
      reveal(text);
    });
  }
}

/**
 * Updates the texts of the changed playgrounds. A text leaves the set if it was removed from the page, or if it has a mistake,
 * so that each mistake is reported once.
 *
 * @param {Set<HTMLElement>} texts
 * @param {string} attribute the one that makes them live
 * @param {Playground[]} changed
 * @param {(text: HTMLElement, playground: Playground, argument: string) => Promise<void>} update
 */
function updateEach(texts, attribute, changed, update) {
  for (const text of texts) {
    if (!text.isConnected || !text.hasAttribute(attribute)) {
      texts.delete(text);
      continue;
    }
    /** @param {Error} error */
    const fail = (error) => {
      texts.delete(text);
      reportMistake(text, error);
    };
    try {
      const playground = playgroundOf(text);
      if (!changed.includes(playground)) continue;
      const argument = argumentOf(text, attribute);
      update(text, playground, argument)
        .catch(rethrowWith(attribute, argument))
        // If the playground was removed or has stopped, the author has nothing to fix.
        .catch((error) => playground.state && fail(error));
    } catch (error) {
      fail(/** @type {Error} */ (error));
    }
  }
}

/** Writes into the existing text nodes, because a framework may own them. @param {Element} element @param {string} value */
function setText(element, value) {
  if (element.textContent === value) return;
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const first = walker.nextNode();
  if (!first) return element.append(value);
  first.nodeValue = value;
  while (walker.nextNode()) walker.currentNode.nodeValue = "";
}

/** @type {WeakMap<Element, [value: string, priority: string]>} The inline `display` that each text had before it was hidden. */
const originalDisplays = new WeakMap();

/** @param {HTMLElement} text */
function hide(text) {
  if (originalDisplays.has(text)) return;
  const { style } = text;
  originalDisplays.set(text, [style.getPropertyValue("display"), style.getPropertyPriority("display")]);
  style.setProperty("display", "none", "important");
}

/** @param {HTMLElement} text one that `hide` has hidden */
function reveal(text) {
  text.style.setProperty("display", .../** @type {[string, string]} */ (originalDisplays.get(text)));
  if (!text.getAttribute("style")) text.removeAttribute("style");
  announce(text, [text.textContent]);
}
