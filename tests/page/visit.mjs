// A visit to the built page: opens it, lets its time pass until something happens, and reads what it shows.
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { installClock } from "./clock.mjs";
import { borrowPage } from "./reuse.mjs";
import { launch, serveDist } from "./serve.mjs";
import { installTimers } from "./timers.mjs";
import { stopPainting, whilePainted } from "./painting.mjs";

/** By how much the processor is slowed down, to find tests that need a fast machine. */
const SLOWDOWN = Number(process.env.SLOWDOWN ?? 1);
/** How long to wait for a state, in milliseconds of real time: far longer than a slow machine needs. */
export const LIMIT_MS = Number(process.env.LIMIT_MS ?? 60_000 * SLOWDOWN);

/** The visits that are open. test.mjs closes them after each test. */
export const visits = new Set();

/** The files of tests in one process share a browser (together.mjs), and the last to stop closes it. */
let launched;
let users = 0;

/** A browser, and a server for one file of tests. */
export async function start(how) {
  const site = await serveDist(how);
  if (users === 0) launched = launch();
  users += 1;
  const browser = await launched;
  const stop = async () => {
    users -= 1;
    if (users === 0) await browser.close();
    site.close();
  };
  return {
    browser,
    site,
    open: (path, options) => open(site, browser, path, options),
    openPage: (body, options) => openPage(site, browser, body, options),
    stop,
  };
}

/**
 * An empty page. Time in its playgrounds passes only while a test waits in `until` or `pass`. With `realFrames`, and in
 * iframes, the browser runs the frames, and timers end only in `elapse`. `errors` collects the errors of the page.
 * The tools are open and the site's header is gone, unless it is a `firstVisit`. Only with `prefetches` does it download
 * anything in advance, which arrives when it likes, and only with `stores` does it get its service worker.
 * `scripts` are functions that run before those of each document. With `isNew`, its process has had no other test (reuse.mjs).
 */
export async function newPage(browser, { realFrames, firstVisit, prefetches, stores, scripts = [], ...options } = {}) {
  const standard = [
    installTimers,
    liftShield,
    stopPainting,
    !realFrames && installClock,
    !firstVisit && showAllTools,
    !prefetches && saveData,
    !stores && withoutWorker,
  ].filter(Boolean);
  const { page, context, giveBack } = await borrowPage(browser, {
    viewport: { width: 1280, height: 800 },
    // These go on downloading in the background.
    isNew: prefetches || stores,
    scripts: [standard, scripts].filter((group) => group.length).map((group) => group.map((script) => `(${script})();`).join("\n")),
    timeout: LIMIT_MS,
    ...options,
  });
  if (SLOWDOWN > 1) {
    devtools.set(page, await context.newCDPSession(page));
    await slowDown(page, SLOWDOWN);
  }
  // The page may be busy when a key is sent to it, or download a part for it: continue when it has handled the key.
  const { press } = page.keyboard;
  page.keyboard.press = async (key) => {
    await settled(page).catch(() => {});
    await press(key);
    // A key can also leave the page.
    await settled(page).catch(() => {});
  };
  const { screenshot } = page;
  page.screenshot = (options) => whilePainted(page, () => screenshot(options));
  const [errors, printed] = [[], []];
  page.on("pageerror", (error) => {
    errors.push(String(error));
    printed.push(error.stack);
  });
  page.on("console", (message) => {
    printed.push(`${message.type()}: ${message.text()}`);
    // Chromium asks every server for an icon.
    if (message.type() === "error" && !/favicon/.test(message.location().url)) errors.push(message.text());
  });
  const visit = { page, context, errors, printed, close: async () => visits.delete(visit) && giveBack() };
  visits.add(visit);
  return visit;
}

/** In the page: tests don't read, so the main button takes their next click at once. */
function liftShield() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(":root { --shield-time: 0s }");
  document.adoptedStyleSheets = [sheet];
}

/** In the page: Playwright's own way to block service workers throws in a sandboxed frame. */
function withoutWorker() {
  if (window.ServiceWorkerContainer) ServiceWorkerContainer.prototype.register = () => new Promise(() => {});
}

