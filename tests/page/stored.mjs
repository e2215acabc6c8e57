// A visitor whose browser stores the site, for the tests of the service worker.
import { startHost } from "./host.mjs";
import { holds, until } from "./visit.mjs";
import { learner } from "./writing.mjs";

/** A new visitor at a new host. Its files can't be cached, so only the worker can answer for it. */
export async function visitor(browser, { isCached = false, hasFolders = true } = {}) {
  const host = await startHost({ hasFolders });
  host.isCached = () => isCached;
  return { host, ...(await learner(browser, undefined, { firstVisit: true, prefetches: true, stores: true })) };
}

/** Waits until the worker controls the page, and has all that the page has downloaded. */
export async function settle(page) {
  await page.waitForLoadState();
  if (await page.locator("main > raft-playground").count()) await page.locator(".app, .writing").first().waitFor();
  await until(page, async () => {
    window.testTimers.pass(500);
    const names = performance.getEntriesByType("resource").map(({ name }) => name);
    if (!navigator.serviceWorker.controller || !names.some((name) => name.includes("keep.js"))) return false;
    const files = [
      ...names.filter((name) => !/service-worker|version\.txt|favicon/.test(name)),
      new URL(
        "shell-2.html",
        names.find((name) => name.includes("keep.js")),
      ),
    ];
    const program = names.find((name) => name.endsWith("_bg.wasm"));
    if (program) files.push(new URL("playground.css", program));
    return (await Promise.all(files.map((file) => caches.match(file, { ignoreSearch: true })))).every(Boolean);
  });
}

export async function open(page, address) {
  await page.goto(address);
  await settle(page);
}

/** Waits until the worker of the host's new version has taken over. */
export async function update(page, host) {
  host.deploy();
  await page.evaluate(async () => {
    const changed = new Promise((resolve) => navigator.serviceWorker.addEventListener("controllerchange", resolve));
    await (await navigator.serviceWorker.ready).update();
    await changed;
  });
}

export const cacheNames = (page) => page.evaluate(() => caches.keys());
export const lessonWorks = (page, name) => holds(page, ({ scenario }, name) => scenario?.name === name, name);
export const says = (page, words) => page.getByRole("status").getByText(words).waitFor();

export async function storeAll(page, address) {
  await page.goto(address);
  await page.locator("#store").click();
  await page.locator("#stored.whole").waitFor();
}
