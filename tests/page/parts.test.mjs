// The program comes in two parts. On the first visit the cluster lives with the first one, and whatever the visitor does waits
// for the rest. Everything else starts with the whole program: see also starts.test.mjs.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { HELD } from "../../www/early.js";
import { PROGRAM } from "./serve.mjs";
import { newPage, pass, ready, start, until } from "./visit.mjs";

const REST = "**/playground_rest.wasm";

let site;
let browser;
let stop;

before(async () => ({ site, browser, stop } = await start()));
after(() => stop?.());

/** Opens a page on which the rest does not arrive until it is released. */
async function openWithoutRest(path = "", options = {}) {
  const visit = await newPage(browser, options);
  const { promise: released, resolve: release } = withResolvers();
  const { promise: asked, resolve: isAsked } = withResolvers();
  await visit.page.route(REST, async (route) => {
    isAsked();
    await released;
    await route.continue();
  });
  await visit.page.goto(site.url + path);
  return { ...visit, asked, release };
}

/** A promise with the function that fulfills it. */
function withResolvers() {
  let resolve;
  const promise = new Promise((fulfill) => (resolve = fulfill));
  return { promise, resolve };
}

/** Waits until the program, not its first picture, has drawn the cluster. */
const isAlive = (page) => until(page, () => document.querySelector("raft-playground")?.shadowRoot?.querySelector(".app[tabindex] [data-server]"));

/** The numbers of the messages in flight. */
const messages = (page) => page.locator("[data-message]").evaluateAll((all) => all.map(({ dataset }) => dataset.message));

/** Waits for the message that something could not be loaded. */
async function failure(page) {
  await until(page, () => document.querySelector("raft-playground").shadowRoot.querySelector("[role=alert] button"));
  return page.getByRole("button", { name: "Try again" });
}

for (const [name, options] of Object.entries({
  "a wide window": {},
  "a phone": { viewport: { width: 390, height: 844 } },
  "less motion": { reducedMotion: "reduce" },
})) {
  test(`the first visit needs only the first part, however long the rest takes: ${name}`, async () => {
    const { page, errors, release, close } = await openWithoutRest("", { firstVisit: true, ...options });
    await isAlive(page);
    await pass(page, 60_000);
    await page.setViewportSize({ width: 700, height: 500 });
    await page.emulateMedia({ reducedMotion: options.reducedMotion ? "no-preference" : "reduce" });
    await pass(page, 5_000);
    assert.equal(await page.evaluate(() => document.querySelector("raft-playground").state), null);
    release();
    await ready(page);
    // A missing function would be an error: see www/parts.js.
    assert.deepEqual(errors, []);
    await close();
  });
}

test("what a new visitor does before the rest has arrived takes effect afterwards", async () => {
  const { page, errors, release, close } = await openWithoutRest("", { firstVisit: true });
  await isAlive(page);
  const value = page.evaluate(() => document.querySelector("raft-playground").value("S4 role"));
  await page.getByRole("button", { name: "Let me play" }).click();
  await page.locator("[data-server='4']").click();
  await page.keyboard.press("?");
  await pass(page, 1_000);
  assert.equal(await page.getByRole("button", { name: "Let me play" }).count(), 1);
  release();
  await ready(page);
  await page.locator(".sentence", { hasText: "S4 has crashed" }).waitFor();
  await page.getByRole("dialog").waitFor();
  assert.equal(await value, "crashed");
  assert.deepEqual(errors, []);
  await close();
});

test("no event reaches the program before it is complete", async () => {
  const { page, close } = await newPage(browser);
  await page.addInitScript(() => {
    const add = EventTarget.prototype.addEventListener;
    globalThis.awaited = new Set();
    EventTarget.prototype.addEventListener = function (type, ...rest) {
      if (this.className === "mount") globalThis.awaited.add(type);
      return add.call(this, type, ...rest);
    };
  });
  await page.goto(`${site.url}?scenario=election-first&panels=all`);
  await ready(page);
  const awaited = await page.evaluate(() => [...globalThis.awaited]);
  assert.ok(awaited.includes("click"));
  assert.deepEqual(awaited.filter((type) => !HELD.includes(type)), []);
  await close();
});

for (const [what, path, options] of [
  ["the page with all tools", ""],
  ["a link from another page", "#main", { firstVisit: true }],
  ["a cluster without panels", "?panels=stage,caption,transport"],
  ["a lesson", "?scenario=election-first&autoplay"],
]) {
  test(`${what} starts with the whole program`, async () => {
    const { page, asked, release, errors, close } = await openWithoutRest(path, options);
    await asked;
    assert.equal(await page.locator(".app[tabindex]").count(), 0);
    release();
    await ready(page);
    assert.deepEqual(errors, []);
    await close();
  });
}

for (const firstVisit of [true, false]) {
  const visit = firstVisit ? "the first" : "a later";

  test(`a failed download of the rest is tried again, on ${visit} visit`, async () => {
    const { page, close } = await newPage(browser, { firstVisit });
    let requests = 0;
    await page.route(REST, (route) => (++requests === 1 ? route.abort() : route.continue()));
    await page.goto(site.url);
    await ready(page);
    assert.equal(requests, 2);
    assert.equal(await page.getByRole("alert").count(), 0);
    await close();
  });

  test(`without the rest, the visitor can try again, on ${visit} visit`, async () => {
    const { page, close } = await newPage(browser, { firstVisit });
    await page.route(REST, (route) => route.abort());
    await page.goto(site.url);
    const again = await failure(page);
    await page.getByText(firstVisit ? "The controls could not be loaded" : "The playground could not be loaded").waitFor();
    if (firstVisit) {
      // The cluster goes on.
      const hasNew = (before) => {
        const drawn = document.querySelector("raft-playground").shadowRoot.querySelectorAll("[data-message]");
        return [...drawn].some(({ dataset }) => !before.includes(dataset.message));
      };
      await until(page, hasNew, await messages(page));
    }
    await page.unroute(REST);
    await again.click();
    await ready(page);
    assert.equal(await again.count(), 0);
    await close();
  });
}

test("if a function is missing nevertheless, the playground starts again with the whole program", async () => {
  const { page, release, close } = await openWithoutRest("", { firstVisit: true });
  await isAlive(page);
  // Only check.html needs this.
  await page.evaluate((address) => import(address).then((program) => program.check_codes(new Uint8Array(), "", new Uint8Array())).catch(() => {}), PROGRAM);
  await page.getByText("Loading Raft Playground").waitFor();
  release();
  await ready(page);
  await page.getByRole("button", { name: "Let me play" }).waitFor();
  await close();
});
