// The parts of the program arrive when they are first used. sizes.test.mjs has the limits.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { HELD } from "../../www/element/held-events.js";
import { PROGRAM } from "./serve.mjs";
import { test } from "./test.mjs";
import {
  aLeader,
  appears,
  axeFindings,
  control,
  drawn,
  elapse,
  holds,
  look,
  named,
  newPage,
  pass,
  ready,
  start,
  state,
  until,
} from "./visit.mjs";

const { site, browser, open, openPage, stop } = await start();
after(stop);

const fileOf = (part) => `**/playground-${part}.*.wasm`;
const WORLD = '[aria-label="World"]';

/** A host page with one playground, and the names of the parts and lessons that it downloads. */
async function embed(attributes, before = () => {}) {
  const visit = await openPage(`<raft-playground loading="click" ${attributes} style="height: 700px"></raft-playground>`);
  const downloads = [];
  visit.page.on("request", (request) =>
    downloads.push(
      ...(request
        .url()
        .match(/\/playground-([a-z]+)\b|\/lessons\/(.*)\.raft/)
        ?.slice(1)
        .filter(Boolean) ?? []),
    ),
  );
  await before(visit.page);
  await visit.page.getByRole("button", { name: "Start" }).click();
  return { ...visit, downloads };
}

/** Keeps these files back, and returns the function that lets them through. */
async function hold(page, files) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

test("an embedded lesson downloads only its views and its own text, until a server's card is opened", async () => {
  const { page, downloads, errors } = await embed('scenario="log-figure-8"');
  await ready(page);
  await page.evaluate(() => document.querySelector("raft-playground").seek("end"));
  await pass(page, 10_000);
  assert.deepEqual(downloads, ["lesson", "log-figure-8"]);
  await page.locator("[data-server='2']").first().click();
  await page.locator(".action-menu").waitFor();
  assert.equal(downloads.length, 2, "the menu needs no download");
  await page.locator(".to-card").click();
  await page.locator(".card.knows").waitFor();
  assert.deepEqual(downloads.slice(2).sort(), ["inside", "tools"]);
  assert.deepEqual(errors, []);
});

test("the prerendered picture stays until the views have arrived, so no placeholder shows", async () => {
  const { page, errors } = await newPage(browser, { firstVisit: true });
  const release = await hold(page, fileOf("lesson"));
  await page.goto(`${site.url}learn/log-figure-8/`, { waitUntil: "commit" });
  await page.locator("raft-playground .app").waitFor();
  await until(page, () => performance.getEntriesByType("resource").some(({ name }) => name.endsWith("_bg.wasm")));
  // This only waits for the start that the element has begun.
  await page.evaluate((address) => import(address).then((program) => program.start()), site.url + PROGRAM);
  assert.equal(await look(page, (root) => root.early.picture.isConnected), true);
  release();
  await ready(page);
  assert.deepEqual(errors, []);
});

test("if the views of the first screen fail, the visitor can try again", async () => {
  const { page } = await embed('scenario="election-first"', (page) => page.route(fileOf("lesson"), (route) => route.abort()));
  await page.getByText("could not be loaded").waitFor();
  await page.unroute(fileOf("lesson"));
  await named(page, "Try again").click();
  await control(page, "next-sentence").waitFor();
});

test("Let me play waits for the views of free play, and can be tried again", async () => {
  const { page } = await newPage(browser, { firstVisit: true });
  await page.route(fileOf("playing"), (route) => route.abort());
  await page.goto(site.url);
  await ready(page);
  await control(page, "let-me-play").click();
  await page.getByRole("alert").getByText("Can't load the playground").waitFor();
  await page.unroute(fileOf("playing"));
  await control(page, "retry-download").click();
  await control(page, "send").waitFor();
});

test("a playground that hasn't started gets its views with the program of another one, because print doesn't wait", async () => {
  const { page } = await openPage(
    '<raft-playground loading="click"></raft-playground><raft-playground loading="click" scenario="election-first"></raft-playground>',
  );
  await Promise.all([page.waitForResponse(fileOf("lesson")), page.getByRole("button", { name: "Start" }).first().click()]);
});

test("the style of the parts changes nothing else, so nothing jumps when it arrives", async () => {
  const css = readFileSync(new URL("../../www/styles/tools.css", import.meta.url), "utf8");
  for (const query of [
    "",
    "scenario=basics-6-split&start=end",
    "scenario=log-figure-8&start=end&present",
    "scenario=bug-leader-deletes&start=end",
    "scenario=ops-task&start=end",
  ]) {
    const { page, close } = await open(`?${query}`, { firstVisit: !query });
    await page.locator("[data-server='2']").first().click();
    const matched = await look(
      page,
      (root, css) => {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(css);
        const selectors = (rules) => [...rules].flatMap((rule) => rule.selectorText ?? selectors(rule.cssRules ?? []));
        return selectors(sheet.cssRules).filter((selector) => root.querySelector(selector.replace(/::[\w-]+/g, "")));
      },
      css,
    );
    assert.deepEqual(matched, [], query);
    await close();
  }
});

