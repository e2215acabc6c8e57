// Dragging along a timeline of one hour: the whole page follows, and the run does not change.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { drawn, holds, look, start, state } from "./visit.mjs";

const HOUR_US = 3_600_000_000;

const { open, stop } = await start();
after(stop);

test("the page follows a pointer along an hour of events, and returns to the same state", async () => {
  const { page, errors } = await open("?seed=7&servers=3&speed=10&load=1000");
  await page.locator("[data-control=list-events]").click();
  await page.evaluate(() => void document.querySelector("raft-playground").seek("3600s"));
  await holds(page, (state, us) => us <= state.now_us, HOUR_US);
  const end = await state(page);
  assert.ok(HOUR_US <= end.now_us && end.is_at_end);

  const tape = page.locator("[data-tape]");
  const last = await tape.getAttribute("aria-valuemax");
  assert.equal(Number(last), Math.floor(end.now_us / 1_000));
  const box = await tape.boundingBox();
  const move = (part) => page.mouse.move(box.x + part * box.width, box.y + box.height / 2);
  await move(0.5);
  await page.mouse.down();
  const seen = [];
  for (const part of [0.5, 0.1, 0.105, 0.6, 0.02, 0.35, 0.345, 0.34]) {
    await move(part);
    await drawn(page);
    const { now_us, end_us, digest } = await state(page);
    seen.push({ part, now_us, digest });
    assert.equal(end_us, end.end_us);
    const shown = await look(page, (root) => {
      return { now: root.querySelector('[data-show="now"] b').textContent, told: root.querySelector("time").textContent };
    });
    assert.equal(shown.now, (Math.floor(now_us / 1_000) / 1_000).toFixed(3), "the clock follows");
    assert.ok(Number(shown.told) <= now_us / 1e6 && now_us / 1e6 - Number(shown.told) < 5, "what happened follows");
    assert.ok((await tape.getAttribute("aria-valuetext")).startsWith(`${shown.now} of `));
  }
  // Time is where the pointer is, along the whole tape, to within one pixel.
  const perPart = (seen[0].now_us - seen[4].now_us) / (seen[0].part - seen[4].part);
  for (const { part, now_us } of seen) {
    const expected = seen[0].now_us + perPart * (part - seen[0].part);
    assert.ok(Math.abs(now_us - expected) < perPart / box.width, `${now_us} at ${part}, not ${expected}`);
  }
  assert.equal(new Set(seen.map(({ digest }) => digest)).size, seen.length);
  // Dragging past the end stops at the end, even when the pointer has left the timeline.
  await page.mouse.move(box.x + box.width + 500, box.y - 300);
  await drawn(page);
  await page.mouse.up();
  const back = await state(page);
  assert.deepEqual([back.now_us, back.digest, back.events], [end.now_us, end.digest, end.events]);
  await move(0.2);
  await drawn(page);
  assert.equal((await state(page)).now_us, end.now_us, "a released pointer moves nothing");
  assert.deepEqual(errors, []);
});
