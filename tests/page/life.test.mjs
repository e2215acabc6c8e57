// What else can happen to a page: it is hidden, its program panics, or the download fails.
import assert from "node:assert/strict";
import { after } from "node:test";
import { PROGRAM } from "./serve.mjs";
import { test } from "./test.mjs";
import { aLeader, hide, holds, newPage, pass, start, state } from "./visit.mjs";

const { browser, site, open, stop } = await start();
after(stop);

test("a hidden tab uses no time, and continues smoothly when it is shown again", async () => {
  const { page, errors } = await open();
  await aLeader(page);
  await hide(page, true);
  await pass(page, 100);
  const hidden = await state(page);
  await pass(page, 1_500);
  assert.equal((await state(page)).now_us, hidden.now_us);
  await hide(page, false);
  await pass(page, 100);
  const shown = await state(page);
  assert.ok(shown.now_us - hidden.now_us <= 200_000, `${shown.now_us - hidden.now_us} µs went by in 100 ms`);
  await holds(page, (state, now) => now < state.now_us, shown.now_us);
  assert.deepEqual(errors, []);
});

test("a panic shows the message, the seed, and a button to start again", async () => {
  const { page } = await open("?seed=4711&speed=1");
  await page.evaluate(async (address) => {
    const program = await import(address);
    try {
      program.panic_for_a_test("the sky has fallen");
    } catch {
      // A panic ends in a trap.
    }
  }, PROGRAM);
  const screen = page.locator(".screen");
  await screen.waitFor();
  const text = await screen.innerText();
  assert.match(text, /the sky has fallen/);
  assert.match(text, /4711/);
  await screen.getByRole("button", { name: "Start again" }).click();
  await aLeader(page);
  assert.equal((await state(page)).seed, 4711);
});

test("a failed download shows a message and a button to try again", async () => {
  const { page } = await newPage(browser);
  let broken = true;
  await page.route("**/*.wasm", (route) => (broken ? route.abort() : route.continue()));
  await page.goto(site.url);
  await page.getByText("could not be loaded").waitFor();
  broken = false;
  await page.getByRole("button", { name: "Try again" }).click();
  await page.locator("[data-server]").first().waitFor();
});

test("a server may send the program with a wrong type", async () => {
  const { page, errors } = await newPage(browser);
  await page.route("**/*.wasm", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-type": "text/html" } });
  });
  await page.goto(site.url);
  await aLeader(page);
  assert.deepEqual(errors, []);
});
