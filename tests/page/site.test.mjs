// One site: its header, and an address and a title for each place.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { after } from "node:test";
import { DIST, serveFolder } from "./serve.mjs";
import { test } from "./test.mjs";
import { inMore, axeFindings, control, holds, inHeader, named, newPage, onServer, ready, shows, start, state } from "./visit.mjs";

const { browser, site, open, openPage, stop } = await start();
after(stop);

const FIRST = { firstVisit: true };
const SECTIONS = ["Learn", "Playground", "Write Raft", "Your cluster", "Teach"];
const PHONE = { width: 390, height: 664 };
const [A_PRACTICE] = readFileSync("www/site/routes.txt", "utf8").match(/^practice\/\S+/m);
/** Where the element begins, and what it keeps free for the header. */
const [SHARED, APART] = ["0 48px 48px 46px", "48"];

const bar = (page) =>
  page.locator("main > raft-playground").evaluate((element) => {
    const free = ["start", "end", "height"].map((name) => getComputedStyle(element).getPropertyValue(`--bar-${name}`));
    return [element.offsetTop, ...free].join(" ").trim();
  });
const isAt = (page, path) => shows(page, (root, path) => root.querySelector(".app")?.dataset.path === path, path);
const marked = (page) => page.locator("#site [aria-current]").allTextContents();
const step = (page) => page.locator(".lesson-top small").textContent();

test("every place has a page with its title", () => {
  for (const [, path, title] of readFileSync("www/site/routes.txt", "utf8").matchAll(/^(\S+) (.*)$/gm)) {
    assert.ok(existsSync(`${DIST}${path}index.html`), path);
    assert.ok(readFileSync(`${DIST}${path}index.html`, "utf8").includes(`<title>${title}</title>`), path);
  }
});

test("write/ opens Write Raft in each language, and course/ the example course", async () => {
  for (const [path, title] of [
    ["write/", /Write Raft/],
    ["zh/write/", /\p{sc=Han}/u],
  ]) {
    const { page, errors, close } = await newPage(browser, { firstVisit: true, realFrames: true });
    await page.goto(site.url + path);
    await page.locator(".servers.loaded").waitFor();
    assert.match(await page.title(), title);
    assert.deepEqual(errors, []);
    await close();
  }
  const { page, errors } = await open("course/", FIRST);
  await page.getByRole("link", { name: "Elections", exact: true }).click();
  await page.waitForURL(`${site.url}course/elections.html`);
  assert.deepEqual(errors, []);
});

test("every page has the same header, which marks where you are and leads home", async () => {
  const { page, errors } = await newPage(browser, FIRST);
  for (const [path, section] of [
    ["learn/", "Learn"],
    ["learn/log-figure-8/", "Learn"],
    ["exam/", "Learn"],
    ["tools/world/", "Playground"],
    ["?write=1", "Write Raft"],
    ["cluster/plan/", "Your cluster"],
    ["teach/", "Teach"],
    ["homework.html", "Teach"],
    ["check.html", "Teach"],
    ["course.html", "Teach"],
    ["course/elections.html", "Teach"],
    ["manual/guide/", "Manual"],
  ]) {
    await page.goto(site.url + path);
    await page.locator("#site [aria-current]").waitFor();
    const toText = path === "learn/log-figure-8/" ? ["Read as text ↓"] : [];
    if (toText.length) await page.locator("#site .down").waitFor();
    const links = [...SECTIONS, ...toText, "Search", "Share", "Offline", "Manual", "Help", "中文"];
    assert.deepEqual(await page.locator("#site nav > *").allTextContents(), links, path);
    assert.deepEqual(await marked(page), [section], path);
    assert.equal(await control(page, "welcome").evaluate(({ href }) => href), site.url, path);
  }
  assert.deepEqual(errors, []);
});

