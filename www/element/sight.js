// Whether an element is visible: not scrolled away, not in a hidden part of the page, and not on a hidden slide.

/** The distance from the viewport at which an element counts as near. */
const NEAR = "400px";
/**
 * After these events, an ancestor may have another opacity although no attribute has changed. The last two catch what a script has
 * animated, once the visitor turns to the page.
 */
const RESTYLING = ["transitionend", "animationend", "change", "pointerover", "focusin"];

/**
 * Calls `onNear` once when the element is near the viewport, unless `signal` aborts before.
 *
 * @param {Element} element
 * @param {() => void} onNear
 * @param {AbortSignal} signal
 */
export function whenNear(element, onNear, signal) {
  // Without support in the browser, the element is loaded at once.
  if (!globalThis.IntersectionObserver) return onNear();
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      onNear();
    },
    { rootMargin: NEAR },
  );
  observer.observe(element);
  signal.addEventListener("abort", () => observer.disconnect());
}

/**
 * Reports whether the element is visible, now and after every change, until `signal` aborts.
 *
 * @param {Element} element
 * @param {HTMLElement} sentinel an element inside that may get a transition
 * @param {(isVisible: boolean) => void} onChange
 * @param {AbortSignal} signal
 */
export function watchSight(element, sentinel, onChange, signal) {
  if (!globalThis.IntersectionObserver) return;
  let isInWindow = true;
  /** @type {boolean | undefined} */
  let wasVisible;
  const check = () => {
    const isVisible = isInWindow && isDrawn(element);
    if (isVisible === wasVisible || signal.aborted) return;
    wasVisible = isVisible;
    onChange(isVisible);
  };
  // The element's own `change` events change no style, and checking would force a layout after each of them.
  const checkAfter = (/** @type {Event} */ event) => (event.type === "change" && event.target === element) || check();
  // No event reports a change of opacity, and polling would keep a hidden playground busy. So this watches what can cause one. It
  // starts over whenever the element may have been moved.
  const follow = () => {
    if (signal.aborted) return;
    watchAncestors();
    check();
  };
  const changes = new MutationObserver(follow);
  const watchAncestors = () => {
    changes.disconnect();
    if (!isInWindow) return;
    for (const node of pathOf(element)) {
      changes.observe(node, { attributes: true, childList: true });
      const isRoot = !node.parentNode;
      if (isRoot) for (const type of RESTYLING) node.addEventListener(type, checkAfter, { capture: true, signal });
    }
  };
  addEventListener("hashchange", check, { signal });
  const observer = new IntersectionObserver((entries) => {
    isInWindow = entries[entries.length - 1].isIntersecting;
    follow();
  });
  observer.observe(element);
  signal.addEventListener("abort", () => {
    observer.disconnect();
    changes.disconnect();
  });
  // There is no event when an ancestor becomes invisible, as on a slide that has passed. But the visibility is
  // inherited, and a transition on it, however short, causes an event.
  sentinel.style.transition = "visibility 1ms";
  sentinel.addEventListener("transitionend", ({ target }) => target === sentinel && check(), { signal });
}

/** A node and all that it is drawn in, across shadow roots. @param {Node & Partial<Slottable>} node @returns {Node[]} */
function pathOf(node) {
  const parent = node instanceof ShadowRoot ? node.host : (node.assignedSlot ?? node.parentNode);
  return parent ? [node, ...pathOf(parent)] : [node];
}

/**
 * Whether the element is displayed and not fully transparent, wherever it is. Old browsers cannot tell, so it counts as visible there.
 * Chrome before 121 knows the options only by their older names, which all browsers accept.
 *
 * @param {Element} element
 */
const isDrawn = (element) => element.checkVisibility?.({ checkVisibilityCSS: true, checkOpacity: true }) ?? true;
