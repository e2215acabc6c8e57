// A click on a server or a message opens a menu beside it, and neither the menu nor the card moves anything.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, allThere, control, drawn, holds, look, openCard, start, state } from "./visit.mjs";

const site = await start();
after(site.stop);

const LAPTOP = { viewport: { width: 1366, height: 650 }, firstVisit: true };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, firstVisit: true };
const PROJECTOR = { viewport: { width: 1024, height: 768 }, firstVisit: true };
const server = (page, number) => page.locator(`[data-server="${number}"] .body`);

const places = (page) =>
  drawn(page).then(() =>
    look(page, (root) =>
      JSON.stringify([...root.querySelectorAll(".server .body, .board, .actions, .bottom")].map((one) => one.getBoundingClientRect())),
    ),
  );
const words = (page) => page.locator(".narrator, .logs, .account, .bottom").allTextContents();

for (const [name, screen, query] of [
  ["a laptop", LAPTOP, ""],
  ["a phone", PHONE, ""],
  ["a projector", PROJECTOR, "&present"],
]) {
  test(`on ${name}, a menu changes no word, and neither it nor a card moves anything`, async () => {
    const { page, errors } = await site.open(`playground/?seed=7${query}`, screen);
    const before = [await places(page), await words(page)];
    await server(page, 2).click();
    await page.locator(".action-menu").waitFor();
    assert.deepEqual([await places(page), await words(page)], before);
    assert.equal((await state(page)).playing, false);
    await page.locator(".to-card").click();
    await page.locator(".knows").waitFor();
    assert.equal(await places(page), before[0]);
    assert.deepEqual(errors, []);
  });
}

for (const [name, style] of [
  ["a small embed", "width: 358px; height: 420px"],
  ["a scaled slide", "width: 960px; height: 600px; transform: scale(0.6); transform-origin: 0 0"],
]) {
  test(`in ${name}, each server's menu is beside the server and within the playground`, async () => {
    const { page } = await site.openPage(`<raft-playground seed=7 style="${style}"></raft-playground>`, LAPTOP);
    await allThere(page);
    await aLeader(page);
    const frame = await page.locator("raft-playground").boundingBox();
    /** The distance between two boxes, which is negative if they overlap. */
    const gap = (one, other) =>
      Math.max(one.x - other.x - other.width, other.x - one.x - one.width, one.y - other.y - other.height, other.y - one.y - one.height);
    for (let number = 1; number <= 5; number += 1) {
      await server(page, number).click();
      const menu = await page.locator(".action-menu").boundingBox();
      const body = await server(page, number).boundingBox();
      assert.ok(0 <= gap(menu, body) && gap(menu, body) < 10, `S${number} is ${gap(menu, body)} px away`);
      assert.ok(frame.x <= menu.x && menu.x + menu.width <= frame.x + frame.width, `S${number}`);
      assert.ok(frame.y <= menu.y && menu.y + menu.height <= frame.y + frame.height, `S${number}`);
      await page.keyboard.press("Escape");
    }
  });
}

test("a click on another server moves the menu, and a click beside it closes it", async () => {
  const { page } = await site.open("playground/?seed=7", LAPTOP);
  await server(page, 2).click();
  await server(page, 5).click();
  assert.match(await page.locator(".action-menu h2").innerText(), /^S5/);
  await page.locator(".headline").click();
  await holds(page, ({ playing }) => playing);
  assert.equal(await page.locator(".action-menu").count(), 0);
});

test("each item keeps its place, and a double click on one does nothing else", async () => {
  const { page } = await site.open("playground/?seed=7", LAPTOP);
  const item = (name) => page.locator(`.action-menu [data-control=${name}]`);
  for (const [name, opposite] of [
    ["cut-off", "reconnect"],
    ["crash", "restart"],
  ]) {
    await server(page, 5).click();
    const place = async (name) => await item(name).evaluate((one) => [...one.parentElement.children].indexOf(one));
    const before = await place(name);
    await item(name).dblclick();
    assert.equal(await page.locator(".action-menu").count(), 0);
    await server(page, 5).click();
    assert.equal(await place(opposite), before);
    await item(opposite).click();
    assert.deepEqual((await state(page)).cut, []);
  }
});

test("a crashed leader looks crashed while a follower's card says that it leads", async () => {
  const { page } = await site.open("playground/?seed=7", LAPTOP);
  await control(page, "crash").click();
  await openCard(page, '[data-server="1"] .body');
  await page.locator(".picture").getByText("S1 thinks S3 leads").waitFor();
  assert.equal(await page.locator('[data-server="3"]').getAttribute("data-role"), "crashed");
  assert.equal(await page.locator(".picture .hatch").count(), 0);
});

test("a message is dropped from its menu", async () => {
  const { page } = await site.open("playground/?seed=7&paused", PHONE);
  await control(page, "time-out").tap();
  await page.evaluate(() => document.querySelector("raft-playground").run("wait 8ms"));
  const { id } = (await state(page)).messages.find(({ kind }) => kind === "RequestVote");
  await page.locator(`[data-message="${id}"]`).dispatchEvent("click");
  await page.locator(".action-menu [data-control=drop]").tap();
  assert.ok((await state(page)).messages.every((message) => message.id !== id));
  assert.equal(await page.locator(".action-menu").count(), 0);
});

test("a class sees the speed change, and can step back and undo", async () => {
  const { page } = await site.open("playground/?seed=7&present", PROJECTOR);
  await page.locator(".bottom [data-control=slower]").click();
  assert.equal(await page.locator("[data-show=speed]").innerText(), "1/100×");
  await control(page, "crash").click();
  await page.locator(".account").getByText("You crashed S3").waitFor();
  await page.locator(".bottom [data-control=undo]").click();
  await holds(page, ({ servers }) => servers[2].running);
  await page.locator(".bottom [data-control=previous-decision]").click();
  await page.locator(".decides").waitFor();
});
