// Every drag works with a finger. Unlike a mouse, a finger can start to scroll, and then the browser cancels the drag.
import assert from "node:assert/strict";
import { after } from "node:test";
import { LOST_WRITE, makeFigure } from "./figures.mjs";
import { test } from "./test.mjs";
import { aLeader, control, drawn, holds, named, ready, start, state, unfoldWorld, until } from "./visit.mjs";
import { Dice } from "./walk/dice.mjs";
import { learner, result, run } from "./writing.mjs";

const { browser, site, open, openPage, stop } = await start();
after(stop);

const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
const TABLET = { viewport: { width: 1180, height: 820 }, hasTouch: true, isMobile: true };
/** The pixels between two touch events. */
const STEP = 12;

/** The points of a line through these corners. */
function along([first, ...corners]) {
  const points = [first];
  for (const to of corners) {
    const from = points.at(-1);
    const steps = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / STEP);
    for (let step = 1; step <= steps; step += 1) {
      points.push({ x: Math.round(from.x + ((to.x - from.x) * step) / steps), y: Math.round(from.y + ((to.y - from.y) * step) / steps) });
    }
  }
  return points;
}

/** Moves a finger through these corners. The events take the way of real ones, through the browser's detection of gestures. */
async function swipe(page, corners) {
  const [first, ...others] = along(corners);
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, touchPoints) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints });
  // The browser decides what a touch may do by what it has painted.
  await drawn(page);
  await touch("touchStart", [first]);
  for (const point of others) await touch("touchMove", [point]);
  await touch("touchEnd", []);
  await devtools.detach();
  await drawn(page);
}

async function dragMouse(page, corners) {
  const [first, ...others] = along(corners);
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  for (const { x, y } of others) await page.mouse.move(x, y);
  await page.mouse.up();
}

/** The point at this fraction of an element's width, halfway down. */
async function pointOn(locator, fraction = 0.5) {
  await locator.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await locator.boundingBox();
  return { x: Math.round(x + fraction * width), y: Math.round(y + height / 2) };
}

const moved = ({ x, y }, right, down) => ({ x: x + right, y: y + down });

/** Opens a paused cluster with a leader, and presses this key. */
async function paused(screen, key) {
  const { page } = await open("?seed=3&speed=1&load=250", screen);
  await aLeader(page);
  await holds(page, ({ now_us }) => now_us > 2e6);
  await page.keyboard.press("Space");
  if (key) await page.keyboard.press(key);
  return page;
}

/** Opens a host page that can scroll up and down, with a playground in its middle. */
async function embedded() {
  const text = `<div style="height: 100vh"></div>`;
  const head = `<meta name="viewport" content="width=device-width">`;
  const playground = `<raft-playground seed="1" paused panels="all" style="height: 780px"></raft-playground>`;
  const { page } = await openPage(text + playground + text, { ...PHONE, head });
  await page.locator("raft-playground").scrollIntoViewIfNeeded();
  await ready(page);
  return page;
}

for (const [place, visit] of Object.entries({
  "on a phone": async () => (await open("?seed=1&paused", PHONE)).page,
  "on a tablet": async () => (await open("?seed=1&paused", TABLET)).page,
  "in a host page that scrolls": embedded,
})) {
  test(`${place}, a finger cuts the same links as a mouse, in any direction`, async () => {
    const page = await visit();
    await control(page, "cut").tap();
    const dice = new Dice(1);
    /** The links that a stroke cuts. They are healed afterwards. */
    async function cutBy(draw, stroke) {
      await draw(page, stroke);
      const { cut } = await state(page);
      if (cut.length > 0) await page.evaluate(() => document.querySelector("raft-playground").run("heal"));
      await drawn(page);
      return cut;
    }
    const servers = await Promise.all((await page.locator("[data-server] .body").all()).map((body) => pointOn(body)));
    const mean = (axis) => Math.round(servers.reduce((sum, server) => sum + server[axis], 0) / servers.length);
    const center = { x: mean("x"), y: mean("y") };
    // From the center, a stroke leaves the ring between two neighbors.
    for (const [index, server] of servers.entries()) {
      const neighbor = servers[(index + 1) % servers.length];
      const share = dice.number(40, 60) / 100;
      const beyond = (axis) => 1.3 * (server[axis] + share * (neighbor[axis] - server[axis]) - center[axis]);
      const stroke = [center, moved(center, beyond("x"), beyond("y"))];
      const expected = await cutBy(dragMouse, stroke);
      assert.notDeepEqual(expected, [], "the stroke crosses a link");
      assert.deepEqual(await cutBy(swipe, stroke), expected, JSON.stringify(stroke));
    }
  });
}

test("without the Cut tool, a finger on the cluster scrolls the host page, and cuts nothing", async () => {
  const page = await embedded();
  const from = await pointOn(page.locator(".picture > svg").first());
  const before = await page.evaluate(() => scrollY);
  await swipe(page, [from, moved(from, 0, -100)]);
  await until(page, (before) => scrollY > before, before);
  assert.deepEqual((await state(page)).cut, []);
});

