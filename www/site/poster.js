// Shows the prerendered picture, which is part of the page (src/prerender/picture.rs), as soon as its element exists. In old
// browsers it shows a message instead. This is an inline script, so it can't import code. The build defines the constants
// that types.ts declares.
/** @import { Early } from "./types.js" */
{
  // In a frame the author sets the size. In a window the page may scroll (www/styles/page.css).
  document.documentElement.classList.add(window === parent ? "window" : "framed");

  const SLOW_MS = 200;
  const isSlow = performance.now() > SLOW_MS;
  const isSupported = CSS.supports("selector(:popover-open)");

  /** Whether the visitor has reloaded the page, or has come back to it through the history. */
  const isRevisit = () =>
    ["reload", "back_forward"].includes(/** @type {PerformanceNavigationTiming} */ (performance.getEntriesByType("navigation")[0])?.type);

  const hasProgress = () => {
    try {
      return "raft-playground progress" in localStorage;
    } catch {
      // The storage is blocked.
      return false;
    }
  };

  /**
   * Adds the styles of a template to a shadow root, and returns the template's other elements, the picture first.
   *
   * @param {ShadowRoot} root
   * @param {DocumentFragment} content
   */
  const adoptStyles = (root, content) => {
    // A style element would be blocked by a strict Content Security Policy.
    const sheets = [...content.querySelectorAll("style")].map((style) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(/** @type {string} */ (style.textContent));
      return sheet;
    });
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, ...sheets];
    return [...content.children].filter((child) => !child.matches("style, template"));
  };

  /**
   * Fills the element's shadow root from the template.
   *
   * @param {HTMLElement} element
   * @param {HTMLTemplateElement} template
   */
  const showPoster = (element, { content }) => {
    /** @type {ShadowRoot & { early?: Early }} */
    const root = element.attachShadow({ mode: "open" });
    const [picture, ...rest] = adoptStyles(root, content);
    root.append(...rest);
    // With a shared link, after a reload or with settings, the program starts with a different picture.
    if (/^#r\d/.test(location.hash) || isRevisit() || window !== parent) return;
    const query = new URLSearchParams(location.search);
    const settings = SETTINGS.filter((name) => query.has(name));
    if (String(settings) === "scenario") coverWithLesson(element, `learn/${query.get("scenario")}/`);
    if (settings.length) return;
    root.prepend(picture);
    root.early = recordEvents(root, picture);
    root.early.painted = new Promise((resolve) => {
      new PerformanceObserver(resolve).observe({ type: "paint", buffered: true });
      // A tab in the background paints nothing.
      setTimeout(resolve, 500);
    });
    root.early.size = fitCluster(picture, content);
    fitLogs(picture);
  };

  /**
   * Covers the element with the prerendered picture of a lesson until the program has opened it, so that its first step can be read
   * meanwhile. Going to the lesson's page would restart the download of the program.
   *
   * @param {HTMLElement & { state?: { scenario: unknown } | null }} element
   * @param {string} path
   */
  const coverWithLesson = async (element, path) => {
    /** The program has the lesson's text by then, or says why not. */
    const LONGEST_MS = 2_000;
    const top = element.dataset.root;
    if (top === undefined || !/^learn\/[a-z\d-]+\/$/.test(path)) return;
    const page = document.createElement("template");
    const cover = Object.assign(document.createElement("div"), { className: "cover" });
    let [tapped, isOver] = ["", false];
    const uncover = () => {
      if (cover.isConnected && tapped) /** @type {HTMLElement | null | undefined} */ (element.shadowRoot?.querySelector(tapped))?.click();
      cover.remove();
      isOver = true;
    };
    for (const type of ["ready", "change"]) element.addEventListener(type, () => element.state?.scenario && setTimeout(uncover));
    element.addEventListener("ready", () => setTimeout(uncover, LONGEST_MS));
    element.addEventListener("error", uncover);
    const root = cover.attachShadow({ mode: "closed" });
    /** @param {string | URL} address */
    const textAt = (address) =>
      fetch(address).then(
        (answer) => answer.text(),
        () => "",
      );
    const program = /** @type {HTMLLinkElement} */ (document.querySelector("[as=fetch]")).href;
    const [style, panels] = [/** @type {ShadowRoot} */ (element.shadowRoot).adoptedStyleSheets[0], new CSSStyleSheet()];
    // The element needs the same file, so it is downloaded once.
    const [html, css] = await Promise.all([`${top}${path}picture.html`, new URL("panels.css", program)].map(textAt));
    panels.replaceSync(css);
    root.adoptedStyleSheets = [style, panels];
    page.innerHTML = html;
    const { content } = page;
    // A host may answer with any page.
    if (!content.querySelector("template[data-size]") || !panels.cssRules.length || isOver || element.state) return;
    const [picture] = adoptStyles(root, content);
    root.append(picture);
    element.after(cover);
    document.getElementById("site")?.setAttribute("data-place", path);
    fitCluster(picture, content);
    fitLogs(picture);
    root.addEventListener("click", (event) => {
      event.preventDefault();
      const control = /** @type {Element} */ (event.target).closest("button[data-control]");
      control?.setAttribute("aria-busy", "true");
      if (control) tapped = `[data-control="${control.getAttribute("data-control")}"]`;
    });
  };

  /**
   * Shows the largest cluster that fits the stage (src/prerender/picture.rs), and returns its size.
   *
   * @param {Element} picture
   * @param {DocumentFragment} content has a template for each size of the cluster, the largest first
   */
  const fitCluster = (picture, content) => {
    const stage = /** @type {Element} */ (picture.querySelector(".picture"));
    /** The width, the height, and 1 for a shape in rows. @param {HTMLElement} shape */
    const sizeOf = (shape) => /** @type {string} */ (shape.dataset.size).split(" ").map(Number);
    const isInRows = Boolean(stage?.querySelector(".rows-probe")?.clientWidth);
    const shapes = [...content.querySelectorAll("template")].filter((shape) => (sizeOf(shape)[2] === 1) === isInRows);
    if (!shapes.length) return;
    // Otherwise the browser would lay out the default cluster, only to measure the stage.
    stage.replaceChildren();
    /** The shapes for phones are the narrowest. @param {number[]} size */
    const fits = ([width, height]) => height <= stage.clientHeight && width <= Math.max(stage.clientWidth, 344);
    const shape = shapes.find((shape) => fits(sizeOf(shape))) ?? /** @type {HTMLTemplateElement} */ (shapes.at(-1));
    stage.replaceWith(shape.content);
    return sizeOf(shape);
  };

  /**
   * Gives the table of logs the first of its forms that has room. The table lists them with their sizes (src/features/logs/fit.rs).
   *
   * @param {Element} picture
   */
  const fitLogs = (picture) => {
    const table = /** @type {HTMLElement | null} */ (picture.querySelector("[data-forms]"));
    if (!table) return;
    const [cells, unit] = table.querySelectorAll(".probes > *");
    /** @type {(needed: string, pixels: number) => boolean} */
    const fits = (needed, pixels) => Number(needed) * unit.clientWidth <= 10_000 * pixels;
    const forms = /** @type {string} */ (table.dataset.forms).split(";").map((form) => form.split(","));
    table.dataset.form = forms.find(([, width, row]) => fits(width, cells.clientWidth) && fits(row, cells.clientHeight))?.[0];
    if (table.dataset.form === "narrow")
      for (const command of table.querySelectorAll("td:not(.snapshot) > i[aria-hidden]")) command.remove();
  };

  /**
   * Records what the visitor does in the picture. The element replays it when the program is ready (www/element/held-events.js).
   *
   * @param {ShadowRoot} root
   * @param {Element} picture
   */
  const recordEvents = (root, picture) => {
    /** @type {Early} */
    const early = { picture, events: [], over: new AbortController() };
    /** @param {Event & { ctrlKey?: boolean, metaKey?: boolean, shiftKey?: boolean }} event */
    const record = (event) => {
      // The program could not be loaded.
      if (!picture.isConnected) return early.over.abort();
      const [target] = /** @type {(Element & { value?: string })[]} */ (event.composedPath());
      const isLink = event.type === "click" && target.closest("a");
      // The list of lessons changes with the visitor's progress, so the program wouldn't find the same link in it.
      if (isLink && (event.ctrlKey || event.metaKey || event.shiftKey || target.closest(".all-lessons"))) return;
      // Leaving the page would restart the download.
      if (isLink) event.preventDefault();
      // The visitor sees that the tap was heard (www/styles/playground/loading.css).
      if (event.type === "click") target.closest("a, button, [role=button]")?.setAttribute("aria-busy", "true");
      // For a visitor with progress, the same link leads elsewhere.
      const lesson = isLink && !hasProgress() && target.closest(".choice a")?.getAttribute("href")?.split("=")[1];
      if (lesson) coverWithLesson(/** @type {HTMLElement} */ (root.host), lesson);
      early.events.push({ event, target, value: target.value });
    };
    const options = { capture: true, signal: early.over.signal };
    for (const type of ["click", "input", "change"]) root.addEventListener(type, record, options);
    // Shortcuts also work while nothing has the focus.
    document.addEventListener("keydown", record, options);
    return early;
  };

  /**
   * Opens this page in the other language if the address names that, or the visitor has chosen it (www/language/languages.js).
   * Returns whether it does.
   */
  const redirectToChosenLanguage = () => {
    try {
      const link = /** @type {HTMLAnchorElement} */ (document.querySelector("#site [data-folder]"));
      const wanted = new URLSearchParams(location.search).get("lang") ?? localStorage["raft-playground language"];
      // A reload keeps its run, which belongs to this address.
      if (isRevisit() || window !== parent || !wanted || /^zh/i.test(wanted) !== /^zh/.test(link.hreflang)) return;
      // One shell (xtask/site/offline.mjs) serves all places, so its link lacks the path of this one.
      const home = /** @type {HTMLAnchorElement} */ (document.querySelector("#site > a")).href;
      location.replace(new URL(/** @type {string} */ (link.dataset.folder), home) + location.href.slice(home.length));
      return true;
    } catch {
      // The page has no other language, or the storage is blocked.
    }
  };

  // This runs before the next frame, so the element is never visible without its picture.
  new MutationObserver((_, observer) => {
    /** @type {HTMLElement | null} */
    const element = document.querySelector("raft-playground");
    if (!element) return;
    observer.disconnect();
    if (redirectToChosenLanguage()) return;
    // The picture has arrived, so downloading the program can't delay it. On a fast network the download waits until the
    // picture is painted, because starting the program would delay that.
    if (isSlow) document.querySelector("[as=fetch]")?.removeAttribute("media");
    // The pages of tools have no picture.
    const poster = /** @type {HTMLTemplateElement | null} */ (document.getElementById("poster"));
    if (isSupported) return poster && showPoster(element, poster);
    const notice = document.createElement("p");
    notice.textContent = /** @type {string} */ (element.dataset.tooOld);
    notice.style.cssText = "margin: 2rem; font: 1.2rem system-ui, sans-serif";
    element.replaceWith(notice);
  }).observe(document, { childList: true, subtree: true });
}
