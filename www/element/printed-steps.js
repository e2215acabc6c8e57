// While the browser prints, a figure or a lesson shows all its steps. www/styles/tools/figure-sheet.css needs two facts about them that a style
// sheet can't find out in every browser.
import { inAdvance } from "./in-advance.js";
import { isPrinting, PRINT_EVENTS } from "./printing.js";

/** The element has this attribute while it must grow for the steps. Only Chromium lets a selector of `:host` look inside. */
const GROWS = "data-grows-in-print";

/**
 * Print doesn't wait for a download, so an embedded lesson gets the code for its steps in advance. The site prints a lesson's text instead.
 *
 * @param {import("./types.js").Program} program @param {import("./settings.js").Settings} settings @param {AbortSignal} signal
 */
export function prepareLessonForPrint(program, settings, signal) {
  const hasSteps = settings.get("scenario") || (settings.scenarioText?.match(/^\s*(say|ask)\s/gm) ?? []).length > 1;
  const isOnSite = settings.site && window === parent;
  // If the download fails, the lesson is printed as one picture.
  if (hasSteps && !isOnSite && !settings.get("for")) inAdvance(signal, () => program.prepare_print().catch(() => {}));
}

/**
 * Calls `draw` before and after printing, and fits the steps that it draws into the container.
 *
 * @param {HTMLElement} host @param {HTMLElement} container @param {() => void} draw @param {AbortSignal} signal
 */
export function followPrinting(host, container, draw, signal) {
  const fit = () => {
    host.toggleAttribute(GROWS, container.querySelector(".printed-steps .for-page") !== null);
    const inFrame = container.querySelector(".printed-steps:has(.for-frame)");
    if (inFrame instanceof HTMLElement) measure(inFrame);
  };
  // A playground that is still loading draws its steps later.
  const observer = new MutationObserver(fit);
  const follow = () => {
    draw();
    // If a script has asked for the print, Firefox takes its copy of the page before any observer runs.
    fit();
    if (isPrinting()) observer.observe(container, { childList: true, subtree: true });
    else observer.disconnect();
  };
  for (const type of PRINT_EVENTS) addEventListener(type, follow, { signal });
  if (isPrinting()) follow();
  signal.addEventListener("abort", () => {
    observer.disconnect();
    host.removeAttribute(GROWS);
  });
}

/** Tells the style sheet how large the steps are before they shrink. @param {HTMLElement} steps */
function measure(steps) {
  // The styles for the screen still apply, and hide the steps.
  steps.style.display = "block";
  steps.style.cssText = `--steps-width: ${steps.offsetWidth}px; --steps-height: ${steps.offsetHeight}px`;
}
