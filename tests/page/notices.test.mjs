// Notices lie over the page: they move nothing, and leave what the visitor needs next in sight.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, drawn, look, notice, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const STILL = ".headline, .sentence, .asked, .server .body, .logs, .bottom button, .way button";

const places = (page, selector) =>
  look(
    page,
    (root, selector) =>
      [...root.querySelectorAll(selector)].map((one) => {
        const { x, y, width, height } = one.getBoundingClientRect();
        return [x, y, x + width, y + height].map(Math.round);
      }),
    selector,
  );

for (const [width, height] of [
  [1280, 800],
  [390, 844],
]) {
  test(`at ${width} pixels a notice moves nothing, covers only the bar, and goes with the next thing`, async () => {
    const { page, errors } = await open("?seed=1&speed=1", { viewport: { width, height } });
    await aLeader(page);
    await page.keyboard.press("Space");
    for (const [keys, words] of [
      [["t"], "Select a server first"],
      [["2", "d"], "Select a message first"],
    ]) {
      for (const key of keys.slice(0, -1)) await page.keyboard.press(key);
      const before = await places(page, STILL);
      await page.keyboard.press(keys.at(-1));
      const told = notice(page, words);
      await told.waitFor();
      assert.deepEqual(await places(page, STILL), before);
      const { x, y, width, height } = await told.boundingBox();
      const controls = await places(page, ".server .body, .actions button, .card-top button, .bottom button, [role=tab]");
      const isOver = ([left, top, right, bottom]) => left < x + width && x < right && top < y + height && y < bottom;
      assert.deepEqual(controls.filter(isOver), []);
      assert.equal(await page.locator("[data-say]", { hasText: words }).count(), 1, "a screen reader says it once");
      await page.keyboard.press("ArrowRight");
      await told.waitFor({ state: "detached" });
    }
    assert.deepEqual(errors, []);
  });
}

test("a notice at a lesson's question moves nothing", async () => {
  const { page } = await open("?scenario=log-you-late", { firstVisit: true });
  await page.locator(".quiz").waitFor();
  await drawn(page);
  const before = await places(page, STILL);
  await page.keyboard.press("PageDown");
  await page.locator(".notice").waitFor();
  await drawn(page);
  assert.deepEqual(await places(page, STILL), before);
});
