// What a button that copies a text does, outside the playground's own views.

/** How long the button confirms that it has copied. */
const CONFIRMS_MS = 2_000;
/** A screen reader ignores a live region that already has its text when it appears. */
const REGION_SETTLES_MS = 100;

/**
 * Copies a text, and confirms that on the button and to a screen reader. If the clipboard is blocked, a prompt shows the text.
 *
 * @param {string} text
 * @param {HTMLElement} button
 */
export async function copy(text, button, confirmation = "Copied", instruction = "Copy this:") {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    return void prompt(instruction, text);
  }
  const label = button.textContent ?? "";
  if (label === confirmation) return;
  button.textContent = confirmation;
  // The region is beside the button, because a screen reader ignores everything outside an open dialog.
  const hidden = document.createElement("span");
  hidden.style.cssText = "position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%)";
  const region = Object.assign(document.createElement("div"), { ariaLive: "polite" });
  hidden.attachShadow({ mode: "closed" }).append(region);
  button.after(hidden);
  setTimeout(() => region.append(Object.assign(document.createElement("p"), { textContent: confirmation })), REGION_SETTLES_MS);
  setTimeout(() => {
    button.textContent = label;
    hidden.remove();
  }, CONFIRMS_MS);
}
