// Keeps the playground working after a browser has translated the page. Translators replace each text with a `font` element, and the
// program would then update texts that nothing shows.

/**
 * @typedef {object} Translation
 * @property {Text} text the program's node, which stays on the page, empty
 * @property {string} original its content
 * @property {Element} font the translator's element
 * @property {MutationObserver} observer notices when the program changes the text
 */

/**
 * Puts each replaced text back beside its translation, and removes the translation when the program changes the text.
 *
 * @param {HTMLElement} container
 * @param {AbortSignal} signal
 */
export function outliveTranslation(container, signal) {
  /** @type {WeakMap<Node, Translation>} By the text, and by the element. */
  const translations = new WeakMap();

  /** @param {Text} text @param {Element} font */
  function add(text, font) {
    /** @type {Translation} */
    const translation = { text, font, original: text.data, observer: new MutationObserver(() => remove(translation)) };
    translations.set(text, translation).set(font, translation);
    text.data = "";
    font.before(text);
    translation.observer.observe(text, { characterData: true });
  }

  /** @param {Translation} translation */
  function remove({ text, font, observer }) {
    observer.disconnect();
    translations.delete(text);
    translations.delete(font);
    font.remove();
  }

  /** @param {Node | null} node @returns {node is Element} */
  const isNewFont = (node) => node instanceof Element && node.localName === "font" && node.isConnected && !translations.has(node);

  const observer = new MutationObserver((changes) => {
    for (const { addedNodes, removedNodes, previousSibling, nextSibling } of changes) {
      for (const removed of removedNodes) {
        if (removed.isConnected) continue;
        const translation = translations.get(removed);
        if (translation) {
          remove(translation);
          // The translator restores the original text.
          if (removed === translation.font) translation.text.data = translation.original;
        } else if (removed instanceof Text) {
          const font = [...addedNodes, previousSibling, nextSibling].find(isNewFont);
          if (font) add(removed, font);
        }
      }
    }
  });
  observer.observe(container, { childList: true, subtree: true });
  signal.addEventListener("abort", () => observer.disconnect());
}
