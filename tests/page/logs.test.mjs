// The logs: thousands of entries cost no more than a few, and each has a card with its history.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, drawn, holds, look, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const indexes = (page) => page.locator(".logs thead th[aria-colindex]").allInnerTexts();

test("thousands of entries are a few folds, and a click opens one", async () => {
  const { page, errors } = await open("?seed=3&servers=9&load=100&paused");
  const wait = (time) => page.evaluate((time) => document.querySelector("raft-playground").run(`wait ${time}`), time);
  // A crashed server compacts nothing, so its entries keep their columns.
  await wait("3s");
  const { leader } = await state(page);
  await page.keyboard.press(String(leader === 1 ? 2 : 1));
  await page.keyboard.press("c");
  await page.keyboard.press("Escape");
  await wait("212s");
  await drawn(page);
  const last = (await state(page)).servers[leader - 1].log.at(-1).index;
  assert.ok(1_500 < last, `${last} entries`);
  assert.ok((await page.locator(".logs *").count()) < 600);
  assert.equal((await indexes(page)).at(-1), String(last));

  const fold = page.locator(`[data-log="${leader}"] td.cell.folded`).last();
  const end = await fold.getAttribute("data-index");
  await fold.click();
  await page.locator(".entry-card", { hasText: `Entry ${end} on S${leader}` }).waitFor();
  assert.equal(await page.locator(`#chosen-cell[data-index="${end}"]:not(.folded)`).count(), 1);
  assert.deepEqual(errors, []);
});

test("logs with more terms than columns keep their end in sight, and the keys reach the hidden entries", async () => {
  const { page, errors } = await open("?seed=3&servers=3&load=0&paused");
  const terms = Array.from({ length: 40 }, (_, index) => index + 1).join(" ");
  await page.evaluate((line) => document.querySelector("raft-playground").run(line), `state S1 term 40 log ${terms}`);
  await page.locator('[data-log="1"] td[data-index="40"].cell').click();
  assert.deepEqual(
    (await indexes(page)).filter((heading) => !/^\d+$/.test(heading)),
    ["…"],
  );
  await page.locator('.logs [role="grid"]').press("Home");
  await page.locator('#chosen-cell[data-index="1"]').waitFor();
  assert.equal(await page.locator("#chosen-cell").innerText(), "1");
  await page.locator('[data-control="end-of-logs"]').click();
  assert.equal(await page.locator("#chosen-cell").innerText(), "40");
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
      return root.getElementById(root.activeElement.getAttribute("aria-activedescendant"))?.querySelector("[data-spoken]")?.dataset.spoken;
    });
  assert.match(await active(), /^S\d: entry 1, term \d+, .+, committed$/);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowRight");
  assert.match((await active()) ?? "", /^S\d: entry 2, /);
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
    shows(page, (root, is) => (getComputedStyle(root.querySelector(".log-grid")).outlineStyle === "solid") === is, is);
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

test("the rows keep their names in sight when all servers have a snapshot", async () => {
  const { page } = await open("?seed=1&load=0ms", { viewport: { width: 1366, height: 650 } });
  await aLeader(page);
  for (const line of ["request set x 1", "wait 300ms", "compact all"]) {
    await page.evaluate((line) => document.querySelector("raft-playground").run(line), line);
  }
  await shows(page, (root) => {
    const left = (selector) => root.querySelector(selector)?.getBoundingClientRect().left;
    return left(".logs .log-grid") <= left(".logs tbody th") && left(".logs tbody th") < left(".logs td.snapshot");
  });
});

test("beside a server's card in a lesson, matchIndex and nextIndex get a column while the logs are short", async () => {
  for (const [lesson, hasColumn] of [
    ["log-replication", true],
    ["log-three-of-five", false],
  ]) {
    const { page, close } = await open(`?scenario=${lesson}`, { firstVisit: true, viewport: { width: 1366, height: 650 } });
    await page.locator(".app").press("1");
    await shows(page, (root) => root.querySelector(".with-card .logs.as-known thead .kv"));
    // Several frames, because the width and the number of columns could change each other in turns.
    for (let frame = 0; frame < 3; frame += 1) {
      await drawn(page);
      const width = await look(page, (root) => root.querySelector(".logs thead .kv").offsetWidth);
      assert.equal(50 < width, hasColumn, `${lesson}: ${width} px`);
    }
    await close();
  }
});
