// What a screen reader says: the announcements, and what gets the focus.

/** Runs in the page before it loads. The announcers are in closed shadow roots, so it listens to those. */
export function installEars() {
  const heard = [];
  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function (options) {
    const root = attachShadow.call(this, options);
    const note = (records) => heard.push(...records.flatMap(({ addedNodes }) => [...addedNodes].filter((node) => node.localName === "p")));
    if (options.mode === "closed") new MutationObserver(note).observe(root, { subtree: true, childList: true });
    return root;
  };
  /** The announcements since the last call. */
  window.hear = async () => {
    // The announcer gathers changes with a real timer of 80 ms, and this one ends after it.
    await new Promise((resolve) => setTimeout(resolve, 90));
    return heard.splice(0).map(({ textContent }) => textContent);
  };
}

/** The announcements since the last call, in a page with `installEars`. */
export const hear = (page) => page.evaluate(() => window.hear());

/** The text of an element, with the words that only a screen reader gets. */
export const spokenText = (locator) =>
  locator.evaluate((element) => {
    const read = (node) =>
      node.ariaHidden ? "" : (node.dataset?.spoken ?? (node.children ? [...node.childNodes].map(read).join("") : node.textContent));
    return read(element).replace(/\s+/g, " ").trim();
  });

/** The `spokenText` of the element with the focus. */
export const focusedText = async (page) =>
  spokenText(await page.evaluateHandle(() => document.querySelector("raft-playground").shadowRoot.activeElement));

/** The role and the name of the element with the focus, as the browser tells them to a screen reader. */
export async function focused(page) {
  const devtools = await page.context().newCDPSession(page);
  const deepest = "let on = document.activeElement; while (on?.shadowRoot?.activeElement) on = on.shadowRoot.activeElement; on";
  const { result } = await devtools.send("Runtime.evaluate", { expression: `(() => { ${deepest.replace(/on$/, "return on")} })()` });
  const { nodes } = await devtools.send("Accessibility.getPartialAXTree", { objectId: result.objectId, fetchRelatives: false });
  await devtools.detach();
  return { role: nodes[0].role?.value, name: nodes[0].name?.value ?? "" };
}
