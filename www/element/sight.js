// Whether an element is visible: not scrolled away, not in a hidden part of the page, and not on a hidden slide.

/** The distance from the viewport at which an element counts as near. */
const NEAR = "400px";

/** Calls `arrived` once when the element is near the viewport. Returns a function that cancels this. */
export function whenNear(element, arrived) {
  // Without support in the browser, the element is loaded at once.
  if (!globalThis.IntersectionObserver) return void arrived();
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      arrived();
    },
    { rootMargin: NEAR },
  );
  observer.observe(element);
  return () => observer.disconnect();
}

/**
 * Reports whether the element is visible, now and after every change. Returns a function that stops this.
 *
 * `sentinel` is an element inside that may get a transition.
 */
export function watchSight(element, sentinel, told) {
  if (!globalThis.IntersectionObserver) return () => {};
  let isInWindow = true;
  let wasSeen = null;
  const look = () => {
    const isSeen = isInWindow && isDrawn(element);
    if (isSeen === wasSeen) return;
    wasSeen = isSeen;
    told(isSeen);
  };
  const observer = new IntersectionObserver((entries) => {
    isInWindow = entries.at(-1).isIntersecting;
    look();
  });
  observer.observe(element);
  // There is no event when an ancestor becomes invisible, as on a slide that has passed. But the visibility is
  // inherited, and a transition on it, however short, causes an event.
  sentinel.style.transition = "visibility 1ms";
  const onTransition = ({ target }) => target === sentinel && look();
  sentinel.addEventListener("transitionend", onTransition);
  return () => {
    observer.disconnect();
    // Yew keeps a reference to its root element, and nothing else must be kept with it.
    sentinel.removeEventListener("transitionend", onTransition);
  };
}

/**
 * Whether the element is displayed, wherever it is. Old browsers cannot tell, so it counts as visible there. An
 * element that is fading in counts as visible. Chrome before 121 knows the option only by its older name.
 */
const isDrawn = (element) => element.checkVisibility?.({ visibilityProperty: true, checkVisibilityCSS: true }) ?? true;
