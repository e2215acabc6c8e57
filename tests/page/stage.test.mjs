// The stage: the visitor is in the picture, and can follow a request from the click to its answer.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { control, drawn, holds, look, named, pass, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

async function freePlay(viewport) {
  const visit = await open("", { viewport, firstVisit: true });
  await named(visit.page, "Let me play").click();
  await shows(visit.page, (root) => root.querySelector(".playing .you-button"));
  await drawn(visit.page);
  return visit;
}

/** The boxes of some elements of the playground, as text. */
const places = (page, selector) =>
  look(page, (root, selector) => [...root.querySelectorAll(selector)].map((one) => JSON.stringify(one.getBoundingClientRect())), selector);

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
]) {
  test(`free play opens calm and all in sight, and a request and a crash move nothing, at ${viewport.width} px`, async () => {
    const { page, errors } = await freePlay(viewport);
    const parts = ".headline, .server .body, .client .face, .logs tbody th, .actions > button, .track";
    const boxes = (await places(page, parts)).map(JSON.parse);
    assert.equal(boxes.length, 1 + 5 + 1 + 5 + 4 + 1);
    const isInSight = ({ left, top, right, bottom }) => 0 <= left && right <= viewport.width && 0 <= top && bottom <= viewport.height;
    assert.ok(boxes.every(isInSight), JSON.stringify(boxes));
    assert.equal(await page.locator(".drawer").count(), 0);

    const fixed = ".picture, .client .face, .logs tbody th, .actions > button";
    const before = await places(page, fixed);
    await named(page, "Send a request").click();
    await shows(page, (root) => root.querySelector(".msg.entry"));
    await named(page, "Crash the leader").click();
    await named(page, "Restart S1").waitFor();
    assert.deepEqual(await places(page, fixed), before);
    assert.deepEqual(errors, []);
  });
}

test("a request has a wire, travels as a hollow cell, and ends as a full one, and the headline follows it", async () => {
  // After the start page, one of its writes may still be under way, and the count of copies would be about that write.
  const { page, errors } = await open("playground/?seed=1", { viewport: { width: 1366, height: 650 }, firstVisit: true });
  await shows(page, (root) => root.querySelector(".playing .you-button"));
  const sees = (selector, words = "") =>
    shows(page, (root, [selector, words]) => root.querySelector(selector)?.textContent.includes(words), [selector, words]);
  await named(page, "Send a request").click();
  const [request] = (await page.locator(".headline").innerText()).match(/x←\d+/);
  assert.equal(await page.locator(".client-wire:not(.stored)").count(), 1);
  await sees(".client-wire.stored");
  await sees(".msg.entry", request);
  await sees(".copies", "1 of 5, needs 3");
  await sees('[data-log="1"] td.open', request);
  await sees(".copies", "committed");
  await sees(".client.served", request);
  await sees(".headline", `Your write ${request} is committed`);
  assert.equal(await page.locator('.client-wire, [data-log="1"] td.open').count(), 0);
  await sees(".tape", `set ${request.replace("←", " to ")}`);
  assert.deepEqual(errors, []);
});

test("in a wide window, a question moves neither the cluster nor the logs", async () => {
  const { page } = await open("learn/election-missing-entry/", { viewport: { width: 1366, height: 650 }, firstVisit: true });
  await drawn(page);
  const before = await places(page, ".picture, .logs tbody th");
  await control(page, "next-sentence").click();
  await holds(page, ({ playing }) => !playing);
  await page.locator(".quiz").waitFor();
  await pass(page, 200);
  assert.deepEqual(await places(page, ".picture, .logs tbody th"), before);
  assert.equal(await page.locator("main > h1").textContent(), (await state(page)).scenario.title);
});

test("while the cluster runs, the first tab stop leads to the main button, and no moving message takes the focus", async () => {
  for (const [path, main] of [
    ["learn/log-replication/", "next-sentence"],
    ["playground/", "send"],
  ]) {
    const { page } = await open(path, { firstVisit: true });
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    const focused = () => look(page, ({ activeElement }) => activeElement?.dataset.control ?? activeElement?.getAttribute("class"));
    assert.equal(await focused(), main);
    await page.keyboard.press("Enter");
    await shows(page, (root) => root.querySelector(".msg"));
    assert.equal(await page.locator('.msg:not([tabindex="-1"])').count(), 0);
    assert.equal(await focused(), main);
  }
});

test("two quick clicks send two requests, each with an episode", async () => {
  const { page } = await freePlay({ width: 390, height: 664 });
  await named(page, "Send a request").dblclick();
  assert.equal(await page.locator(".episode-list > li:has(.unfinished)", { hasText: "Your write" }).count(), 2);
});
