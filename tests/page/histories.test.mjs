// The program that visitors get is the one that the native tests check.
import { after } from "node:test";
import { assertNativeHistories } from "./histories.mjs";
import { test } from "./test.mjs";
import { start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

test("the shipped wasm gives the same histories as the native build", async () => {
  const { page } = await open("?seed=1&paused", { realFrames: true, firstVisit: true });
  await assertNativeHistories((work, argument) => page.evaluate(work, argument));
});
