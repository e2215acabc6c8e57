// The browser moves messages and timers by itself, while the program rests. Both must agree about where they are.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, drawn, hide, look, pass, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

/** Where each message is on the screen, and how far each half of each timer has turned, in pixels and degrees. */
const places = (page) =>
  look(page, (root) => {
    const messages = [...root.querySelectorAll("[data-message]")].map((message) => {
      const { x, y } = message.querySelector(".hit").getBoundingClientRect();
      // A dot that gets its words moves to where they have room.
      return [`message ${message.dataset.message} ${message.textContent}`, x, y];
    });
    const halves = [...root.querySelectorAll(".picture .deadline svg > g")].map((half, at) => {
      const { a, b } = new DOMMatrix(getComputedStyle(half).transform);
      // Half a turn is the same in both directions.
      return [`half ${at}`, Math.abs(Math.atan2(b, a) * (180 / Math.PI)), 0];
    });
    return [...messages, ...halves];
  });

const isMoving = (page) => look(page, (root) => root.getAnimations().some(({ effect }) => effect.target.querySelector("[data-message]")));

for (const [query, name] of [
  ["", "five servers"],
  ["&servers=9", "nine servers"],
  ["&speed=1/500", "a low speed"],
]) {
  test(`with ${name}, everything stops where the browser has moved it`, async () => {
    const { page, errors } = await open(`?seed=3&load=250${query}`);
    await aLeader(page);
    for (const ms of [333, 77, 1_234]) {
      await shows(page, (root) => root.querySelectorAll("[data-message]").length > 1);
      await pass(page, ms);
      await drawn(page);
      assert.ok(await isMoving(page), "the browser moves messages");
      const before = await places(page);
      await page.keyboard.press("Space");
      await drawn(page);
      assert.ok(!(await isMoving(page)), "the program has stopped them");
      const after = new Map((await places(page)).map(([thing, ...at]) => [thing, at]));
      const stayed = before.filter(([thing]) => after.has(thing));
      assert.ok(stayed.length > 1);
      for (const [thing, x, y] of stayed) {
        const [nowX, nowY] = after.get(thing);
        assert.ok(Math.hypot(nowX - x, nowY - y) < 2.5, `${thing} jumps from ${x}, ${y} to ${nowX}, ${nowY}`);
      }
      await page.keyboard.press("Space");
    }
    assert.deepEqual(errors, []);
  });
}

test("what a visitor does happens at the time that they see", async () => {
  const { page } = await open("?seed=3&speed=1/50");
  await aLeader(page);
  const { now_us: before } = await state(page);
  // Less than the program rests.
  await pass(page, 60);
  await page.keyboard.press("Space");
  const { now_us: now } = await state(page);
  assert.ok(now - before >= 1_000, `only ${now - before} µs have passed`);
});

test("on a hidden page, nothing moves on without the program", async () => {
  const { page } = await open("?seed=3&load=250");
  await aLeader(page);
  await shows(page, (root) => root.querySelectorAll("[data-message]").length > 1);
  await hide(page, true);
  await drawn(page);
  assert.ok(!(await isMoving(page)));
  const before = await places(page);
  await pass(page, 1_000);
  await drawn(page);
  assert.deepEqual(await places(page), before);
  await hide(page, false);
  await pass(page, 100);
  assert.ok(await isMoving(page));
});
