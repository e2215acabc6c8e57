// The Clients panel: requests, answers, and whether the answers are linearizable.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, axeFindings, holds, openLesson, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

/** The page with the Clients panel, once there is a leader. */
async function clients(path, options) {
  const visit = await open(path, options);
  await aLeader(visit.page);
  await visit.page.keyboard.press("G");
  await visit.page.locator(".clients").waitFor();
  return visit;
}

test("a request uses the selected client, and a client can give up", async () => {
  const { page, errors } = await clients("?seed=1&servers=3&speed=1&load=0");
  await page.locator(".bottom [data-control='pause']").click();
  await page.locator(".linearizable", { hasText: "No client has sent a request yet." }).waitFor();
  await page.getByLabel("Client", { exact: true }).selectOption("C7");
  await page.getByLabel("Send to").selectOption("S2");
  await page.getByLabel("Operation").selectOption("add");
  await page.locator('.clients [data-control="ask"]').click();
  const request = (await state(page)).messages.find(({ kind }) => kind === "Request");
  assert.deepEqual([request.client, request.to], [7, 2]);
  const row = page.locator('[data-client="C7"]');
  assert.match(await row.innerText(), /x\+1\s+S2, 1 time/);
  assert.match(await page.locator("[data-operation]").getAttribute("aria-label"), /^Client 7 is waiting: add x 1, since /);
  await row.locator('[data-control="give-up"]').click();
  await row.locator('[data-control="give-up"]').waitFor({ state: "detached" });
  assert.match(await page.locator("[data-operation]").getAttribute("aria-label"), /^Client 7 gave up: add x 1/);
  assert.deepEqual(errors, []);
});

test("a bar describes its operation, leads to its moment, and the arrow keys move to its neighbours", async () => {
  const { page, errors } = await clients("?seed=1&speed=1&load=100");
  await shows(page, (root) => 4 < root.querySelectorAll(".lane li").length);
  await page.keyboard.press("Space");
  const later = await state(page);
  await page.locator(".linearizable", { hasText: /^Linearizable so far: \d+ operations on \d keys?\.$/ }).waitFor();
  const last = page.locator('[data-operation][tabindex="0"]').last();
  const number = Number(await last.getAttribute("data-operation"));
  await last.focus();
  await page.keyboard.press("ArrowLeft");
  const before = page.locator(`[data-operation="${number - 1}"]`);
  const words = await before.getAttribute("aria-label");
  assert.match(words, /^A client set [xyz] to \d+ and learned that it (?:was|had) .+ before, .+ took effect at .+ on S\d as entry \d+/);
  await page.keyboard.press("Enter");
  await holds(page, (state, events) => state.events < events, later.events);
  assert.equal((await state(page)).playing, false);
  assert.deepEqual(errors, []);
});

test("a violation of linearizability is explained by the contradicting answers", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await openLesson(page, "read-stale");
  await page.keyboard.press("G");
  await page.locator(".linearizable", { hasText: "No client has sent a request yet." }).waitFor();
  await page.keyboard.press("v");
  const told = page.locator(".contradiction");
  await told.waitFor();
  const violation = await state(page);
  assert.match(
    await told.innerText(),
    /Not linearizable, [\d.]+ s\s*Client 3 read x = 1, but asked only after client 2 had set x to 2, and no operation since then could have made it 1\./,
  );
  const witnesses = await told.locator("li").allInnerTexts();
  assert.equal(witnesses.length, 2);
  assert.match(witnesses[0], /1\s*Client 2 set x to 2 and learned that it was 1 before\./);
  assert.match(witnesses[1], /2\s*Client 3 read x = 1\./);
  const marked = await page.locator(".lane .against").allInnerTexts();
  assert.deepEqual(
    marked.map((text) => text.replace(/\s+/g, " ").trim()),
    ["1 x←2", "2 x=1"],
  );
  assert.match(await page.locator(".lane .against button").first().getAttribute("aria-label"), /Contradicting operation 1$/);

  assert.deepEqual(await axeFindings(page), []);

  await told.locator('[data-witness="1"]').focus();
  await page.keyboard.press("Enter");
  await page.locator(".contradiction", { hasText: "Not linearizable later" }).waitFor();
  const there = await state(page);
  assert.ok(there.events < violation.events && !there.playing, "it went to the answer of the first operation");
  assert.equal(await page.locator(".lane .against").count(), 1, "the second has not been requested yet");
  await told.locator('[data-witness="2"]').click();
  await page.locator(".contradiction", { hasText: "Not linearizable," }).waitFor();
  assert.equal((await state(page)).digest, violation.digest);
  assert.deepEqual(errors, []);
});

test("the bar of a new request has room for its whole number", async () => {
  const { page } = await open("?seed=1&load=0&paused");
  await page.evaluate(() => document.querySelector("raft-playground").run("request C1 S1 add x 12345"));
  await page.keyboard.press("G");
  const bar = page.locator(".history [data-operation]");
  assert.ok(await bar.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
});
