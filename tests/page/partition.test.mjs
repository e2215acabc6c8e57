// A partition, made and healed with the keyboard, by drawing and by clicks; and a link that is cut one way.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, control, holds, look, openPanel, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const cut = async (page) => (await state(page)).cut;

/** The links between some servers and the others of five, both ways, as the state lists them. */
const between = (some, all = [1, 2, 3, 4, 5]) =>
  all.flatMap((from) => all.map((to) => [from, to])).filter(([from, to]) => some.includes(from) !== some.includes(to));

/** The center of a server on the stage. */
async function middle(page, server) {
  const { x, y, width, height } = await page.locator(`[data-server="${server}"] .body`).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** The point at this fraction of the way from one server to another. */
async function on(page, one, other, share) {
  const [from, to] = [await middle(page, one), await middle(page, other)];
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

async function draw(page, points) {
  await page.mouse.move(points[0].x, points[0].y);
  await page.mouse.down();
  for (const { x, y } of points.slice(1)) await page.mouse.move(x, y, { steps: 12 });
  await page.mouse.up();
}

test("with shortcuts alone the leader is separated from the majority, which elects a new one; after healing there is one leader", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=0");
  await aLeader(page);
  const { leader } = await state(page);
  const other = (leader % 5) + 1;
  for (const key of ["z", leader, other, "z"]) await page.keyboard.press(String(key));
  assert.deepEqual(await cut(page), between([leader, other]));
  assert.equal(await page.locator(".island").count(), 2);
  await page.locator('.island[aria-label$="majority"]').waitFor();
  await page.locator(`.island[aria-label$="S${leader} can't commit"]`).waitFor();
  await holds(
    page,
    (state, [leader, other]) => {
      const now = state.leader;
      return now !== leader && now !== other;
    },
    [leader, other],
  );
  await page.keyboard.press("Z");
  assert.deepEqual(await cut(page), []);
  await page.locator(".island").first().waitFor({ state: "detached" });
  await holds(page, (state) => {
    const { servers } = state;
    return servers.filter((server) => server.role === "leader").length === 1 && new Set(servers.map((server) => server.term)).size === 1;
  });
  assert.deepEqual(errors, []);
});

test("a loop around a server, or a line across the ring, makes a partition; its button heals it", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await control(page, "cut").click();
  const { x, y } = await middle(page, 1);
  const [wide, high] = [62, 58];
  const around = [
    [-wide, high],
    [-wide, -high],
    [wide, -high],
    [wide, high],
    [-wide + 9, high + 4],
  ];
  await draw(
    page,
    around.map(([dx, dy]) => ({ x: x + dx, y: y + dy })),
  );
  assert.deepEqual(await cut(page), between([1]));
  await page.keyboard.press("q");
  await page.getByRole("button", { name: "Heal all links between S1 and the others" }).click();
  assert.deepEqual(await cut(page), []);

  await page.keyboard.press("q");
  const [left, right] = [await on(page, 4, 5, 0.5), await on(page, 3, 2, 0.5)];
  await draw(page, [
    { x: left.x - 70, y: left.y },
    { x: right.x + 70, y: right.y },
  ]);
  assert.deepEqual(await cut(page), between([3, 4]));
  assert.equal(await page.locator(".tear").count(), 1);
  await page.keyboard.press("q");
  const heal = page.locator(".heal");
  await heal.focus();
  await page.keyboard.press("Enter");
  assert.deepEqual(await cut(page), []);
  assert.deepEqual(errors, []);
});

