// Scenarios: found in the library, played step by step, edited, corrected and run.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { appears, chooseLesson, control, holds, look, openPanel, pass, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const scenario = async (page) => (await state(page)).scenario;
const focused = (page) =>
  look(page, (root) => {
    const on = root.activeElement;
    return on?.dataset.lesson ?? on?.dataset.control ?? on?.tagName;
  });

/** Presses Tab until this element has the focus. */
async function tabTo(page, name, key = "Tab") {
  for (let step = 0; step < 150; step += 1) {
    if ((await focused(page)) === name) return;
    await page.keyboard.press(key);
  }
  assert.fail(`${name} cannot be reached by ${key}`);
}

const sentenceIs = (page, place) => holds(page, (state, place) => state.scenario?.sentence === place, place);

test("a scenario is stepped through, edited, corrected and run, with the keyboard alone", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=250");
  await control(page, "show-library").press("Enter");
  await tabTo(page, "INPUT");
  await page.keyboard.type("log partition");
  await shows(page, (root) => root.querySelector('.lessons [data-lesson="log-partition"]'));
  await tabTo(page, "log-partition");
  await page.keyboard.press("Enter");
  await holds(page, (state) => state.scenario?.name === "log-partition");
  const opened = await state(page);
  assert.deepEqual([opened.now_us, opened.playing, opened.servers.length], [0, false, 5]);

  // Play it: each key press goes to the next step, until the end. Time waits at a question.
  const { sentences, sentence } = opened.scenario;
  const next = async () => {
    const showMe = control(page, "show-answer");
    if (await showMe.isVisible()) {
      await showMe.focus();
      await page.keyboard.press("Enter");
      await holds(page, (state) => !state.playing);
    }
    await page.keyboard.press("PageDown");
  };
  for (let place = sentence + 1; place <= sentences; place += 1) {
    await next();
    await sentenceIs(page, place);
    await holds(page, (state) => !state.playing);
  }
  while (!(await scenario(page)).over) {
    await next();
    await holds(page, (state) => !state.playing);
  }
  assert.deepEqual((await scenario(page)).failures, []);
  await page.locator(".guide", { hasText: "You got 0 of 1 predictions right" }).waitFor();
  const end = (await state(page)).digest;
  await page.keyboard.press("PageUp");
  await holds(page, ({ scenario }) => scenario.sentence < scenario.sentences || !scenario.over);

  // Edit it: a mistake is reported in place, the text does not run, and nothing is lost.
  await page.keyboard.press("O");
  await tabTo(page, "TEXTAREA");
  const text = page.locator("textarea");
  const before = await text.inputValue();
  const toEndOfFirstLine = process.platform === "darwin" ? ["Meta+ArrowUp", "Meta+ArrowRight"] : ["Control+Home", "End"];
  for (const key of toEndOfFirstLine) await page.keyboard.press(key);
  await page.keyboard.type("\nserfers 5");
  await page.locator(".drawn .wrong", { hasText: "serfers 5" }).waitFor();
  assert.match(await page.locator(".errors").innerText(), /line 2 “serfers”.*did you mean “servers”/);
  assert.equal(await text.getAttribute("aria-invalid"), "true");
  await appears(page, page.locator(".text [data-say]", { hasText: "line 2, column 1" }));
  await page.keyboard.press("PageDown");
  await tabTo(page, "run-text");
  await page.keyboard.press("Enter");
  await page.locator(".notice", { hasText: "line 2" }).waitFor();
  assert.equal(await focused(page), "TEXTAREA", "the caret is at the error");
  assert.equal((await scenario(page)).name, "log-partition", "the previous scenario is still open");
  await page.keyboard.press("w");
  assert.match(await text.inputValue(), /\nwserfers 5\n/);

  // Correct and run it: it is a new scenario with one more line, and it ends in the same state.
  await page.keyboard.press("Shift+End");
  await page.keyboard.press("Delete");
  await page.keyboard.press("Backspace");
  await page.keyboard.type("# mended");
  await page.locator(".errors").waitFor({ state: "detached" });
  await tabTo(page, "run-text");
  await page.keyboard.press("Enter");
  await holds(page, (state) => state.scenario?.name === null);
  assert.equal(await text.inputValue(), before.replace("\n", "\n# mended\n"));
  await shows(page, (root) => root.querySelector(".drawn .under-way"));
  while (!(await scenario(page)).over) {
    await next();
    await pass(page, 50);
  }
  assert.deepEqual((await scenario(page)).failures, []);
  assert.equal((await state(page)).digest, end);
  assert.deepEqual(errors, []);
});

