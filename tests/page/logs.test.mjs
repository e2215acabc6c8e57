// The logs: thousands of entries cost no more than a few, and each has a card with its history.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, holds, LONG_FRAMES, look, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const indexes = (page) => page.locator(".logs thead th[aria-colindex]").allInnerTexts();

test("with thousands of entries only the visible ones are rendered, and all can be scrolled to", async () => {
  const { page } = await open("?seed=3&servers=9&load=100&speed=10");
  const runUntil = (us) => holds(page, (state, us) => us <= state.now_us, us, LONG_FRAMES);
  // A crashed server compacts nothing, so its entries keep their columns.
  await runUntil(3_000_000);
  const { leader } = await state(page);
  await page.keyboard.press(String(leader === 1 ? 2 : 1));
  await page.keyboard.press("c");
  await runUntil(215_000_000);
  await page.keyboard.press("Space");
  const { servers } = await state(page);
  const last = Math.max(...servers.map((server) => server.commit_index));
  // A server that has just compacted its log may have no entries.
  const first = Math.min(...servers.flatMap(({ log }) => log.slice(0, 1)).map(({ index }) => index));
  const held = last - first + 1;
  assert.ok(1_500 < held, `${first} to ${last}`);

  const logs = page.locator(".logs");
  const count = () => logs.evaluate((logs) => logs.querySelectorAll("*").length);
  assert.ok((await count()) < 1_400, `${await count()} elements`);
  const columns = await indexes(page);
  assert.ok(columns.includes(String(last)), `the end, ${last}, is in sight: ${columns.join(" ")}`);
  const scroller = page.locator(".scroller");
  const width = await scroller.evaluate((scroller) => scroller.scrollWidth);
  assert.ok(51 * held < width && width < 51 * held + 400, `${width} pixels for ${first} to ${last}`);

  for (const index of [first + 1_000, first, first + 1_400]) {
    await scroller.evaluate((scroller, left) => (scroller.scrollLeft = left), (index - first) * 51);
    await shows(
      page,
      (root, index) => {
        const scroller = root.querySelector(".scroller").getBoundingClientRect();
        const columns = [...root.querySelectorAll(".logs thead th[aria-colindex]")];
        const column = columns.find((column) => column.innerText === String(index))?.getBoundingClientRect();
        return column && scroller.left < column.left && column.right < scroller.right;
      },
      index,
    );
    assert.ok((await count()) < 1_400, `${await count()} elements`);
  }
  await page.locator('[data-control="end-of-logs"]').click();
  await shows(page, (root, last) => root.querySelector(".logs thead").innerText.includes(last), String(last));
  await page.locator('[data-control="end-of-logs"]').waitFor({ state: "detached" });
});

test("the logs stay at the end until the visitor scrolls back", async () => {
  const { page, errors } = await open("?seed=3&servers=3&load=100&speed=5");
  await holds(page, (state) => 40 < state.servers[0].log.length);
  const isInSight = (page, index) =>
    shows(
      page,
      (root, index) => {
        const columns = root.querySelectorAll(".logs thead th[aria-colindex]");
        return index <= Number([...columns].at(-1).innerText);
      },
      index,
    );
  await isInSight(page, 40);
  await page.locator(".scroller").evaluate((scroller) => (scroller.scrollLeft = 200));
  await page.locator('[data-control="end-of-logs"]').waitFor();
  const there = await indexes(page);
  await holds(page, (state) => 80 < state.servers[0].log.length);
  assert.deepEqual(await indexes(page), there, "the visible columns stay");
  assert.equal(await page.locator(".scroller").evaluate((scroller) => scroller.scrollLeft), 200);
  await page.locator('[data-control="end-of-logs"]').click();
  await isInSight(page, 80);
  assert.deepEqual(errors, []);
});

test("a selected entry shows where it is stored, why it is committed or not, and when it was added", async () => {
  const { page, errors } = await open("?seed=7&speed=1/2&load=250");
  await aLeader(page);
  await holds(page, (state) => state.servers.some((server) => 2 < server.commit_index));
  await page.keyboard.press("Space");
  const { leader, events } = await state(page);
  await page.locator('.logs [role="grid"]').focus();
  await page.keyboard.press("ArrowLeft");
  const card = page.locator(".entry-card");
  await card.waitFor();
  assert.match(await card.innerText(), new RegExp(`Entry \\d+ on S${leader}`));
  await page.keyboard.press("Home");
  await card.getByText(`Entry 1 on S${leader}`).waitFor();
  const text = await card.innerText();
  assert.match(text, /on disk\s+S\d, S\d/);
  assert.match(text, /Entry 1 is committed/);
  assert.match(text, /Created by the leader S\d at/);
  const active = () =>
    look(page, (root) => {
      return root.getElementById(root.activeElement.getAttribute("aria-activedescendant"))?.getAttribute("aria-label");
    });
  assert.match(await active(), /^entry 1, term \d+, .+, committed$/);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowRight");
  assert.match((await active()) ?? "", /^entry 2, /);
  assert.equal((await state(page)).events, events, "the arrow keys only move within the focused grid");
  await card.locator('[data-do="tell"]').click();
  assert.ok((await state(page)).events < events, "to the moment when it was added");
  await page.keyboard.press("Escape");
  await card.waitFor({ state: "detached" });
  assert.deepEqual(errors, []);
});

test("a ring shows that keys move within the grid, but not after a click", async () => {
  const { page, errors } = await open("?seed=1&load=0&paused");
  const hasRing = (is) =>
    shows(page, (root, is) => (getComputedStyle(root.querySelector(".scroller")).outlineStyle === "solid") === is, is);
  await page.locator(".logs tbody th").first().click();
  await hasRing(false);
  await page.keyboard.press("ArrowRight");
  assert.equal((await state(page)).events, 1, "the keys still step through time");
  await hasRing(false);
  await page.keyboard.press("Tab");
  await hasRing(false);
  await page.keyboard.press("Shift+Tab");
  await hasRing(true);
  assert.deepEqual(errors, []);
});

test("while the cluster is paused, the logs can be scrolled back and to the end again", async () => {
  const { page, errors } = await open("?seed=3&servers=3&load=100&speed=5");
  await holds(page, ({ servers }) => 40 < servers[0].log.length);
  await page.keyboard.press("Space");
  const scroller = page.locator(".scroller");
  const scrollTo = (left) => scroller.evaluate((scroller, left) => (scroller.scrollLeft = left), left);
  await scrollTo(0);
  await page.locator('[data-control="end-of-logs"]').waitFor();
  assert.ok((await indexes(page)).includes("1"));
  await scrollTo(1_000_000);
  await page.locator('[data-control="end-of-logs"]').waitFor({ state: "detached" });
  assert.deepEqual(errors, []);
});

test("the rows keep their names in sight when all servers have a snapshot", async () => {
  const { page } = await open("?seed=1&load=0ms", { viewport: { width: 1366, height: 650 } });
  await aLeader(page);
  for (const line of ["request set x 1", "wait 300ms", "compact all"]) {
    await page.evaluate((line) => document.querySelector("raft-playground").run(line), line);
  }
  await shows(page, (root) => {
    const left = (selector) => root.querySelector(selector)?.getBoundingClientRect().left;
    return left(".logs .scroller") <= left(".logs tbody th") && left(".logs tbody th") < left(".logs td.base");
  });
});
