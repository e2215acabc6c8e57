// Technical words are explained where they stand, and the help explains symbols and words before keys.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { control, look, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

test("the keyboard reaches a word, and Escape closes its explanation and nothing else", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await page.keyboard.press("1");
  await page.locator(".card").waitFor();
  const text = await page.locator(".caption .detail").textContent();
  const focused = () => look(page, (root) => root.activeElement?.dataset.word);
  for (let steps = 0; !(await focused()); steps += 1) {
    assert.ok(steps < 60, "Tab reaches a word");
    await page.keyboard.press("Shift+Tab");
  }
  const explanation = page.locator(".explanation");
  await explanation.waitFor();
  assert.ok((await explanation.innerText()).startsWith(await focused()));
  assert.equal(await page.locator(".caption .detail").textContent(), text, "the sentence is as before");
  await page.keyboard.press("Escape");
  await explanation.waitFor({ state: "detached" });
  assert.ok(await focused(), "the focus stays");
  assert.equal(await page.locator(".card").count(), 1, "the card stays open");
  await page.keyboard.press("Enter");
  await explanation.waitFor();
  await page.keyboard.press("Tab");
  assert.deepEqual(errors, []);
});

test("the pointer opens an explanation and can move onto it", async () => {
  const { page } = await open("?seed=1&paused");
  await page.locator(".caption .word").first().hover();
  await page.locator(".explanation b").hover();
  assert.ok(await page.locator(".explanation").isVisible());
  await page.locator(".picture").hover({ position: { x: 5, y: 200 } });
  await page.locator(".explanation").waitFor({ state: "detached" });
});

test("on a phone an explanation stays in the window and covers no server", async () => {
  const { page } = await open("?scenario=election-silence", { ...PHONE, firstVisit: true });
  await page.locator(".sentence .word").first().waitFor();
  for (const word of await page.locator(".sentence .word").all()) {
    // The explanation before may lie on this word.
    await page.locator(".picture").tap({ position: { x: 5, y: 5 } });
    await word.tap();
    const box = await page.locator(".explanation").boundingBox();
    const { width, height } = PHONE.viewport;
    assert.ok(0 <= box.x && 0 <= box.y && box.x + box.width <= width && box.y + box.height <= height);
    for (const server of await page.locator(".server .body").all()) {
      const { y, height } = await server.boundingBox();
      assert.ok(box.y + box.height <= y || y + height <= box.y, "the server is visible");
    }
  }
  await page.locator(".picture").tap({ position: { x: 5, y: 5 } });
  await page.locator(".explanation").waitFor({ state: "detached" });
});

test("the help begins with symbols and words, and lists keys only if there is a keyboard", async () => {
  const headings = (page) => page.locator(".help h3:visible").allInnerTexts();
  const desktop = await open("?seed=1&paused");
  await control(desktop.page, "help").click();
  await desktop.page.locator(".help").waitFor();
  assert.deepEqual(await headings(desktop.page), ["Symbols", "Words", "Keyboard shortcuts"]);
  await desktop.close();
  const phone = await open("?seed=1&paused", PHONE);
  await control(phone.page, "help").tap();
  await phone.page.locator(".help").waitFor();
  assert.deepEqual(await headings(phone.page), ["Symbols", "Words", "Gestures"]);
  assert.equal(await phone.page.locator(".help kbd:visible").count(), 0);
});

test("a lesson opens from the word that it shows", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await page.keyboard.press("?");
  await page.locator('.help [data-lesson="snapshot-lagging-server"]').first().click();
  await page.locator(".lesson").waitFor();
  assert.equal(await page.locator(".help").count(), 0);
  assert.deepEqual(errors, []);
});
