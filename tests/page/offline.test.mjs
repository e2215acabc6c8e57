// The service worker: what works without a network, and the traps that other projects have met.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after } from "node:test";
import { gzipSync } from "node:zlib";
import { versionOf } from "../../xtask/version.mjs";
import { ADDRESSES, EDITS } from "../node/worker-hosts.mjs";
import { IS_WHOLE, LESSONS, sampleOf } from "../sweep.mjs";
import { versionsRun } from "./host.mjs";
import { DIST } from "./serve.mjs";
import { cacheNames, lessonWorks, open, says, settle, storeAll, update, visitor } from "./stored.mjs";
import { test } from "./test.mjs";
import { axeFindings, elapse, holds, named, openPanel, ready, start, state, until } from "./visit.mjs";
import { result } from "./writing.mjs";

const { browser, stop } = await start();
after(stop);

test("what was opened once opens again without a network, with any query, and a reload keeps the run", async () => {
  const { host, page, context } = await visitor(browser);
  await page.goto(`${host.url}learn/election-first/`);
  await ready(page);
  assert.deepEqual(
    host.asked.filter((path) => /service-worker|keep/.test(path)),
    [],
    "the worker doesn't delay the first visit",
  );
  await settle(page);
  await page.evaluate(() => document.querySelector("raft-playground").open("log-figure-8"));
  await page.locator('#text[data-path="learn/log-figure-8/"]').waitFor({ state: "attached" });
  await settle(page);
  await until(page, async () => (await (await caches.open((await caches.keys())[0])).keys()).some(({ url }) => url.includes("sessions")));
  host.isDown = true;

  await page.evaluate(() => document.querySelector("raft-playground").run("crash S1"));
  const { digest } = await state(page);
  await page.reload();
  await holds(page, (state, digest) => state.digest === digest, digest);
  const later = await context.newPage();
  for (const [path, name] of [
    ["learn/election-first/?fbclid=x&theme=dark", "election-first"],
    ["learn/log-figure-8", "log-figure-8"],
    ["index.html?scenario=log-figure-8", "log-figure-8"],
  ]) {
    await later.goto(host.url + path);
    await lessonWorks(later, name);
  }

  await later.goto(`${host.url}?write=1`);
  await later.getByText("It isn't stored on this device").waitFor();
  await later.goto(`${host.url}glossary/`);
  host.isDown = false;
  await named(later, "Try again").click();
  await later.getByRole("heading", { name: "Glossary" }).waitFor();
});

