// Questions of a lesson: time stops, the reader answers, and the cluster shows what happens.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { axeFindings, holds, look, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const TEXT = `title A lost leader
servers 3
elect S1
say S1 leads, and it will crash.
ask Who leads a second later?
choice S1 leads: S1
choice a leader and not S1 leads: Another server
choice no leader: No server
reply A: Two servers are left, and they are a majority.
crash S1
wait 1s
decide
say Another server leads.
ask Which servers are running?
decide which servers is running
`;

const said = (page) => look(page, (root) => root.querySelector(".guide").innerText);
const focused = (page) => look(page, (root) => root.activeElement?.textContent.trim());

/** Presses Tab until the button with this text has the focus, and presses it. */
async function press(page, text) {
  for (let step = 0; step < 60; step += 1) {
    if ((await focused(page)) === text) return page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
  }
  assert.fail(`“${text}” cannot be reached`);
}

/** Opens the lesson and goes to its first question. */
async function come(options) {
  const visit = await open("?speed=1&autoplay=false", options);
  const { page } = visit;
  await page.evaluate((text) => document.querySelector("raft-playground").open(text), TEXT);
  for (const step of [1, 2]) {
    await page.keyboard.press("PageDown");
    await holds(page, (state, step) => state.scenario?.sentence === step && !state.playing, step);
  }
  await shows(page, (root) => root.querySelector(".quiz"));
  return visit;
}

const isDecided = (page) => shows(page, (root) => root.querySelector(".graded"));

test("a reader answers, sees what happens, and tries it, with the keyboard alone", async () => {
  const { page, errors } = await come();
  const before = await state(page);
  assert.equal(await look(page, (root) => root.querySelector(".panel").innerText.includes("Answer first")), true);
  await page.keyboard.press("PageDown");
  await page.locator(".notice", { hasText: "Answer first, or choose Show answer" }).waitFor();
  assert.equal((await state(page)).now_us, before.now_us, "time waits");
  assert.deepEqual(await axeFindings(page), []);

  await press(page, "S1");
  await isDecided(page);
  assert.equal(await page.locator(".turn .rule").isVisible(), false, "the reply is the one explanation");
  await page.getByText("More about the right answer").press("Enter");
  const answer = await said(page);
  assert.match(
    answer,
    /Not quite: the answer is “Another server”\.\s+You said: “S1”\.\s+Two servers are left, and they are a majority\.[^]*Along the way: S1 has crashed\./,
  );
  assert.deepEqual(await axeFindings(page), []);

  await press(page, "Try it");
  await holds(page, (state, now) => state.now_us === now, before.now_us);
  assert.match(await said(page), /You said: “S1”\.\s+Change something/);
  await page.keyboard.press("2");
  await page.keyboard.press("c");
  await holds(page, (state) => state.branches.length === 2);
  await page.keyboard.press("PageDown");
  await isDecided(page);
  assert.deepEqual(errors, []);
});

test("a right answer gets no reply, and several servers can be an answer", async () => {
  const { page, errors } = await come();
  await press(page, "Another server");
  await isDecided(page);
  assert.match(await said(page), /Right: the answer is “Another server”\.[^]*Along the way: S\d becomes leader/);
  await page.keyboard.press("PageDown");
  await holds(page, (state) => state.scenario.sentence === 3);
  await page.keyboard.press("PageDown");
  await shows(page, (root) => root.querySelector(".quiz"));
  await press(page, "S2");
  await press(page, "S3");
  await press(page, "Answer");
  await isDecided(page);
  assert.match(await said(page), /Right: the answer is S2 and S3\./);
  assert.deepEqual(errors, []);
});

test("on a phone the answer can be shown at once", async () => {
  const { page, errors } = await come({ viewport: { width: 390, height: 844 } });
  for (const button of await page.locator(".quiz button").all()) {
    const { width, height } = await button.boundingBox();
    assert.ok(44 <= width && 44 <= height, `${await button.innerText()}: ${width} × ${height}`);
  }
  await page.locator('[data-control="show-answer"]').click();
  await isDecided(page);
  assert.match(await said(page), /The answer is “Another server”\./);
  assert.doesNotMatch(await said(page), /You said/);
  assert.deepEqual(errors, []);
});