test("edited text can be restored after opening another scenario", async () => {
  const { page, errors } = await open("?scenario=election-first");
  assert.equal((await scenario(page)).name, "election-first");
  await page.keyboard.press("O");
  await page.locator("textarea").fill("title Mine\nservers 3\n");
  await page.keyboard.press("Escape");
  await control(page, "show-library").click();
  await chooseLesson(page, "client-retry");
  await page.keyboard.press("O");
  await control(page, "bring-back").click();
  assert.equal(await page.locator("textarea").inputValue(), "title Mine\nservers 3\n");
  await control(page, "revert-text").click();
  assert.match(await page.locator("textarea").inputValue(), /^title An answer gets lost/);
  assert.deepEqual(errors, []);
});

test("free play can be resumed, and a scenario can be started again", async () => {
  const { page, errors } = await open("?seed=5&servers=3&scenario=log-figure-7");
  assert.equal((await state(page)).servers.length, 7);
  await page.keyboard.press("PageDown");
  await holds(page, (state) => 0 < state.events);
  await control(page, "again").click();
  await holds(page, (state) => state.events === 0);
  assert.equal((await scenario(page)).name, "log-figure-7");
  await control(page, "free-play").click();
  await holds(page, (state) => state.scenario === null);
  assert.equal((await state(page)).servers.length, 3);
  assert.deepEqual(errors, []);
});

test("auto-play continues after each step", async () => {
  const { page, errors } = await open("?scenario=election-first&speed=10");
  await page.locator('[data-control="on-its-own"]:visible').click();
  await sentenceIs(page, 2);
  assert.equal(await page.locator('[data-control="on-its-own"]:visible').getAttribute("aria-pressed"), "true");
  assert.deepEqual(errors, []);
});

test("an unknown scenario is reported with the closest name", async () => {
  const { page } = await open("?scenario=log-figur-8");
  await page.locator(".notice", { hasText: "Did you mean “log-figure-8”?" }).waitFor();
  assert.equal(await scenario(page), null);
});

test("on a phone Back and Next are in reach of the thumb, and the stage stays large", async () => {
  const { page, errors } = await open("?scenario=election-first", { viewport: { width: 390, height: 844 }, firstVisit: true });
  const next = page.locator('[data-control="next-sentence"]:visible');
  assert.equal(await next.count(), 1);
  const box = await next.boundingBox();
  assert.ok(44 <= box.height && 600 < box.y, `it is at ${box.y}, ${box.height} high`);
  await next.click();
  await sentenceIs(page, 2);
  const picture = await page.locator(".picture").first().boundingBox();
  const said = await page.locator(".lesson").boundingBox();
  assert.ok(picture.y + picture.height <= said.y, "the sentence covers no server");
  assert.ok(190 <= picture.height, `the picture is ${picture.height} px high`);
  const [width, room] = await look(page, (root) => {
    const app = root.querySelector(".app");
    return [app.scrollWidth, app.clientWidth];
  });
  assert.ok(width <= room, "nothing scrolls sideways");
  assert.deepEqual(errors, []);
});

test("the editor draws only the lines of a long text that are in sight, each behind its own line", async () => {
  const { page, errors } = await open("playground/?seed=1&paused&panels=all");
  await openPanel(page, "scenario");
  const lines = Array.from({ length: 900 }, (_, index) => (index === 699 ? "crahs S1" : `# ${"comment ".repeat(index % 30)}`));
  await page.locator(".text textarea").evaluate((field, text) => {
    field.value = text;
    field.dispatchEvent(new InputEvent("input", { bubbles: true, composed: true }));
  }, lines.join("\n"));
  // The errors of a long text are drawn once the visitor has stopped typing.
  await shows(page, (root) => root.querySelector(".errors button"));
  await page.locator(".errors button", { hasText: "line 700" }).click();
  await shows(page, (root) => root.querySelector(".drawn .wrong u")?.textContent === "crahs");
  const { drawn, offset, isInSight } = await look(page, (root) => {
    const field = root.querySelector(".text textarea");
    const { paddingTop, lineHeight } = getComputedStyle(field);
    const top = root.querySelector(".drawn .wrong").getBoundingClientRect().top - field.getBoundingClientRect().top;
    const expected = Number.parseFloat(paddingTop) + 699 * Number.parseFloat(lineHeight) - field.scrollTop;
    return { drawn: root.querySelector(".drawn").children.length, offset: top - expected, isInSight: 0 <= top && top < field.clientHeight };
  });
  assert.ok(drawn < 200 && Math.abs(offset) <= 1 && isInSight, JSON.stringify({ drawn, offset, isInSight }));
  assert.deepEqual(errors, []);
});
