// The offline copy on a bad network, and a site that moves. This is the sample in a browser of the property test in tests/node/worker.test.mjs.
import assert from "node:assert/strict";
import { after } from "node:test";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { startHost, versionsRun } from "./host.mjs";
import { cacheNames, lessonWorks, open, says, storeAll, update, visitor } from "./stored.mjs";
import { test } from "./test.mjs";
import { axeFindings, named, start, until } from "./visit.mjs";

const { browser, stop } = await start();
after(stop);

const BAD_ANSWERS = {
  "a page for signing in": (response) => response.writeHead(200, { "content-type": "text/html" }).end("<title>Sign in</title>"),
  404: (response) => response.writeHead(404).end(),
  503: (response) => response.writeHead(503).end(),
  "a redirect": (response, path) =>
    path === "sign-in" ? response.end("Sign in") : response.writeHead(302, { location: "/raft/sign-in" }).end(),
  "a part of the file": (response) => response.end("<!doctype html>"),
};

/** Waits until the worker has acted on what the host says, and any update has ended. */
const check = (page) =>
  page.evaluate(async () => {
    const { search } = new URL(document.querySelector("script[src*='?v=']").src);
    const { checked } = await import(new URL(`../site/keep.js${search}`, location));
    await checked;
    const registration = await navigator.serviceWorker.getRegistration();
    await registration.update().catch(() => {});
    const { installing } = registration;
    while (installing && !["activated", "redundant"].includes(installing.state))
      await new Promise((resolve) => installing.addEventListener("statechange", resolve));
  });

test("a whole copy outlasts bad answers and a full disk during an update, and a good network then brings the new version", async () => {
  const { host, page, context } = await visitor(browser);
  await storeAll(page, `${host.url}offline/`);
  const old = host.version;
  const opensOffline = async (why) => {
    host.isDown = true;
    await page.goto(`${host.url}learn/log-figure-8/`);
    await lessonWorks(page, "log-figure-8");
    assert.deepEqual(await page.evaluate(versionsRun), [old], why);
    host.isDown = false;
  };
  host.deploy();
  for (const [name, answer] of sampleOf(Object.entries(BAD_ANSWERS), 5)) {
    for (const spared of [undefined, "service-worker.js"]) {
      host.intercept = (path, response) => path !== spared && answer(response, path);
      await page.goto(`${host.url}manual/`);
      await check(page);
    }
    await opensOffline(name);
  }
  host.intercept = () => false;

  const tools = await context.newCDPSession(page);
  const { origin } = new URL(host.url);
  const { usage } = await tools.send("Storage.getUsageAndQuota", { origin });
  await tools.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: usage + 500_000 });
  await page.goto(`${host.url}manual/`);
  await check(page);
  await says(page, "can't store the update");
  await opensOffline("a full disk");

  await tools.send("Storage.overrideQuotaForOrigin", { origin });
  await update(page, host);
  await page.goto(`${host.url}offline/`);
  await page.locator("#stored.whole").waitFor();
  await until(page, async () => (await caches.keys()).length === 1);
});

test("Reload keeps the worker, so what is stored opens although the network has dropped", async () => {
  const { host, page } = await visitor(browser);
  await open(page, `${host.url}learn/election-first/`);
  host.deploy();
  page.evaluate(() => document.querySelector("raft-playground").open("snapshot-late")).catch(() => {});
  await named(page, "Reload").waitFor();
  host.isDown = true;
  await Promise.all([page.waitForEvent("load"), named(page, "Reload").click()]);
  await lessonWorks(page, "election-first");
});

test("while the network hangs, the page shows what is stored and Cancel works; after the browser stops the worker, storing goes on", async () => {
  const { host, page, context } = await visitor(browser);
  await open(page, `${host.url}offline/`);
  const held = [];
  host.intercept = (_, response) => held.push(response);
  await page.reload();
  await page.locator("#store").click();
  await named(page, "Cancel").click();
  await says(page, "was removed");

  await page.locator("#store").click();
  await page.getByRole("progressbar").waitFor();
  const tools = await context.newCDPSession(page);
  await tools.send("ServiceWorker.enable");
  await tools.send("ServiceWorker.stopAllWorkers");
  host.intercept = () => false;
  for (const response of held) response.destroy();
  await page.locator("#stored.whole").waitFor();
});

/** Lets a host redirect everything to a new one, which has the next version. */
async function move(host) {
  const next = await startHost();
  next.deploy();
  host.intercept = (_, response, { url }) => response.writeHead(301, { location: new URL(url, next.url).href }).end();
  return next;
}

/** Lets the timers of each page on the way end, until the address begins like this. */
async function arrives(page, address) {
  const timer = setInterval(() => page.evaluate(() => window.testTimers.pass(500)).catch(() => {}), 50);
  await page.waitForFunction((address) => location.href.startsWith(address), address).finally(() => clearInterval(timer));
}

test("after a move, a visitor arrives at the new address, and brings progress, code and homework along, once", async () => {
  const { host, page } = await visitor(browser);
  await open(page, `${host.url}learn/election-first/`);
  const homework = { here: "7", students: [{ number: "7", codes: ["raft1-x"], answers: "" }] };
  const store = (data) => page.evaluate((data) => Object.assign(localStorage, data), data);
  await store({
    "raft-playground progress": "raft-progress 1\ndone log-figure-8\n",
    "raft-playground write": JSON.stringify({ 1: { text: "// old", solved: "// old", savedAt: 1 } }),
    "raft-playground homework election-first": JSON.stringify(homework),
  });
  const next = await move(host);
  await page.goto(`${next.url}version.txt`);
  await store({ "raft-playground write": JSON.stringify({ 1: { text: "// new", savedAt: 2 } }) });

  await page.goto(`${host.url}learn/election-first/?theme=dark`);
  await arrives(page, next.url);
  await page.locator("#bring:focus").waitFor();
  assert.deepEqual(await axeFindings(page), []);
  await page.keyboard.press("Enter");
  await page.waitForURL(`${next.url}learn/election-first/?theme=dark`);
  const data = await page.evaluate(() => ({ ...localStorage }));
  assert.match(data["raft-playground progress"], /done log-figure-8/);
  const { text, solved, notRun } = JSON.parse(data["raft-playground write"])[1];
  assert.deepEqual([text, solved, notRun], ["// new", "// old", ["// old"]]);
  assert.deepEqual(JSON.parse(data["raft-playground homework election-first"]), homework);

  // Neither of these is stored for the old address.
  for (const path of ["glossary/", "learn/log-figure-8/"]) {
    await page.goto(host.url + path, { waitUntil: "commit" });
    await arrives(page, next.url + path);
  }
});

if (IS_WHOLE)
  test("a redirect that can't be read takes nobody away from an offline copy unasked, and the copy moves, too", async () => {
    const { host, page } = await visitor(browser);
    await storeAll(page, `${host.url}offline/`);
    const next = await move(host);
    next.hasCors = false;
    await page.goto(`${host.url}manual/`);
    await check(page);
    await named(page, "Go there").click();
    await named(page, "Bring my work along").click();
    await page.waitForURL(`${next.url}manual/`);
    await page.goto(`${next.url}offline/`);
    await page.locator("#stored.whole").waitFor();
    assert.equal((await cacheNames(page)).length, 1);
  });
