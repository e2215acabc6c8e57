// The space–time diagram: lanes and arrows, lost messages, crashes, explanations, panning and zooming, and its text.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, control, drawn, holds, look, saved, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const strip = (page) => page.locator("[data-strip]");
const path = (page, sort) => page.locator(`.drawing .arrows.${sort}`).getAttribute("d");
const lines = async (page, sort) => ((await path(page, sort)).match(/M/g) ?? []).length;
/** The position of the drawing, which moves with scrolling and during playback. */
const place = (page) =>
  look(page, (root) => {
    return [root.querySelector(".drawing .time").textContent, root.querySelector(".drawing .time").getBoundingClientRect().x].join(" ");
  });
/** Waits until the list of events in the diagram has these words. */
const isListed = (page, words) =>
  shows(
    page,
    (root, words) => {
      const items = [...root.querySelectorAll('[data-show="strip-list"] li')];
      return new RegExp(words).test(items.map((item) => item.textContent).join("\n"));
    },
    words.source ?? words,
  );
const span = (page) => page.locator(".strip-acts b").innerText();

/** The middle of the first arrow that is in sight. */
function arrowInSight() {
  const root = document.querySelector("raft-playground").shadowRoot;
  const diagram = root.querySelector("[data-strip]").getBoundingClientRect();
  const drawing = root.querySelector(".drawing");
  const left = drawing.getBoundingClientRect().left;
  for (const sort of ["routine", "entries", "answers"]) {
    for (const [, x0, y0, x1, y1] of drawing
      .querySelector(`.${sort}`)
      .getAttribute("d")
      .matchAll(/M([\d.-]+) ([\d.-]+)L([\d.-]+) ([\d.-]+)/g)) {
      const [x, y] = [left + (Number(x0) + Number(x1)) / 2, diagram.top + (Number(y0) + Number(y1)) / 2];
      if (Math.abs(y1 - y0) > 20 && diagram.left + 20 < x && x < diagram.left + diagram.width / 2) return [x, y];
    }
  }
  return null;
}

/** Returns a value once it has stopped changing: the diagram grows when an explanation closes. */
async function atRest(page, look) {
  for (let last; ; ) {
    await drawn(page);
    const now = JSON.stringify(await look());
    if (now === last) return JSON.parse(now);
    last = now;
  }
}

/** Opens a paused cluster with a leader, and its diagram. */
async function visit(query = "?seed=1&speed=1&load=250", options = {}) {
  const visit = await open(query, options);
  await aLeader(visit.page);
  await visit.page.keyboard.press("Space");
  await visit.page.keyboard.press("S");
  await strip(visit.page).waitFor();
  return visit;
}

test("an election has lanes, arrows and its term, and a dropped message and a crash are marked", async () => {
  // Always at the same moment, because the diagram begins there.
  const { page, errors } = await open("?seed=1&load=250&start=200ms");
  await page.keyboard.press("S");
  await strip(page).waitFor();
  const { leader, servers } = await state(page);
  assert.equal(await page.locator(".lane-names button").count(), servers.length);
  await page.locator(".drawing .election").first().waitFor();
  assert.equal(await page.locator(".drawing .election text").first().textContent(), String(servers[leader - 1].term));
  await shows(page, (root) => /M/.test(root.querySelector(".drawing .votes").getAttribute("d")));
  await page.locator(`.drawing .life.leader`).first().waitFor();
  await isListed(page, `S${leader} starts an election in term 1`);
  await isListed(page, /asks for a vote, term 1; it arrives at/);

  // A dropped message has a cross where it was lost.
  await page.keyboard.press("End");
  for (let steps = 0; steps < 50 && !(await state(page)).messages.length; steps += 1) await page.keyboard.press("ArrowRight");
  await page.keyboard.press("m");
  assert.equal(await lines(page, "lost"), 0);
  await page.keyboard.press("d");
  await shows(page, (root) => /M/.test(root.querySelector(".drawing .lost").getAttribute("d")));
  assert.equal(await lines(page, "lost"), 3, "a line and a cross");
  await isListed(page, /it is lost at .*: it was dropped on purpose/);
  await page.locator(".drawing .deed", { hasText: "drop" }).waitFor();

  const other = leader === 1 ? 2 : 1;
  await page.keyboard.press(String(other));
  await page.keyboard.press("c");
  await page.locator(".drawing .life.crashed").waitFor({ state: "attached" });
  await isListed(page, `You crashed S${other}[^]*S${other} crashes`);
  assert.equal(await page.locator(".chosen-lane").count(), 1);
  assert.deepEqual(errors, []);
});

