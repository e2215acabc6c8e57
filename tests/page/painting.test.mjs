// Pages under test aren't painted (painting.mjs), but a test of what can be seen still sees it.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, axeFindings, newPage, ONLY_COLOURS, start } from "./visit.mjs";

const { browser, open, site, stop } = await start();
after(stop);

site.pages.set("/faint.html", "<!doctype html><link rel=icon href=data:,><p style='color: #ddd'>Faint words</p>");
const isUnpainted = () => getComputedStyle(document.documentElement).opacity < 0.001;

async function unpaintedPage() {
  const { page } = await newPage(browser);
  await page.goto(`${site.url}faint.html`);
  assert.ok(await page.evaluate(isUnpainted));
  return page;
}

test("a playground plays without being painted", async () => {
  const { page } = await open();
  await aLeader(page);
  assert.ok(await page.evaluate(isUnpainted));
});

test("a screenshot shows the page", async () => {
  const page = await unpaintedPage();
  const withWords = await page.screenshot();
  await page.evaluate(() => document.body.replaceChildren());
  assert.ok(!withWords.equals(await page.screenshot()));
});

test("axe finds faint words", async () => {
  assert.deepEqual(await axeFindings(await unpaintedPage(), ONLY_COLOURS), ["color-contrast: p"]);
});

test("a check of visibility sees the page", async () => {
  const page = await unpaintedPage();
  assert.ok(await page.evaluate(() => document.querySelector("p").checkVisibility({ opacityProperty: true })));
});

test("a page is painted for print", async () => {
  const page = await unpaintedPage();
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.evaluate(isUnpainted), false);
});
