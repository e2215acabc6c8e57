// What visitors do before the playground is ready is kept, and done again afterwards.

/** The events that are done again: those of www/site/poster.js, which has no forms, and "submit". */
const KEPT = ["click", "input", "change", "keydown", "submit"];
/** All events that the program waits for. */
export const HELD = [
  ...KEPT,
  "pointerdown",
  "pointermove",
  "pointerup",
  "pointerleave",
  "pointercancel",
  "mousedown",
  "mouseover",
  "mouseout",
  "keyup",
  "focus",
  "blur",
  "focusin",
  "focusout",
  "scroll",
  "paste",
  "dragover",
  "dragleave",
  "drop",
  "transitionend",
];

/** Keeps the events in `root` from the program in `place`, until `repeat` does them again. */
export function holdEvents(root, place) {
  const over = new AbortController();
  const kept = [];
  const keep = (event) => {
    const [target] = event.composedPath();
    kept.push({ event, target: place.contains(target) && target, value: target.value });
  };
  const hold = (event) => {
    if (!place.contains(event.target)) return;
    event.stopImmediatePropagation();
    // The browser would leave the page.
    if (event.type === "submit" || (event.type === "click" && event.target.closest("a[data-control]"))) event.preventDefault();
    if (KEPT.includes(event.type)) keep(event);
  };
  for (const type of HELD) root.addEventListener(type, hold, { capture: true, signal: over.signal });

  /**
   * Adds what happened to the first picture, for the elements that have replaced those of the picture. Both are built
   * alike at first, so this must happen before anything else changes.
   */
  const keepEarlier = ({ picture, events }, focused) => {
    const twin = (element) => {
      if (element === picture) return place;
      const parent = element?.parentNode;
      return parent && twin(parent)?.children[[...parent.children].indexOf(element)];
    };
    kept.unshift(...events.map(({ event, target, value }) => ({ event, target: twin(target), value })));
    if (focused) (twin(focused) ?? place.querySelector(".app")).focus({ preventScroll: true });
  };
  const repeat = async () => {
    over.abort();
    for (const { event, target, value } of kept) {
      if (target && value !== undefined) target.value = value;
      (target?.isConnected ? target : place.querySelector(".app")).dispatchEvent(new event.constructor(event.type, event));
      // What one event changes is visible before the next one.
      await new Promise((resolve) => setTimeout(resolve));
    }
  };
  return { keep, keepEarlier, repeat, forget: () => over.abort() };
}