test("it scrolls and zooms with keys, buttons and the pointer, and returns to the cursor", async () => {
  const { page, errors } = await visit();
  const before = await state(page);
  assert.equal(await span(page), "120 ms");
  await page.keyboard.press("{");
  assert.equal(await span(page), "250 ms");
  await page.keyboard.press("}");
  await page.locator('[data-control="strip-zoom-in"]').click();
  assert.equal(await span(page), "50 ms");
  await page.locator('[data-control="strip-zoom-out"]').click();
  const at = await place(page);
  await page.keyboard.press("[");
  assert.notEqual(await place(page), at);
  await page.keyboard.press("]");
  assert.equal(await place(page), at);
  const box = await strip(page).boundingBox();
  await page.mouse.move(box.x + 200, box.y + 150);
  await page.mouse.down();
  await page.mouse.move(box.x + 260, box.y + 152, { steps: 4 });
  const dragged = await place(page);
  await page.mouse.move(box.x + 320, box.y + 152, { steps: 4 });
  assert.notEqual(await place(page), dragged);
  await page.mouse.up();
  await control(page, "strip-to-cursor").click();
  await page.locator('[data-control="strip-to-cursor"]').waitFor({ state: "detached" });
  const there = await state(page);
  assert.deepEqual(
    [there.digest, there.now_us, there.branches.length],
    [before.digest, before.now_us, before.branches.length],
    "looking around changes nothing",
  );
  assert.ok(0 < (await lines(page, "routine")) || 0 < (await lines(page, "votes")));
  await page.locator('[data-control="strip-heartbeats"]').uncheck();
  assert.equal(await lines(page, "routine"), 0);
  assert.deepEqual(errors, []);
});

test("an arrow is explained after a click or a key, and a click on a lane goes to its time", async () => {
  const { page, errors } = await visit("?seed=7&speed=1&load=250");
  await page.keyboard.press("Space");
  await holds(page, (state) => state.servers.some((server) => 2 < server.commit_index));
  await page.keyboard.press("Space");
  const later = await state(page);
  await strip(page).focus();
  const words = page.locator(".diagram [data-say]");
  await page.keyboard.press("ArrowLeft");
  const last = await words.textContent();
  assert.match(last, /(S\d|client( \d+)?) +to +(S\d|the client|client \d)/);
  // Back to one that has arrived.
  for (let step = 0; step < 20 && !/arrives at/.test(await words.textContent()); step += 1) await page.keyboard.press("ArrowLeft");
  for (let step = 0; step < 12; step += 1) await page.keyboard.press("ArrowLeft");
  assert.notEqual(await words.textContent(), last);
  assert.equal((await state(page)).events, later.events, "moving between arrows changes nothing");
  await page.keyboard.press("Enter");
  await page.locator(".space-time .story").waitFor();
  assert.ok((await state(page)).events <= later.events);
  await page.locator(".drawing .told").first().waitFor({ state: "attached" });
  const numbers = await page.locator(".drawing .told text").allTextContents();
  const beneath = await page.locator(".space-time .follows i").allInnerTexts();
  assert.ok(
    numbers.every((number) => beneath.includes(number)),
    `${numbers} of ${beneath}`,
  );
  await page.keyboard.press("Escape");
  await page.locator(".story").waitFor({ state: "detached" });

  // With the pointer: halfway along the first visible arrow.
  const on = await atRest(page, () => page.evaluate(arrowInSight));
  assert.ok(on, "an arrow is in sight");
  await page.mouse.move(...on);
  await page.locator(".over .pointed").waitFor({ state: "attached" });
  await page.mouse.click(...on);
  await page.locator(".space-time .story").waitFor();
  await page.keyboard.press("Escape");

  const { now_us } = await state(page);
  const box = await strip(page).boundingBox();
  // The clients' lane, where no arrow is.
  await page.mouse.click(box.x + 30, box.y + 12);
  await holds(page, (state, us) => state.now_us !== us, now_us);
  await page.locator(".lane-names button", { hasText: "S2" }).click();
  await page.locator(".card", { hasText: "S2" }).waitFor();
  assert.deepEqual(errors, []);
});

