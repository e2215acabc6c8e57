// Details as a part of free play: what stays in place, how much room a tool gets, and how the menus behave.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, control, drawn, holds, item, list, openCard, openPanel, ready, shows, start, state, until } from "./visit.mjs";

const { open, openPage, site, stop } = await start();
after(stop);

const TOOLS = "why space-time figure-2 world why-not clients cluster roles scenario compare experiments catch".split(" ");
/** These may open with the logs folded to one row. */
const LARGE_TOOLS = ["scenario", "experiments", "catch"];

/** Free play after a committed write, paused. */
async function played(width, height) {
  const visit = await open("playground/?seed=1&speed=1", { viewport: { width, height }, firstVisit: true });
  await aLeader(visit.page);
  await control(visit.page, "send").click();
  await holds(visit.page, ({ servers }) => servers.every(({ log }) => log.length));
  await control(visit.page, "pause").click();
  await shows(visit.page, (root) => root.querySelector(".logs"));
  return visit;
}

async function boxes(page, selector) {
  await drawn(page);
  return page
    .locator(selector)
    .evaluateAll((all) =>
      all.map((one) => one.getBoundingClientRect()).map(({ x, y, width, height }) => [x, y, width, height].map(Math.round)),
    );
}

for (const [width, height] of [
  [1366, 650],
  [1920, 1000],
]) {
  test(`at ${width}×${height}, Details and each of its tools change only the card`, async () => {
    const { page, errors } = await played(width, height);
    const STILL = ".narrator, .picture .server .body, .actions > button, .bottom, .tape, .more-menu";
    const before = await boxes(page, STILL);
    assert.equal(before.length, 13);
    await control(page, "all-tools").click();
    for (const tool of TOOLS) {
      await openPanel(page, tool);
      assert.deepEqual(await boxes(page, STILL), before, tool);
      const [[, top, toolWidth, toolHeight]] = await boxes(page, ".drawer");
      assert.ok(600 <= toolWidth && 340 <= toolHeight, `${tool} has ${toolWidth}×${toolHeight}`);
      const rows = await boxes(page, ".logs tbody th:visible");
      assert.equal(rows.filter(([, y, , rowHeight]) => y + rowHeight < top).length, LARGE_TOOLS.includes(tool) ? 1 : 5, tool);
      assert.equal(await page.locator(".drawer [role=tab]").count(), 0, `${tool} has no tabs of its own`);
    }
    assert.deepEqual(errors, []);
  });
}

test("on a phone, each tool gets at least 70 % of the height, below all servers", async () => {
  const { page, errors } = await played(390, 664);
  await control(page, "all-tools").click();
  for (const tool of TOOLS) {
    await openPanel(page, tool);
    const [[, top, , height]] = await boxes(page, ".drawer");
    assert.ok(0.7 * 664 <= height, `${tool} has ${height} px`);
    const servers = await boxes(page, ".stage .server .body");
    assert.equal(servers.filter(([x, y, width, height]) => 0 <= x && x + width <= 390 && 0 <= y && y + height <= top).length, 5, tool);
    assert.ok(await page.locator(".panel").evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth), tool);
  }
  await page.locator(".last-entries").click();
  // A click fails if the drawer covers the logs.
  await page.locator(".logs td.cell").first().click();
  await page.locator(".entry-card").waitFor();
  assert.deepEqual(errors, []);
});

test("a click on Logs folds them to the leader's row, and the tool gets the room", async () => {
  const { page } = await played(1366, 650);
  await control(page, "all-tools").click();
  await page.locator(".drawer").waitFor();
  const [[, , , before]] = await boxes(page, ".drawer");
  await control(page, "fold-logs").click();
  await shows(page, (root) => root.querySelector(".with-folded-logs"));
  assert.match(await page.locator(".logs tbody th:visible").innerText(), new RegExp(`S${(await state(page)).leader}`));
  assert.ok(before + 60 < (await boxes(page, ".drawer"))[0][3]);
});

test("on a host page, Escape and a click on the page's text close each menu", async () => {
  const { page } = await openPage('<p>Some text</p><raft-playground seed="1" panels="all" style="height: 640px"></raft-playground>');
  await ready(page);
  await openPanel(page, "space-time");
  const menus = await page.locator("details.menu:visible").all();
  assert.equal(menus.length, 5, "the tools, the status, the diagram's, the time's and More");
  const closings = [() => page.keyboard.press("Escape"), () => page.getByText("Some text").click()];
  for (const menu of menus) {
    for (const close of closings) {
      await menu.locator("summary").first().click();
      assert.equal(await menu.getAttribute("open"), "");
      await close();
      assert.equal(await menu.getAttribute("open"), null);
    }
  }
  assert.ok(await page.locator(".drawer").isVisible(), "Escape has closed only the menu");
  await item(page, "Help").click();
  await page.getByRole("dialog").waitFor();
});

test("the list of cluster sizes has its visible label as its name", async () => {
  const { page } = await played(1366, 650);
  await list(page, "servers").focus();
  await page.getByRole("combobox", { name: "Cluster", exact: true }).waitFor();
});

test("in a new tab, closing a card leaves no entry for Back to waste a press on", async () => {
  const { page, context } = await open("playground/?seed=1", { firstVisit: true, realFrames: true });
  const [tab] = await Promise.all([
    context.waitForEvent("page"),
    page.evaluate((url) => void window.open(url), `${site.url}playground/?seed=1`),
  ]);
  await ready(tab);
  await openCard(tab, '[data-server="1"] .body');
  await until(tab, () => navigation.canGoBack);
  await tab.keyboard.press("Escape");
  await until(tab, () => !navigation.canGoBack);
  await openCard(tab, '[data-server="2"] .body');
  await until(tab, () => navigation.canGoBack);
  await tab.evaluate(() => history.back());
  await holds(tab, ({ selected }) => !selected);
  await tab.close();
});

test("a section of World that opens comes into sight", async () => {
  const { page } = await played(1366, 650);
  await item(page, "Details and tools").click();
  await openPanel(page, "world");
  await page.getByText("Deliberate bugs").click();
  const [[, top, , height]] = await boxes(page, ".drawer");
  const [[, y, , switchHeight]] = await boxes(page, "[data-flaw]");
  assert.ok(top < y && y + switchHeight < top + height);
});

test("each menu lies inside the frame, at each size", async () => {
  for (const [width, height] of [
    [390, 664],
    [320, 568],
    [358, 440],
    [683, 325],
    [820, 1180],
    [1024, 700],
    [1366, 650],
  ]) {
    const { page, close } = await played(width, height);
    await control(page, "all-tools").click();
    await openPanel(page, "space-time");
    for (const menu of await page.locator("details.menu:visible").all()) {
      await menu.locator("summary").click();
      const box = await menu.locator(".menu-body").boundingBox();
      const isInside = 0 <= box.x && box.x + box.width <= width && 0 <= box.y && box.y + box.height <= height;
      assert.ok(isInside, `${await menu.getAttribute("class")} at ${width}×${height}: ${JSON.stringify(box)}`);
      await page.keyboard.press("Escape");
    }
    await close();
  }
});

test("choosing a tool closes a server's card, and the server stays selected for it", async () => {
  const { page } = await played(1366, 650);
  await control(page, "all-tools").click();
  await page.keyboard.press("2");
  await openPanel(page, "figure-2");
  await page.getByText("State of S2").waitFor();
  assert.equal(await page.locator(".card").count(), 0);
  await page.keyboard.press("2");
  await page.locator(".card").waitFor();
  await openPanel(page, "world");
  await page.locator(".card").waitFor({ state: "detached" });
});
