// The first lessons, for those who listen, who double-click, and who want to go on without searching.
import assert from "node:assert/strict";
import { after } from "node:test";
import { focused, focusedText, hear, installEars } from "./ears.mjs";
import { test } from "./test.mjs";
import { control, drawn, holds, look, named, newPage, onServer, pass, ready, shows, start, state } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

async function visit(path, options = {}) {
  const visit = await newPage(browser, { firstVisit: true, ...options });
  await visit.page.addInitScript(installEars);
  await visit.page.goto(site.url + path);
  await ready(visit.page);
  return visit;
}

/** Lets the cluster play until it waits for the reader, and returns what was read meanwhile. */
async function settle(page) {
  await pass(page, 60);
  await holds(page, ({ playing, scenario }) => !playing || scenario?.over, null, { frameMs: 50, framesPerLook: 4 });
  await pass(page, 100);
  const isOnText = await look(page, (root) => root.activeElement?.matches(".lesson"));
  return [...(isOnText ? [await focusedText(page)] : []), ...(await hear(page))].join(" ");
}

/** Presses Tab until the focus is on a button or field with such a name, and returns the names on the way. */
async function tabTo(page, name) {
  const passed = [];
  for (let on = await focused(page); !name.test(on.name) || on.role === "group"; on = await focused(page)) {
    assert.ok(passed.length < 40, `${name} is not among ${passed.join(", ")}`);
    await page.keyboard.press("Tab");
    passed.push((await focused(page)).name);
  }
  return passed;
}

const wayForward = (page) => page.getByRole("button", { name: "Next", exact: true });
const question = (page) => look(page, (root) => root.querySelector("[data-mode=asked] .asked")?.textContent.trim());

test("who listens hears each question before the answer, then the explanation, and what there is to remember", async () => {
  const { page, errors } = await visit("chapter/raft-in-ten-minutes/");
  await tabTo(page, /^Next: What happens to x/);
  await page.keyboard.press("Enter");
  let heard = await settle(page);
  for (let lesson = 1; lesson <= 8; lesson += 1) {
    const { scenario } = await state(page);
    assert.equal(heard.split(/Step 1 of \d+\. \S/).length, 2, `${scenario.name} begins with ${heard}`);
    for (let asked = await question(page); !heard.includes("You now know"); asked = await question(page)) {
      const passed = await tabTo(
        page,
        asked ? /^(That x is 7|Not in this election|0|1|2|S1|S1's client|Number)$/ : /^(Next|Hint|Show me how)$/,
      );
      assert.ok(!passed.some((name) => /^S\d,/.test(name)), `the picture isn't in the way: ${passed}`);
      if ((await focused(page)).role === "textbox") await page.keyboard.type("2");
      await page.keyboard.press("Enter");
      heard = await settle(page);
      const on = await focused(page);
      const isOnText = await page.locator(".lesson:focus").count();
      assert.ok(isOnText || ["button", "link"].includes(on.role), `${scenario.name}: the focus is on ${on.role} “${on.name}”`);
      const next = await question(page);
      if (next) assert.ok(heard.includes(next), `${scenario.name}: “${next}” is not in ${heard}`);
      if (asked && scenario.name !== "basics-8-your-turn") {
        assert.match(heard, /(Right|Not quite): the answer is/, scenario.name);
      }
    }
    await tabTo(page, lesson < 8 ? /^Next lesson$/ : /^Finish the chapter$/);
    await page.keyboard.press("Enter");
    heard = await settle(page);
  }
  await tabTo(page, /^Next: The silent leader/);
  await page.keyboard.press("Enter");
  await settle(page);
  assert.equal((await state(page)).scenario.name, "election-silence", "a task that was only watched doesn't hold the reader back");
  assert.deepEqual(errors, []);
});

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(`the main button is always at the same place, and waits at a question, at ${viewport.width} px`, async () => {
    const { page, errors } = await visit("?scenario=basics-2-majority", { viewport });
    const forward = wayForward(page);
    const place = await forward.boundingBox();
    assert.ok(place.y + place.height <= viewport.height && place.height >= 44, "it is in sight");
    while (!(await page.locator(".known").count())) {
      assert.deepEqual(await forward.boundingBox(), place);
      await forward.click();
      await settle(page);
      if (await question(page)) {
        assert.equal(await forward.count(), 0);
        await page.getByRole("button", { name: "3", exact: true }).click();
        await settle(page);
      }
    }
    assert.deepEqual(await named(page, "Next lesson").boundingBox(), place);
    await named(page, "Next lesson").click();
    await holds(page, ({ scenario }) => scenario.name === "basics-3-leader");
    assert.deepEqual(await forward.boundingBox(), place, "in the next lesson, too");
    assert.deepEqual(errors, []);
  });
}