test("the site's own page fetches the likely parts by itself, and no tool for specialists", async () => {
  const { page } = await newPage(browser, { firstVisit: true, prefetches: true });
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  const last = page.waitForResponse(fileOf("info"));
  await page.goto(site.url);
  await ready(page);
  await elapse(page, 1_000);
  await last;
  for (const name of ["story-1-one-server.raft", "-playing.", "-details.", "-library.", "-panels."])
    assert.ok(
      asked.some((url) => url.includes(name)),
      name,
    );
  assert.deepEqual(
    asked.filter((url) => /-(incidents|plan|files|traces|catch|experiments|homework|sandbox)\./.test(url)),
    [],
  );
});

/** In the page: holds the downloads in advance until `downloadInAdvance`, which resolves when the last part is compiled. */
function holdDownloadsInAdvance() {
  const idleCalls = [];
  window.requestIdleCallback = (call) => idleCalls.push(call);
  window.downloadInAdvance = () =>
    new Promise((resolve) => {
      const { compileStreaming } = WebAssembly;
      WebAssembly.compileStreaming = async (response) => {
        const module = await compileStreaming(response);
        // The last of `likely_needs` in src/features/page/waiting.rs.
        if (response.url.includes("-tries.")) resolve();
        return module;
      };
      for (const call of idleCalls) call();
    });
}

for (const path of ["", "playground/", "playground/?panels=all", "?scenario=log-figure-8", "learn/"]) {
  test(`no download in advance replaces an element of /${path}, which may have the focus`, async () => {
    const { page } = await newPage(browser, { firstVisit: true, prefetches: true, scripts: [holdDownloadsInAdvance] });
    await page.goto(site.url + path);
    await ready(page);
    await elapse(page, 1_000);
    await drawn(page);
    const replaced = await look(page, async (root) => {
      const before = [...root.querySelectorAll("*")];
      await window.downloadInAdvance();
      await window.testClock.draw();
      return before.filter((element) => !element.isConnected).map((element) => element.cloneNode().outerHTML);
    });
    assert.deepEqual(replaced, []);
  });
}

test("a slow part says that it is coming, and the cluster can be used meanwhile", async () => {
  const { page, errors } = await embed('seed="1" speed="1" panels="all"');
  await ready(page);
  const release = await hold(page, fileOf("panels"));
  await control(page, "open-world").click();
  const status = page.getByText("Loading the panel");
  await status.waitFor();
  assert.equal(await page.locator(".coming").evaluate((element) => getComputedStyle(element).animationDuration), "0.2s");
  await aLeader(page);
  await page.locator("[data-server='2']").first().click();
  await control(page, "crash").click();
  await holds(page, ({ servers }) => servers[1].role === "crashed");
  release();
  await page.locator(WORLD).waitFor();
  assert.equal(await status.count(), 0);
  assert.deepEqual(errors, []);
});

test("the keyboard goes on in the evidence of a search, also if the cards arrive late", async () => {
  const { page } = await embed('seed="1" panels="all experiments"');
  await ready(page);
  const release = await hold(page, fileOf("cards"));
  await page.locator('[data-menu="suspect"]').selectOption("vote twice");
  await control(page, "search").click();
  await control(page, "watch-found").press("Enter");
  await page.getByText("Loading the details").waitFor();
  release();
  await until(page, () => document.querySelector("raft-playground").shadowRoot.activeElement?.closest(".evidence"));
});

test("a question fetches the reason for its answer, which appears also if it arrives late", async () => {
  const { page, downloads, errors } = await embed("paused");
  await ready(page);
  const release = await hold(page, fileOf("cards"));
  const asked = page.waitForRequest(fileOf("cards"));
  const text = "servers 3\nelect S1\nask Does S1 lead after a crash?\ncrash S1\ndecide S1 leads";
  await page.evaluate((text) => document.querySelector("raft-playground").open(text), text);
  await page.keyboard.press("PageDown");
  await appears(page, named(page, "Yes"));
  await asked;
  await named(page, "Yes").click();
  await appears(page, page.getByText("Not quite:"));
  await page.getByText("Loading the details").waitFor();
  release();
  await page.getByText("Along the way: S1 has crashed.").waitFor();
  assert.deepEqual(
    downloads.filter((name) => !["tools", "chunk", "playing", "lesson"].includes(name)),
    ["cards"],
  );
  assert.deepEqual(errors, []);
});

test("after a failed download the visitor can try again with the keyboard, and the run stays", async () => {
  const { page } = await embed('seed="1" speed="1" panels="all"');
  await aLeader(page);
  await control(page, "pause").click();
  const { digest } = await state(page);
  await page.route(fileOf("panels"), (route) => route.abort());
  await control(page, "open-world").click();
  await page.getByRole("alert").getByText("Can't load the panel. Check your connection").waitFor();
  assert.deepEqual(await axeFindings(page, {}, ".failed"), []);
  await page.unroute(fileOf("panels"));
  await page.locator("[data-control=retry-download]:focus").waitFor();
  await page.keyboard.press("Enter");
  await page.locator(WORLD).waitFor();
  assert.equal((await state(page)).digest, digest);
});

