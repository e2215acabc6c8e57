// The browser's Back and Forward buttons on the playground's own page. Each view gets an entry in the history, and each
// entry keeps the session as the visitor left it, so that going back loses nothing.

/**
 * Follows the views of the playground in `place`, until the returned function is called.
 *
 * @param {Element} place
 * @param {object} how
 * @param {() => string | undefined} how.now the current session
 * @param {() => string | undefined} how.before the session before the visitor's latest action
 * @param {(session: string) => Promise<unknown>} how.reopen
 */
export function followViews(place, { now, before, reopen }) {
  /** Entries that were left with Back or Forward, when it was too late to change them. */
  const left = new Map();
  let here = history.state?.entry ?? 0;
  /** Whether the address has changed the view, which has its entry then. */
  let isLed = false;
  const observer = new MutationObserver(() => {
    const [earlier, session] = [before(), now()];
    if (isLed || !earlier || !session) return;
    left.delete(here);
    history.replaceState({ entry: here, session: earlier }, "");
    here = Date.now() + Math.random();
    history.pushState({ entry: here, session }, "");
  });
  observer.observe(place, { subtree: true, attributeFilter: ["data-scene"] });

  const listeners = new AbortController();
  const how = { signal: listeners.signal, capture: true };
  addEventListener("popstate", ({ state }) => {
    isLed = true;
    left.set(here, now());
    // A link in the address has no entry of ours, and is opened by the element.
    here = state?.entry ?? Date.now();
    if (state?.session) reopen(left.get(here) ?? state.session).catch(() => {});
  }, how);
  for (const act of ["click", "keydown", "drop"]) addEventListener(act, () => (isLed = false), how);
  return () => {
    observer.disconnect();
    listeners.abort();
  };
}
