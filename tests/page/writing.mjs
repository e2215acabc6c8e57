// A learner in Write Raft.
import { EXERCISES } from "../../www/write/exercises.js";
import { joined, pieces } from "../../www/write/raft.js";
import { newPage } from "./visit.mjs";

/** All of Raft, as the exercises build it. */
export const RAFT = joined(pieces((exercise) => EXERCISES[exercise - 1].solution));

/** In every page: keeps the results, and when each came. */
function keepResults() {
  window.results = [];
  addEventListener("result", ({ detail }) => window.results.push({ ...detail, at: performance.now() }));
}

/** Opens an address in real time, because the sandbox has its own clock. */
export async function learner(browser, address, options) {
  const visit = await newPage(browser, { realTime: true, ...options });
  await visit.context.addInitScript(keepResults);
  if (address) await visit.page.goto(address);
  return visit;
}

/** Waits for the next result that `fits`. `place` is a page or a frame. */
export async function result(place, fits = () => true) {
  for (;;) {
    const next = await place.evaluate(async () => {
      while (!window.results.length) await new Promise((resolve) => setTimeout(resolve, 10));
      return window.results.shift();
    });
    if (fits(next)) return next;
  }
}

/** Types this instead of the learner's part, and runs it. The result has the words below the code, too. */
export async function write(place, code) {
  await place.locator(".file textarea").fill(code);
  await place.evaluate(() => (window.results.length = 0));
  await place.locator(".file textarea").press("Control+Enter");
  return { ...(await result(place, (one) => one.code === code)), words: await place.locator(".result").innerText() };
}

/** A text as the page shows it. */
export const plain = (text) => text.replaceAll("`", "");
