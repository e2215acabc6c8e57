// The list of tests of the two whole-file tasks, in the page. tests/judge/stages.test.mjs has their verdicts.
import assert from "node:assert/strict";
import { after } from "node:test";
import { storeAfter } from "../judge/staged_store.mjs";
import { test } from "./test.mjs";
import { axeFindings, holds, inMenu, start, until } from "./visit.mjs";
import { backToCode, learner, pauseTyping, RAFT, replace, result, run } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

const button = (page, name) =>
  inMenu(page.getByRole("region", { name: "Stages and tests" }).getByRole("button", { name, includeHidden: true }));

test("the store goes on to the next stage, and by keyboard a test runs alone without solving the task", async () => {
  const { page } = await learner(browser, undefined, { viewport: { width: 390, height: 664 } });
  const stored = JSON.stringify({ store: { text: storeAfter(1) } });
  await page.addInitScript((stored) => window === top && localStorage.setItem("raft-playground write", stored), stored);
  await page.goto(`${site.url}?write=store`);
  await result(page);
  await run(page);
  await backToCode(page);
  assert.equal(await page.locator(".pane .before").textContent(), "In the test “Add, set and get”:");
  assert.equal(await page.locator(".checklist [aria-current=step]").getAttribute("aria-label"), "Answer, failed");
  assert.match(await page.locator(".checklist [data-say]").textContent(), /^Stage 2 of 7: Answer\. onCommand gets/);
  assert.ok(await page.locator(".columns").evaluate(({ scrollWidth }) => scrollWidth <= innerWidth));
  assert.deepEqual(await axeFindings(page, {}, ".checklist, .editor"), []);
  await button(page, "Apply, passed").press("Enter");
  await page.evaluate(() => (window.results.length = 0));
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "“Every server applies the log” passes" }).waitFor();
  await until(page, () => document.querySelector("raft-playground").state.playing);
  assert.deepEqual(await page.evaluate(() => window.results), []);
});

test("during a long check, the picture pauses after its first requests", async () => {
  const { page, context } = await learner(browser, undefined, { hasAllRuns: true });
  await context.addInitScript(() => Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 }));
  await page.goto(`${site.url}?write=all`);
  await result(page);
  await replace(page, RAFT);
  await pauseTyping(page);
  await holds(page, ({ playing }) => playing);
  await page.locator(".servers").evaluate((picture) => picture.seek("2900ms").then(() => picture.play()));
  await holds(page, ({ playing, now_us }) => !playing && 3_000_000 <= now_us);
  assert.deepEqual(await page.evaluate(() => window.results), []);
  await context.close();
});

test("new seeds use each core until they are stopped, and one that fails can be run again after an edit", async () => {
  const { page, context } = await learner(browser);
  await context.addInitScript(() => {
    Object.defineProperty(navigator, "hardwareConcurrency", { value: 2 });
    Math.random = () => 0;
  });
  await page.goto(`${site.url}?write=all`);
  await result(page);
  await replace(page, RAFT.replace(/onDisk = .*/, "onDisk = [];"));
  await button(page, "Try new seeds").click();
  assert.equal((await result(page)).result, "wrong");
  const seed = button(page, /^Seed 10000\d/);
  assert.match(await seed.getAttribute("aria-label"), /, failed$/);
  await replace(page, RAFT);
  await seed.click();
  await page.getByRole("heading", { name: /^“Seed 10000\d” passes/ }).waitFor();
  await button(page, "Try new seeds").click();
  await button(page, /^Stop trying \d+ passed/).waitFor();
  assert.equal(await page.locator("iframe").count(), 2);
  await button(page, /^Stop trying/).click();
  assert.equal((await result(page)).result, "stopped");
  await page.locator("iframe").nth(1).waitFor({ state: "detached" });
});

test("on a laptop, the store's result shows its sentences without scrolling, and the chart's labels have one line", async () => {
  const { page } = await learner(browser, undefined, { viewport: { width: 1366, height: 650 } });
  const stored = JSON.stringify({ store: { text: storeAfter(2).replace("?.term === entry.term) waiting", ") waiting") } });
  await page.addInitScript((stored) => window === top && localStorage.setItem("raft-playground write", stored), stored);
  await page.goto(`${site.url}?write=store`);
  await result(page);
  await run(page);
  await page.locator(".operations mark").waitFor();
  assert.ok(await page.locator(".result").evaluate(({ scrollHeight, clientHeight }) => scrollHeight <= clientHeight));
  const [pane, call] = await Promise.all([".pane", ".pane .call"].map((part) => page.locator(part).boundingBox()));
  assert.ok(call.y + 20 < pane.y + pane.height, JSON.stringify([pane, call]));
  const heights = await page.locator(".rows > span").evaluateAll((labels) => labels.map(({ offsetHeight }) => offsetHeight));
  assert.ok(Math.max(...heights) < 20, String(heights));
});