test("a tap right after a sentence has appeared doesn't skip it, and a later one goes on", async () => {
  const { page } = await visit("?scenario=election-first", { viewport: { width: 390, height: 664 }, hasTouch: true });
  const place = await wayForward(page).boundingBox();
  const tap = () => page.touchscreen.tap(place.x + place.width / 2, place.y + place.height / 2);
  // However slow the machine is, the second tap comes at once.
  await page.evaluate(() => document.body.style.setProperty("--shield-time", "1000s"));
  await tap();
  await holds(page, ({ scenario }) => scenario.sentence === 2);
  await drawn(page);
  await tap();
  assert.equal((await state(page)).playing, false);
  await look(page, (root) => root.querySelector(".shield").getAnimations()[0].finish());
  await wayForward(page).click();
  await holds(page, ({ scenario }) => scenario.sentence === 3);
});

test("a double click counts once, so that nobody skips a question, a sentence or a lesson", async () => {
  const { page, errors } = await visit("?scenario=basics-1-crash");
  const place = await wayForward(page).boundingBox();
  const twice = () => page.mouse.dblclick(place.x + place.width / 2, place.y + place.height / 2);
  const read = [];
  while (!(await look(page, (root) => root.querySelector(".known")))) {
    await twice();
    await settle(page);
    if (await question(page)) {
      await page.getByRole("button", { name: "That x is 7", exact: true }).dblclick();
      await settle(page);
      assert.match(await look(page, (root) => root.querySelector(".guide").innerText), /Right: the answer is “That x is 7”\./);
    }
    read.push((await state(page)).scenario.sentence);
  }
  assert.deepEqual(read, [2, 3, 4, 5], "each sentence");
  assert.equal((await state(page)).scenario.name, "basics-1-crash");
  assert.deepEqual(errors, []);
});

test("after a wrong answer, the visitor tries it as long as they like, and the lesson goes on where it was", async () => {
  const { page, errors } = await visit("?scenario=basics-2-majority");
  const button = (name) => page.getByRole("button", { name, exact: true });
  while (!(await question(page))) {
    await button("Next").click();
    await settle(page);
  }
  await button("3").click();
  await settle(page);
  const there = await state(page);
  await button("Try it").click();
  const told = () => look(page, (root) => root.querySelector(".turn > .told").innerText);
  assert.match(await told(), /Not quite: the answer is 2\.\s+You said: 3\./);
  for (const server of [1, 2, 3]) await onServer(page, server, "crash");
  const { now_us } = await state(page);
  await pass(page, 2_000);
  assert.equal((await state(page)).now_us, now_us, "time is left to the visitor");
  await button("Play").click();
  await shows(page, (root) => root.querySelector(".sentence").innerText.startsWith("Only 2 of 5 servers are running."));
  assert.match(await told(), /You said: 3\./);
  await button("Back to the lesson").click();
  await holds(page, ({ digest }, there) => digest === there, there.digest);
  assert.deepEqual(errors, []);
});

test("a link that is cut by accident doesn't end a lesson", async () => {
  const { page, errors } = await visit("?scenario=log-replication");
  const showMe = page.locator('[data-control="show-answer"]');
  const next = async () => {
    if (await showMe.isVisible()) await showMe.click();
    else await page.keyboard.press("PageDown");
    await settle(page);
  };
  await control(page, "all-tools").click();
  await next();
  for (const link of ["1-2", "1-3"]) await page.locator(`[data-link='${link}']`).dispatchEvent("click");
  await holds(page, ({ cut }) => cut.length === 4);
  // What the lesson waits for never comes. After that, it goes on without the cuts.
  for (let steps = 0; steps < 16; steps += 1) await next();
  const { cut, scenario } = await state(page);
  assert.deepEqual([cut, scenario.over, scenario.failures], [[], true, []]);
  await page.locator(".guide", { hasText: "You got 0 of 1 predictions right." }).waitFor();
  assert.deepEqual(errors, []);
});