test("a click cuts a link and another heals it; a button and a shortcut cut one direction", async () => {
  const { page, errors } = await open("?seed=1&paused");
  const click = async () => {
    const { x, y } = await on(page, 1, 2, 0.5);
    await page.mouse.click(x, y);
  };
  await click();
  assert.deepEqual(await cut(page), [
    [1, 2],
    [2, 1],
  ]);
  await page.getByRole("button", { name: "S1 to S2 is cut. Heal it" }).click();
  assert.deepEqual(await cut(page), [[2, 1]]);
  assert.equal(await page.locator('[data-link="1-2"]').getAttribute("aria-label"), "Link S1–S2: cut from S2 to S1");
  assert.equal(await page.locator(".one-way").count(), 1);
  await page.keyboard.press("J");
  assert.deepEqual(await cut(page), []);
  await page.keyboard.press("j");
  assert.deepEqual(await cut(page), [[1, 2]]);
  await click();
  assert.deepEqual(await cut(page), [], "a click heals a link that is cut in either direction");
  await page.keyboard.press("Escape");
  await page.locator(".link-bar").waitFor({ state: "detached" });
  assert.deepEqual(errors, []);
});

test("with a link cut in one direction, heartbeats are lost and the receiver starts an election", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=0");
  await aLeader(page);
  const { leader } = await state(page);
  const deaf = (leader % 5) + 1;
  await page.keyboard.press("Space");
  for (const key of ["q", leader, deaf, "q", leader < deaf ? "J" : "j"]) await page.keyboard.press(String(key));
  assert.deepEqual(await cut(page), [[leader, deaf]]);
  const { term } = (await state(page)).servers[deaf - 1];
  await page.keyboard.press("Space");
  await holds(page, (state, [deaf, term]) => term < state.servers[deaf - 1].term, [deaf, term]);
  assert.deepEqual(errors, []);
});

test("with the cut tool selected, the keyboard moves between links", async () => {
  const { page, errors } = await open("?seed=1&paused&servers=3");
  await page.keyboard.press("q");
  await page.locator('[data-link="1-2"]').focus();
  await page.keyboard.press("Tab");
  assert.equal(await look(page, (root) => root.activeElement.dataset.link), "1-3");
  await page.keyboard.press("Enter");
  assert.deepEqual(await cut(page), [
    [1, 3],
    [3, 1],
  ]);
  assert.deepEqual(errors, []);
});

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
  { width: 320, height: 640 },
]) {
  test(`at ${viewport.width} pixels the tools and heal buttons are large enough for a finger`, async () => {
    const { page } = await open("?seed=1&paused", { viewport });
    for (const key of ["z", "1", "5", "z"]) await page.keyboard.press(key);
    for (const one of await page.locator(".tools button:visible, .heal .hit").all()) {
      const { width, height } = await one.boundingBox();
      assert.ok(24 <= Math.min(width, height), `${await one.getAttribute("data-control")}: ${width} × ${height}`);
    }
  });
}

test("no tool covers the name of a server, whatever panel is open, and a double click selects no text", async () => {
  const { page, errors } = await open("?seed=1&paused", { viewport: { width: 1440, height: 900 } });
  for (const panel of ["why", "scenario"]) {
    await openPanel(page, panel);
    await control(page, "choose").click();
    const overlaps = await look(page, (root) => {
      const boxes = (selector) => [...root.querySelectorAll(selector)].map((element) => element.getBoundingClientRect());
      const touch = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      return boxes(".server .name").filter((name) => boxes(".tool-row button").some((tool) => touch(name, tool))).length;
    });
    assert.equal(overlaps, 0, panel);
    await page.keyboard.press("Escape");
  }
  await page.locator('[data-server="2"] .body').dblclick();
  assert.equal(await page.evaluate(() => String(getSelection())), "");
  assert.deepEqual(errors, []);
});

test("the middle mouse button draws no cut", async () => {
  const { page } = await open("?seed=1&paused");
  await control(page, "cut").click();
  const left = await middle(page, 5);
  const right = await middle(page, 2);
  await page.mouse.move(left.x - 70, left.y - 70);
  await page.mouse.down({ button: "middle" });
  await page.mouse.move(right.x + 70, right.y - 70, { steps: 8 });
  await page.mouse.up({ button: "middle" });
  assert.deepEqual((await state(page)).cut, []);
});
