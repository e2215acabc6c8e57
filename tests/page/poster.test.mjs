// The picture that is shown until the program has loaded: the program then draws the same one, and nothing jumps.
import assert from "node:assert/strict";
import { after } from "node:test";
import { LESSONS, sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { holds, look, newPage, ready, shows, start } from "./visit.mjs";

const { site, browser, stop } = await start();
after(stop);

/** Opens a page whose program does not load until it is released. */
async function openHeld(path = "", options = {}) {
  const { page, errors, close } = await newPage(browser, { realFrames: true, firstVisit: true, ...options });
  const release = await hold(page, "**/*.wasm");
  await page.goto(site.url + path, { waitUntil: "commit" });
  return { page, errors, release, close };
}

/** Holds back files until the returned function is called. */
async function hold(page, files) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(files, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

/** For every element in the playground: its type, its drawing or text, and its position. */
const drawing = (page) =>
  look(page, (root) => {
    return [...root.querySelectorAll(".app, .app *")].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const text = element.children.length ? "" : element.textContent;
      const attributes = ["class", "stroke-dasharray"].map((name) => element.getAttribute(name) ?? "");
      return { what: [element.localName, ...attributes, text].join(" "), place: [x, y, width, height] };
    });
  });

function assertSame(after, before, where = "the start page") {
  assert.deepEqual([where, ...after.map(({ what }) => what)], [where, ...before.map(({ what }) => what)]);
  for (const [i, { what, place }] of after.entries()) {
    // A text in two nodes, as the program makes it, can be a hundredth of a pixel wider than in one.
    const moved = Math.max(...place.map((number, j) => Math.abs(number - before[i].place[j])));
    assert.ok(moved < 0.1, `${where}: ${what} has moved from ${before[i].place} to ${place}`);
  }
}

/** The fraction of values that clearly differ between two pictures. */
const difference = (page, ...shots) =>
  page.evaluate(
    async (shots) => {
      const [before, after] = await Promise.all(
        shots.map(async (shot) => {
          const image = new Image();
          image.src = `data:image/png;base64,${shot}`;
          await image.decode();
          const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
          canvas.drawImage(image, 0, 0);
          return canvas.getImageData(0, 0, image.width, image.height).data;
        }),
      );
      const differing = before.filter((value, i) => Math.abs(value - after[i]) > 64).length;
      return differing / before.length;
    },
    shots.map((shot) => shot.toString("base64")),
  );

/** Stops time when the program starts, because its next frame would be a different picture. */
const holdFrames = (page) =>
  page.evaluate(() => {
    window.requestAnimationFrame = () => 1;
  });

for (const [name, options] of [
  ["1280 pixels, light", {}],
  ["1280 pixels, dark", { colorScheme: "dark" }],
  ["390 pixels", { viewport: { width: 390, height: 844 } }],
]) {
  test(`the program renders the same picture as the first one, at ${name}`, async () => {
    const { page } = await newPage(browser, { firstVisit: true, reducedMotion: "reduce", ...options });
    const [releaseScripts, releaseProgram] = [await hold(page, /\.js\b/), await hold(page, "**/*.wasm")];
    await page.goto(site.url, { waitUntil: "commit" });
    await page.locator("[data-server='5']").waitFor();
    const first = await drawing(page);

    releaseScripts();
    await page.waitForFunction(() => customElements.get("raft-playground"));
    assertSame(await drawing(page), first);
    const shot = await page.screenshot();
    assert.equal(await page.evaluate(() => document.querySelector("raft-playground").state), null);

    await holdFrames(page);
    releaseProgram();
    await page.waitForFunction(() => document.querySelector("raft-playground").state, null, { polling: 20 });
    assertSame(await drawing(page), first);
    const differing = await difference(page, shot, await page.screenshot());
    assert.ok(differing < 0.001, `${(differing * 100).toFixed(2)} % of the pixels differ`);
  });
}

