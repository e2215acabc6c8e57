// Tasks, questions that come back, and the search of the lessons.
import assert from "node:assert/strict";
import { after } from "node:test";
import { installLayoutCheck } from "./layout.mjs";
import { test } from "./test.mjs";
import { appears, axeFindings, control, holds, inHeader, named, ready, start } from "./visit.mjs";

const { open, site, stop } = await start();
after(stop);

const PHONE = { viewport: { width: 390, height: 844 }, firstVisit: true };

/** Searches the lessons, and opens the first one that is found. */
async function find(page, words) {
  await inHeader(page, "lessons");
  await page.getByRole("searchbox").fill(words);
  // The map stays until the index of the first search is complete.
  await page.getByRole("heading", { name: "Search", exact: true }).waitFor();
  await page.locator("[data-lesson]").first().click();
}

async function readOn(page, end) {
  while (!(await end.count())) {
    await page.evaluate(() => window.layoutCheck.step());
  }
}

test("a reader breaks the rule of a task, undoes that, takes the hints and solves it", async () => {
  const { page, errors } = await open("", PHONE);
  await page.evaluate(installLayoutCheck, { letters: 12, target: 44 });
  await find(page, "make S3 the leader");
  await readOn(page, control(page, "task-hint"));
  const onCard = async (server, action) => {
    await page.keyboard.press(server);
    await control(page, action).click();
  };
  // The menu has only what the task needs, but keys do the rest.
  await page.keyboard.press("1");
  assert.equal(await control(page, "crash").count(), 0);
  await page.keyboard.press("c");
  await appears(page, page.getByText("That breaks the rule “No server crashes”"));
  await control(page, "undo-move").click();
  for (const hint of ["Only a candidate can become the leader", "Select S3 and press Time out"]) {
    await appears(page, control(page, "task-hint"));
    await control(page, "task-hint").click();
    await page.getByText(hint).waitFor();
    assert.deepEqual(await page.evaluate(() => window.layoutCheck.faults()), []);
  }
  await onCard("3", "time-out");
  await holds(page, ({ servers }) => servers[2].role === "leader");
  await appears(page, page.getByText("You did it."));
  assert.deepEqual(errors, []);
});

test("a question in the reader's words finds its answer", async () => {
  const { page } = await open("", PHONE);
  await find(page, "Why can't I remove dead members?");
  await page.locator(".played", { hasText: "Removing dead servers" }).waitFor();
});

test("after a search, the map is back, and leads to the step at which the reader left the lesson", async () => {
  const { page } = await open("", PHONE);
  await page.evaluate(installLayoutCheck, { letters: 12, target: 44 });
  await find(page, "Figure 8");
  await readOn(page, page.locator(".quiz"));
  await inHeader(page, "lessons");
  await named(page, "Safety").click();
  await page.getByText("Optional lessons").first().click();
  await page.locator('.lessons [data-lesson="log-figure-8"]').click();
  await page.locator(".quiz").waitFor();
});

test("wrong answers of another day are first on the start page, until the visitor turns that off", async () => {
  const { page, context, errors } = await open("", PHONE);
  const missed = ["basics-1-crash", "basics-2-majority", "log-figure-8"].map((lesson) => `done ${lesson} missed\n`).join("");
  await page.evaluate((missed) => (localStorage["raft-playground progress"] = `raft-progress 1\n${missed}`), missed);
  const visit = async () => {
    const next = await context.newPage();
    next.on("pageerror", (error) => errors.push(String(error)));
    await next.goto(site.url);
    await ready(next);
    await next.evaluate(installLayoutCheck, { letters: 12, target: 44 });
    return next;
  };
  const first = await visit();
  assert.equal(await first.locator(".turn button").first().innerText(), "3 questions from last time");
  assert.deepEqual(await first.evaluate(() => window.layoutCheck.faults()), []);
  await control(first, "review").click();
  await readOn(first, first.getByRole("button", { name: "Next question" }));
  await first.getByRole("button", { name: "Next question" }).click();
  await first.locator(".played", { hasText: "How many servers can fail?" }).waitFor();

  const second = await visit();
  await second.getByText("2 questions from last time").waitFor();
  await control(second, "remind-me").click();
  assert.equal(await control(await visit(), "review").count(), 0);
  assert.deepEqual(errors, []);
});

