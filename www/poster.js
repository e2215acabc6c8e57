// Shows the first picture, which is part of the page (www/first-picture.html), as soon as its element exists. In old
// browsers it shows a message instead.
{
  // In a frame the author sets the size. In a window the page may scroll (www/page.css).
  document.documentElement.classList.add(window === parent ? "window" : "framed");

  const isNewEnough = CSS.supports("selector(&:has(a))");
  const TOO_OLD = "This browser is too old for Raft Playground. Use Chrome 123, Firefox 121, Safari 17.5, or newer.";
  const poster = document.getElementById("poster");

  const show = (element) => {
    const [style, picture, ...rest] = poster.content.cloneNode(true).children;
    // A style element would be blocked by a strict Content Security Policy.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(style.textContent);
    const root = element.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    root.append(...rest);
    // Settings, links and reloads lead to another picture than the prepared one.
    const [{ type } = {}] = performance.getEntriesByType("navigation");
    const isAgain = ["reload", "back_forward"].includes(type);
    if (location.search.length > 1 || /^#r\d/.test(location.hash) || isAgain || window !== parent) return;
    root.prepend(picture);
    root.early = live(root, picture);
  };

  /** What the visitor does is kept for the program (www/early.js). */
  const live = (root, picture) => {
    const early = { picture, events: [], over: new AbortController() };
    const keep = (event) => {
      // The program could not be loaded.
      if (!picture.isConnected) return early.over.abort();
      const [target] = event.composedPath();
      const isLink = event.type === "click" && target.closest("a");
      if (isLink && (event.ctrlKey || event.metaKey || event.shiftKey)) return;
      // Another page would begin the download again.
      if (isLink) event.preventDefault();
      early.events.push({ event, target, value: target.value });
    };
    const how = { capture: true, signal: early.over.signal };
    for (const type of ["click", "input", "change"]) root.addEventListener(type, keep, how);
    // Shortcuts also work while nothing has the focus.
    document.addEventListener("keydown", keep, how);
    return early;
  };

  // This runs before the next frame, so the element is never visible without its picture.
  new MutationObserver((_, observer) => {
    const element = document.querySelector("raft-playground");
    if (!element) return;
    observer.disconnect();
    // The pages of other places have no picture.
    if (isNewEnough) return poster && show(element);
    const notice = document.createElement("p");
    notice.textContent = TOO_OLD;
    notice.style.cssText = "margin: 2rem; font: 1.2rem system-ui, sans-serif";
    element.replaceWith(notice);
  }).observe(document, { childList: true, subtree: true });
}
