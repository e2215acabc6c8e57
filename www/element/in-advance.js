// Downloads that nothing waits for yet.

/** They begin after this time, so that they don't compete with the visitor's first tap. */
const DELAY_MS = 1_000;
/** A browser need not report that it is idle while nothing changes on the page, so the wait for that is limited. */
const MAX_WAIT_MS = 1_000;

/**
 * Starts a download when the page is idle, unless the browser asks to save data.
 *
 * @param {AbortSignal} signal cancels it
 * @param {() => unknown} download
 */
export function inAdvance(signal, download) {
  if (/** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData) return;
  const begin = () => signal.aborted || download();
  // Safari has no requestIdleCallback.
  const whenIdle = () => ("requestIdleCallback" in globalThis ? requestIdleCallback(begin, { timeout: MAX_WAIT_MS }) : begin());
  const timer = setTimeout(whenIdle, DELAY_MS);
  signal.addEventListener("abort", () => clearTimeout(timer));
}