test("a finger chooses the servers of a partition by tapping them", async () => {
  const { page } = await open("?seed=1&paused&servers=3", PHONE);
  await control(page, "choose").tap();
  await page.locator('[data-server="1"] .body').tap();
  await page.locator('.tools [data-control="part"]').last().tap();
  assert.deepEqual((await state(page)).cut.map(String), ["1,2", "1,3", "2,1", "3,1"]);
});

test("the timeline follows a finger, even one that first slips off it", async () => {
  const page = await paused(PHONE);
  const [from, to] = [await pointOn(page.locator("[data-tape]"), 0.05), await pointOn(page.locator("[data-tape]"), 0.2)];
  await page.touchscreen.tap(to.x, to.y);
  const expected = (await state(page)).now_us;
  await swipe(page, [from, moved(from, 0, -40), to]);
  assert.equal((await state(page)).now_us, expected);
});

test("a finger that swipes up from an embedded timeline scrolls the host page, and doesn't rewind", async () => {
  const body = '<meta name="viewport" content="width=device-width"><raft-playground seed="1"></raft-playground><p style="height: 200vh">';
  const { page } = await openPage(body, { ...PHONE, firstVisit: true });
  await aLeader(page);
  await page.evaluate(() => document.querySelector("raft-playground").pause());
  const from = await pointOn(page.locator("[data-tape]"), 0.02);
  const { now_us } = await state(page);
  const scrolled = await page.evaluate(() => scrollY);
  await swipe(page, [from, moved(from, 0, -200)]);
  await until(page, (scrolled) => scrolled < scrollY, scrolled);
  assert.equal((await state(page)).now_us, now_us);
});

test("each handle of the timing diagram follows a finger, even one that first slips off it", async () => {
  const page = await paused(PHONE, "W");
  await unfoldWorld(page);
  const handles = await page.locator("[data-handle]").all();
  assert.equal(handles.length, 5);
  // The rightmost one moves first, so that the heartbeat stays shorter than the election timeout.
  for (const handle of handles.reverse()) {
    const grip = handle.locator(".grip");
    const from = await pointOn(grip);
    const to = moved(from, 40, 0);
    const { events } = await state(page);
    await swipe(page, [from, moved(from, 0, -30), to]);
    const name = await handle.getAttribute("aria-label");
    assert.equal((await state(page)).events, events + 1, name);
    assert.ok(Math.abs((await pointOn(grip)).x - to.x) <= STEP, name);
  }
});

/** Drags a slider with a finger from its middle to its right end. */
async function assertSlides(page, slider) {
  await swipe(page, [await pointOn(slider, 0.5), await pointOn(slider, 1)]);
  assert.equal(await slider.inputValue(), await slider.getAttribute("max"));
}

test("a finger drags a slider of the World panel, which is one action", async () => {
  const page = await paused(PHONE, "W");
  await unfoldWorld(page);
  const { events } = await state(page);
  await assertSlides(page, page.locator("#loss-slider"));
  assert.equal((await state(page)).events, events + 1);
});

test("a finger drags the timeline of a figure", async () => {
  const { page } = await open("?seed=1", PHONE);
  await makeFigure(page, LOST_WRITE);
  await page.getByRole("slider").press("Home");
  await assertSlides(page, page.getByRole("slider"));
});

test("a finger drags the moment of an incident", async () => {
  const { page } = await open("", { ...PHONE, firstVisit: true });
  await control(page, "for-operators").tap();
  await named(page, "Open logs").tap();
  await control(page, "incident-example").tap();
  await assertSlides(page, page.getByRole("slider", { name: "Moment" }));
});

test("a finger pans the space–time diagram as far as it moves", async () => {
  const page = await paused(PHONE, "S");
  const from = await pointOn(page.locator("[data-strip]"), 0.4);
  const shown = async () => {
    const tick = page.locator(".drawing .time").first();
    return [await tick.textContent(), Math.round((await tick.boundingBox()).x)];
  };
  const before = await shown();
  await swipe(page, [from, moved(from, 120, 10)]);
  assert.notDeepEqual(await shown(), before);
  await dragMouse(page, [moved(from, 120, 10), from]);
  await drawn(page);
  assert.deepEqual(await shown(), before, "the mouse takes it back by the same distance");
});

test("both dividers of Write Raft follow a finger", async () => {
  const { page } = await learner(browser, `${site.url}?write=9`, TABLET);
  await result(page);
  await run(page);
  for (const [name, right, down] of [
    ["Width of the code", 90, 0],
    ["Height of the code", 0, 60],
  ]) {
    const divider = page.getByRole("separator", { name });
    const from = await pointOn(divider);
    const to = moved(from, right, down);
    await swipe(page, [from, to]);
    const reached = await pointOn(divider);
    assert.ok(Math.hypot(reached.x - to.x, reached.y - to.y) <= STEP, `${name}: ${JSON.stringify({ to, reached })}`);
  }
});
