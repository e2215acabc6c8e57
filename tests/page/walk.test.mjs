// A few random walks, and the steps that once led to a fault. `cargo xtask walk` takes many more, in all browsers.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { repeat, wander } from "./walk/one.mjs";
import { read, take } from "./walk/step.mjs";
import { start } from "./walk/visitor.mjs";

const SEEDS = [1, 2, 3, 4];
const HOW = { steps: 40, longestMs: 1_000 * Number(process.env.SLOWDOWN ?? 1) };
const FOUND = new URL("./walk/found/", import.meta.url);

const visitor = await start("chromium");
after(() => visitor.stop());

for (const seed of sampleOf(SEEDS, 4)) {
  test(`a visitor who tries everything finds no fault (seed ${seed})`, async () => {
    // `cargo xtask walk` looks for slow tasks, too. Here only one that takes many seconds is a fault.
    const { problem } = await wander(visitor, seed, { ...HOW, longestMs: 10 * HOW.longestMs });
    if (!problem) return;
    assert.fail(`${problem}\n  To find the steps that matter: cargo xtask walk --from ${seed} --seeds 1 --steps ${HOW.steps}`);
  });
}

test("a walk never follows a link to another site", async () => {
  const { problem } = await repeat(
    visitor,
    ["open /?speed=1&panels=all 1280x800", "wait 2000", "click [data-control=list-events]", "press Shift+E"],
    HOW,
  );
  assert.equal(problem, null);
  await visitor.run(() => addEventListener("click", (event) => (window.isKept = event.defaultPrevented), { capture: true }));
  assert.ok(await take(visitor, "click .sentences a.source"), "there is a link to the paper");
  assert.equal(await visitor.run(() => window.isKept), true);
});

for (const name of sampleOf(readdirSync(FOUND), 2)) {
  const text = readFileSync(new URL(name, FOUND), "utf8");
  test(text.split("\n")[0].replace("# ", ""), async () => {
    const { problem } = await repeat(visitor, read(text), HOW);
    assert.equal(problem, null);
  });
}
