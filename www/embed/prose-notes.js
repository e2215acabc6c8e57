// The messages of prose.js: notes beside the text for the reader, details in the console for the author, and announcements for
// screen readers.

/** @type {WeakMap<Element, Element>} The note beside each element. */
const notes = new WeakMap();
/** @type {WeakMap<Document, Element>} The live region of each document. */
const liveRegions = new WeakMap();
const VISUALLY_HIDDEN = { position: "absolute", width: "1px", height: "1px", overflow: "hidden", "clip-path": "inset(50%)" };

/** A handler for `catch` that adds an attribute and its value to the error. @type {(attribute: string, value: string) => (error: Error) => never} */
export const rethrowWith =
  (attribute, value) =>
  ({ message }) => {
    throw new Error(`${attribute}, “${value}”: ${message}`);
  };

/** Reports a mistake of the author, about which the reader needs no details. @param {Element} element @param {Error} error */
export const reportMistake = (element, error) => report(element, error.message, "This does not work because of a mistake in the page.");

/**
 * @param {Element} element
 * @param {string} details for the console
 * @param {string} text for the note beside the element
 */
export function report(element, details, text) {
  console.warn(`raft-playground: ${details}`, element);
  removeNote(element);
  const note = Object.assign(document.createElement("span"), { lang: "en", dir: "ltr", role: "status" });
  note.className = "raft-note";
  note.style.cssText =
    "margin-inline:.4em;padding:.1em .5em;border:1px solid;border-radius:6px;font:.87em/1.5 system-ui,sans-serif;" +
    "color:#b3261e;background:#fff";
  note.textContent = text;
  element.after(note);
  notes.set(element, note);
}

/** @param {Element} element */
export function removeNote(element) {
  notes.get(element)?.remove();
  notes.delete(element);
}

/**
 * Announces a result to screen readers, because the playground may be out of sight.
 *
 * @param {Element} element the text that has caused it
 * @param {string[]} sentences
 */
export function announce({ ownerDocument }, sentences) {
  const region = liveRegions.get(ownerDocument) ?? addLiveRegion(ownerDocument);
  // The previous announcement stays, so that the new one doesn't interrupt it.
  const previous = region.lastElementChild;
  const next = Object.assign(ownerDocument.createElement("p"), { textContent: sentences.join(" ") });
  region.replaceChildren(...(previous ? [previous, next] : [next]));
}

/** @param {Document} owner */
function addLiveRegion(owner) {
  const region = Object.assign(owner.createElement("div"), { lang: "en", dir: "ltr", role: "status" });
  for (const [name, value] of Object.entries(VISUALLY_HIDDEN)) region.style.setProperty(name, value);
  owner.body.append(region);
  liveRegions.set(owner, region);
  return region;
}
