// What removed playgrounds leave behind. Yew never frees the empty container of a mount, or the closures of its listeners.
// Nothing else may be left.
import assert from "node:assert/strict";
import { after } from "node:test";
import { PROGRAM } from "./serve.mjs";
import { test } from "./test.mjs";
import { control, ready, start } from "./visit.mjs";

const { open, openPage, stop } = await start();
after(stop);

/** The memory of wasm grows by 64 KB at a time, which must count little beside the limit. */
const MOUNTS = 100;
/** Until then, the heap also grows by the code that the browser compiles. */
const WARM_UP = 40;
const MOST_BYTES_EACH = 12 * 1024;

test("removed playgrounds leave no listeners and at most 12 KB each behind", async () => {
  const { page } = await open("course.html");
  await page.evaluate(() => {
    for (const one of document.querySelectorAll("raft-playground")) one.remove();
  });
  const cdp = await page.context().newCDPSession(page);
  await cdp.send("Performance.enable");
  await comeAndGo(page, WARM_UP);
  const before = await weigh(page, cdp);
  await comeAndGo(page, MOUNTS);
  const later = await weigh(page, cdp);
  const each = (what) => (later[what] - before[what]) / MOUNTS;
  console.log(
    `each of ${MOUNTS} mounts leaves behind ${(each("heap") / 1024).toFixed(1)} KB of JavaScript's heap, ` +
      `${(each("wasm") / 1024).toFixed(1)} KB of wasm memory, ${each("nodes").toFixed(1)} nodes, ` +
      `${each("listeners").toFixed(1)} listeners`,
  );
  assert.ok(each("heap") + each("wasm") <= MOST_BYTES_EACH, JSON.stringify({ before, later }));
  assert.equal(later.listeners, before.listeners);
});

test("a removed playground leaves no timers", async () => {
  const { page } = await openPage("<raft-playground scenario=log-figure-8></raft-playground>", { prefetches: true });
  await ready(page);
  await control(page, "next-sentence").click();
  assert.ok(0 < (await page.evaluate(() => window.testTimers.count())));
  await page.evaluate(() => document.querySelector("raft-playground").remove());
  assert.equal(await page.evaluate(() => window.testTimers.count()), 0);
});

/** Adds and removes playgrounds one after the other, each after it has drawn a busy cluster. */
function comeAndGo(page, times) {
  return page.evaluate(async (times) => {
    for (let i = 0; i < times; i += 1) {
      const element = document.createElement("raft-playground");
      for (const [name, value] of [
        ["seed", i],
        ["load", 250],
        ["paused", ""],
        ["loading", "eager"],
      ])
        element.setAttribute(name, value);
      document.body.append(element);
      while (!element.state) await new Promise((resolve) => setTimeout(resolve, 1));
      element.seek("0.3s");
      while (element.state.now_us !== 300_000) await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      element.remove();
      await new Promise((resolve) => setTimeout(resolve, 0));
    }
  }, times);
}

async function weigh(page, cdp) {
  for (let i = 0; i < 3; i += 1) await cdp.send("HeapProfiler.collectGarbage");
  const { usedSize } = await cdp.send("Runtime.getHeapUsage");
  const { metrics } = await cdp.send("Performance.getMetrics");
  const metric = (name) => metrics.find((one) => one.name === name).value;
  const wasm = await page.evaluate(async (address) => {
    const program = await import(address);
    return (await program.default()).memory.buffer.byteLength;
  }, PROGRAM);
  return { heap: usedSize, wasm, nodes: metric("Nodes"), listeners: metric("JSEventListeners") };
}