test("Make available offline stores all lessons, the tools and Write Raft, whose sandboxed frame bypasses the worker", async () => {
  const { host, page, errors } = await visitor(browser);
  await page.goto(`${host.url}offline/`);
  await says(page, /This downloads about [45]\.\d MB, and needs at least \d+\.\d MB/);
  assert.deepEqual(await axeFindings(page), []);
  await named(page, "Make available offline").press("Enter");
  await page.getByRole("progressbar").waitFor();
  await says(page, "The course is available offline");
  await page.locator("#remove:focus").waitFor();
  assert.deepEqual(
    host.asked.filter((path) => /zh/.test(path)),
    [],
  );
  assert.deepEqual(errors, []);
  // The copy is whole in the next version, too.
  await update(page, host);
  host.isDown = true;

  for (const name of sampleOf(LESSONS.toReversed(), 100)) {
    await page.goto(`${host.url}learn/${name}/`);
    await lessonWorks(page, name);
    await page.locator("#text").waitFor();
  }
  for (const path of sampleOf(
    readFileSync("www/site/routes.txt", "utf8")
      .match(/^(?!learn\/\w)\S+\//gm)
      .toReversed(),
    100,
  )) {
    await page.goto(host.url + path);
    await ready(page);
    assert.equal(await page.locator(".failed").count(), 0, path);
  }
  await page.goto(`${host.url}?write=12`);
  assert.equal((await result(page)).result, "wrong");
  assert.deepEqual(await page.evaluate(versionsRun), [host.version]);

  await page.goto(`${host.url}offline/`);
  await named(page, "Remove the offline copy").click();
  await says(page, "was removed");
  assert.equal(
    await page.evaluate(async (file) => Boolean(await caches.match(file)), `${host.url}${host.version}/playground_bg.wasm`),
    false,
  );
});

if (IS_WHOLE)
  test("the Chinese copy is Chinese, and goes on after a download that was interrupted", async () => {
    const { host, page } = await visitor(browser);
    host.files.set("zh/learn/log-figure-8/text.html", null);
    await page.goto(`${host.url}zh/offline/`);
    await page.locator("#store").click();
    await says(page, "下载失败");
    host.files.clear();
    await page.reload();
    await page.locator("#stored.whole").waitFor();
    host.isDown = true;
    await page.goto(`${host.url}zh/learn/log-figure-8/`);
    await page.locator("#text").getByText("任期").first().waitFor();
    await page.goto(`${host.url}zh/?write=1`);
    assert.match((await result(page)).message, /\p{sc=Han}/u);
  });

test("after a visit to a lesson, free play works offline, too", async () => {
  const { host, page } = await visitor(browser);
  await open(page, `${host.url}learn/election-first/`);
  await until(page, async () => {
    const files = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return files.flat().some(({ url }) => url.includes("playground-playing."));
  });
  host.isDown = true;
  await page.goto(`${host.url}playground/`);
  await page.locator("[data-control=send]").waitFor();
});

test("a new version is used from the next visit on, and leaves an open tab its parts", async () => {
  const { host, page, context } = await visitor(browser, { isCached: true });
  await open(page, `${host.url}tools/world/?paused`);
  await open(page, `${host.url}learn/election-first/?panels=all`);
  const old = host.version;
  await update(page, host);

  const later = await context.newPage();
  await open(later, `${host.url}learn/election-first/`);
  assert.deepEqual(await later.evaluate(versionsRun), [host.version]);
  await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
  await openPanel(page, "world");
  await page.locator(".world").waitFor();
  assert.deepEqual(await page.evaluate(versionsRun), [old]);

  await page.close();
  await open(later, `${host.url}learn/election-first/`);
  await until(later, async () => (await caches.keys()).length === 1);
});

test("a lesson that isn't stored opens after a deployment, although the old worker still runs", async () => {
  const { host, page } = await visitor(browser);
  await open(page, `${host.url}learn/election-first/`);
  host.deploy();
  host.files.set("service-worker.js", "throw new Error('not yet')");
  await page.goto(`${host.url}learn/log-figure-8/`);
  await lessonWorks(page, "log-figure-8");
  assert.deepEqual(await page.evaluate(versionsRun), [host.version]);
});

test("a page that the host redirects opens offline, and a page for signing in isn't stored", async () => {
  const { host, page } = await visitor(browser);
  host.files.set("check", readFileSync(`${DIST}check.html`)).set("sign-in", "Sign in");
  host.redirects.set("check.html", "check").set("site/sections.txt", "sign-in");
  await open(page, `${host.url}manual/`);
  await page.evaluate(() => Promise.all(["../site/sections.txt", "../check.html"].map((file) => fetch(file))));
  await until(page, () => caches.match("../check.html").then(Boolean));
  assert.equal(await page.evaluate(() => caches.match("../site/sections.txt").then(Boolean)), false);
  host.isDown = true;
  await page.goto(`${host.url}check.html`);
  assert.match(await page.title(), /^Check homework/);
});

const editAll = (html, address) => Object.values(EDITS).reduce((html, edit) => edit(html, address), html);

if (IS_WHOLE) {
  test("a host that begins to change pages and their addresses still brings its new version, which works offline", async () => {
    const { host, page } = await visitor(browser);
    await open(page, `${host.url}course/`);
    Object.assign(host, { edit: editAll, addressOf: ADDRESSES["strips slashes and .html"] });
    await update(page, host);
    await page.goto(`${host.url}course/elections.html`);
    await storeAll(page, `${host.url}zh/offline`);
    host.isDown = true;

    await page.goto(`${host.url}course/`);
    await page.getByRole("link", { name: "Elections", exact: true }).click();
    await page.waitForURL(`${host.url}course/elections.html`);
    await page.goto(`${host.url}zh/learn/log-figure-8`);
    await lessonWorks(page, "log-figure-8");
    assert.deepEqual(await page.evaluate(versionsRun), [host.version]);
    assert.equal(await page.locator("#site [data-control=lessons]").evaluate(({ href }) => href), `${host.url}zh/learn/`);
    await page.goto(`${host.url}zh?write=1`);
    assert.equal((await result(page)).result, "wrong");
  });
}

for (const [habit, addressOf] of sampleOf(Object.entries(ADDRESSES).toReversed(), 3)) {
  test(`without a worker, each page finds its own address on a host that ${habit}`, async () => {
    const { host, page } = await visitor(browser);
    Object.assign(host, { edit: editAll, addressOf }).files.set("service-worker.js", null);
    for (const path of ["manual/", "zh/", "course.html", "course/recipes.html", "learn/log-figure-8/", "zh/learn/log-figure-8/"]) {
      await page.goto(`${host.url}${path.replace(/\/$/, "")}?theme=dark#main`);
      assert.equal(page.url(), `${host.url}${path}?theme=dark#main`);
      if (path.includes("learn")) await lessonWorks(page, "log-figure-8");
    }
    await page.goto(`${host.url.slice(0, -1)}?write=1`);
    assert.equal((await result(page)).result, "wrong");
  });
}

test("a file that the host has changed isn't blamed on the connection, in a download or in an update", async () => {
  const { host, page } = await visitor(browser);
  await open(page, `${host.url}offline/`);
  host.files.set("manual/index.html", "Minified");
  await page.locator("#store").click();
  await says(page, "a file was altered in transit");
  host.deploy();
  await page.reload();
  await says(page, "files were altered during download");
});

/** A new tab of a visitor who has stored a page, at whose port `cargo xtask serve` now answers. */
async function tabAfterServeStarts(path, options) {
  const { host, page, context } = await visitor(browser, options);
  await open(page, host.url + path);
  await page.close();
  host.deploy();
  host.intercept = (_path, response) => void response.setHeader("server", "raft-playground-xtask");
  host.files.set("version.txt", null);
  host.files.set("service-worker.js", readFileSync(new URL("../../www/service-worker/remover.js", import.meta.url)));
  for (const file of ["index.html", "playground/index.html"]) host.files.set(file, "<h1>The new build</h1>");
  return { host, later: await context.newPage() };
}

test("a site that was stored where `cargo xtask serve` could be opens when its server hangs, or is gone", async () => {
  const { host, page } = await visitor(browser, { hasFolders: false });
  await open(page, `${host.url}learn/election-first/`);
  host.intercept = () => true;
  await page.reload();
  await ready(page);
  host.isDown = true;
  await page.reload();
  await lessonWorks(page, "election-first");
});

for (const path of ["", "playground/?seed=3#kept"]) {
  test(`a stored site shows no page once \`cargo xtask serve\` has its port: /${path}`, async () => {
    const { host, later } = await tabAfterServeStarts(path, { hasFolders: false, isCached: true });
    const first = await later.goto(host.url + path, { waitUntil: "commit" });
    assert.equal(first.headers().server, "raft-playground-xtask");
    await later.getByText("The new build").waitFor();
    assert.equal(later.url(), host.url + path);
    await until(later, async () => (await caches.keys()).length + (await navigator.serviceWorker.getRegistrations()).length === 0);
  });

  test(`a worker that doesn't look for \`cargo xtask serve\` is replaced without a second reload: /${path}`, async () => {
    const { host, later } = await tabAfterServeStarts(path);
    await later.goto(host.url + path, { waitUntil: "commit" });
    await later.getByText("The new build").waitFor();
    assert.equal(later.url(), host.url + path);
    assert.deepEqual(await cacheNames(later), []);
    assert.deepEqual(await later.evaluate(() => navigator.serviceWorker.getRegistrations()), []);
  });
}

test("a site touches only its own caches and files, also when its host removes the worker", async () => {
  const { host, page } = await visitor(browser);
  host.files.set("mine.txt", "the host's");
  await open(page, `${host.url.replace("raft", "fork")}manual/`);
  await page.evaluate(() => caches.open("another project"));
  const others = await cacheNames(page);
  await open(page, `${host.url}manual/`);
  assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope), host.url);
  await page.evaluate(() => fetch("../mine.txt"));
  await update(page, host);
  await open(page, `${host.url}manual/`);
  await until(page, async () => (await caches.keys()).length === 3);
  assert.equal(await page.evaluate(() => caches.match("../mine.txt").then(Boolean)), false);

  host.files.set("service-worker.js", null);
  await page.goto(`${host.url}offline/`);
  await until(page, async () => (await navigator.serviceWorker.getRegistrations()).length === 1 && (await caches.keys()).length === 2);
  assert.deepEqual(await cacheNames(page), others);
  await page.reload();
  await says(page, "has turned off offline use");
});