/** In the page: asks it to download only what is needed. */
function saveData() {
  Object.defineProperty(navigator, "connection", { value: { saveData: true } });
}

/** In the page: makes its playground one that has all tools and all of the window, as a host page can. */
function showAllTools() {
  new MutationObserver((_, observer) => {
    const playground = document.querySelector("raft-playground[welcome]");
    if (!playground) return;
    observer.disconnect();
    document.getElementById("site").remove();
    playground.removeAttribute("welcome");
    if (!location.search.includes("scenario=basics-")) playground.setAttribute("panels", "all");
  }).observe(document, { childList: true, subtree: true });
}

/** Opens a page of dist/ and waits for its playground. */
async function open(site, browser, path = "?seed=1&speed=1", options = {}) {
  const visit = await newPage(browser, options);
  const { page } = visit;
  await page.goto(site.url + path);
  // On a host page the program loads when a playground is near the screen.
  await page.evaluate(() => document.querySelector("raft-playground:not([address])")?.scrollIntoView());
  await ready(page);
  return visit;
}

/** Opens a host page with this body, which embeds playgrounds from dist/. */
async function openPage(site, browser, body, { html = "lang=en", head = "", files = {}, ...options } = {}) {
  const visit = await newPage(browser, options);
  const text =
    `<!doctype html><html ${html}><head><meta charset=utf-8><title>A page</title><link rel=icon href="data:,">` +
    `${head}<script type=module src=raft-playground.js></script></head><body>${body}</body></html>`;
  for (const [name, body] of Object.entries({ "guest.html": text, ...files })) {
    await visit.context.route(site.url + name, (route) => route.fulfill({ contentType: "text/html", body }));
  }
  await visit.page.goto(`${site.url}guest.html`);
  return visit;
}

// ── Waiting ──

/** Waits until all keys and clicks are handled, and the parts that they need have arrived. No time passes. */
const settled = (page) =>
  page.evaluate(async () => {
    const isLoading = (element) => element.shadowRoot?.querySelector(".coming");
    do await new Promise((resolve) => setTimeout(resolve));
    while ([...document.querySelectorAll("raft-playground")].some(isLoading));
  });

/** How many waits have succeeded. While it grows, a test is slow, but not hung. */
export let successfulWaits = 0;

/** Lets time pass until something holds in the page. `condition` runs there, with `argument`. */
export async function until(page, condition, argument, how = {}) {
  const call = `(${condition})(${JSON.stringify(argument)})`;
  const options = JSON.stringify({ limitMs: LIMIT_MS, ...how });
  const end = Date.now() + LIMIT_MS;
  while (Date.now() < end) {
    try {
      // As one string with the condition in it, because the page's policy forbids evaluating strings there.
      if (await page.evaluate(`(${waitInPage})(() => ${call}, ${options})`)) {
        successfulWaits += 1;
        return;
      }
    } catch (error) {
      // The page was reloaded: wait in the new one.
      if (!error.message.includes("context was destroyed")) throw error;
    }
  }
  throw new Error(`timed out waiting until ${call}`);
}

