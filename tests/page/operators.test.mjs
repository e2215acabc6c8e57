// The faults and cures of operators, from the card of a server.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { appears, control, holds, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

/** A cluster of three that has applied some entries, and a function that presses a button under More. */
async function cluster() {
  const visit = await open("?seed=3&servers=3&load=250ms&speed=1/5");
  const { page } = visit;
  await holds(page, ({ servers }) => servers.every(({ last_applied }) => 2 <= last_applied));
  const press = async (server, action) => {
    await page.keyboard.press("Escape");
    await page.keyboard.press(String(server));
    await control(page, action).click();
  };
  return { ...visit, press };
}

test("a preferred server takes the lead, and gets it back after it has resigned", async () => {
  const { page, errors, press } = await cluster();
  await press(3, "witness");
  await page.locator(".card h2", { hasText: "witness" }).waitFor();
  await press(2, "prefer");
  await holds(page, ({ servers }) => servers[1].role === "leader");
  await press(2, "resign");
  await page.locator(".more summary").click();
  await appears(page, page.getByText("S2 resigns as leader").first());
  await holds(page, ({ servers }) => servers[1].role === "leader");
  assert.deepEqual(errors, []);
});

test("a new cluster from an old backup names the entries that it lacks", async () => {
  const { page, errors, press } = await cluster();
  await press(1, "back-up");
  await holds(page, ({ servers }) => servers.every(({ last_applied }) => 6 <= last_applied));
  await press(1, "restore-backup");
  // The card has the room of the list.
  await page.locator(".card").getByRole("button", { name: "Close" }).click();
  await page.locator("[data-control=list-events]").click();
  await appears(page, page.getByText(/Entries \d+ to \d+ were committed, and are lost/).first());
  assert.deepEqual(errors, []);
});
