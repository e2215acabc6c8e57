// The Experiments panel: many runs beside the page.
import { execFileSync } from "node:child_process";
import assert from "node:assert/strict";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { test } from "./test.mjs";
import { aLeader, control, holds, look, newPage, ready, saved, shows, start, state } from "./visit.mjs";

const { open, browser, site, stop } = await start();
after(stop);

/** A playground that shows this question. */
async function asking(place, path = "?seed=1&panels=experiments") {
  const visit = await open(path);
  await visit.page.locator('[data-menu="question"]').selectOption({ index: place });
  return visit;
}

/** Waits until a measurement is over. */
const measured = (page) => shows(page, (root) => root.querySelector('[data-control="measure"]') && root.querySelector(".values"));

/** Waits until there is no helper. */
async function alone(page) {
  while (page.workers().length) await new Promise((resolve) => setTimeout(resolve, 20));
}

test("the page measures the same values as the terminal", async () => {
  const { page, errors } = await asking(3);
  // It works beside the page.
  await Promise.all([page.waitForEvent("worker"), control(page, "measure").click()]);
  await measured(page);
  const { name, bytes } = await saved(page, () => control(page, "save-values").click());
  assert.equal(name, "raft-commit.csv");
  const lab = process.env.BUILT_LAB ?? fileURLToPath(new URL("../../target/debug/raft-lab", import.meta.url));
  assert.equal(bytes.toString(), execFileSync(lab, ["experiment", "commit", "--csv"], { encoding: "utf8" }));
  assert.equal((await saved(page, () => control(page, "save-curves").click())).name, "raft-commit.svg");
  await alone(page);
  assert.deepEqual(errors, []);
});

test("a measurement can be stopped and started again, and its points open their runs with the keyboard alone", async () => {
  const { page, errors } = await asking(0);
  await control(page, "measure").click();
  await shows(page, (root) => root.querySelector("progress")?.value > 0);
  await control(page, "stop-measuring").click();
  await alone(page);
  assert.equal(await page.locator("progress").count(), 0);
  assert.ok((await page.locator(".values td").count()) > 0, "the values so far stay");
  await control(page, "measure").click();
  await shows(page, (root) => root.querySelector("progress")?.value > 0);
  await shows(page, (root) => root.querySelector(".curves .dot"));
  await page.locator(".curves").focus();
  await page.keyboard.press("ArrowRight");
  await shows(page, (root) => /^\d+–\d+ ms: half of the runs within [\d.]+ m?s$/.test(root.querySelector(".reading").innerText));
  await page.keyboard.press("Enter");
  await holds(page, ({ scenario }) => scenario?.title === "How much randomness does an election need?");
  assert.deepEqual(errors, []);
});

test("no labels of a diagram overlap, however narrow it is", async () => {
  const { page } = await asking(0);
  for (const index of [0, 2, 3]) {
    await page.locator('[data-menu="question"]').selectOption({ index });
    await control(page, "measure").click();
    await shows(page, (root) => root.querySelector(".values td"));
    for (const width of [320, 440]) {
      await page.locator(".curves").evaluate((curves, width) => (curves.style.width = `${width}px`), width);
      await shows(page, (root) => root.querySelector(".curves svg").viewBox.baseVal.width === root.querySelector(".curves").clientWidth);
      const boxes = await page
        .locator(".curves text")
        .evaluateAll((all) => all.map((text) => ({ ...text.getBoundingClientRect().toJSON(), text: text.textContent })));
      const overlaps = (a) => boxes.some((b) => a !== b && a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < 10);
      assert.deepEqual(
        boxes.filter(overlaps).map(({ text }) => text),
        [],
      );
    }
  }
});

test("where the host page forbids workers, the page does the work itself", async () => {
  const { page } = await newPage(browser);
  await page.route("**/worker.js", (route) => route.abort());
  await page.goto(`${site.url}?seed=1&panels=experiments`);
  await ready(page);
  await page.locator('[data-menu="question"]').selectOption({ index: 3 });
  await control(page, "measure").click();
  await shows(page, (root) => root.querySelector("progress")?.value > 20);
  await control(page, "stop-measuring").click();
  await shows(page, (root) => !root.querySelector("progress"));
});

