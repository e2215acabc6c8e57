// What a crash loses and keeps, and what a pause does.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, holds, inMenu, look, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const button = (page, control) => inMenu(page.locator(`.card [data-control="${control}"]`));
const another = (page, old) => holds(page, (state, old) => ![old, null].includes(state.leader), old);

test("a leader crashes, a new one is elected, and the first comes back and catches up", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=0");
  await aLeader(page);
  const { leader } = await state(page);
  await page.keyboard.press(String(leader));
  await button(page, "crash").click();
  assert.match(await page.locator(".card h2").innerText(), /crashed/);
  await page.locator(".more summary").click();
  assert.match(await page.locator(".card").innerText(), /lost/, "the state in memory is lost");
  assert.match(await button(page, "time-out").getAttribute("title"), /has crashed: restart it first/);
  await another(page, leader);
  await page.keyboard.press(String((await state(page)).leader));
  await page.keyboard.press("r");
  await holds(page, (state) => state.servers.some(({ machine }) => machine.x === 1));
  assert.equal((await state(page)).servers[leader - 1].running, false);
  await page.keyboard.press(String(leader));
  await button(page, "restart").click();
  await holds(
    page,
    (state, id) => {
      const { running, role, machine } = state.servers[id - 1];
      return running && role === "follower" && machine.x === 1;
    },
    leader,
  );
  assert.deepEqual(errors, []);
});

for (const [control, kept] of [
  ["crash", 0],
  ["crash-synced", 1],
]) {
  test(`${control} leaves term ${kept} on a disk that is still writing term 1`, async () => {
    const { page, errors } = await open("?seed=1&load=0&paused");
    await page.keyboard.press("2");
    await page.locator(".more summary").click();
    await page.getByLabel("Disk latency").fill("80");
    await button(page, "set-disk").click();
    await button(page, "time-out").click();
    assert.equal((await state(page)).servers[1].term, 1);
    await page.locator(".more summary").click();
    assert.match(await page.locator(".card").innerText(), /being written\s*term 1, vote S2/);
    await button(page, control).click();
    assert.deepEqual((await state(page)).servers[1].term, kept);
    await button(page, "restart").click();
    assert.deepEqual((await state(page)).servers[1].term, kept);
    assert.deepEqual(errors, []);
  });
}

test("an invalid disk latency is rejected with the valid values", async () => {
  const { page, errors } = await open("?seed=1&load=0&paused");
  await page.keyboard.press("2");
  await page.locator(".more summary").click();
  await page.getByLabel("Disk latency").fill("3..1");
  await page.keyboard.press("Enter");
  await page.getByText("the longest must not be shorter than the shortest").waitFor();
  await page.getByLabel("Clock speed").fill("fast");
  await page.keyboard.press("Enter");
  await page.getByText("enter a percentage from 10 to 1000 %").waitFor();
  await page.getByLabel("Clock speed").fill("200");
  await page.keyboard.press("Enter");
  await page.locator(".more summary").click();
  await page.locator(".card").getByText("200 %", { exact: true }).waitFor();
  assert.deepEqual(errors, []);
});

test("a value that is typed and entered in the same moment is the one that counts", async () => {
  const { page, errors } = await open("?seed=1&load=0&paused");
  await page.keyboard.press("2");
  await page.locator(".more summary").click();
  // On a slow phone, several events arrive before the page draws again.
  await page.getByLabel("Clock speed").evaluate((field) => {
    field.value = "200";
    field.dispatchEvent(new InputEvent("input", { bubbles: true, composed: true }));
    field.form.requestSubmit();
  });
  await page.locator(".more summary").click();
  await page.locator(".card").getByText("200 %", { exact: true }).waitFor();
  assert.deepEqual(errors, []);
});

test("a paused leader is replaced, and notices it when it resumes", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=0");
  await aLeader(page);
  const { leader } = await state(page);
  await page.keyboard.press(String(leader));
  await page.keyboard.press("p");
  await holds(page, (state, id) => state.servers[id - 1].paused, leader);
  await another(page, leader);
  assert.equal((await state(page)).servers[leader - 1].role, "leader", "it has not heard of the new leader");
  assert.match(await page.locator(".card h2").innerText(), /leader · term 1 · paused/);
  await page.keyboard.press("p");
  await holds(page, (state, id) => state.servers[id - 1].role === "follower", leader);
  assert.deepEqual(errors, []);
});

test("the keys lead through a server's menu into its card, and Escape back to its server", async () => {
  const { page, errors } = await open("?seed=1&load=0&paused");
  const focused = () =>
    look(page, (root) => {
      const { activeElement } = root;
      return activeElement?.dataset.control ?? activeElement?.dataset.server;
    });
  await page.locator('[data-server="3"]').focus();
  for (const key of ["Enter", "Tab", "Tab", "Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await page.locator(".card").waitFor();
  await page.locator(".card .more > summary:focus").waitFor();
  for (const key of ["Enter", "Tab"]) await page.keyboard.press(key);
  assert.equal(await focused(), "time-out");
  await page.keyboard.press("Enter");
  assert.equal((await state(page)).servers[2].role, "candidate");
  assert.equal(await focused(), "time-out", "Enter presses the focused button");
  await page.keyboard.press("Escape");
  assert.equal(await focused(), "3");
  assert.deepEqual(errors, []);
});
