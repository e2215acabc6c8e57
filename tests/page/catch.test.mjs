// Catch the bug: a test that correct Raft passes and a broken one fails, with the keyboard alone.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after } from "node:test";
import { test } from "./test.mjs";
import { item, openPanel, start, until } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const TEST = "servers 3\nelect S1\ncrash S2\nexpect S2 vote S1\n";

/** Presses Tab until a control has the focus, and then Enter. */
async function choose(page, name) {
  const control = page.getByRole("button", { name, exact: true }).first();
  for (let tabs = 0; !(await control.evaluate((button) => button.getRootNode().activeElement === button)); tabs += 1) {
    assert.ok(tabs < 90, `Tab reaches ${name}`);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press("Enter");
}

test("a visitor catches a bug with the keyboard, sees both runs, and finds the test again after a reload", async () => {
  const { page, errors } = await open("?seed=1&panels=all");
  await item(page, "Catch the bug").press("Enter");
  await choose(page, "The forgotten vote");
  const text = page.getByRole("textbox", { name: "Your test" });
  await text.focus();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type(TEST);
  await choose(page, "Play on both");
  await page.getByText("Caught!").waitFor();
  assert.equal(await page.getByRole("img", { name: "3 stars" }).count(), 1);
  assert.deepEqual(await page.locator(".pictures .branch-name").allInnerTexts(), ["A: broken servers", "B: correct servers"]);

  await text.fill(TEST.replace("vote S1", "leads"));
  await choose(page, "Play on both");
  await page.getByText("Your expectation is wrong.").waitFor();
  await text.fill("servers 3\nelect S1\nexpect no violation\n");
  await choose(page, "Play on both");
  await page.locator(".catch .errors").getByText("line 3").waitFor();

  await page.reload();
  await openPanel(page, "catch");
  await page.getByText("1 of 25 caught").waitFor();
  assert.deepEqual(errors, []);
});

test("tests for all bugs in one text make a completion code that the lecturer can check", async () => {
  const { page, errors } = await open("?seed=1&panels=all");
  await openPanel(page, "catch");
  await choose(page, "One text for all");
  await page.getByRole("textbox", { name: "Your test" }).fill(`title Votes survive\n${TEST}`);
  await choose(page, "Check all");
  await until(page, () => /2 of 25 caught/.test(document.querySelector("raft-playground").shadowRoot.textContent));
  await page.getByRole("textbox", { name: "Your student number" }).fill("4711");
  const code = await page.locator(".completion code").innerText();
  const checked = execFileSync(process.env.BUILT_LAB, ["check-codes", "-"], { input: `${code}\n`, encoding: "utf8" });
  assert.match(checked, /\t4711\tcatch\tvalid\t25\t2\t/);
  assert.deepEqual(errors, []);
});