test("a full cache is reported, and the site works as without one", async () => {
  const { host, page, context } = await visitor(browser);
  const tools = await context.newCDPSession(page);
  await tools.send("Storage.overrideQuotaForOrigin", { origin: new URL(host.url).origin, quotaSize: 500_000 });
  await page.goto(`${host.url}learn/election-first/`);
  await ready(page);
  await elapse(page, 1_500);
  await says(page, "doesn't have enough space");
  await named(page, "Close").click();
  await page.goto(`${host.url}learn/log-figure-8/`);
  await lessonWorks(page, "log-figure-8");
  await page.goto(`${host.url}offline/`);
  await page.locator("#store").click();
  await says(page, "doesn't have enough space");
});

test("no embed, frame or single file registers the worker", async () => {
  const { host, page } = await visitor(browser);
  const element = "<script type=module src=raft-playground.js></script><raft-playground address></raft-playground>";
  host.files.set("a.html", `${element}<iframe src="playground/"></iframe><iframe src="manual/"></iframe>`);
  await page.goto(`${host.url}a.html`);
  for (const frame of page.frames()) {
    if (!frame.url().includes("manual")) await ready(frame);
    await elapse(frame, 5_000);
  }
  assert.deepEqual(await page.evaluate(() => navigator.serviceWorker.getRegistrations()), []);
  assert.deepEqual(
    host.asked.filter((path) => /keep|service-worker/.test(path)),
    [],
  );
  assert.doesNotMatch(
    readFileSync(`${DIST}raft-playground.html`, "utf8"),
    /<a data-control="offline"|rel="manifest"|serviceWorker\.register/,
  );
});

