// Whether an element is visible: not scrolled away, not in a hidden part of the page, and not on a hidden slide.

/** The distance from the viewport at which an element counts as near. */
const NEAR = "400px";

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
  const observer = new IntersectionObserver((entries) => {
    isInWindow = entries[entries.length - 1].isIntersecting;
    check();
  });
  observer.observe(element);
  signal.addEventListener("abort", () => observer.disconnect());
  // There is no event when an ancestor becomes invisible, as on a slide that has passed. But the visibility is
  // inherited, and a transition on it, however short, causes an event.
  sentinel.style.transition = "visibility 1ms";
  // Yew keeps a reference to its root element for ever, so this listener must go.
  sentinel.addEventListener("transitionend", ({ target }) => target === sentinel && check(), { signal });
}

/**
 * Whether the element is displayed, wherever it is. Old browsers cannot tell, so it counts as visible there. An
 * element that is fading in counts as visible. Chrome before 121 knows the option only by its older name.
 *
 * @param {Element} element
 */
const isDrawn = (element) => element.checkVisibility?.({ visibilityProperty: true, checkVisibilityCSS: true }) ?? true;