test("what happened can be traced back to the event that decided it, also in the timeline", async () => {
  const { page, errors } = await open("?seed=1&speed=1&panels=all+experiments");
  await aLeader(page);
  await page.evaluate(() => document.querySelector("raft-playground").run("wait 200ms\ncrash leader\nuntil a leader"));
  await control(page, "decide").click();
  await page.locator(".track .chances").waitFor();
  // The sentence changes while the curve grows.
  const decided = /^At 0\.\d+ s, one event raised the chance that S\d leads from \d+ % to \d+ %\.$/;
  await page.locator("section .acts ~ p").getByText(decided).waitFor();
  const before = (await state(page)).now_us;
  await control(page, "to-decision").click();
  await holds(page, ({ now_us }, before) => now_us < before, before);
  assert.equal(await page.locator('[data-control="open-why"]').getAttribute("aria-selected"), "true");
  assert.deepEqual(errors, []);
});

test("every state that can be reached from here is visited, and a way to break a property is told", async () => {
  for (const [flaw, result] of [
    ["", /^[\d,]+ states, up to \d+ steps away\. Within these limits, no guarantee can be broken\. .+ can be elected\.$/],
    ["flaw vote-twice\n", /^Election Safety can be broken in \d+ steps\./],
  ]) {
    const { page, errors, close } = await open("?seed=1&servers=3&panels=experiments&paused");
    await page.evaluate((text) => document.querySelector("raft-playground").run(text), `${flaw}elect S1 with S2\npause S1`);
    await page.locator('[data-menu="timeouts"]').selectOption("1");
    await page.locator('[data-menu="crashes"]').selectOption("1");
    await control(page, "explore").click();
    await page.locator("section:last-child .acts ~ p").getByText(result).waitFor();
    assert.equal((await page.locator("section:last-child li").count()) > 0, flaw !== "", "the way is told step by step");
    assert.deepEqual(errors, []);
    await close();
  }
});

test("the first click on “Try every order” finds out who can be elected from here", async () => {
  const { page, errors } = await open("?seed=1&panels=experiments&paused");
  await control(page, "explore").click();
  const found = /^[\d,]+ states, .* no guarantee can be broken\. S1, S2, S3, S4 and S5 can be elected\.$/;
  await page.locator("section:last-child .acts ~ p").getByText(found).waitFor();
  await shows(page, (root) => root.querySelector('[data-control="explore"]'));
  assert.deepEqual(errors, []);
});

test("a search finds two leaders, and shows how they were elected", async () => {
  const { page, errors } = await asking(0, "?seed=1&panels=all+experiments");
  await page.locator('[data-menu="suspect"]').selectOption("vote twice");
  await control(page, "search").click();
  await control(page, "watch-found").waitFor();
  assert.match(
    await page.locator("section:nth-last-child(2) p:last-of-type").last().innerText(),
    /^Election Safety is broken: .* Found after \d+ runs/,
  );
  await control(page, "watch-found").press("Enter");
  await shows(page, (root) => root.querySelectorAll(".evidence li").length > 2);
  assert.equal(await look(page, (root) => root.activeElement.closest(".evidence") !== null), true, "the keyboard goes on there");
  assert.match(await look(page, (root) => root.querySelector(".evidence h2").textContent), /both elected in term/);
  assert.deepEqual(errors, []);
});

test("without a flaw the search goes on, and ends when the playground is removed", async () => {
  const { page, errors } = await asking(0);
  await control(page, "search").click();
  await shows(page, (root) =>
    /\d runs with [\d,]+ events, and no violation\./.test(root.querySelector("section:nth-last-child(2) p:last-of-type").textContent),
  );
  await page.evaluate(() => document.querySelector("raft-playground").remove());
  await alone(page);
  assert.deepEqual(errors, []);
});
