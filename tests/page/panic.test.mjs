// A panic is a bug, but visitors keep their work.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { PROGRAM } from "./serve.mjs";
import { test } from "./test.mjs";
import { aLeader, allThere, axeFindings, holds, look, ready, saved, start, state } from "./visit.mjs";

const { open, openPage, stop } = await start();
after(stop);

const panic = (page) =>
  page.evaluate(async (address) => {
    const program = await import(address);
    try {
      program.panic_for_a_test("the sky has fallen");
    } catch {
      // A panic ends in a trap.
    }
  }, PROGRAM);

const button = (page, name) => page.locator(".screen").getByRole("button", { name });
const place = ({ digest, events, now_us }) => ({ digest, events, now_us });

/** A paused cluster in which the visitor has crashed S2, and its state before that. */
async function crashed(path = "?seed=4711&speed=1") {
  const visit = await open(path);
  const { page } = visit;
  await aLeader(page);
  await page.keyboard.press("Space");
  await page.keyboard.press("2");
  const before = await state(page);
  await page.keyboard.press("c");
  await holds(page, (state) => !state.servers[1].running);
  return { ...visit, before };
}

test("after a panic, Enter goes back to before the last action", async () => {
  const { page, before } = await crashed();
  await panic(page);
  await button(page, "Go back").waitFor();
  assert.deepEqual(await axeFindings(page), []);
  assert.equal(await look(page, (root) => root.activeElement?.textContent), "Go back");
  await page.keyboard.press("Enter");
  await ready(page);
  const after = await state(page);
  assert.deepEqual(place(after), place(before));
  assert.equal(after.playing, false);
});

test("time stands still after going back, because playing could lead to the same panic", async () => {
  const { page } = await open("?seed=4711&speed=1");
  await aLeader(page);
  await page.keyboard.press("2");
  await panic(page);
  await button(page, "Go back").click();
  await ready(page);
  assert.equal((await state(page)).playing, false);
});

test("after a panic, the session can be saved as a file that opens again", async () => {
  const { page, before } = await crashed();
  await panic(page);
  const { name, bytes } = await saved(page, () => button(page, "Save file").click());
  assert.equal(name, "raft-playground.raft-session");
  await button(page, "Start again").click();
  await ready(page);
  await look(
    page,
    (root, bytes) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], "mine.raft-session"));
      root.querySelector(".app").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    [...bytes],
  );
  await holds(page, (state, digest) => state.digest === digest, before.digest);
});

test("a reload after a panic continues before the last action", async () => {
  const { page, before } = await crashed();
  await panic(page);
  await button(page, "Go back").waitFor();
  await page.reload();
  await ready(page);
  assert.deepEqual(place(await state(page)), place(before));
});

test("a session that panics again while it opens can still be saved, but not opened a third time", async () => {
  const { page, before } = await crashed();
  await panic(page);
  await page.evaluate(async (address) => {
    // The same instance that the page uses from now on.
    const program = await import(new URL(`${address}?again=1`, location.href).href);
    const { shadowRoot } = document.querySelector("raft-playground");
    new MutationObserver((_, observer) => {
      if (!shadowRoot.querySelector(".mount")) return;
      observer.disconnect();
      try {
        program.panic_for_a_test("it falls again");
      } catch {
        // A panic ends in a trap.
      }
    }).observe(shadowRoot, { childList: true });
  }, PROGRAM);
  await button(page, "Go back").click();
  await page.locator(".screen", { hasText: "it falls again" }).waitFor();
  assert.equal(await button(page, "Go back").count(), 0);
  const { bytes } = await saved(page, () => button(page, "Save file").click());
  assert.ok(String(bytes).includes(before.digest));
  await button(page, "Start again").click();
  await ready(page);
  assert.equal((await state(page)).seed, 4711);
});

test("“Start again” opens the link again that the visitor followed", async () => {
  const [{ link, now_us }] = JSON.parse(await readFile(new URL("../released/links.json", import.meta.url)));
  const { page } = await open(link);
  const isThere = (state, now_us) => state.now_us === now_us;
  await holds(page, isThere, now_us);
  await panic(page);
  await button(page, "Start again").click();
  await holds(page, isThere, now_us);
});

test("homework starts again, as after a reload", async () => {
  const { page } = await open("?scenario=log-three-of-five&for=4711");
  const { seed, scenario } = await state(page);
  await page.keyboard.press("PageDown");
  await panic(page);
  await button(page, "Start again").waitFor();
  assert.equal(await button(page, "Go back").count(), 0, "a session has no answers");
  await button(page, "Start again").click();
  await ready(page);
  const after = await state(page);
  assert.deepEqual([after.seed, after.scenario.title], [seed, scenario.title]);
});

test("on a host page, each playground goes back on its own", async () => {
  const one = (seed) => `<raft-playground loading=eager paused seed=${seed}></raft-playground>`;
  const { page } = await openPage(one(3) + one(4));
  await allThere(page);
  const crash = () => Promise.all([...document.querySelectorAll("raft-playground")].map((element) => element.run("crash S1")));
  await page.evaluate(crash);
  await panic(page);
  for (let left = 2; left > 0; left -= 1)
    await page
      .getByRole("button", { name: "Go back" })
      .nth(left - 1)
      .click();
  await allThere(page);
  const seen = () => [...document.querySelectorAll("raft-playground")].map(({ state }) => [state.seed, state.servers[0].running]);
  assert.deepEqual(await page.evaluate(seen), [
    [3, true],
    [4, true],
  ]);
  assert.equal(await page.evaluate(() => sessionStorage.length), 0, "the storage belongs to the host page");
});
