// Shows the first picture, which is part of the page (www/first-picture.html), as soon as its element exists. In old
// browsers it shows a message instead.
{
  // In a frame the author sets the size. In a window the page may scroll (www/page.css).
  if (window === parent) document.documentElement.classList.add("window");

  const isNewEnough = CSS.supports("selector(&:has(a))");
  const TOO_OLD = "This browser is too old for Raft Playground. Use Chrome 123, Firefox 121, Safari 17.5, or newer.";
  /** The program ignores the rest of a longer frame, too. */
  const LONGEST_FRAME_MS = 100;
  const poster = document.getElementById("poster");

  const show = (element) => {
    const [style, welcome, usual, ...rest] = poster.content.cloneNode(true).children;
    // A style element would be blocked by a strict Content Security Policy.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(style.textContent);
    const root = element.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    root.append(...rest);
    // Settings, links and reloads lead to another picture than the prepared ones.
    const [{ type } = {}] = performance.getEntriesByType("navigation");
    const isAgain = ["reload", "back_forward"].includes(type);
    if (location.search.length > 1 || /^#r\d/.test(location.hash) || isAgain) return;
    // Authors who embed the page in a frame expect all tools.
    const picture = { undefined: welcome, full: usual }[window === parent ? lastScene() : "full"];
    if (!picture) return;
    root.prepend(picture);
    root.early = live(root, picture);
  };

  /** How much of the page the visitor saw last (src/features/look.rs); undefined on the first visit. */
  const lastScene = () => {
    try {
      return localStorage.getItem("raft-playground habits")?.match(/^scene (\w+)$/m)?.[1];
    } catch {
      // The browser blocks the storage.
    }
  };

  /**
   * Lets time pass until the program has loaded. Before the first event, only the timers change. Time becomes slower on
   * the way there, so something always moves. What the visitor does is kept for the program (www/early.js).
   */
  const live = (root, picture) => {
    const early = { picture, ms: 0, events: [], over: new AbortController() };
    const [slowness, start, firstEvent, ...timers] = picture.dataset.times.split(" ").map(Number);
    const wallMs = (virtualUs) => (virtualUs * slowness) / 1000;
    const longest = wallMs(firstEvent - start);
    // The two halves of each arc, and the degrees that are left of it (src/features/stage/arc.rs).
    const arcs = [...picture.querySelectorAll(".deadline")].map((arc) => {
      const halves = [...arc.querySelectorAll("svg > g")];
      return [halves, halves.reduce((sum, half) => sum + parseFloat(half.getAttribute("transform").slice(7)), 180)];
    });
    const [now, end] = picture.querySelectorAll("[data-show=now] :is(b, small)");
    let last;
    // Beginners see no time at first.
    const frame = (at) => {
      if (!picture.isConnected) return;
      early.ms += Math.min(at - (last ?? at), LONGEST_FRAME_MS) * (1 - early.ms / longest);
      last = at;
      arcs.forEach(([halves, degrees], i) => {
        const now = degrees * (1 - early.ms / wallMs(timers[i] - start)) - 180;
        halves.forEach((half, side) => {
          half.setAttribute("transform", `rotate(${side ? Math.min(now, 0) : Math.max(now, 0)})`);
        });
      });
      now.textContent = (Math.floor(start / 1000 + early.ms / slowness) / 1000).toFixed(3);
      end.textContent = `of ${now.textContent} s`;
      requestAnimationFrame(frame);
    };
    if (now) requestAnimationFrame(frame);
    const keep = (event) => {
      // The program could not be loaded.
      if (!picture.isConnected) return early.over.abort();
      const [target] = event.composedPath();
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
    if (isNewEnough) return show(element);
    const notice = document.createElement("p");
    notice.textContent = TOO_OLD;
    notice.style.cssText = "margin: 2rem; font: 1.2rem system-ui, sans-serif";
    element.replaceWith(notice);
  }).observe(document, { childList: true, subtree: true });
}
