// Keeps a playground from interrupting a screen reader, until the visitor uses it.

/** Errors and the progress of a download have regions of their own, because they also appear where no playground runs. */
const LIVE = "[role='status'], [role='alert']";
/** A screen reader can click without a pointer and without the focus. */
const USES = ["focusin", "pointerdown", "click", "keydown"];

/**
 * Starts the announcer at the first use. In an embedded playground, errors are also silent until then.
 *
 * @param {import("./types.js").RunContext} context
 * @param {boolean} isEmbedded
 * @param {AbortSignal} signal
 * @returns {() => void} ends the silence
 */
export function silenceUntilUsed({ root, announcer }, isEmbedded, signal) {
  const regions = () => [...root.querySelectorAll(LIVE)];
  const observer = new MutationObserver(() => {
    for (const region of regions()) region.setAttribute("aria-live", "off");
  });
  if (isEmbedded) observer.observe(root, { subtree: true, childList: true });

  const silence = new AbortController();
  const end = () => silence.abort();
  silence.signal.addEventListener("abort", () => {
    observer.disconnect();
    for (const region of regions()) region.removeAttribute("aria-live");
    if (!signal.aborted) announcer.start(signal);
  });
  signal.addEventListener("abort", end);
  for (const type of USES) (isEmbedded ? root : document).addEventListener(type, end, { capture: true, signal: silence.signal });
  return end;
}
