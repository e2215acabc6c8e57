// Painting takes a fifth of a test's time, and few tests look at pixels. So a page is transparent, which keeps its layout and its
// clicks, except while something looks at it. painting.test.mjs shows that each way of looking sees the page.

/** Runs in the page before its own scripts, so it refers to nothing outside itself. */
export function stopPainting() {
  // An iframe is hidden together with its page.
  if (window !== window.top) return;
  const sheet = new CSSStyleSheet({ media: "screen" });
  // Chromium draws nothing that is this faint. With 0, it would report no first paint, and a playground would pause as if hidden.
  sheet.replaceSync(":root { opacity: 0.0001 }");
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  window.testHidingSheet = sheet;
}

/** The result of `look`, during which the page is painted. */
export async function whilePainted(page, look) {
  const lift = (isLifted) => page.evaluate((disabled) => void Object.assign(window.testHidingSheet ?? {}, { disabled }), isLifted);
  await lift(true);
  const result = await look();
  await lift(false);
  return result;
}
