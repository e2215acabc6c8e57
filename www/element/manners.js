// How the playground behaves on a host page: it only keeps keys, scrolling and content that it uses.

/** Elements that handle keys themselves. */
const HAS_KEYS = "a[href], button, input, select, summary, textarea, [tabindex='0']";
/** The height of a line, for wheels that scroll by lines. */
const LINE_PX = 40;

/**
 * Keeps a key from the host page if it was used inside, or belongs to the focused element. Tab and Escape always
 * reach the host page.
 */
export function keepKey(event) {
  const [target] = event.composedPath();
  if (["Tab", "Escape"].includes(event.key)) return;
  const isChord = event.ctrlKey || event.metaKey || event.altKey;
  if (event.defaultPrevented || (!isChord && target.matches(HAS_KEYS))) event.stopPropagation();
}

/** Lets the wheel scroll the host page instead of a list inside, until the visitor has clicked into the playground. */
export function handOnWheel(event, host) {
  const { deltaX, deltaY, deltaMode } = event;
  if (host.matches(":focus-within") || event.ctrlKey || event.defaultPrevented) return;
  const path = event.composedPath();
  const inside = path.slice(0, path.indexOf(host)).filter((node) => node instanceof Element);
  if (!inside.some((node) => takes(node, deltaX, deltaY))) return;
  event.preventDefault();
  const around = path.slice(path.indexOf(host) + 1).filter((node) => node instanceof Element);
  const page = around.find((node) => takes(node, deltaX, deltaY)) ?? document.scrollingElement;
  const unit = [1, LINE_PX, page.clientHeight][deltaMode];
  page.scrollBy({ left: deltaX * unit, top: deltaY * unit, behavior: "instant" });
}

/** Whether the wheel would scroll this element. */
function takes(node, deltaX, deltaY) {
  const { overflowX, overflowY } = getComputedStyle(node);
  const scrolls = (overflow) => overflow === "auto" || overflow === "scroll";
  const isRoom = (delta, at, most) => (delta < 0 ? 0 < at : 0 < delta && at + 1 < most);
  return (
    (scrolls(overflowY) && isRoom(deltaY, node.scrollTop, node.scrollHeight - node.clientHeight)) ||
    (scrolls(overflowX) && isRoom(deltaX, node.scrollLeft, node.scrollWidth - node.clientWidth))
  );
}

/**
 * Whether a click is the second one of a double click in a lesson or on the start page. Many beginners double-click, and
 * by then another button can be there.
 */
export const isSecondClick = ({ detail, target }) =>
  0 < detail && detail % 2 === 0 && Boolean(target.closest(".frame:not(.with-tools) :is(.guide, .server)"));

/** Content that belongs to the page, not to the fallback inside the tag. */
const AROUND = "raft-playground, [data-raft], [data-raft-go], [data-raft-show], [data-raft-value], h1, h2, h3";

/**
 * Moves swallowed content back to the page. HTML has no self-closing tags, so whatever follows `<raft-playground />`
 * ends up inside it.
 */
export function giveBack(element) {
  if (element.nextSibling || !element.querySelector(AROUND)) return;
  console.warn(
    `<${element.localName} /> is not closed, so HTML treats everything after it as its content. ` +
      `Write <${element.localName}></${element.localName}>.`,
    element,
  );
  element.after(...[...element.childNodes].filter((node) => !node.matches?.('script[type="text/raft"]')));
}

/**
 * Keeps the page working after a machine translation. Translators replace texts with elements, and the program would
 * then update invisible texts. So each text stays on the page, empty, until the program changes it, which
 * removes the outdated translation. Returns a function that stops this.
 */
export function outliveTranslation(place) {
  const translations = new WeakMap();
  const keep = (text, font) => {
    const written = new MutationObserver(() => end(translation));
    const translation = { text, font, words: text.data, written };
    translations.set(text, translation).set(font, translation);
    text.data = "";
    font.before(text);
    written.observe(text, { characterData: true });
  };
  const end = ({ text, font, written }) => {
    written.disconnect();
    translations.delete(text);
    translations.delete(font);
    font.remove();
  };
  const isNew = (node) => node?.localName === "font" && node.isConnected && !translations.has(node);
  const observer = new MutationObserver((changes) => {
    for (const { addedNodes, removedNodes, previousSibling, nextSibling } of changes) {
      for (const gone of removedNodes) {
        if (gone.isConnected) continue;
        const translation = translations.get(gone);
        if (translation) {
          end(translation);
          // The translator restores the original text.
          if (gone === translation.font) translation.text.data = translation.words;
        } else if (gone.nodeType === Node.TEXT_NODE) {
          const font = [...addedNodes, previousSibling, nextSibling].find(isNew);
          if (font) keep(gone, font);
        }
      }
    }
  });
  observer.observe(place, { childList: true, subtree: true });
  return () => observer.disconnect();
}