test("the header leads to the manual in both languages, and fits every window", async () => {
  const { page } = await newPage(browser, FIRST);
  for (const folder of ["", "zh/"]) {
    // Only a lesson has the link to its text.
    await page.goto(`${site.url}${folder}learn/log-figure-8/`);
    await ready(page);
    await page.locator("#site .down").waitFor({ state: "attached" });
    assert.equal(await control(page, "manual").evaluate(({ href }) => href), `${site.url}manual/`);
    for (const width of [320, 831, 832, 900, 1023, 1024, 1100, 1366]) {
      await page.setViewportSize({ width, height: 650 });
      const fits = await page
        .locator("#site")
        .evaluate((header) => [header, ...header.querySelectorAll("nav, nav > *")].every((one) => one.scrollWidth <= one.clientWidth + 2));
      assert.ok(fits, `${folder} at ${width}`);
    }
  }
});

test("a long page of the manual lists its sections", async () => {
  const { page } = await newPage(browser, FIRST);
  await page.goto(`${site.url}manual/guide/`);
  const items = page.getByRole("navigation", { name: "On this page" }).getByRole("listitem");
  assert.deepEqual(await items.allTextContents(), await page.locator("#text h2").allTextContents());
});

test("each landing page downloads and shows one picture, in the visitor's theme", async () => {
  for (const [path, colorScheme, file] of [
    ["test/", "light", "test-light"],
    ["cluster/", "dark", "cluster-dark"],
    ["cluster/?theme=light", "dark", "cluster-light"],
    ["test/?theme=dark", "light", "test-dark"],
    ["zh/teach/", "dark", "teach-light"],
  ]) {
    const { page, errors, close } = await newPage(browser, { ...FIRST, colorScheme });
    const requested = [];
    page.on("request", (request) => request.url().includes("/pictures/") && requested.push(request.url()));
    await page.goto(site.url + path);
    await ready(page);
    await shows(page, (root) => [...root.querySelectorAll(".audience img")].some((image) => image.naturalWidth));
    assert.match(await page.locator(".audience img:visible").getAttribute("alt"), /servers/);
    assert.deepEqual([requested, errors], [[`${site.url}site/pictures/${file}.png`], []]);
    await close();
  }
});

test("the map has one marker, which covers no picture, and offers a newcomer the 10 minutes of the start page", async () => {
  const { page } = await open("learn/", { ...FIRST, viewport: PHONE });
  const chosen = () => page.locator('.paths [aria-pressed="true"] b').textContent();
  assert.equal(await chosen(), "10 minutes");
  for (const width of [320, 390, 760, 1366]) {
    await page.setViewportSize({ width, height: 664 });
    const marker = await page.locator(".bank > :not(.art)").boundingBox();
    const picture = await page.locator(".river .art").first().boundingBox();
    assert.ok(picture.x + picture.width < marker.x, String(width));
  }
  for (const path of ["30 minutes", "90 minutes"]) {
    await page.getByRole("button", { name: path }).click();
    await shows(page, (root, path) => root.querySelector('.paths [aria-pressed="true"] b').textContent === path, path);
  }
  await page.reload();
  await shows(page, (root) => root.querySelector(".river"));
  assert.equal(await chosen(), "90 minutes");
});

test("Tab goes through the header from left to right", async () => {
  const { page } = await newPage(browser, FIRST);
  await page.goto(`${site.url}manual/`);
  for (const width of [1366, 700]) {
    await page.setViewportSize({ width, height: 650 });
    const lefts = await page
      .locator("#site :is(a, button):visible")
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().left));
    assert.deepEqual(
      lefts,
      lefts.toSorted((a, b) => a - b),
    );
    assert.equal(await page.getByRole("link", { name: "中文" }).count(), 1);
  }
});

