// Tests share pages (reuse.mjs), and must be independent all the same.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { newPage, start } from "./visit.mjs";

const { browser, site, stop } = await start({ headers: { "cache-control": "max-age=600" } });
after(stop);

const BODY = "<!doctype html><link rel=icon href=data:,><body style='margin: 0; height: 200vh'>";
site.pages.set("/plain.html", BODY);

async function visit(options) {
  const visit = await newPage(browser, options);
  await visit.page.goto(`${site.url}plain.html`);
  // Without the wrapper, which is new for each test.
  return { ...visit, tab: visit.page.locator("body").page() };
}

const traces = (page) =>
  page.evaluate(async () => ({
    stored: [localStorage.length, sessionStorage.length, document.cookie, await indexedDB.databases(), await caches.keys()],
    tab: [window.name, history.length, innerWidth, innerHeight, screen.width, scrollY, document.querySelectorAll(":hover").length],
    clipboard: (await navigator.permissions.query({ name: "clipboard-read" })).state,
    file: await (await fetch("file.txt")).text(),
  }));

test("a page that is used again has nothing of the test before", async () => {
  site.pages.set("/file.txt", "old");
  const first = await visit();
  const untouched = await traces(first.page);
  await first.page.evaluate(async () => {
    const store = () => {
      localStorage.a = sessionStorage.a = window.name = "a";
    };
    store();
    addEventListener("pagehide", store);
    document.addEventListener("visibilitychange", store);
    await cookieStore.set("a", "a");
    await caches.open("a");
    await new Promise((resolve) => (indexedDB.open("a").onsuccess = resolve));
    history.pushState(null, "", "#a");
    scrollTo(0, 100);
    console.error("a");
  });
  await first.page.mouse.move(50, 50);
  await first.page.setViewportSize({ width: 400, height: 300 });
  await first.context.grantPermissions(["clipboard-read"]);
  const heard = [];
  for (const place of [first.page, first.context]) {
    await place.route("**/file.txt", (route) => route.fulfill({ body: "routed" }));
    await place.addInitScript(() => (window.name = "added"));
    place.on("request", (request) => heard.push(request.url()));
  }
  await first.close();

  site.pages.set("/file.txt", "new");
  const second = await visit();
  assert.ok(second.tab === first.tab, "it is the same page");
  assert.deepEqual(await traces(second.page), { ...untouched, file: "new" });
  assert.deepEqual([first.errors, second.errors, heard], [["a"], [], []]);
});

test("a page is closed after anything that can't be undone", async () => {
  for (const change of [
    ({ page }) => page.exposeFunction("a", () => {}),
    ({ page }) => page.keyboard.down("Shift"),
    ({ page }) => page.context().newCDPSession(page),
    ({ page }) => Promise.all([page.waitForEvent("popup"), page.evaluate(() => void open("plain.html"))]),
    ({ page }) => page.goto("data:text/html,elsewhere").then(() => page.goBack()),
  ]) {
    const changed = await visit();
    await change(changed);
    await changed.close();
    assert.ok(changed.tab.isClosed(), String(change));
  }
});

test("a test with other options, or one that asks for it, gets a new page", async () => {
  const first = await visit();
  await first.close();
  for (const options of [{ colorScheme: "dark" }, { realFrames: true }, { isNew: true }]) {
    assert.ok((await visit(options)).tab !== first.tab, JSON.stringify(options));
  }
});
