// The site's fonts: their size, and when a page downloads them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { FACES } from "../../www/site/font-faces.js";
import { DIST } from "./serve.mjs";
import { test } from "./test.mjs";
import { drawn, elapse, newPage, ready, start, until } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

const shipped = (file) => readFileSync(`${DIST}site/fonts/${file}`);
const hasFonts = (page) => until(page, (count) => document.fonts.size === count, FACES.length);

/** A first visit, with a list of the fonts that it requests. */
async function visitor(options) {
  const visit = await newPage(browser, { firstVisit: true, prefetches: true, ...options });
  const asked = [];
  visit.page.on("request", (request) => request.url().includes("/fonts/") && asked.push(request.url()));
  return { ...visit, asked };
}

/** Lets the downloads in advance begin. */
async function idle(page) {
  await elapse(page, 1_000);
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve, { timeout: 2_000 })));
  await drawn(page);
}

/** The downloaded fonts in which Chromium draws the text of an element. */
async function fontsOf({ page, context }, element) {
  const session = await context.newCDPSession(page);
  await session.send("DOM.enable");
  await session.send("CSS.enable");
  await session.send("DOM.getDocument");
  let fonts = [];
  // Chromium names none while the text waits for its layout, as when a download in advance has just arrived.
  while (fonts.length === 0) {
    const { result } = await session.send("Runtime.evaluate", { expression: element });
    const node = await session.send("DOM.requestNode", { objectId: result.objectId });
    ({ fonts } = await session.send("CSS.getPlatformFontsForNode", node));
  }
  return String(fonts.filter(({ isCustomFont }) => isCustomFont).map(({ postScriptName }) => postScriptName));
}
const inPlayground = (selector) => `document.querySelector("raft-playground").shadowRoot.querySelector("${selector}")`;

test("the fonts take at most 60 KB, and come with their licenses", () => {
  const bytes = FACES.reduce((sum, { file }) => sum + shipped(file).length, 0);
  assert.ok(bytes <= 60_000, `${bytes} bytes`);
  assert.match(String(shipped("licenses.txt")), /The Inter Project Authors[^]*OPEN FONT LICENSE[^]*SIL International[^]*OPEN FONT LICENSE/);
});

for (const path of ["playground/", "write/"]) {
  test(`${path} requests the fonts only after the program has arrived`, async () => {
    const visit = await visitor();
    const { page, context, asked, errors } = visit;
    const held = [];
    await context.route("**/playground_bg.wasm", (route) => held.push(route), { times: 1 });
    const requested = page.waitForRequest("**/playground_bg.wasm");
    await page.goto(site.url + path, { waitUntil: "domcontentloaded" });
    await elapse(page, 1_000);
    await requested;
    await idle(page);
    assert.deepEqual(asked, []);
    await held[0].continue();
    await ready(page);
    if (path === "write/") await page.locator(".servers.loaded").waitFor();
    await idle(page);
    await hasFonts(page);
    await drawn(page);
    // This comes first, because DevTools requests each frame again to read its styles, and the sandbox's frame may log that as an error.
    assert.deepEqual(errors, []);
    assert.match(await fontsOf(visit, inPlayground(path === "write/" ? ".left h2" : ".headline")), /Charis/);
    assert.match(await fontsOf(visit, inPlayground(path === "write/" ? ".instruction" : ".detail")), /Inter/);
  });
}

test("a lesson gets its fonts without a click, even if the browser never reports that it is idle", async () => {
  const neverIdle = () => {
    window.requestIdleCallback = (call, { timeout } = {}) => timeout && queueMicrotask(call);
  };
  const { page } = await visitor({ scripts: [neverIdle] });
  await page.goto(`${site.url}learn/log-next-index/`);
  await ready(page);
  await idle(page);
  await hasFonts(page);
});

test("Write Raft requests no font while the learner waits for the first result", async () => {
  const { page, context, asked } = await visitor();
  await context.route("**/write/judge.js", () => {});
  await page.goto(`${site.url}write/`);
  await ready(page);
  await idle(page);
  assert.deepEqual(asked, []);
});

test("no font is requested to save data, in Chinese, or on a host page", async () => {
  site.pages.set("/host.html", "<!doctype html><script type=module src=raft-playground.js></script><raft-playground></raft-playground>");
  for (const [path, prefetches] of [
    ["playground/", false],
    ["zh/playground/", true],
    ["host.html", true],
  ]) {
    const { page, asked } = await visitor({ prefetches });
    await page.goto(site.url + path);
    await page.locator("raft-playground").first().scrollIntoViewIfNeeded();
    await ready(page);
    await idle(page);
    assert.deepEqual(asked, [], path);
  }
});

test("a later page uses stored fonts without a request", async () => {
  const { page, asked } = await visitor({ stores: true });
  await page.goto(`${site.url}playground/`);
  await ready(page);
  await until(
    page,
    async (files) => {
      window.testTimers.pass(500);
      return (await Promise.all(files.map((file) => caches.match(file)))).every(Boolean);
    },
    FACES.map(({ file }) => `/site/fonts/${file}`),
  );
  asked.length = 0;
  await page.goto(`${site.url}learn/`);
  await hasFonts(page);
  assert.deepEqual(asked, []);
});

test("the manual loads the fonts at once", async () => {
  const visit = await visitor();
  await visit.page.goto(`${site.url}manual/`);
  await visit.page.evaluate(() => document.fonts.ready.then(() => {}));
  assert.match(await fontsOf(visit, 'document.querySelector("#text h1")'), /Charis/);
  assert.deepEqual(visit.errors, []);
});