test("on a phone, a lesson and the playground share their bar with the header, even before the program has arrived", async () => {
  const { page } = await newPage(browser, { ...FIRST, viewport: PHONE });
  await page.route(/\.wasm$/, (route) => route.abort());
  for (const [expected, paths] of [
    [SHARED, ["learn/log-figure-8/", "zh/learn/log-figure-8/", "playground/", "tools/world/", A_PRACTICE]],
    [APART, ["", "learn/", "practice/", "chapter/safety/", "teach/"]],
  ]) {
    for (const path of paths) {
      await page.goto(site.url + path);
      assert.deepEqual(await bar(page), expected, path);
    }
  }
});

test("the shared bar follows the place, leaves its middle to the playground, and has the language in its menu", async () => {
  const { page, errors } = await open("learn/log-figure-8/", { ...FIRST, viewport: PHONE });
  assert.deepEqual(await bar(page), SHARED);
  const hit = (x) => page.evaluate((x) => document.elementFromPoint(x, 26).localName, x);
  assert.deepEqual(await Promise.all([5, 47, 49, 341, 343, 385].map(hit)), [
    "a",
    "a",
    "raft-playground",
    "raft-playground",
    "button",
    "button",
  ]);
  assert.deepEqual(await axeFindings(page), []);
  await page.getByRole("link", { name: "Raft Playground", exact: true }).click();
  await isAt(page, "");
  assert.deepEqual(await bar(page), APART);
  await inHeader(page, "playground");
  await isAt(page, "playground/");
  assert.deepEqual(await bar(page), SHARED);
  for (const viewport of [
    { width: 390, height: 400 },
    { width: 600, height: 664 },
  ]) {
    await page.setViewportSize(viewport);
    assert.deepEqual(await bar(page), APART);
  }
  await page.setViewportSize(PHONE);
  await (await inMore(page, ".site-menu")).click();
  await Promise.all([page.waitForEvent("load"), page.getByRole("link", { name: "中文" }).click()]);
  assert.equal(page.url(), `${site.url}zh/playground/`);
  assert.deepEqual(errors, []);
});

test("on a phone the header is one line and a menu", async () => {
  const { page } = await open("learn/", { ...FIRST, viewport: { width: 360, height: 640 } });
  const names = await page.locator("#site :is(a, button):visible").evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.textContent));
  assert.deepEqual(names, ["Skip to the main button", "Raft Playground", "中文", "Menu"]);
  await inHeader(page, "search");
  await shows(page, (root) => root.activeElement?.type === "search");
  assert.equal(await page.locator("#site nav").isVisible(), false);
  assert.deepEqual(await axeFindings(page), []);
});

test("in a subfolder, the address and the title follow the place, and Back, Forward, reload and a new tab work", async (t) => {
  const outer = await serveFolder(dirname(DIST));
  t.after(outer.close);
  const root = `${outer.url}${basename(DIST)}/`;
  const { page, context, errors } = await newPage(browser, FIRST);
  await page.goto(root);
  await ready(page);
  const places = [
    ["Learn", "learn/", "Learn Raft"],
    ["Safety", "chapter/safety/", "Safety"],
    ["Figure 8, with the rule", "learn/log-figure-8/", "Figure 8, with the rule"],
  ];
  for (const [link, path, title] of places) {
    if (path === "learn/log-figure-8/") await page.getByText("Optional lessons").first().click();
    assert.equal(await named(page, link).evaluate(({ href }) => href), root + path);
    await named(page, link).click();
    await isAt(page, path);
    assert.deepEqual([page.url(), await page.title()], [root + path, `${title} · Raft Playground`]);
  }
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press("PageDown");
  assert.equal(await step(page), "Step 2 of 8");
  for (const path of ["chapter/safety/", "learn/", ""]) {
    await page.goBack();
    await isAt(page, path);
  }
  for (const [, path] of places) {
    await page.goForward();
    await isAt(page, path);
  }
  assert.equal(await step(page), "Step 2 of 8");
  await page.reload();
  await ready(page);
  assert.equal(await step(page), "Step 2 of 8");
  const bookmark = await context.newPage();
  await bookmark.goto(page.url());
  await ready(bookmark);
  assert.equal(await step(bookmark), "Step 1 of 8");
  await page.goBack();
  await isAt(page, "chapter/safety/");
  assert.deepEqual(errors, []);
});

