// Write Raft on a low screen: room for the code, for Figure 2, and for the picture of a failure.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { axeFindings, named, saved, start } from "./visit.mjs";
import { editor, learner, pauseTyping, RAFT, replace, result, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

async function open(task) {
  const visit = await learner(browser, `${site.url}?write=${task}`, { firstVisit: true, viewport: { width: 1366, height: 650 } });
  await result(visit.page);
  return visit;
}

test("All of Raft shows 24 lines of 80 columns, has Figure 2 beside them, and can be saved", async () => {
  const { page, errors } = await open("all");
  await replace(page, `// ${"x".repeat(77)}\n`.repeat(30));
  const [file, line] = await Promise.all([".file", ".cm-line"].map((selector) => page.locator(selector).first().boundingBox()));
  assert.ok(24 * line.height <= file.height, `${file.height / line.height} lines`);
  await named(page, "Figure 2").press("Enter");
  await page.getByText("Rules for servers").waitFor();
  assert.ok(await editor(page).isVisible());
  assert.deepEqual(await axeFindings(page), []);
  await page.locator(".to-result").press("Enter");
  await page.locator(".server").first().waitFor();
  await page.getByRole("button", { name: "Tests" }).press("Enter");
  await page.getByRole("button", { name: /^Commit a single request/ }).waitFor();
  assert.equal((await saved(page, () => named(page, "Save file").click())).name, "my_raft.js");
  await page.getByText("raft-lab new my-raft").waitFor();
  assert.deepEqual(errors, []);
});

test("the picture of a failure stays whole, however long the result is", async () => {
  const { page } = await open("store");
  await write(page, `${RAFT}\nlet lastApplied = 0, lastIncludedIndex = 0;`);
  const { y, height } = await page.locator(".servers").boundingBox();
  assert.ok(340 <= height && y + height <= 650, `${y} + ${height}`);
  await named(page, "Clients").click();
  await page.locator(".operations").waitFor();
});

test("exercise 1 shows the vote that it speaks of, and no code runs while a completion is chosen", async () => {
  const { page } = await open("1");
  await page.locator(".tag", { hasText: "voted Yes" }).waitFor();
  await editor(page).fill("");
  await page.keyboard.type("return voted");
  await page.getByRole("option", { name: /votedFor/ }).waitFor();
  await pauseTyping(page);
  await page.keyboard.press("Escape");
  await page.keyboard.type("For === null;");
  await pauseTyping(page);
  assert.equal((await result(page)).code, "return votedFor === null;");
});