/** In the page. Iframes, and tests with `realFrames`, use the browser's frames. */
async function waitInPage(condition, options) {
  if (window.testClock) return window.testClock.until(condition, options);
  const end = performance.now() + options.limitMs;
  while (!(await condition())) {
    if (end < performance.now()) return false;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  return true;
}

/** Lets time pass until something holds of the first playground's state. */
export const holds = (page, condition, argument, how) =>
  until(
    page,
    `(argument) => {
    const state = document.querySelector("raft-playground")?.state;
    return state && (${condition})(state, argument);
  }`,
    argument,
    how,
  );

/** Lets this many milliseconds pass in the page. */
export const pass = (page, ms) => page.evaluate((ms) => window.testClock.pass(ms), ms);

/** Ends the timers of this many milliseconds in a page or an iframe, without any frames. */
export const elapse = (place, ms) => place.evaluate((ms) => window.testTimers.pass(ms), ms);

/** Hides or shows the tab. */
export const hide = (page, isHidden) =>
  page.evaluate((isHidden) => {
    Object.defineProperty(document, "visibilityState", { value: isHidden ? "hidden" : "visible", configurable: true });
    Object.defineProperty(document, "hidden", { value: isHidden, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);

/** Lets time pass until an element is there: some panels are redrawn only a few times a second. */
export async function appears(page, locator) {
  const end = Date.now() + LIMIT_MS;
  while (!(await locator.isVisible())) {
    if (end < Date.now()) throw new Error(`timed out waiting for ${locator}`);
    await pass(page, 50);
  }
}

/** Waits until the first playground is there. */
export const ready = (page) => holds(page, () => true);

/** Waits until all matching playgrounds have loaded. */
export const allThere = (page, selector = "raft-playground") =>
  until(page, (selector) => [...document.querySelectorAll(selector)].every((element) => element.state), selector);

/** Lets time pass until a server leads. */
export const aLeader = (page) => holds(page, ({ leader }) => leader);

/** Waits until the browser has painted what was done; no time passes. */
export const drawn = (page) =>
  page.evaluate(async () => {
    if (window.testClock) return window.testClock.draw();
    for (let frame = 0; frame < 2; frame += 1) await new Promise((resolve) => requestAnimationFrame(resolve));
  });

// ── Reading ──

/** The first playground's state, as scripts see it, after all pending keys and clicks. */
export const state = (page) => settled(page).then(() => page.evaluate(() => document.querySelector("raft-playground").state));

/** Runs `read` in the page with the first playground's shadow root, and returns its result. */
export const look = (page, read, argument) =>
  page.evaluate(`(${read})(document.querySelector("raft-playground").shadowRoot, ${JSON.stringify(argument)})`);

/** Lets time pass until something holds in the first playground's shadow root, and no part of it is still coming. */
export const shows = (page, condition, argument) =>
  until(
    page,
    `(argument) => {
    const root = document.querySelector("raft-playground").shadowRoot;
    return !root.querySelector(".coming") && (${condition})(root, argument);
  }`,
    argument,
  );

/** Free play has these controls among its four buttons, too, before those of the open card or tool. */
const TWICE = ["crash", "restart", "time-out", "part"];

/** Opens the menu that has this element, if it is in a closed one, as a visitor does before a choice. */
async function openMenuOf(locator, isByKey) {
  const handle = await locator.evaluateHandle((element) => {
    const menu = element.closest(".menu-body, .all-actions")?.parentElement;
    return menu && !menu.open ? menu.querySelector("summary") : null;
  });
  const summary = handle.asElement();
  await (isByKey ? summary?.press("Enter") : summary?.click());
  return summary;
}

/** A locator whose actions first open the menu that it is in. After a choice in a list, they close that menu again. */
export function inMenu(locator) {
  for (const action of ["click", "tap", "press", "focus", "selectOption"]) {
    const act = locator[action].bind(locator);
    locator[action] = async (...parameters) => {
      const summary = await openMenuOf(locator, action === "press");
      const outcome = await act(...parameters);
      if (action === "selectOption")
        await summary?.evaluate(
          (summary) =>
            summary.checkVisibility() &&
            summary.parentElement.open &&
            summary.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true, detail: 1 })),
        );
      return outcome;
    };
  }
  return locator;
}

/** Waits until the tool with this name is open. */
export const toolOpens = (page, name) => shows(page, (root, name) => root.querySelector(`[data-opens="open-${name}"][aria-current]`), name);

/** The first button or field of a control. */
export const control = (page, name) => inMenu(page.locator(`[data-control="${name}"]`).nth(TWICE.includes(name) ? -1 : 0));

/** The list with this name. */
export const list = (page, name) => inMenu(page.locator(`[data-menu="${name}"]`).first());

/** The button or link with this name. */
export const named = (page, name) => page.getByRole("button", { name, exact: true }).or(page.getByRole("link", { name, exact: true }));

/** The item of a menu with this text. */
export const item = (page, text) => inMenu(page.locator(".menu-body :is(button, a)").filter({ hasText: text }).first());

/** Opens the card of a server or a message as a visitor does: with a click on it, and then on the last item of its menu. */
export async function openCard(page, selector) {
  await page.locator(selector).first().click();
  await page.locator(".to-card").click();
  await page.locator(".card").waitFor();
}

/** Does something to a server, with its menu. */
export async function onServer(page, number, name) {
  await page.locator(`[data-server="${number}"]`).click();
  await page.locator(`.action-menu [data-control="${name}"]`).click();
}

/** Opens a tool with the pointer: by its tab, or else in the menu of the tools. */
export async function openPanel(page, name) {
  const id = name === "catch" ? "catch" : `open-${name}`;
  await page.locator(".tabs").waitFor();
  const tab = page.locator(`[role=tab][data-control="${id}"]:visible`);
  await ((await tab.count()) ? tab : inMenu(page.locator(`.tabs [data-opens="${id}"]`))).click();
  await settled(page);
}

/** Opens all folded sections of the World panel, which has to be open. */
export async function unfoldWorld(page) {
  await page.locator(".world").waitFor();
  await page.locator(".fold").evaluateAll((folds) => {
    for (const fold of folds) fold.open = true;
  });
}

/** Opens a lesson as a host page does. */
export const openLesson = (page, name) => page.evaluate((name) => document.querySelector("raft-playground").open(name), name);

/** A control in the menu *More* of free play, which is opened for it. */
export async function inMore(page, selector) {
  if (!(await page.locator(".more-menu [open]").count())) await page.locator(".more-menu summary").click();
  return page.locator(`.more-menu ${selector}`);
}

/** Follows a link of the site's header, which is in a menu on a phone. */
export async function inHeader(page, name) {
  const menu = page.locator("#site > button");
  if (await menu.isVisible()) await menu.click();
  else if (await page.locator("#site.shares-menu nav:not(:visible)").count()) await (await inMore(page, ".site-menu")).click();
  await page.locator(`#site [data-control="${name}"]`).click();
}

/** Opens a lesson in the library, which has to be open. */
export async function chooseLesson(page, name) {
  await page.getByRole("searchbox").fill(name);
  await page.locator(`[data-lesson="${name}"]`).click();
}

/** A button in the part of the Share dialog that is folded at first. */
export async function inShare(page, name) {
  const folded = page.locator("dialog details:not([open]) > summary", { hasText: "Files" });
  if (await folded.count()) await folded.click();
  return page.locator(`dialog [data-control="${name}"]`);
}

/** The notice with these words. */
export const notice = (page, words) => page.locator(".notice", { hasText: words }).first();

/** For axe, in other colours than before: the elements are the same, so only the rules about colours are checked. */
export const ONLY_COLOURS = { runOnly: ["color-contrast", "link-in-text-block"] };

/**
 * The problems that axe, the accessibility checker, finds in the page, or in a part of the first playground: each broken
 * rule, with its elements.
 */
export async function axeFindings(page, options = {}, part) {
  if (!(await page.evaluate(() => Boolean(window.axe)))) await page.evaluate(await axe());
  const how = { resultTypes: ["violations"], ...options };
  // Only the page has to be slow, not axe.
  await slowDown(page, 1);
  const where = part && { include: [{ fromShadowDom: ["raft-playground", part] }] };
  const { violations } = await whilePainted(page, () =>
    page.evaluate(([where, how]) => window.axe.run(where ?? document, how), [where, how]),
  );
  await slowDown(page, SLOWDOWN);
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(" ")).join(", ")}`);
}
const axe = () => readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The sessions that slow pages down. */
const devtools = new WeakMap();
const slowDown = (page, rate) => devtools.get(page)?.send("Emulation.setCPUThrottlingRate", { rate });

/** Chooses a file in the browser's dialog, which `act` opens. */
export async function chooseFile(page, file, act) {
  const chosen = page.waitForEvent("filechooser").then((dialog) => dialog.setFiles(file));
  // The browser may only open the dialog after it has heard that the test chooses the file.
  await page.evaluate(() => {});
  await Promise.all([chosen, act()]);
}

/** The file that the page saves when `act` is done: its name and its bytes. */
export async function saved(page, act) {
  const [download] = await Promise.all([page.waitForEvent("download"), act()]);
  const chunks = await (await download.createReadStream()).toArray();
  return { name: download.suggestedFilename(), bytes: Buffer.concat(chunks) };
}
