// The panels under Rules: Figure 2, whose rules light up and lead to where they last fired, and the three roles.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, appears, item, pass, saved, start, state, until } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

test("with the keyboard alone, a line leads to where it last fired and filters the reasons", async () => {
  const { page, errors } = await open("?seed=1&servers=3&speed=1/2");
  await aLeader(page);
  await page.keyboard.press("Space");
  const later = await state(page);
  await page.keyboard.press("F");
  await page.getByRole("button", { name: /^Candidates/ }).press("Enter");
  const line = page.locator('[data-rule="Candidates 2"]');
  await line.focus();
  await page.keyboard.press("Enter");
  const there = await state(page);
  assert.ok(there.events <= later.events && there.leader === later.leader, "it goes to the end of the election");
  const lit = page.locator(".figure-2 .lit", { has: line });
  assert.match(await lit.innerText(), /2 of 3/, "with the numbers that decided it");
  await lit.getByText("List every time").focus();
  await page.keyboard.press("Enter");
  await page.locator('[data-chip="rule"]').waitFor();
  const sources = await page.locator(".sentences .source").allInnerTexts();
  assert.ok(sources.length > 0 && sources.every((source) => source.endsWith("Candidates 2")), sources.join(", "));
  await page.locator('[data-chip="rule"]').click();
  assert.notDeepEqual(await page.locator(".sentences .source").allInnerTexts(), sources);
  assert.deepEqual(errors, []);
});

test("Figure 2 has two columns, as in the paper", async () => {
  const { page } = await open("?seed=1&servers=3");
  await page.keyboard.press("F");
  const columns = await page.locator(".figure-2").evaluate((box) => getComputedStyle(box).gridTemplateColumns.split(" "));
  assert.equal(columns.length, 2);
});

const PHONE = { width: 390, height: 664 };
const call = (page, method, argument) =>
  page.locator("raft-playground").evaluate((raft, [name, value]) => raft[name](value), [method, argument]);
const taken = (page, hasText) => page.locator(".role-label.taken", { hasText });

for (const reducedMotion of ["no-preference", "reduce"]) {
  test(`a server ${reducedMotion === "reduce" ? "jumps" : "travels"} to its new role, and the saved picture says why`, async () => {
    const { page, errors } = await open("?seed=1&autoplay=false&panels=roles", { viewport: PHONE, reducedMotion });
    await appears(page, page.locator(".roles"));
    const isSeated = async () => {
      const server = await page.locator("[data-seat=candidate] > circle").boundingBox();
      const card = await page.locator(".role-card", { hasText: "Candidate" }).boundingBox();
      return card.y < server.y && server.y < card.y + card.height;
    };
    await call(page, "run", "timeout S2");
    await appears(page, taken(page, "S2 timed out"));
    assert.equal(await isSeated(), reducedMotion === "reduce");
    await pass(page, 900);
    assert.ok(await isSeated());
    assert.match(await page.locator(".roles").getAttribute("aria-label"), /S2: candidate, term 1\..*From leader to follower/);
    const { name, bytes } = await saved(page, () => item(page, "Save SVG").click());
    assert.match(String(bytes), />Candidate<.*>S2 timed out</s);
    assert.deepEqual([name, errors], ["raft-roles.svg", []]);
  });
}

test("in the recap of elections, a reader on a phone deposes the leader by keyboard, with Next in sight", async () => {
  const { page, errors } = await open("recap/elections/", { viewport: PHONE });
  const announces = (words) =>
    until(
      page,
      (words) =>
        document.querySelector("raft-playground").shadowRoot.querySelector(".roles-sample [data-say]")?.textContent.includes(words),
      words,
      { frameMs: 100 },
    );
  await announces("won the election");
  const next = await page.locator(".onward a").boundingBox();
  assert.ok(next.y + next.height <= PHONE.height);
  await page.getByRole("button", { name: "Cut off the leader" }).press("Enter");
  await announces("heard no leader in time");
  await page.keyboard.press("Enter");
  await announces("saw the later term");
  assert.deepEqual(errors, []);
});
