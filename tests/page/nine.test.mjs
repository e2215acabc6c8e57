// Nine busy servers: all labels are readable, and a ninth server can join the ring.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, holds, look, openPanel, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

/** Whether two rectangles overlap. */
const cover = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(`nine servers at ${viewport.width} pixels: each name is in its own server, and nothing covers it`, async () => {
    const { page, errors } = await open("?seed=1&speed=1/5&servers=9&load=100", { viewport });
    await aLeader(page);
    await page.keyboard.press("Space");
    const boxes = (selector) =>
      page.locator(selector).evaluateAll((all) =>
        all.map((one) => {
          const { x, y, width, height } = one.getBoundingClientRect();
          return { x, y, width, height };
        }),
      );
    const [names, bodies, tools] = [await boxes(".server .name"), await boxes(".server .body"), await boxes(".tools button")];
    assert.deepEqual([names.length, bodies.length], [9, 9]);
    for (const [place, name] of names.entries()) {
      assert.ok(
        names.slice(0, place).every((other) => !cover(name, other)),
        `the name of S${place + 1}`,
      );
      assert.deepEqual(
        bodies.filter((body) => cover(name, body)),
        [bodies[place]],
        `S${place + 1} is inside its server`,
      );
      assert.ok(
        tools.every((tool) => !cover(name, tool)),
        `S${place + 1} and a tool`,
      );
      assert.ok(0 <= name.x && name.x + name.width <= viewport.width, `S${place + 1} is in sight`);
    }
    assert.deepEqual(errors, []);
  });
}

test("nine servers at full speed show traffic instead of messages, and messages again when paused", async () => {
  const { page, errors } = await open("?seed=1&speed=1&servers=9&load=100");
  await aLeader(page);
  await shows(page, (root) => root.querySelector(".flow").getAttribute("d"));
  assert.equal(await page.locator(".msg").count(), 0);
  await page.keyboard.press("Space");
  for (let steps = 0; (await state(page)).messages.length === 0 && steps < 40; steps += 1) await page.keyboard.press("ArrowRight");
  await page.locator(".msg").first().waitFor();
  assert.equal((await page.locator(".flow").getAttribute("d")) ?? "", "");
  assert.deepEqual(errors, []);
});

test("a ninth server takes its place in the ring, and can be partitioned like the others", async () => {
  const { page, errors } = await open("?seed=1&speed=1&servers=8&load=100");
  await aLeader(page);
  await holds(page, (state) => 0 < Math.max(...state.servers.map((server) => server.commit_index)));
  await openPanel(page, "cluster");
  await page.locator('[data-control="add-voter"]:not([aria-disabled])').click();
  await page.locator('[data-server="9"]').waitFor();
  await holds(page, (state) => 0 < state.servers[8].commit_index);
  await page.locator('[data-control="pause"]').click();
  for (const key of ["z", "9", "1", "z"]) await page.keyboard.press(key);
  assert.equal((await state(page)).cut.length, 2 * 2 * 7);
  await page.locator('.island[aria-label*="7 of 9"]').waitFor();
  await page.locator('.island[aria-label*="2 of 9"]').waitFor();
  assert.match(await page.locator('[data-server="9"]').getAttribute("aria-label"), /^S9, follower, term/);
  assert.deepEqual(errors, []);
});

test("a search for the next election draws the logs once at most, although it passes thousands of events", async () => {
  const { page, errors } = await open("?seed=1&servers=9&load=250&start=10s");
  await holds(page, (state) => state.now_us === 10_000_000 && !state.playing);
  await look(page, (root) => {
    window.drawn = 0;
    const observer = new MutationObserver(() => {
      window.drawn += 1;
    });
    observer.observe(root.querySelector(".logs"), { childList: true, subtree: true });
  });
  await page.keyboard.press("e");
  await shows(page, (root) => /no election within/.test(root.querySelector(".notices")?.textContent));
  assert.ok((await page.evaluate(() => window.drawn)) <= 1);
  assert.deepEqual(errors, []);
});
