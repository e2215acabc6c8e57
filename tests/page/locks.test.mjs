// Locked controls have no button and no effect.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, control, holds, look, notice, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const LOCKED = "?seed=8&servers=3&speed=1&controls=-crash+-restart&panels=all";
const allRun = async (page) => assert.ok((await state(page)).servers.every((server) => server.running));

/** Drops a file onto the playground. */
const drop = (page, text) =>
  look(
    page,
    (root, text) => {
      const files = new DataTransfer();
      files.items.add(new File([text], "mine.raft"));
      const app = root.querySelector(".app");
      app.dispatchEvent(new DragEvent("drop", { dataTransfer: files, bubbles: true, cancelable: true }));
    },
    text,
  );

/** A paused page with the leader selected. */
async function led(path = LOCKED) {
  const visit = await open(path);
  await aLeader(visit.page);
  await visit.page.keyboard.press("Space");
  await holds(visit.page, (state) => !state.playing);
  await visit.page.keyboard.press(String((await state(visit.page)).leader));
  await visit.page.locator(".more summary").click();
  await control(visit.page, "pause-server").waitFor();
  return visit;
}

test("a locked control has no button and no shortcut, and the others do", async () => {
  const { page, errors } = await led();
  for (const id of ["crash", "restart"]) assert.equal(await control(page, id).count(), 0, id);
  const before = (await state(page)).digest;
  await page.keyboard.press("c");
  await page.keyboard.press("C");
  await allRun(page);
  assert.equal((await state(page)).digest, before);
  await page.keyboard.press("?");
  await page.locator(".help").first().waitFor();
  assert.equal(await page.locator(".help kbd + *, .help dd", { hasText: /^Crash/ }).count(), 0, "the help does not mention it, either");
  await page.keyboard.press("Escape");
  await page.keyboard.press("p");
  await holds(page, (state) => state.servers.some((server) => server.paused));
  assert.deepEqual(errors, []);
});

test("locked controls do not appear in the panels either", async () => {
  const { page, errors } = await led("?seed=8&servers=3&speed=1&controls=-again+-new-seed+-share+-help+-calm+-free-play");
  for (const id of ["again", "new-seed", "share", "help"]) {
    for (const button of await control(page, id).all()) assert.ok(!(await button.isVisible()), id);
  }
  await page.keyboard.press("s");
  assert.equal(await page.locator("dialog").count(), 0);
  assert.deepEqual(errors, []);
});

test("the console, messages and dropped scenarios cannot use locked controls", async () => {
  const { page, errors } = await led();
  await page.keyboard.press(":");
  await shows(page, (root) => root.activeElement?.dataset.field === "statement");
  await page.keyboard.type("crash leader");
  await page.keyboard.press("Enter");
  await page.locator(".answers", { hasText: "This page does not allow that" }).waitFor();
  const said = await page.evaluate(async () => {
    const { forOthers } = await import("./raft-playground.js");
    const one = document.querySelector("raft-playground")[forOthers];
    const why = (promise) =>
      promise.then(
        () => "done",
        (error) => error.message,
      );
    return [await why(one.run("crash leader")), await why(one.open("servers 3\ncrash S1\n")), await why(one.run("pause S1"))];
  });
  const why = "This page does not allow that";
  assert.deepEqual(said, [`${why}: “crash” is locked`, `${why}: “crash” is locked`, "done"]);
  await page.evaluate(() => document.querySelector("raft-playground").run("resume S1"));
  await drop(page, "title Mine\nservers 3\nuntil a leader\ncrash leader\n");
  await notice(page, "it uses “crash”, which this page has locked").waitFor();
  await allRun(page);
  assert.equal((await state(page)).scenario, null);
  // A scenario without locked actions opens.
  await drop(page, "title Harmless\nservers 3\nuntil a leader\nsay There it is.\n");
  await holds(page, (state) => state.scenario?.title === "Harmless");
  assert.deepEqual(errors, []);
});

test("a link with locked actions is rejected, except from the page's own script", async () => {
  const free = await led("?seed=8&servers=3&speed=1");
  await free.page.keyboard.press("c");
  await holds(free.page, (state) => state.servers.some((server) => !server.running));
  const link = await free.page.evaluate(() => document.querySelector("raft-playground").link);
  const { hash } = new URL(link);
  const { digest } = await state(free.page);
  const { page, errors } = await led();
  await page.evaluate((hash) => (location.hash = hash), hash);
  await notice(page, "Can't open this link: it uses “crash”, which this page has locked").waitFor();
  await allRun(page);
  await page.evaluate(() => document.querySelector("raft-playground").run("crash leader"));
  await holds(page, (state) => state.servers.some((server) => !server.running));
  // Where nothing is locked, the same link opens.
  await free.page.evaluate(() => document.querySelector("raft-playground").seek("start"));
  await free.page.evaluate((hash) => (location.hash = hash), hash);
  await holds(free.page, (state, digest) => state.digest === digest, digest);
  assert.deepEqual([...errors, ...free.errors], []);
});
