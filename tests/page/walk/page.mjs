// The part of a random walk that runs in the page: it finds what a visitor can use, and notices what goes wrong.

/**
 * Runs in the page before its own scripts, so it refers to nothing outside itself. Each walk has another number, and begins
 * with a first visit.
 */
export function installWatch({ walk, seed }) {
  const BEAT_MS = 50;
  /** Attributes whose values name a thing; the others change with every run, such as the number of a message. */
  const NAMES = [
    "data-control",
    "data-server",
    "data-lesson",
    "data-flaw",
    "data-field",
    "data-dial",
    "data-menu",
    "data-option",
    "data-do",
  ];
  const THINGS = [
    "data-message",
    "data-link",
    "data-branch",
    "data-tape",
    "data-strip",
    "data-word",
    "data-client",
    "data-operation",
    "data-rule",
  ];
  const USED = [
    "button",
    "summary",
    "a[href]",
    "input",
    "select",
    "textarea",
    "[tabindex='0']",
    "td.cell",
    ...NAMES.map((name) => `[${name}]`),
    ...THINGS.map((name) => `[${name}]`),
  ].join(", ");
  const realFrame = window.requestAnimationFrame.bind(window);

  // ── The same every time ──

  if (sessionStorage.walk !== String(walk)) {
    localStorage.clear();
    sessionStorage.clear();
    sessionStorage.walk = walk;
  }

  let state = seed;
  const random = () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
  Math.random = random;
  crypto.getRandomValues = (array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    for (const at of bytes.keys()) bytes[at] = random() * 256;
    return array;
  };

  // ── What goes wrong ──

  const errors = [];
  const complain = console.error;
  console.error = (...words) => {
    errors.push(words.map(String).join(" "));
    complain.apply(console, words);
  };
  /** How many looks in a row have seen the layout change once more. The browser shows that one frame later. */
  let [restless, isRestless] = [0, false];
  addEventListener("error", (event) => {
    if (!(event instanceof ErrorEvent)) return;
    if (event.message.startsWith("ResizeObserver loop")) isRestless = true;
    else errors.push(event.message);
  });
  addEventListener("unhandledrejection", ({ reason }) => errors.push(`unhandled rejection: ${reason}`));
  document.addEventListener("securitypolicyviolation", ({ blockedURI, violatedDirective }) => {
    errors.push(`${violatedDirective} forbids ${blockedURI}`);
  });
  let [longest, last] = [0, performance.now()];
  setInterval(() => {
    const now = performance.now();
    longest = Math.max(longest, now - last - BEAT_MS);
    last = now;
  }, BEAT_MS);

  // The walk never leaves the page: links lead to other sites. This must come first, because the page stops some events.
  for (const type of ["click", "auxclick", "dragstart"]) {
    addEventListener(
      type,
      (event) => {
        const link = event.composedPath().find((node) => node.localName === "a" && node.hasAttribute("href"));
        if (link && !link.getAttribute("href").startsWith("#")) event.preventDefault();
      },
      { capture: true },
    );
  }
  window.open = () => null;
  // Nor does it open a window of the browser itself.
  const click = HTMLElement.prototype.click;
  HTMLElement.prototype.click = function () {
    if (!this.download && this.type !== "file") click.call(this);
  };

  // ── The elements, in all playgrounds of the page ──

  const roots = (root) => {
    const inside = [...root.querySelectorAll("*")].filter((element) => element.shadowRoot);
    return [root, ...inside.flatMap((element) => roots(element.shadowRoot))];
  };
  const all = (selector, root = document) => roots(root).flatMap((root) => [...root.querySelectorAll(selector)]);
  const isDrawn = (element) => {
    const { width, height } = element.getBoundingClientRect();
    return width + height > 0 && getComputedStyle(element).visibility === "visible";
  };
  /** Nothing outside an open dialog can be used. */
  const dialog = () => all("dialog:modal").at(-1);
  const usable = (selector) => all(selector, dialog()).filter(isDrawn);
  const find = (selector, place) => usable(selector)[place - 1];

  /** A short selector that says to people, too, what it is. */
  const own = (element) => {
    const name = NAMES.find((name) => element.hasAttribute(name));
    if (name) return `[${name}=${JSON.stringify(element.getAttribute(name))}]`;
    const thing = THINGS.find((name) => element.hasAttribute(name));
    if (thing) return `[${thing}]`;
    const [first] = element.classList;
    return first ? `${element.localName}.${CSS.escape(first)}` : element.localName;
  };
  const described = (element) => {
    const selector = own(element);
    if (selector.startsWith("[")) return selector;
    const around = element.parentElement?.closest("[class], [data-dial]");
    return around ? `${own(around)} ${selector}` : selector;
  };
  const kind = (element) => {
    if (element.localName === "select") return "menu";
    if (element.localName === "textarea") return "text";
    if (element.localName !== "input") return "button";
    return { range: "slider", checkbox: "button", radio: "button" }[element.type] ?? "text";
  };

  window.walk = {
    /** What the visitor can use now: selectors, the number of elements of each, and how they are used. */
    offers() {
      const used = new Map();
      for (const element of usable(USED)) {
        const selector = described(element);
        const offer = used.get(selector) ?? { selector, count: 0, kind: kind(element), options: element.options?.length };
        offer.count += 1;
        used.set(selector, offer);
      }
      const scrolls = (element) => {
        const { clientWidth, clientHeight, scrollWidth, scrollHeight } = element;
        if (clientWidth === 0 || (scrollWidth <= clientWidth && scrollHeight <= clientHeight)) return false;
        const { overflowX, overflowY } = getComputedStyle(element);
        return [overflowX, overflowY].some((overflow) => ["auto", "scroll"].includes(overflow));
      };
      const scrollers = new Set(all("*", dialog()).filter(scrolls).map(described));
      return { used: [...used.values()], scrollers: [...scrollers] };
    },

    /** A point of an element in the window, after scrolling to it; null if there is no such element. */
    point(selector, place, [x, y]) {
      const element = find(selector, place);
      if (!element) return null;
      const isInside = ({ left, right, top, bottom }) => 0 <= left && 0 <= top && right <= innerWidth && bottom <= innerHeight;
      if (!isInside(element.getBoundingClientRect())) element.scrollIntoView({ block: "nearest", inline: "nearest", behavior: "instant" });
      const { left, top, width, height } = element.getBoundingClientRect();
      const within = (at, end) => Math.round(Math.min(Math.max(at, 1), end - 2));
      return [within(left + x * width, innerWidth), within(top + y * height, innerHeight)];
    },

    /** Scrolls an element to a place between its beginning, 0, and its end, 1. */
    scroll(selector, place, [x, y]) {
      const element = find(selector, place);
      if (!element) return false;
      const forth = getComputedStyle(element).direction === "rtl" ? -1 : 1;
      element.scrollTo({
        left: forth * x * (element.scrollWidth - element.clientWidth),
        top: y * (element.scrollHeight - element.clientHeight),
        behavior: "instant",
      });
      return true;
    },

    choose(selector, place, option) {
      const menu = find(selector, place);
      if (!menu || menu.disabled) return false;
      menu.selectedIndex = option % menu.length;
      for (const type of ["input", "change"]) menu.dispatchEvent(new Event(type, { bubbles: true, composed: type === "input" }));
      return true;
    },

    drop(name, bytes) {
      const [app] = all(".app").filter(isDrawn);
      if (!app) return false;
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
      for (const type of ["dragover", "drop"]) {
        app.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true, composed: true }));
      }
      return true;
    },

    /** Hides the tab, or shows it again. */
    hide(hidden) {
      Object.defineProperty(document, "visibilityState", { value: hidden ? "hidden" : "visible", configurable: true });
      Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
      return true;
    },

    /** A statement of the host page. It may be impossible, but must not fail otherwise. */
    run(statement) {
      const [playground] = all("raft-playground");
      playground?.run(statement).catch(() => {});
      return Boolean(playground);
    },

    /** Lets time pass, with longer frames if it is much. */
    async pass(ms) {
      await window.testClock.pass(ms, ms > 3_000 ? 100 : undefined);
      return true;
    },

    /** Waits until the first playground has loaded. */
    arrive(limitMs) {
      const playground = document.querySelector("raft-playground");
      if (!playground.hasAttribute("address")) playground.scrollIntoView();
      return window.testClock.until(() => playground.state || errors.length, { limitMs });
    },

    /** Waits until the browser has shown what was done, and returns what is wrong; null if nothing is. */
    async look(longestMs) {
      await window.testClock.pass(1);
      // Otherwise the next step would depend on how fast a part arrives, and a seed wouldn't decide the walk.
      while (all(".coming").length) await new Promise((resolve) => setTimeout(resolve, 5));
      await new Promise((resolve) => {
        realFrame(resolve);
        // The browser makes no frames for a window that it takes for hidden.
        setTimeout(resolve, 100);
      });
      await new Promise((resolve) => setTimeout(resolve));
      if (errors.length) return errors.splice(0).join("\n");
      restless = isRestless ? restless + 1 : 0;
      isRestless = false;
      if (restless === 5) return "the layout does not come to rest";
      const took = longest;
      longest = 0;
      if (longestMs < took) return `a task took ${Math.round(took)} ms`;
      const isEmpty = (stage) => isDrawn(stage) && ![...stage.querySelectorAll("[data-server]")].some(isDrawn);
      if (all(".mount .stage").some(isEmpty)) return "there are no servers on the stage";
      return null;
    },
  };
}
