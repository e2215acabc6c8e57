// Painting takes a fifth of a test's time, and few tests look at pixels. So a page is transparent, which keeps its layout and its
// clicks, except while something looks at it. painting.test.mjs shows that each way of looking sees the page.

/** Runs in the page before its own scripts, so it refers to nothing outside itself. */
export function stopPainting() {
  // An iframe is hidden together with its page.
  if (window !== window.top) return;
  const sheet = new CSSStyleSheet({ media: "screen" });
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  window.testHidingSheet = sheet;
  // The element waits for the first paint.
  new PerformanceObserver(() => sheet.replaceSync(":root { opacity: 0 }")).observe({ type: "paint" });

  const { checkVisibility } = Element.prototype;
  Element.prototype.checkVisibility = function (options) {
    // For good, because a test asks this of many elements.
    if (options?.opacityProperty || options?.checkOpacity) sheet.disabled = true;
    return checkVisibility.call(this, options);
  };
}

/** The result of `look`, during which the page is painted. */
export async function whilePainted(page, look) {
  const lift = (isLifted) => page.evaluate((disabled) => void Object.assign(window.testHidingSheet ?? {}, { disabled }), isLifted);
  await lift(true);
  const result = await look();
  await lift(false);
  return result;
}
