// What a visitor does before the playground is ready is held back, and replayed afterwards.
/** @import { Early } from "../site/types.js" */
import { nextTask } from "../site/next-task.js";

/** The events that are replayed: those of www/site/poster.js, which has no forms, and "submit". */
const REPLAYED = ["click", "input", "change", "keydown", "submit"];
/** All events that the program listens to. */
export const HELD = [
  ...REPLAYED,
  "contextmenu",
  "pointerdown",
  "pointermove",
  "pointerup",
  "pointerenter",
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
  "toggle",
  "paste",
  "dragover",
  "dragleave",
  "drop",
  "transitionend",
];

/** @typedef {HTMLElement & { value?: string }} Target */

/**
 * Keeps the events in `root` from the program in `container`, until they are replayed or `signal` aborts.
 *
 * @param {ShadowRoot} root
 * @param {HTMLElement} container
 * @param {AbortSignal} signal
 */
export function holdEvents(root, container, signal) {
  const holding = new AbortController();
  signal.addEventListener("abort", () => holding.abort());
  /** @type {{ event: Event, target: Target | undefined, value: string | undefined }[]} */
  const queue = [];
  const app = () => /** @type {HTMLElement} */ (container.querySelector(".app"));

  /** @param {Event} event */
  function add(event) {
    const [target] = /** @type {Target[]} */ (event.composedPath());
    queue.push({ event, target: container.contains(target) ? target : undefined, value: target.value });
  }

  /** @param {Event} event */
  function hold(event) {
    const target = /** @type {Element} */ (event.target);
    if (!container.contains(target)) return;
    event.stopImmediatePropagation();
    // The browser would leave the page.
    if (event.type === "submit" || (event.type === "click" && target.closest("a[data-control]"))) event.preventDefault();
    if (REPLAYED.includes(event.type)) add(event);
  }
  for (const type of HELD) root.addEventListener(type, hold, { capture: true, signal: holding.signal });

  /**
   * Adds what happened to the prerendered picture, for the elements that have replaced those of the picture. Both trees have the same
   * shape at first, so this must happen before anything else changes.
   *
   * @param {Early} early
   * @param {Element | null} focused
   */
  function addFromPicture({ picture, events }, focused) {
    /** @type {(element: Element) => Target | undefined} */
    const counterpartOf = (element) => {
      if (element === picture) return container;
      const parent = element.parentElement ?? undefined;
      return /** @type {Target | undefined} */ (parent && counterpartOf(parent)?.children[[...parent.children].indexOf(element)]);
    };
    queue.unshift(...events.map(({ event, target, value }) => ({ event, target: counterpartOf(target), value })));
    if (focused) (counterpartOf(focused) ?? app()).focus({ preventScroll: true });
  }

  async function replay() {
    holding.abort();
    for (const { event, target, value } of queue) {
      if (signal.aborted) return;
      if (target && value !== undefined) target.value = value;
      const SameEvent = /** @type {typeof Event} */ (event.constructor);
      (target?.isConnected ? target : app()).dispatchEvent(new SameEvent(event.type, event));
      // What one event changes is visible before the next one.
      await nextTask();
    }
  }

  return { add, addFromPicture, replay };
}
