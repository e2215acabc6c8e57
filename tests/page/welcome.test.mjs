// The first visit: a cluster, one sentence, and two buttons. Everything else appears when there is a use for it.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { appears, axeFindings, control, holds, named, newPage, pass, ready, saved, shows, start, state } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

async function firstVisit(options = {}) {
  const visit = await newPage(browser, { firstVisit: true, ...options });
  await visit.page.goto(site.url);
  await ready(visit.page);
  const button = (name) => named(visit.page, name);
  return { ...visit, button };
}

/** Clicks or presses a button until nothing moves any more. */
async function settle(page) {
  await pass(page, 100);
  await holds(page, ({ playing }) => !playing);
}

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(`a stranger reads what Raft is for, and chooses between two buttons, at ${viewport.width} px`, async () => {
    const { page, errors, button } = await firstVisit({ viewport });
    await page.getByText("Raft keeps the same data on several servers").waitFor();
    for (const name of ["Learn Raft", "Let me play"]) {
      const box = await button(name).boundingBox();
      assert.ok(box.y + box.height <= viewport.height && box.height >= 44, `${name} is in sight`);
    }
    assert.equal(await page.locator("[data-server]").count(), 5);
    // The next write, on its way to the followers.
    await shows(page, (root) => root.querySelectorAll(".msg.entry").length === 4);
    assert.deepEqual(await axeFindings(page), []);
    assert.deepEqual(errors, []);
  });
}

test("on the start page, a tap crashes a server right there, and the next one restarts it", async () => {
  const { page, errors } = await firstVisit();
  await page.locator('[data-server="4"]').click();
  await appears(page, page.locator(".narration", { hasText: /S4 has crashed. The cluster works/ }));
  await page.locator('[data-server="4"]').click();
  await holds(page, ({ servers }) => servers[3].running);
  assert.equal(await page.locator(".frame.welcome").count(), 1);
  assert.deepEqual(errors, []);
});

test("writes flow on the start page, also after the leader has crashed, until it is paused; free play goes on with that cluster", async () => {
  const { page, errors, button } = await firstVisit();
  const hasCommitted = (entries) =>
    holds(page, ({ servers }, entries) => servers.some((server) => entries <= server.commit_index), entries);
  await hasCommitted(2);
  await button("Crash the leader").click();
  await hasCommitted(4);
  await control(page, "pause").click();
  const paused = await state(page);
  await pass(page, 2_000);
  assert.equal((await state(page)).now_us, paused.now_us);
  await button("Let me play").click();
  assert.deepEqual((await state(page)).servers, paused.servers);
  assert.deepEqual(errors, []);
});

test("in free play, a request, a timeout, a crash and a split are one click each, and the tools wait in their drawer", async () => {
  const { page, errors, button } = await firstVisit();
  await button("Let me play").click();
  for (const part of [".tape", ".more-menu", ".logs"]) await page.locator(part).waitFor();
  assert.equal(await page.locator(".drawer").count(), 0);
  await button("Send a request").click();
  await holds(page, ({ servers }) => servers.every(({ log }) => log.length > 1));
  await button("Time out S2").click();
  await holds(page, ({ servers }) => servers[1].role === "leader");
  await pass(page, 500);
  await button("Crash the leader").click();
  await holds(page, ({ servers }) => !servers[1].running);
  await button("Restart S2").click();
  await button("Split the network").click();
  await page.locator(".island").first().waitFor();
  await button("Heal all").click();
  await button("Details").click();
  await page.locator(".drawer .episodes").waitFor();
  assert.equal(await page.locator(".island").count(), 0);
  assert.deepEqual(errors, []);
});

test("with the keyboard alone, a lesson leads to the next one, and the progress is kept", async () => {
  const { page, context, errors, button } = await firstVisit();
  const press = async (name) => {
    await button(name).focus();
    await page.keyboard.press("Enter");
  };
  await page.goto(`${site.url}learn/basics-1-crash/`);
  await ready(page);
  await settle(page);
  while (!(await button("Next lesson").count())) {
    if (await button("That x has no value").count()) await press("That x has no value");
    else await page.keyboard.press("PageDown");
    await settle(page);
  }
  await page.getByLabel("Your turn").getByText("You now know").waitFor();
  await press("Next lesson");
  await page.locator(".played", { hasText: "How many servers can fail?" }).waitFor();

  // The next visit has the lesson that was left on its map.
  const again = await context.newPage();
  await again.goto(site.url);
  await ready(again);
  await named(again, "Continue").waitFor();
  await control(again, "lessons").click();
  assert.match(await again.locator(".resume").innerText(), /How many servers can fail\?\s+Continue/);
  const { name, bytes } = await saved(again, () => control(again, "save-progress").click());
  assert.equal(name, "raft-progress.txt");
  assert.match(String(bytes), /^raft-progress 1\nlines 5\ndone basics-1-crash missed\nreview basics-1-crash 0 \d+ 1 0 218\nlesson \S+\n$/);
  await control(again, "forget-progress").press("Enter");
  await again.getByRole("group", { name: /can't be undone/ }).waitFor();
  await again.keyboard.press("Enter");
  await control(again, "cancel-reset").waitFor({ state: "detached" });
  assert.equal(await again.locator(".resume", { hasText: "Continue" }).count(), 1, "a second Enter cancels");
  for (const key of ["Enter", "Tab", "Enter"]) {
    await again.keyboard.press(key);
    await settle(again);
  }
  await again.locator(".resume", { hasText: "Start the story" }).waitFor();
  assert.deepEqual(errors, []);
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
]) {
  test(`two clicks time out a server, and two send a request, at ${viewport.width} px`, async () => {
    for (const [name, happened] of [
      ["Time out S2", ({ leader }) => leader === 2],
      ["Send a request", ({ servers }) => servers.every(({ log }) => 2 <= log.length)],
    ]) {
      const { page, button, close } = await firstVisit({ viewport });
      await button("Let me play").click();
      const box = await button(name).boundingBox();
      assert.ok(box.y + box.height <= viewport.height, `${name} is in sight`);
      await button(name).click();
      await holds(page, happened);
      await close();
    }
  });
}

test("on a small projector, letters are as large on the wall as on a large one, and a remote goes through a lesson", async () => {
  const { page } = await newPage(browser, { viewport: { width: 1024, height: 768 } });
  await page.goto(`${site.url}?scenario=log-replication`);
  await ready(page);
  await page.keyboard.press("P");
  for (let step = 0; step < 3; step += 1) {
    await page.keyboard.press("PageDown");
    await settle(page);
  }
  const small = await page.evaluate(() => {
    const root = document.querySelector("raft-playground").shadowRoot;
    const texts = document.createTreeWalker(root.querySelector(".frame"), NodeFilter.SHOW_TEXT);
    const found = [];
    while (texts.nextNode()) {
      const { parentElement: element, data } = texts.currentNode;
      if (!data.trim() || element.closest(".unseen, .msg") || !element.checkVisibility()) continue;
      const scale = element.getScreenCTM?.().a ?? 1;
      const size = parseFloat(getComputedStyle(element).fontSize) * scale;
      // Words without a size are hidden, like the name of a button that shows an icon.
      if (0 < size && size < (20 * innerWidth) / 1920) found.push(`${data.trim()}: ${size.toFixed(1)}`);
    }
    return found;
  });
  assert.deepEqual(small, []);
  await page.keyboard.press("Escape");
  await page.locator(".tape").waitFor();
});