test("what the visitor did in the playground is still there after Back and Forward, and a tool is no step", async () => {
  const { page } = await open("", FIRST);
  await control(page, "let-me-play").click();
  await onServer(page, 2, "crash");
  await page.keyboard.press("W");
  assert.equal(page.url(), `${site.url}tools/world/`);
  await page.goBack();
  await isAt(page, "");
  assert.equal(await page.locator(".server.crashed").count(), 0);
  await page.goForward();
  await isAt(page, "tools/world/");
  assert.equal(await page.locator(".server.crashed").count(), 1);
});

test("an old address opens the lesson at its first step, and Share offers the short one", async () => {
  const { page } = await open("?scenario=log-figure-8", FIRST);
  assert.deepEqual([await step(page), await page.locator(".drawer").count()], ["Step 1 of 8", 0]);
  await control(page, "share").press("Enter");
  assert.equal(await page.locator("dialog input[readonly]").inputValue(), `${site.url}learn/log-figure-8/`);
  await page.keyboard.press("Escape");
  await page.locator('#site [data-control="share"]:focus').waitFor();
});

test("an embedded playground has no header, and leaves the address of its host alone", async () => {
  const body = `<raft-playground scenario="basics-1-crash"></raft-playground><iframe title="Raft" src="learn/log-figure-8/"></iframe>`;
  const { page } = await openPage(body, FIRST);
  await ready(page);
  const before = [page.url(), await page.title(), await page.evaluate(() => history.length)];
  await page.evaluate(() => document.querySelector("raft-playground").open("log-figure-7"));
  await holds(page, ({ scenario }) => scenario.name === "log-figure-7");
  await control(page, "all-tools").click();
  assert.deepEqual([page.url(), await page.title(), await page.evaluate(() => history.length)], before);
  assert.equal((await state(page)).scenario.sentence, 1);
  const frame = page.frameLocator("iframe");
  await frame.locator(".guide").waitFor();
  assert.equal(await frame.locator("#site").isVisible(), false);
});

test("Back from a result of the search returns to the other results", async () => {
  const { page } = await open("search/", FIRST);
  await page.locator(".searching input").fill("Figure 8");
  await named(page, "Figure 8, with the rule").click();
  await isAt(page, "learn/log-figure-8/");
  await page.goBack();
  await isAt(page, "search/");
  assert.equal(await page.locator(".searching input").inputValue(), "Figure 8");
});

test("the tag for an unchanged lesson only names it, and is in sight at once", async () => {
  const { page } = await open("learn/basics-1-crash/", { ...FIRST, viewport: { width: 1366, height: 650 } });
  await page.keyboard.press("<");
  const tag = page.locator('[data-snippet="copy-tag"]');
  assert.match(await tag.inputValue(), /<raft-playground scenario="basics-1-crash" autoplay="false" speed="auto" style=/);
  assert.ok((await tag.boundingBox()).y < 400);
});

test("Enter on a server moves the focus into its menu, and Escape back", async () => {
  const { page } = await open("learn/election-first/", FIRST);
  await page.locator('[data-server="3"]').press("Enter");
  await shows(page, (root) => root.activeElement?.closest(".action-menu"));
  await page.keyboard.press("Escape");
  await shows(page, (root) => root.activeElement?.dataset.server === "3");
});

test("the last step of a lesson isn't called its end before it is", async () => {
  const { page } = await open("learn/safety-you-vote/", FIRST);
  const labels = new Set();
  while (!(await page.locator("raft-playground .known").count())) {
    labels.add(await step(page));
    await page.locator('[data-control="show-answer"], [data-control="next-sentence"]').first().click();
    await holds(page, ({ playing }) => !playing);
  }
  assert.match([...labels].at(-1), /^Step (\d+) of \1$/);
  assert.equal(await step(page), "The end");
});