/** Each lesson's page at this size shows what the program shows first. */
async function assertNoJump(lessons, viewport) {
  const { page, errors, close } = await newPage(browser, { firstVisit: true, viewport });
  // Not by reduced motion, with which the program draws each message at the middle of its way.
  const still = () => look(page, (root) => root.getAnimations().map((animation) => animation.cancel())).then(() => drawing(page));
  await page.addInitScript(() => (window.requestAnimationFrame = () => 1));
  for (const lesson of lessons) {
    const release = await hold(page, "**/*.wasm");
    await page.goto(`${site.url}learn/${lesson}/`, { waitUntil: "domcontentloaded" });
    const first = await still();
    assert.ok(
      first.some(({ what }) => what.startsWith("g server")),
      lesson,
    );
    release();
    await page.waitForFunction(() => document.querySelector("raft-playground").state, null, { polling: 20 });
    // The program measures the stage in the next frame, which this waits for.
    await page.screenshot({ clip: { x: 0, y: 0, width: 1, height: 1 } });
    assertSame(await still(), first, lesson);
    await page.unrouteAll();
  }
  assert.deepEqual(errors, []);
  await close();
}

test("the program takes over from the page of each lesson without a jump, on a phone", () =>
  assertNoJump(sampleOf(LESSONS, 24), { width: 390, height: 844 }));

test("the program takes over from the pages of lessons without a jump in other windows", async () => {
  const some = sampleOf(
    LESSONS.filter((_, index) => index % 20 === 0),
    4,
  );
  for (const [width, height] of [
    [1366, 650],
    [360, 640],
    [844, 390],
  ])
    await assertNoJump(some, { width, height });
});

test("a lesson's page keeps a tap on Next for the program, and the cluster fits a stage that has changed", async () => {
  const { page, errors, release } = await openHeld("learn/log-figure-8/", { viewport: { width: 390, height: 844 } });
  await page.getByRole("button", { name: /^Next/ }).click();
  release();
  await page.locator(".lesson-top").getByText("Step 2 of 8").waitFor();
  const shape = await page.locator(".picture svg").first().getAttribute("viewBox");
  await page.setViewportSize({ width: 1366, height: 650 });
  await shows(page, (root, shape) => root.querySelector(".picture svg").getAttribute("viewBox") !== shape, shape);
  assert.deepEqual(errors, []);
});

test("every frame has a picture, from the first one to the running cluster", async () => {
  const { page } = await newPage(browser, { realFrames: true, firstVisit: true });
  await page.addInitScript(() => {
    const look = () => {
      const element = document.querySelector("raft-playground");
      if (element) window.seen.push(element.shadowRoot?.querySelectorAll("[data-server]").length ?? 0);
      requestAnimationFrame(look);
    };
    window.seen = [];
    requestAnimationFrame(look);
  });
  await page.goto(site.url);
  await holds(page, (state) => state.events > 0);
  const seen = await page.evaluate(() => window.seen);
  assert.deepEqual([...new Set(seen)], [5]);
});

test("actions from before the program has loaded take effect once it has, and no other page is loaded", async () => {
  const { page, errors, release } = await openHeld();
  await page.evaluate(() => (window.isSame = true));
  await page.getByRole("link", { name: "Let me play" }).click();
  await page.locator("body").press("2");
  release();
  await page.locator(".card").getByText("S2").first().waitFor();
  assert.deepEqual([page.url(), await page.evaluate(() => window.isSame)], [`${site.url}playground/`, true]);
  assert.deepEqual(errors, []);
});

test("with settings in the address, there is no picture until the program has loaded", async () => {
  const { page, release } = await openHeld("?servers=3&seed=7");
  await page.getByText("Loading Raft Playground").waitFor();
  assert.equal(await page.locator("[data-server]").count(), 0);
  release();
  await holds(page, (state) => state.servers.length === 3);
  assert.equal(await page.locator(".deadline").count(), 3);
});

test("with a platform's parameters in the address, a newcomer is welcomed at once, and gets no notice", async () => {
  const { page, release } = await openHeld("?fbclid=IwAR2x&utm_source=newsletter");
  await page.getByRole("link", { name: "Learn Raft" }).waitFor();
  release();
  await ready(page);
  assert.deepEqual([await page.getByRole("link", { name: "Learn Raft" }).count(), await page.locator(".notice").count()], [1, 0]);
});

test("a tap before the program has arrived is marked as heard until it takes effect", async () => {
  for (const [path, name] of [
    ["", "Learn Raft"],
    ["learn/story-1-one-server/", /^Next/],
  ]) {
    const { page, release } = await openHeld(path);
    const control = page.locator("raft-playground").getByRole("link", { name }).or(page.getByRole("button", { name })).first();
    await control.click();
    assert.equal(await control.getAttribute("aria-busy"), "true");
    assert.equal(await control.evaluate((element) => getComputedStyle(element).outlineStyle), "solid");
    release();
    await ready(page);
    assert.equal(await page.locator("[aria-busy=true]").count(), 0);
  }
});

