// The hands of a walk: a visitor with a mouse or a finger and a keyboard, in one of three browsers.
import { setTimeout as pause } from "node:timers/promises";
import { launch, serveDist } from "../serve.mjs";
import { BROWSERS, open as drive } from "../webdriver.mjs";

/** The names of the browsers. */
export const NAMES = ["chromium", ...Object.keys(BROWSERS)];

/** A page that does not answer for so long hangs. */
const PATIENCE_MS = 60_000;

/** Whether a task took too long, and nothing worse happened. */
export const isSlow = (problem) => Boolean(problem?.startsWith("a task took"));

export async function start(name) {
  const site = await serveDist();
  const Hands = name === "chromium" ? Chromium : Driven;
  const visitor = new Hands(site, name);
  await visitor.begin();
  return visitor;
}

/** What all browsers have in common. */
class Visitor {
  constructor(site, name) {
    this.site = site;
    this.name = name;
  }

  /** Calls a function of page.mjs. */
  ask(name, ...args) {
    return this.patiently(this.run(([name, args]) => window.walk[name](...args), [name, args]));
  }

  /** What has gone wrong since the last look; null if nothing has. */
  look(longestMs) {
    return this.ask("look", longestMs);
  }

  /** Does something with points of an element, or returns false if it is not there. */
  async reach([selector, nth], parts, act) {
    const points = [];
    for (const part of parts) points.push(await this.ask("point", selector, nth, part));
    if (points.includes(null)) return false;
    await act(...points);
    return true;
  }

  async patiently(work) {
    const over = new AbortController();
    const hangs = pause(PATIENCE_MS, null, { signal: over.signal }).then(() => {
      throw new Hang("the page does not respond");
    });
    hangs.catch(() => {});
    return Promise.race([work, hangs]).finally(() => over.abort());
  }

  /** A browser whose page hangs can't go on. */
  async again() {
    await this.end();
    await this.begin();
  }

  async stop() {
    await this.end();
    this.site.close();
  }
}

export class Hang extends Error {}

class Chromium extends Visitor {
  #browser;
  #page;
  #devtools;
  #isTouch;
  /** How long the page has used the processor. */
  #usedMs;

  async begin() {
    this.#isTouch = null;
    this.#browser = await launch({ isBrief: false });
  }

  async end() {
    await Promise.race([this.#browser.close(), pause(5_000)]);
  }

  async open(address, { width, height, isTouch }) {
    const viewport = { width, height };
    // A window that the last walk left in full screen can't be resized.
    const isResized =
      this.#isTouch === isTouch &&
      (await this.#page.setViewportSize(viewport).then(
        () => true,
        () => false,
      ));
    if (!isResized) {
      await this.#page?.context().close();
      this.#page = await this.#browser.newPage({ viewport, hasTouch: isTouch });
      // Whatever a walk does, it reaches no other site.
      const isOther = (url) => url.protocol.startsWith("http") && !url.href.startsWith(this.site.url);
      await this.#page.context().route(isOther, (route) => route.abort());
      this.#isTouch = isTouch;
      this.#devtools = await this.#page.context().newCDPSession(this.#page);
      await this.#devtools.send("Performance.enable", { timeDomain: "threadTicks" });
    }
    await this.#page.goto(address, { waitUntil: "domcontentloaded" });
  }

  run(work, argument) {
    return this.#page.evaluate(work, argument);
  }

  /** On a busy machine, a task may only wait for the processor, so that does not count. */
  async look(longestMs) {
    const before = this.#usedMs;
    const problem = await super.look(longestMs);
    const { metrics } = await this.#devtools.send("Performance.getMetrics");
    this.#usedMs = 1_000 * metrics.find(({ name }) => name === "ThreadTime").value;
    return isSlow(problem) && this.#usedMs - before < longestMs ? null : problem;
  }

  async click([x, y]) {
    const { touchscreen, mouse } = this.#page;
    await this.patiently(this.#isTouch ? touchscreen.tap(x, y) : mouse.click(x, y));
  }

  async drag(from, to) {
    const { mouse } = this.#page;
    await this.patiently(mouse.move(...from));
    await mouse.down();
    await this.patiently(mouse.move(...to, { steps: 4 }));
    await mouse.up();
  }

  async press(chord) {
    await this.patiently(this.#page.keyboard.press(chord));
    return true;
  }

  async type(text) {
    await this.patiently(this.#page.keyboard.type(text));
    return true;
  }

  async resize(width, height) {
    // A presentation fills the screen, and such a window can't be resized.
    const { windowId } = await this.#devtools.send("Browser.getWindowForTarget");
    await this.#devtools.send("Browser.setWindowBounds", { windowId, bounds: { windowState: "normal" } });
    await this.#page.setViewportSize({ width, height });
    return true;
  }

  async reload() {
    await this.#page.reload();
    return true;
  }
}

/** Firefox and WebKit. */
class Driven extends Visitor {
  #browser;

  async begin() {
    this.#browser = await drive(BROWSERS[this.name]());
  }

  end() {
    return this.#browser.close();
  }

  async open(address, { width, height }) {
    await this.#browser.resize(width, height);
    await this.#browser.goTo(address);
  }

  run(work, argument) {
    return this.#browser.run(work, argument);
  }

  click(point) {
    return this.patiently(this.#browser.click(point));
  }

  drag(from, to) {
    return this.patiently(this.#browser.drag(from, to));
  }

  async press(chord) {
    await this.patiently(this.#browser.press(chord));
    return true;
  }

  async type(text) {
    await this.patiently(this.#browser.press(...text));
    return true;
  }

  async resize(width, height) {
    await this.#browser.resize(width, height);
    return true;
  }

  async reload() {
    await this.#browser.reload();
    return true;
  }
}
