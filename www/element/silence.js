// Keeps an embedded playground from interrupting a screen reader, until the visitor uses it.

const LIVE = "[aria-live], [role='status'], [role='alert'], [role='log']";
/** A screen reader can click without a pointer and without the focus. */
const USES = ["focusin", "pointerdown", "click", "keydown"];

/**
 * Turns all live regions off, also later ones, until the first use or until `signal` aborts.
 *
 * @param {ShadowRoot} root
 * @param {AbortSignal} signal
 * @returns {() => void} ends the silence
 */
export function silenceUntilUsed(root, signal) {
  /** @type {WeakMap<Node, string | null>} The value of `aria-live` that each region's view has given it. */
  const wanted = new WeakMap();
  const observer = new MutationObserver(turnOff);

  /** @param {MutationRecord[]} changes */
  function turnOff(changes) {
    for (const { type, target } of changes) if (type === "attributes") wanted.delete(target);
    for (const region of root.querySelectorAll(LIVE)) {
      if (wanted.has(region)) continue;
      wanted.set(region, region.getAttribute("aria-live"));
      region.setAttribute("aria-live", "off");
    }
    // These changes are our own.
    observer.takeRecords();
  }

  function restore() {
    turnOff(observer.takeRecords());
    observer.disconnect();
    for (const region of root.querySelectorAll(LIVE)) {
      const value = wanted.get(region);
      if (value) region.setAttribute("aria-live", value);
      else region.removeAttribute("aria-live");
    }
  }

  const silence = new AbortController();
  const end = () => silence.abort();
  observer.observe(root, { subtree: true, childList: true, attributeFilter: ["aria-live"] });
  silence.signal.addEventListener("abort", restore);
  signal.addEventListener("abort", end);
  for (const type of USES) root.addEventListener(type, end, { capture: true, signal: silence.signal });
  return end;
}
