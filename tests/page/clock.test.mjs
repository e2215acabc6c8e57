// The clock of the tests (clock.mjs) must not depend on how busy the browser is.
import assert from "node:assert/strict";
import { after } from "node:test";
import { installClock } from "./clock.mjs";
import { test } from "./test.mjs";
import { newPage, start } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

/** In the page: a browser that makes three frames a second. */
function slowFrames() {
  window.paintedFrames = 0;
  const realTimeout = window.setTimeout.bind(window);
  const paint = (callback) => {
    window.paintedFrames += 1;
    callback();
  };
  window.requestAnimationFrame = (callback) => realTimeout(paint, 333, callback);
}

test("drawing waits for the frames of a busy browser", async () => {
  site.pages.set("/plain.html", "<!doctype html><link rel=icon href=data:,>");
  const { page } = await newPage(browser, { realFrames: true, scripts: [slowFrames, installClock] });
  await page.goto(`${site.url}plain.html`);
  assert.equal(await page.evaluate(() => window.testClock.draw().then(() => window.paintedFrames)), 2);
});