test("the fields of a message that has arrived are one click from its causes", async () => {
  const { page, errors } = await visit("?seed=7&speed=1&load=250");
  await page.keyboard.press("Space");
  await holds(page, (state) => state.servers.some((server) => 2 < server.commit_index));
  await page.keyboard.press("Space");
  await page.mouse.click(...(await atRest(page, () => page.evaluate(arrowInSight))));
  await control(page, "strip-fields").click();
  assert.match(await page.locator(".drawer .card").innerText(), /S\d → S\d[^]*term[^]*arrives in/);
  assert.deepEqual(errors, []);
});

test("no label of a paused diagram is cut by its edges or by the cursor's time", async () => {
  const { page } = await visit("?seed=7&speed=1&load=250", { viewport: { width: 390, height: 664 } });
  const cutLabels = (root) => {
    const box = (selector) => root.querySelector(selector).getBoundingClientRect();
    const [diagram, cursor] = [box("[data-strip]"), box(".strip-cursor rect")];
    const isCut = (label) => {
      const { left, right, top } = label.getBoundingClientRect();
      const edges = [diagram.left, diagram.right, ...(top < cursor.bottom - 2 ? [cursor.left, cursor.right] : [])];
      return edges.some((edge) => left + 1 < edge && edge < right - 1);
    };
    return [...root.querySelectorAll(".drawing :is(.time, .arrow-caption)")].filter(isCut).map((label) => label.textContent);
  };
  for (let ms = 300; ms < 600; ms += 23) {
    await page.evaluate((ms) => void document.querySelector("raft-playground").seek(`${ms}ms`), ms);
    assert.deepEqual(await atRest(page, () => look(page, cutLabels)), [], `at ${ms} ms`);
  }
});

test("the saved picture needs no other file", async () => {
  const { page, errors } = await visit();
  const { name, bytes } = await saved(page, () => control(page, "strip-save").click());
  assert.match(name, /space-time\.svg$/);
  const text = bytes.toString("utf8");
  assert.match(text, /^<svg/);
  assert.ok(text.includes("clients") && text.includes(">S1<") && !text.includes("class="));
  assert.deepEqual(errors, []);
});

test("on a phone it has all lanes, and nothing is wider than the screen", async () => {
  const { page, errors } = await visit("?seed=1&speed=1&load=250", { viewport: { width: 390, height: 844 }, hasTouch: true });
  const seen = await look(page, (root) => {
    const panel = root.querySelector(".space-time");
    const buttons = [...panel.querySelectorAll("button")].map((button) => button.getBoundingClientRect());
    return {
      wide: panel.scrollWidth - panel.clientWidth,
      page: document.scrollingElement.scrollWidth,
      small: buttons.filter((box) => box.width < 24 || box.height < 24).length,
    };
  });
  assert.deepEqual(seen, { wide: 0, page: 390, small: 0 });
  assert.equal(await page.locator(".lane-names button").count(), 5);
  assert.deepEqual(errors, []);
});

test("on a slide that is scaled with CSS, a click goes to the same moment", async () => {
  const momentAt = async (scale) => {
    const { page } = await open("?seed=1&load=250&start=600ms");
    await page.keyboard.press("S");
    await strip(page).waitFor();
    await page.evaluate((scale) => (document.querySelector("raft-playground").style.scale = scale), scale);
    const { x, y, width } = await atRest(page, () => strip(page).boundingBox());
    await page.mouse.click(x + width / 4, y + 4);
    return (await state(page)).now_us;
  };
  const plain = await momentAt(1);
  const scaled = await momentAt(0.5);
  assert.ok(plain < 600_000 && Math.abs(plain - scaled) < 5_000, `${plain} and ${scaled}`);
});
