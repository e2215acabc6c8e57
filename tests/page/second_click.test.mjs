// In homework, a second click on the main button must never cost a point, however late it comes.
import assert from "node:assert/strict";
import { after } from "node:test";
import { LESSONS, sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { control, holds, look, newPage, pass, start } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

/** The box of the main button, and the boxes of the buttons that can cost a point. */
function boxes(root) {
  const boxOf = (button) => {
    const box = button.getBoundingClientRect().toJSON();
    // On a phone, the answers can scroll. The part of a button that is scrolled out of sight can't be clicked.
    const text = button.closest(".lesson-text");
    const scrolls = text && getComputedStyle(text).overflowY !== "visible";
    return { ...box, label: button.textContent, bottom: Math.min(box.bottom, scrolls ? text.getBoundingClientRect().bottom : Infinity) };
  };
  const costly = [...root.querySelectorAll('[data-control="answer"], [data-control="show-answer"]')];
  const main = root.querySelector('.forward > [data-control="next-sentence"]');
  return { main: main && boxOf(main), costly: costly.map(boxOf), mode: root.querySelector(".frame").dataset.mode };
}

const overlap = (one, other) => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;

/** Gives up on every question and task of the homework, and returns each costly button that appears where the main button was. */
async function trapsIn(page, names, hasDetails) {
  const traps = [];
  let lastMain;
  for (const name of names) {
    await holds(page, (state, name) => state.scenario?.name === name, name);
    if (hasDetails) await control(page, "all-tools").dispatchEvent("click");
    for (let mode; mode !== "finished"; await pass(page, 100)) {
      const now = await look(page, boxes);
      mode = now.mode;
      traps.push(...now.costly.filter((box) => lastMain && overlap(box, lastMain)).map(({ label }) => `${name}: ${label}`));
      if (now.costly.length === 0) lastMain = now.main ?? lastMain;
      await look(page, (root) => {
        const buttons = ["show-answer", "task-hint", "next-sentence"].map((id) => root.querySelector(`.way [data-control="${id}"]`));
        buttons.find(Boolean).click();
      });
    }
  }
  return traps;
}

const NAMES = [...new Set(["safety-you-vote", "task-new-leader", "disk-fsync", ...sampleOf(LESSONS, 40)])];

for (const [width, height, hasDetails] of [
  [1366, 650, false],
  [1366, 650, true],
  [390, 664, false],
  [844, 390, false],
]) {
  test(`at ${width}x${height}${hasDetails ? " with Details" : ""}, nothing that costs a point appears where Next or Continue was`, async () => {
    const { page, errors } = await newPage(browser, { viewport: { width, height }, firstVisit: true });
    await page.goto(`${site.url}homework.html#${NAMES.map((name) => `do=${name}`).join("&")}&number=4711`);
    assert.deepEqual(await trapsIn(page, NAMES, hasDetails), []);
    assert.deepEqual(errors, []);
  });
}
