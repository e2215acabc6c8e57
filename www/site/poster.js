// Shows the first picture, which is part of the page (src/prerender/picture.rs), as soon as its element exists. In old
// browsers it shows a message instead. The build defines SETTINGS, the names in an address that are ours.
/* global SETTINGS */
{
  // In a frame the author sets the size. In a window the page may scroll (www/styles/page.css).
  document.documentElement.classList.add(window === parent ? "window" : "framed");

  const SLOW_MS = 200;
  const isSlow = performance.now() > SLOW_MS;
  const isNewEnough = CSS.supports("selector(:popover-open)");

  const isAgain = () => ["reload", "back_forward"].includes(performance.getEntriesByType("navigation")[0]?.type);

  const show = (element, { content }) => {
    const root = element.attachShadow({ mode: "open" });
    // A style element would be blocked by a strict Content Security Policy.
    root.adoptedStyleSheets = [...content.querySelectorAll("style")].map((style) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(style.textContent);
      return sheet;
    });
    const [picture, ...rest] = [...content.children].filter((child) => !child.matches("style, template"));
    root.append(...rest);
    // Settings, links and reloads lead to another picture than the prepared one.
    const hasSettings = SETTINGS.some((name) => new URLSearchParams(location.search).has(name));
    if (hasSettings || /^#r\d/.test(location.hash) || isAgain() || window !== parent) return;
    root.prepend(picture);
    root.early = live(root, picture);
    root.early.painted = new Promise((resolve) => {
      new PerformanceObserver(resolve).observe({ type: "paint", buffered: true });
      // A tab in the background paints nothing.
      setTimeout(resolve, 500);
    });
    root.early.size = fit(picture.querySelector(".picture"), [...content.querySelectorAll("template")]);
  };

  /** Shows the roundest cluster that the stage is high enough for (src/prerender/picture.rs), and returns its size. */
  const fit = (stage, shapes) => {
    if (!shapes.length) return;
    // Measuring would lay out this cluster in vain.
    stage.replaceChildren();
    const sizeOf = (shape) => shape.dataset.size.split(" ").map(Number);
    // A phone's stage is narrower than the first shape, and has high ones instead.
    const fits = ([width, height]) => height <= stage.clientHeight && (height < 400 || width < 420 === stage.clientWidth < 420);
    const shape = shapes.find((shape) => fits(sizeOf(shape))) ?? shapes.at(-1);
    stage.replaceWith(shape.content);
    return sizeOf(shape);
  };

  /** What the visitor does is kept for the program (www/element/held-events.js). */
  const live = (root, picture) => {
    const early = { picture, events: [], over: new AbortController() };
    const keep = (event) => {
      // The program could not be loaded.
      if (!picture.isConnected) return early.over.abort();
      const [target] = event.composedPath();
      const isLink = event.type === "click" && target.closest("a");
      // A list changes with the visitor's progress, so the program wouldn't find the same link in it.
      if (isLink && (event.ctrlKey || event.metaKey || event.shiftKey || target.closest(".all-lessons"))) return;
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

  /** Opens this page in the language that the address names or the visitor has chosen (www/language/languages.js), if it has another. */
  const leaveForChosenLanguage = () => {
    try {
      const link = document.querySelector("#site [data-folder]");
      const wanted = new URLSearchParams(location.search).get("lang") ?? localStorage["raft-playground language"];
      // A reload keeps its run, which belongs to this address.
      if (isAgain() || window !== parent || !wanted || /^zh/i.test(wanted) !== /^zh/.test(link.hreflang)) return;
      // The link of a shell (xtask/site/offline.mjs) doesn't know the place.
      const own = document.querySelector("#site > a").href;
      location.replace(new URL(link.dataset.folder, own) + location.href.slice(own.length));
      return true;
    } catch {
      // The page has no other language, or the storage is blocked.
    }
  };

  // This runs before the next frame, so the element is never visible without its picture.
  new MutationObserver((_, observer) => {
    const element = document.querySelector("raft-playground");
    if (!element) return;
    observer.disconnect();
    if (leaveForChosenLanguage()) return;
    // The picture has arrived, so the program can have the line. On a fast network it waits until the picture is painted,
    // because its start would delay that.
    if (isSlow) document.querySelector("[as=fetch]")?.removeAttribute("media");
    // The pages of tools have no picture.
    const poster = document.getElementById("poster");
    if (isNewEnough) return poster && show(element, poster);
    const notice = document.createElement("p");
    notice.textContent = element.dataset.tooOld;
    notice.style.cssText = "margin: 2rem; font: 1.2rem system-ui, sans-serif";
    element.replaceWith(notice);
  }).observe(document, { childList: true, subtree: true });
}
