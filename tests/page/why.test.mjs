// The Why and Why not panels: the list of events, their causes and effects, and questions about what did not happen.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, appears, drawn, holds, look, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const headlines = (page) => page.locator(".sentences [data-told]").allInnerTexts();

/** Opens the page with the list of all events. */
async function openEvents(query) {
  const visit = await open(query);
  await visit.page.locator("[data-control=list-events]").click();
  return visit;
}

/** Runs until some entries are committed, and pauses there. */
async function untilCommitted(page) {
  await holds(page, (state) => state.servers.some((server) => 2 < server.commit_index));
  await page.keyboard.press("Space");
}

test("an event leads to its moment, its causes and its effects", async () => {
  const { page, errors } = await openEvents("?seed=7&speed=1/2&load=250");
  await untilCommitted(page);
  const later = await state(page);
  await page
    .locator(".sentences li", { hasText: /S\d commits entry 2/ })
    .first()
    .click();
  const there = await state(page);
  assert.ok(there.events < later.events && !there.playing, "it has gone back, and is paused");
  const story = page.locator(".story");
  await story.waitFor();
  assert.match(await story.innerText(), /asks to set/, "a client's request led to it");
  assert.match(await story.innerText(), /stores entry 2/, "and a follower that stored the entry");
  assert.match(await story.locator(".here").innerText(), /commits entry 2/);
  await page.locator(".server.lit").first().waitFor();
  await story.locator('[data-step="1"]').click();
  const first = await state(page);
  assert.ok(first.events < there.events, "the first cause was earlier");
  await shows(page, (root) => root.querySelector('.story li[aria-current] [data-step="1"]'));
  const here = Number(await story.locator(".here i").innerText());
  await story.locator(`[data-step="${here + 1}"]`).click();
  await story.locator(".here", { hasText: /answered|learns|stores|S\d|client/ }).waitFor();
  assert.ok(first.events < (await state(page)).events, "an effect is later, and has its own explanation");
  await page.keyboard.press("Escape");
  await story.waitFor({ state: "detached" });
  assert.equal(await page.locator(".server.lit").count(), 0);
  assert.deepEqual(errors, []);
});

test("a short click on the timeline shows the events there at once", async () => {
  const { page, errors } = await openEvents("?seed=7&speed=5&load=250");
  await holds(page, ({ now_us }) => 3_000_000 <= now_us);
  await page.keyboard.press("Space");
  const tape = await page.locator("[data-tape]").boundingBox();
  await page.mouse.click(tape.x + 0.3 * tape.width, tape.y + tape.height / 2);
  await drawn(page);
  const { now_us, end_us } = await state(page);
  const newest = await look(page, (root) => root.querySelector(".sentences time").textContent);
  assert.ok(now_us < end_us && Number(newest) <= now_us / 1e6, `${newest} s at ${now_us} µs`);
  assert.deepEqual(errors, []);
});

test("the list follows its filters, and heartbeats are optional", async () => {
  const { page, errors } = await openEvents("?seed=7&speed=1/2&load=250");
  await untilCommitted(page);
  await page.locator('[data-menu="topic"]').selectOption("elections");
  await shows(page, (root) => !root.querySelector(".sentences").innerText.includes("commits"));
  const elections = await headlines(page);
  assert.ok(
    elections.some((line) => /becomes leader|election/.test(line)),
    elections.join("\n"),
  );
  await page.locator('[data-chip="S2"]').click();
  assert.equal(await page.locator('[data-chip="S2"]').getAttribute("aria-pressed"), "true");
  const ofS2 = await headlines(page);
  assert.ok(ofS2.length < elections.length && ofS2.every((line) => line.startsWith("S2")), ofS2.join("\n"));
  await page.locator('[data-menu="topic"]').selectOption("everything");
  const without = await headlines(page);
  await page.locator('[data-control="routine"]').check();
  assert.ok(without.length < (await headlines(page)).length);
  assert.deepEqual(errors, []);
});