test("each language has a manifest that Chromium accepts, with icons of the sizes that it names", async () => {
  const { host, page, context } = await visitor(browser);
  for (const folder of ["", "zh/"]) {
    await page.goto(`${host.url}${folder}glossary/`);
    const { url, errors, data } = await (await context.newCDPSession(page)).send("Page.getAppManifest");
    const { start_url, scope, icons } = JSON.parse(data);
    assert.deepEqual([errors, new URL(start_url, url).href, new URL(scope, url).href], [[], host.url + folder, host.url]);
    for (const { src, sizes } of icons) {
      const png = Buffer.from(await (await fetch(new URL(src, url))).arrayBuffer());
      assert.equal(`${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`, sizes);
    }
  }
});

if (IS_WHOLE)
  test("Python is stored once it is used, and then works without a network", async () => {
    const { page, host } = await visitor(browser);
    await open(page, `${host.url}?write=all-python`);
    await result(page);
    await page.locator(".servers.loaded").waitFor();
    await settle(page);
    host.isDown = true;
    await page.reload();
    assert.equal((await result(page)).message, "No server ever asks for votes");
  });

test("Python is as large as the page says, with gzip", () => {
  const folder = `${DIST}${versionOf(DIST)}/`;
  const bytes = readdirSync(`${folder}python`).reduce((sum, name) => sum + gzipSync(readFileSync(`${folder}python/${name}`)).length, 0);
  const scripts = ["view", "python"].map((name) => readFileSync(`${folder}write/${name}.js`, "utf8")).join();
  assert.deepEqual([...new Set(scripts.match(/(?<=Python, [a-z ]*)\d+(?= MB)/g))], [String(Math.round(bytes / 1e6))]);
});
