// A first visit: what a new visitor sees, and how invalid settings in the address are handled.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { appears, aLeader, pass, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

test("a new visitor sees an election within ten seconds, at the default speed, and its reason with one click", async () => {
  // Not a random seed: with three in a hundred, the first vote is split, and the election takes longer.
  const { page, errors } = await open("?seed=1");
  await pass(page, 10_000);
  await page.locator('[data-role="leader"]').waitFor();
  await page.locator(".episodes").getByText("won the first election").click();
  await appears(page, page.locator(".inside-episode", { hasText: "voted for" }));
  assert.deepEqual(errors, []);
});

test("unknown and invalid settings are reported, and the page works", async () => {
  const { page, errors } = await open("?speeed=1&servers=12&speed=1&seed=%ZZ");
  const notices = await page.locator("[data-notice]").allInnerTexts();
  assert.equal(notices.length, 3, notices.join("\n"));
  assert.match(notices.join("\n"), /speeed/);
  assert.match(notices.join("\n"), /12/);
  await aLeader(page);
  assert.deepEqual(errors, []);
});