test("a chapter ends with a recap, the questions that the reader missed, and what comes next", async () => {
  const { page, errors } = await open("", PHONE);
  const done = ["client-retry missed", "client-charged-twice", "read-you-answer"].map((lesson) => `done ${lesson}\n`).join("");
  await page.evaluate((done) => localStorage.setItem("raft-playground progress", `raft-progress 1\n${done}`), done);
  await page.reload();
  await ready(page);
  await page.evaluate(installLayoutCheck, { letters: 12, target: 44 });
  await inHeader(page, "lessons");
  await page.locator(".river").waitFor();
  assert.deepEqual([await page.evaluate(() => window.layoutCheck.faults()), await axeFindings(page)], [[], []]);
  await named(page, "Clients").click();
  await page.locator(".course .problem").first().waitFor();
  assert.deepEqual([await page.evaluate(() => window.layoutCheck.faults()), await axeFindings(page)], [[], []]);
  await page.locator(".onward a").click();
  await readOn(page, control(page, "task-hint"));
  for (const move of ["Reboot and elect S3", "Ben looks"]) {
    await named(page, move).click();
    await holds(page, (state) => state.leader === 3);
  }
  await appears(page, named(page, "Replay with the rule"));
  await readOn(page, named(page, "Finish the chapter"));
  await named(page, "Finish the chapter").click();
  await page.locator(".missed").getByText("An answer gets lost").waitFor();
  assert.equal(await page.locator(".onward").innerText(), "Next: You are S1: the disk fills up");
  assert.equal(await page.locator(".course h2:focus").innerText(), "Recap: Clients");
  assert.deepEqual([await page.evaluate(() => window.layoutCheck.faults()), await axeFindings(page)], [[], []]);
  assert.deepEqual(errors, []);
});

test("by keyboard, a reader gives a wrong vote, sees two tickets, and answers again", async () => {
  const { page, errors } = await open("learn/safety-you-vote/", PHONE);
  await page.locator(".desk").waitFor();
  assert.deepEqual([await page.locator(".logs").isVisible(), await axeFindings(page)], [false, []]);
  await named(page, "Vote").press("Enter");
  await page.keyboard.press("PageDown");
  await named(page, "Answer again").waitFor();
  assert.equal(await page.locator(".client.ticket").count(), 2);
  await named(page, "Answer again").press("Enter");
  await named(page, "Refuse").press("Enter");
  await page.keyboard.press("PageDown");
  await page.locator(".said-reply", { hasText: "Right:" }).waitFor();
  assert.deepEqual(errors, []);
});

test("beside the logs on a phone, a reader cuts and heals links from a server's card", async () => {
  const { page, errors } = await open("learn/task-not-committed/?start=end", { ...PHONE, hasTouch: true });
  await appears(page, page.locator(".picture.in-rows"));
  const link = page.locator('[data-link-to="3"]');
  for (const label of ["Cut S1–S3", "Heal S1–S3", "Cut S1–S3"]) {
    if (!(await link.count())) await page.locator('[data-server="1"] .halo').tap();
    await appears(page, link.filter({ hasText: label }));
    await link.tap();
  }
  assert.deepEqual(errors, []);
});

test("a step that is too long for its area is read from its beginning, and a hint comes into sight", async () => {
  const long = "The leader sends each new entry to all of its followers. ".repeat(14);
  const task = `say ${long}\ngoal S1 is crashed\nhint Crash S1.\nsolution\ncrash S1`;
  const { page } = await open("", { viewport: { width: 320, height: 330 }, firstVisit: true });
  await page.evaluate((text) => document.querySelector("raft-playground").open(text), `say ${long}\nwait 1ms\n${task}`);
  const area = page.locator(".lesson-text");
  await appears(page, page.locator(".planned .sentence", { hasText: "The leader sends" }));
  await area.evaluate((area) => area.scrollTo(0, area.scrollHeight));
  assert.ok(0 < (await area.evaluate((area) => area.scrollTop)));
  await control(page, "next-sentence").click();
  await appears(page, control(page, "task-hint"));
  assert.equal(await area.evaluate((area) => area.scrollTop), 0);
  await control(page, "task-hint").click();
  await appears(page, page.locator(".task-hint"));
  const [hint, box] = [await page.locator(".task-hint").boundingBox(), await area.boundingBox()];
  assert.ok(hint.y + hint.height <= box.y + box.height + 1);
});
