// The Figure 2 panel: the rules of Raft, which light up and lead to where they last fired.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

test("with the keyboard alone, a line leads to where it last fired and filters the reasons", async () => {
  const { page, errors } = await open("?seed=1&servers=3&speed=1/2");
  await aLeader(page);
  await page.keyboard.press("Space");
  const later = await state(page);
  await page.keyboard.press("F");
  const line = page.locator('[data-rule="Candidates 2"]');
  await line.focus();
  await page.keyboard.press("Enter");
  const there = await state(page);
  assert.ok(there.events <= later.events && there.leader === later.leader, "it goes to the end of the election");
  const lit = page.locator(".figure-2 .lit", { has: line });
  assert.match(await lit.innerText(), /2 of 3/, "with the numbers that decided it");
  await lit.getByText("List every time").focus();
  await page.keyboard.press("Enter");
  await page.locator('[data-chip="rule"]').waitFor();
  const sources = await page.locator(".sentences .source").allInnerTexts();
  assert.ok(sources.length > 0 && sources.every((source) => source.endsWith("Candidates 2")), sources.join(", "));
  await page.locator('[data-chip="rule"]').click();
  assert.notDeepEqual(await page.locator(".sentences .source").allInnerTexts(), sources);
  assert.deepEqual(errors, []);
});

test("Figure 2 has two columns, as in the paper", async () => {
  const { page } = await open("?seed=1&servers=3");
  await page.keyboard.press("F");
  const columns = await page.locator(".figure-2").evaluate((box) => getComputedStyle(box).gridTemplateColumns.split(" "));
  assert.equal(columns.length, 2);
});