test("the page loads each byte once", async () => {
  const { page } = await newPage(browser, { realFrames: true, firstVisit: true, prefetches: true });
  const asked = [];
  page.on("request", (request) => asked.push(new URL(request.url()).pathname.replace(/app-\w+\/|\.\w+(?=\.wasm)/g, "")));
  await page.goto(site.url);
  await ready(page);
  assert.deepEqual(asked.sort(), [
    "/",
    "/panels.css",
    "/playground-lesson.wasm",
    "/playground.js",
    "/playground_bg.wasm",
    "/raft-playground.js",
  ]);
});

test("Write Raft doesn't download the style that its page already has", async () => {
  const { page } = await newPage(browser, { realFrames: true, firstVisit: true });
  const asked = [];
  page.on("request", (request) => request.url().endsWith("/playground.css") && asked.push(request.url()));
  await page.goto(`${site.url}?write=1`);
  await page.locator(".servers.loaded").waitFor();
  assert.deepEqual(asked, []);
});

test("a page that was slow to arrive asks for the program before its scripts are there", async () => {
  const { page } = await newPage(browser, { realFrames: true, firstVisit: true });
  await page.addInitScript(() => (performance.now = () => 1_000));
  await hold(page, /\.js\b/);
  const asked = page.waitForRequest("**/playground_bg.wasm");
  await page.goto(site.url, { waitUntil: "commit" });
  await asked;
});

test("a page with embedded playgrounds needs no prerendered picture", async () => {
  const { page, release } = await openHeld("course.html");
  // Only then does it have its size.
  await page.evaluate(() =>
    customElements.whenDefined("raft-playground").then(() => document.querySelector("raft-playground").scrollIntoView()),
  );
  await page.getByText("Loading Raft Playground").first().waitFor();
  release();
  await ready(page);
});

test("if the program cannot be loaded, a message replaces the picture", async () => {
  const { page } = await newPage(browser, { realFrames: true, firstVisit: true });
  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto(site.url);
  await page.getByText("could not be loaded").waitFor();
  assert.equal(await page.locator("[data-server]").count(), 0);
});

test("if modules are not supported, the page says so after a while", async () => {
  const { page } = await newPage(browser, { realFrames: true, firstVisit: true });
  await page.route(/\.js\b/, (route) => route.abort());
  await page.goto(site.url);
  const message = page.getByText("The playground did not start");
  const delay = await message.evaluate((message) => {
    const [animation] = message.getAnimations();
    animation?.finish();
    return getComputedStyle(message).animationDelay;
  });
  assert.equal(delay, "5s");
  await message.waitFor();
});

test("without JavaScript the page says what it needs, and shows no dead picture", async () => {
  const { page } = await newPage(browser, { javaScriptEnabled: false });
  await page.goto(site.url);
  // Not by its text, because Playwright does not search for text in there.
  await page.locator("noscript p").waitFor();
  assert.match(await page.locator("noscript p").innerText(), /needs JavaScript/);
  assert.equal(await page.locator("[data-server]").count(), 0);
});

for (const [how, path, act] of [
  ["from a link with ?scenario=", "?scenario=story-1-one-server", () => {}],
  ["after Learn Raft", "", (page) => page.getByText("Learn Raft", { exact: true }).click()],
]) {
  test(`${how}, the lesson's first step can be read before the program has arrived, and a tap on Next is kept`, async () => {
    // Otherwise Ana's ticket would still be fading in.
    const phone = { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" };
    const own = await openHeld("learn/story-1-one-server/", phone);
    const next = await own.page.locator('[data-control="next-sentence"]').boundingBox();
    const expected = await own.page.screenshot();
    await own.close();

    const { page, errors, release } = await openHeld(path, phone);
    await act(page);
    await page.locator(".cover").waitFor();
    assert.ok((await difference(page, expected, await page.screenshot())) < 0.002);
    await page.mouse.click(next.x + next.width / 2, next.y + next.height / 2);
    release();
    await page.locator(".cover").waitFor({ state: "detached" });
    await page.locator("[data-mode=task]").waitFor();
    assert.deepEqual(errors, []);
  });
}