test("the list does not move while it is being read", async () => {
  const { page, errors } = await openEvents("?seed=7&speed=1&load=100");
  await aLeader(page);
  await shows(page, (root) => 12 < root.querySelectorAll(".sentences [data-told]").length);
  await page.locator(".sentences").hover();
  await page.mouse.wheel(0, 120);
  // The browser scrolls in its own time.
  await shows(page, (root) => 119 <= root.querySelector(".sentences").scrollTop);
  const more = page.locator('[data-do="show-new"]');
  await appears(page, more);
  const list = page.locator(".sentences");
  const [before, place] = [await headlines(page), await list.evaluate((list) => list.scrollTop)];
  assert.ok(0 < place);
  const events = (await state(page)).events;
  await holds(page, (state, events) => events + 200 < state.events, events);
  assert.deepEqual(await headlines(page), before);
  assert.equal(await list.evaluate((list) => list.scrollTop), place);
  assert.match(await more.innerText(), /\d+\+? new/);
  await more.click();
  assert.notEqual((await headlines(page))[0], before[0]);
  assert.equal(await list.evaluate((list) => list.scrollTop), 0);
  assert.deepEqual(errors, []);
});

test("the arrow keys move between events, and Enter goes to the moment", async () => {
  const { page, errors } = await openEvents("?seed=7&speed=1/2&load=250");
  await untilCommitted(page);
  const { events } = await state(page);
  await page.locator('.sentences button[tabindex="0"]').focus();
  const focused = () => look(page, (root) => root.activeElement?.innerText);
  const lines = await headlines(page);
  for (const [key, line] of [
    ["ArrowDown", 1],
    ["ArrowDown", 2],
    ["ArrowUp", 1],
    ["End", lines.length - 1],
    ["Home", 0],
    ["ArrowDown", 1],
  ]) {
    await page.keyboard.press(key);
    assert.equal(await focused(), lines[line], key);
  }
  assert.equal((await state(page)).events, events, "moving between events changes nothing");
  await page.keyboard.press("Enter");
  await page.locator(".story").waitFor();
  assert.ok((await state(page)).events <= events);
  assert.equal(await focused(), lines[1], "the focus stays where it was");
  assert.equal(await page.locator(".sentences button[tabindex='0']").count(), 1);
  assert.deepEqual(errors, []);
});

test("an episode has its duration and its messages, and opens into key moments and then into events", async () => {
  const { page, errors } = await open("?seed=7&speed=1/2&load=0");
  const election = page.locator(".episode-list > li", { hasText: "S3 won the election for term 1" });
  await appears(page, election);
  assert.match(await election.innerText(), /0\.184 s[^]*184 ms without a leader/);
  await election.locator("> button").press("Enter");
  await election.locator("summary").press("Enter");
  assert.match(await election.innerText(), /\(RequestVote\)\s+4\s/);
  await election.getByRole("button", { name: "S3 starts an election for term 1." }).press("Enter");
  await holds(page, (state) => !state.playing && state.leader === null);
  await election.getByRole("button", { name: "All its events" }).press("Enter");
  await appears(page, page.locator(".sentences li", { hasText: "S3 becomes leader" }));
  assert.deepEqual(errors, []);
});

test("why not answers questions about the selection, or from the menus", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  await untilCommitted(page);
  const { leader } = await state(page);
  const other = leader === 1 ? 2 : 1;
  await page.keyboard.press("w");
  await page.keyboard.press(String(other));
  const panel = page.locator(".why-not");
  await panel.getByText(`S${other} follows S${leader}`).waitFor();
  assert.match(await panel.innerText(), /§5\.2/);
  await page.keyboard.press("c");
  await panel
    .getByText(/crashed/)
    .first()
    .waitFor();
  await page.locator('[data-menu="who"]').selectOption(`S${leader}`);
  await page.locator('[data-menu="what"]').selectOption("is not the leader");
  await panel
    .getByText(new RegExp(`S${leader} is the leader`))
    .first()
    .waitFor();
  await page.locator('[data-control="ask-of-choice"]').click();
  await panel
    .getByText(/crashed/)
    .first()
    .waitFor();
  await page.locator(".logs td.cell").last().click();
  await shows(page, (root) => /entry \d+/.test(root.querySelector('[data-menu="what"]').selectedOptions[0].text));
  assert.match(await panel.innerText(), /[Ee]ntry \d+/);
  assert.deepEqual(errors, []);
});

test("a screen reader announces only as much as the visitor wants", async () => {
  const { page, errors } = await open("?seed=7&speed=1");
  await page.keyboard.press("?");
  await page.locator('[data-menu="say"]').selectOption("nothing");
  await page.keyboard.press("Escape");
  await aLeader(page);
  await page.keyboard.press("Space");
  assert.equal(await page.locator(".caption [data-say]").count(), 0);
  assert.deepEqual(errors, []);
});