for (const [where, visit] of Object.entries({
  "its own page": () => open("?seed=1&speed=1"),
  "a host page": () => embed('seed="1" speed="1" panels="all"'),
})) {
  test(`after an update of the site, the run continues with a reload of ${where}`, async () => {
    const { page } = await visit();
    await aLeader(page);
    await control(page, "pause").click();
    const { digest } = await state(page);
    await page.route(fileOf("experiments"), (route) => route.fulfill({ status: 404 }));
    await page.keyboard.press("T");
    await page.getByRole("alert").getByText("this site has been updated").waitFor();
    await Promise.all([page.waitForEvent("load"), control(page, "reload").click()]);
    await page.evaluate(() => document.querySelector("raft-playground").value("term"));
    await holds(page, (state, digest) => state.digest === digest, digest);
  });
}

test("a panel that the host page names is there when the playground is ready", async () => {
  const { page } = await embed('panels="world"', (page) =>
    page.evaluate((world) => {
      const element = document.querySelector("raft-playground");
      element.addEventListener("ready", () => (window.hasPanel = Boolean(element.shadowRoot.querySelector(world))));
    }, WORLD),
  );
  await until(page, () => "hasPanel" in window);
  assert.equal(await page.evaluate(() => window.hasPanel), true);
});

test("if that panel fails, the cluster works, and the panel's place offers to try again", async () => {
  const { page } = await embed('panels="world" speed="1"', (page) => page.route(fileOf("panels"), (route) => route.abort()));
  await aLeader(page);
  await page.unroute(fileOf("panels"));
  await page.locator(".panel").getByRole("button", { name: "Try again" }).click();
  await page.locator(WORLD).waitFor();
});

test("the host page's calls keep their order while a lesson is downloaded", async () => {
  const { page, errors } = await embed("paused");
  await ready(page);
  const release = await hold(page, "**/log-figure-8.raft");
  const done = page.evaluate(() => {
    const element = document.querySelector("raft-playground");
    element.open("log-figure-8");
    element.open("election-first");
    return element.run("crash S1").then(() => element.value("S1 role"));
  });
  await page.getByText("Loading the lesson").waitFor();
  release();
  assert.equal(await done, "crashed");
  assert.equal((await state(page)).scenario.name, "election-first");
  assert.deepEqual(errors, []);
});

test("a lesson that can't be downloaded rejects the host page's promise, and the visitor can try again", async () => {
  const { page } = await embed("paused");
  await ready(page);
  await page.route("**/*.raft", (route) => route.abort());
  await assert.rejects(
    page.evaluate(() => document.querySelector("raft-playground").open("election-first")),
    /could not be downloaded/,
  );
  await page.unroute("**/*.raft");
  await control(page, "retry-download").click();
  await holds(page, ({ scenario }) => scenario?.name === "election-first");
});

test("a lesson opens although its file was changed on the way, or the parts have the wrong type", async () => {
  const { page, errors } = await embed('scenario="election-first"', async (page) => {
    await page.route("**/*.raft", (route) => route.fulfill({ body: "title Sign in" }));
    await page.route("**/playground-*.wasm", async (route) =>
      route.fulfill({ response: await route.fetch(), contentType: "application/octet-stream" }),
    );
  });
  await holds(page, ({ scenario }) => scenario?.name === "election-first");
  assert.deepEqual(errors, []);
});

test("in Write Raft, the learner can try again if the picture of the servers fails", async () => {
  const { page } = await newPage(browser, { realFrames: true });
  // The sandbox asks first.
  let asked = 0;
  await page.route(fileOf("sandbox"), (route) => (asked++ ? route.abort() : route.continue()));
  await page.goto(`${site.url}?write=1`);
  const again = page.getByRole("button", { name: "Try again" });
  await again.waitFor();
  await page.unroute(fileOf("sandbox"));
  await again.click();
  await page.locator(".servers.loaded .server").first().waitFor();
});

test("after a panic, the new instance of the program gets parts of its own", async () => {
  const { page } = await open("?seed=1&paused");
  await control(page, "open-world").click();
  await page.locator(WORLD).waitFor();
  await page.evaluate((address) => import(address).then((program) => program.panic_for_a_test("made up")).catch(() => {}), PROGRAM);
  await page.getByRole("button", { name: "Start again" }).click();
  await ready(page);
  await control(page, "open-world").click();
  await page.locator(WORLD).waitFor();
});

test("what a new visitor does before the program has arrived takes effect afterwards", async () => {
  const { page, errors } = await newPage(browser, { firstVisit: true });
  const release = await hold(page, "**/playground_bg.wasm");
  await page.goto(site.url, { waitUntil: "commit" });
  await page.getByRole("link", { name: "Learn Raft" }).click();
  await page.keyboard.press("?");
  release();
  await holds(page, ({ scenario }) => scenario?.name === "story-1-one-server");
  await page.getByRole("dialog").waitFor();
  assert.deepEqual(errors, []);
});

test("no event reaches the program before the playground is ready", async () => {
  const { page } = await newPage(browser);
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
  assert.deepEqual(
    awaited.filter((type) => !HELD.includes(type)),
    [],
  );
});
