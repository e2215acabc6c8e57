// Lends pages to tests. A page that is emptied and used again costs 40 % less than a new context: its process has already started,
// and has compiled the scripts. reuse.test.mjs shows that nothing of one test reaches the next.

/**
 * What `empty` undoes, or what leaves no trace. If a test calls any other method, its page is closed afterwards. Calls through
 * `locator.page()` aren't seen, so use that only for keys.
 */
const HARMLESS = {
  page: /^(locator|frameLocator|getBy.*|evaluate|waitFor.*|goto|goBack|goForward|reload|url|title|frames|workers|screenshot|(set)?[vV]iewportSize|(un)?route)$/,
  context: /^((un)?route|grantPermissions)$/,
  keyboard: /^(press|type|insertText)$/,
  mouse: /^(move|click|dblclick|wheel)$/,
};
/** A context with any other option is always new. */
const PLAIN_OPTIONS = ["viewport", "colorScheme", "reducedMotion", "hasTouch", "isMobile"];
/** A page that takes longer to be emptied is closed instead. */
const EMPTY_LIMIT_MS = 5_000;

/** The empty pages that wait for a test. */
const spare = new Set();

/**
 * An empty page, alone in a context with these options. `scripts` run in each of its documents. With `isNew`, no other test has had
 * it, or gets it.
 */
export async function borrowPage(browser, { scripts, timeout, isNew, ...options }) {
  const kind = JSON.stringify([scripts, { ...options, viewport: null }]);
  let isReusable = !isNew && Object.keys(options).every((name) => PLAIN_OPTIONS.includes(name));
  let tab = isReusable && [...spare].findLast((tab) => tab.browser === browser && tab.kind === kind);
  if (spare.delete(tab)) await tab.page.setViewportSize(options.viewport);
  else tab = { browser, kind, ...(await openTab(browser, scripts, options)) };
  tab.context.setDefaultTimeout(timeout);

  /** `target` as the test gets it, with some members replaced. */
  const watched = (target, harmless, replaced = {}) =>
    new Proxy(target, {
      set: (_, name, value) => Reflect.set(replaced, name, value),
      get(_, name) {
        if (Object.hasOwn(replaced, name)) return replaced[name];
        if (typeof target[name] !== "function") return target[name];
        isReusable &&= harmless.test(String(name));
        return target[name].bind(target);
      },
    });
  const [listeners, addedScripts] = [[], []];
  /** The methods of a page or a context whose effects end with the loan. */
  const recorded = (target) => ({
    on(event, listener) {
      listeners.push([target, event, listener]);
      target.on(event, listener);
    },
    addInitScript: async (...script) => void addedScripts.push(await target.addInitScript(...script)),
  });
  /** A context keeps the viewport of its first test, so a further page needs that of this one. */
  async function newPage() {
    isReusable = false;
    const page = await tab.context.newPage();
    if (options.viewport) await page.setViewportSize(options.viewport);
    return page;
  }
  const context = watched(tab.context, HARMLESS.context, { ...recorded(tab.context), newPage });
  const page = watched(tab.page, HARMLESS.page, {
    ...recorded(tab.page),
    context: () => context,
    keyboard: watched(tab.page.keyboard, HARMLESS.keyboard),
    mouse: watched(tab.page.mouse, HARMLESS.mouse),
  });
  const giveBack = async () => {
    for (const [target, event, listener] of listeners) target.off(event, listener);
    if (isReusable && (await isEmptied(tab, addedScripts))) spare.add(tab);
    else await tab.context.close();
  };
  return { page, context, giveBack };
}

async function openTab(browser, scripts, options) {
  const context = await browser.newContext(options);
  for (const script of scripts) await context.addInitScript(script);
  const page = await context.newPage();
  // Each can have stored something.
  const origins = new Set();
  page.on("framenavigated", (frame) => frame.url().startsWith("about:") || origins.add(new URL(frame.url()).origin));
  let hasOpenedPage = false;
  context.on("page", () => (hasOpenedPage = true));
  return { context, page, origins, hasOpenedPage: () => hasOpenedPage };
}

/** Whether the page could be emptied. Only its present origin can, so it must have seen no other. */
async function isEmptied(tab, addedScripts) {
  const { origin } = new URL(tab.page.url());
  if (tab.hasOpenedPage() || origin === "null" || tab.origins.size !== 1) return false;
  const late = new Promise((resolve) => setTimeout(resolve, EMPTY_LIMIT_MS, false).unref());
  return Promise.race([empty(tab, origin, addedScripts).then(() => true), late]).catch(() => false);
}

async function empty(tab, origin, addedScripts) {
  const { context, page } = tab;
  tab.devtools ??= await context.newCDPSession(page);
  await Promise.all([page.evaluate(forgetOnLeaving), ...addedScripts.map((script) => script.dispose())]);
  await page.goto("about:blank");
  await Promise.all([
    context.clearPermissions(),
    page.unrouteAll({ behavior: "ignoreErrors" }),
    context.unrouteAll({ behavior: "ignoreErrors" }),
    // Otherwise it would hover over something in the next page.
    page.mouse.move(-1, -1),
    tab.devtools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" }),
    tab.devtools.send("Network.clearBrowserCache"),
    tab.devtools.send("Page.resetNavigationHistory"),
  ]);
  tab.origins.clear();
}

/** In the page: clears what belongs to the tab, after the page's own listeners have stored their last. */
function forgetOnLeaving() {
  for (const event of ["pagehide", "visibilitychange"]) {
    addEventListener(event, () => {
      sessionStorage.clear();
      window.name = "";
    });
  }
}
