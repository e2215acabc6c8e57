// What most visitors come for: a timeout, a request, a lesson and an embed. `cargo xtask test` runs this file in a debug build.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, allThere, control, holds, named, newPage, onServer, start, state } from "./visit.mjs";

const { browser, site, open, openPage, stop } = await start();
after(stop);

test("a timeout by click makes that server the leader", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=0&paused");
  await onServer(page, 4, "time-out");
  await control(page, "play").click();
  await aLeader(page);
  assert.equal((await state(page)).leader, 4);
  await page.locator('[data-server="4"][data-role="leader"]').waitFor();
  assert.deepEqual(errors, []);
});

test("a request by click is committed and applied on all five servers", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=0");
  await aLeader(page);
  await onServer(page, (await state(page)).leader, "request");
  await holds(page, ({ servers }) => servers.every(({ commit_index, machine }) => commit_index === 1 && machine.x === 1));
  assert.equal((await state(page)).servers.length, 5);
  assert.deepEqual(errors, []);
});

test("the map leads to a lesson, whose questions can be answered on the way to its end", async () => {
  const { page, errors } = await open("learn/", { firstVisit: true });
  await page.getByRole("button", { name: "90 minutes" }).click();
  await named(page, "Two majorities always meet").click();
  await holds(page, ({ scenario }) => scenario?.name);
  let answered = 0;
  while (!(await page.locator(".known").isVisible())) {
    const asks = await page.locator(".quiz").isVisible();
    await (asks ? control(page, "answer").press("Enter") : page.keyboard.press("PageDown"));
    answered += asks;
    await holds(page, ({ playing, scenario }) => !playing || scenario.over, null, { frameMs: 100 });
  }
  assert.deepEqual([answered, (await state(page)).scenario.failures], [2, []]);
  assert.deepEqual(errors, []);
});

test("a host page embeds a playground, crashes its leader, and hears of the next one", async () => {
  const { page, errors } = await openPage('<raft-playground seed="1" speed="1" loading="eager" autoplay="true"></raft-playground>');
  await allThere(page);
  await aLeader(page);
  const { leader } = await state(page);
  await page.locator("raft-playground").evaluate((playground) => {
    playground.addEventListener("leader", ({ detail }) => Object.assign(window, { heard: detail.leader }));
    return playground.run("crash leader").then(() => playground.play());
  });
  await holds(page, ({ leader }, before) => leader && leader !== before && leader === window.heard, leader);
  assert.deepEqual(errors, []);
});

test("the editor for Python opens, which shares CodeMirror with the view", async () => {
  const { page } = await newPage(browser);
  await page.route("**/python.wasm", () => {});
  await page.goto(`${site.url}?write=all-python`);
  await page.locator(".open .keyword", { hasText: "import" }).first().waitFor();
});
