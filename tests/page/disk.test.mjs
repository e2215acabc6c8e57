// A full disk, from the card of a server.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { appears, control, holds, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

test("a server whose disk is filled stops at its next write, and catches up once there is room", async () => {
  const { page, errors } = await open("?seed=3&load=250ms&speed=1/5");
  await holds(page, ({ leader }) => leader);
  await page.keyboard.press("2");
  await page.locator(".more summary").click();
  await control(page, "fill-disk").click();
  await page.locator(".card h2", { hasText: "disk full" }).waitFor();
  await holds(page, ({ servers }) => !servers[1].running);
  await page.locator(".more summary").click();
  await appears(page, page.getByText("S2 stops, because its disk is full").first());
  await control(page, "free-disk").click();
  await control(page, "restart").click();
  await holds(page, ({ servers }) => servers.every(({ running, last_applied }) => running && 3 <= last_applied));
  assert.deepEqual(errors, []);
});
