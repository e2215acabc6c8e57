// The story that opens the course, played with a finger on a small phone.
import assert from "node:assert/strict";
import { after } from "node:test";
import { installLayoutCheck } from "./layout.mjs";
import { test } from "./test.mjs";
import { appears, axeFindings, control, look, pass, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

/** Each lesson: how often the reader presses Next, then the buttons of its task, and what Ana and Ben have at the end. */
const STORY = [
  [1, ["Crash", "Wipe disk", "Restart"], ["Ana ticket, ✕ lost"]],
  [2, ["Cut off S1", "Ana buys", "Ben buys"], ["Ana ticket, ✕ lost", "Ben ticket"]],
  [1, ["Ana buys", "Ben buys"], ["Ana waiting for S1", "Ben ticket"]],
  [3, ["Crash the leader", "Crash the leader", "Crash the leader"], ["Ana ticket"]],
  [2, ["Ana cancels", "Ben buys", "Restart S3"], ["Ana seat → free ✓", "Ben ticket"]],
  [3, ["Crash S1", "Ben buys"], ["Ana no answer", "Ben ✕ refused"]],
];

test("with the keyboard, the focus goes from Next to the task, which its moves follow", async () => {
  const { page } = await open("learn/story-3-majority/", { firstVisit: true });
  await control(page, "next-sentence").press("Enter");
  await appears(page, page.locator(".lesson:focus"));
  await page.keyboard.press("Tab");
  await appears(page, page.locator(".offer:focus", { hasText: "Ana buys" }));
});

test("by keyboard, a reader undoes a wrong move, and is back at the moves", async () => {
  const { page, errors } = await open("learn/story-2-sold-twice/?speed=1/5&start=end", { firstVisit: true });
  await page.locator(".offer", { hasText: "Ana buys" }).press("Enter");
  await appears(page, page.locator("[data-mode=failed] [data-control=undo-move]:focus"));
  await control(page, "undo-move").press("Enter");
  await appears(page, page.locator("[data-mode=task] .lesson:focus"));
  assert.deepEqual([await page.locator(".forward button").allInnerTexts(), errors], [["Hint"], []]);
});

test("a reader plays the whole story with the buttons at the bottom of a phone", async () => {
  const how = { viewport: { width: 390, height: 664 }, firstVisit: true };
  const { page, errors } = await open("learn/story-1-one-server/?speed=1/5", how);
  await page.evaluate(installLayoutCheck, { letters: 12, target: 44 });
  const press = async (button) => {
    await appears(page, button);
    await button.click();
  };
  for (const [number, [steps, buttons, people]] of STORY.entries()) {
    if (number) await press(page.locator(".forward a"));
    for (let step = 1; step <= steps; step += 1) {
      await appears(page, page.getByText(`Step ${step} of`));
      await press(control(page, "next-sentence"));
    }
    for (const label of buttons) {
      await press(page.locator(".moves .offer:not([aria-disabled])", { hasText: label }));
      await pass(page, 400);
    }
    await appears(page, page.getByText("You did it."));
    assert.deepEqual(await page.locator("raft-playground .people li").allTextContents(), people);
    await page.evaluate(() => window.testClock.draw());
    // A ticket that is still fading out would count as a text in sight.
    await look(page, (root) => {
      for (const one of root.getAnimations()) if (one instanceof CSSTransition) one.finish();
    });
    assert.deepEqual(await page.evaluate(() => window.layoutCheck.faults()), [], `lesson ${number + 1}`);
  }
  assert.deepEqual(await axeFindings(page), []);
  assert.deepEqual(errors, []);
});

test("a new entry, ticket and star fade in, and appear at once with reduced motion", async () => {
  for (const [reducedMotion, duration] of Object.entries({ "no-preference": "0.3s", reduce: "0s" })) {
    const { page } = await open("learn/story-5-log/", { firstVisit: true, reducedMotion });
    await control(page, "next-sentence").click();
    await appears(page, page.getByText("Step 2 of"));
    for (const part of ["td.cell", ".shop .ticket", ".server.leader > .name"]) {
      const element = page.locator(part).first();
      assert.equal(await element.evaluate((element) => getComputedStyle(element).transitionDuration), duration, part);
    }
  }
});
