// Draw your own logs: the ways there, the answers, and what plays.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { appears, axeFindings, holds, named, shows, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const says = (page, text) => appears(page, page.getByText(text).filter({ visible: true }).first());
const field = (page) => page.getByLabel("Or paste the logs");

test("with the keyboard alone, a visitor pastes logs, plays their history to these logs, and comes back", async () => {
  const { page, errors } = await open("learn/");
  await named(page, "Draw your own logs").press("Enter");
  await field(page).fill("(a) 5,6,7\n(b) 5,8\n(c) 5,8");
  await says(page, "This entry can never be committed");
  await named(page, "Play this history").press("Enter");
  await says(page, "All logs are empty");
  while (!(await page.getByText("These are your logs.").count())) {
    await page.keyboard.press("PageDown");
    await holds(page, ({ playing }) => !playing);
  }
  await holds(page, ({ servers }) => servers.map(({ log }) => log.map(({ term }) => term)).join("/") === "5,6,7/5,8/5,8");
  await named(page, "Your logs").press("Enter");
  assert.equal(await field(page).inputValue(), "(a) 5,6,7\n(b) 5,8\n(c) 5,8");
  assert.deepEqual(errors, []);
});

test("a future begins with the logs, and ends with the way back", async () => {
  const { page } = await open("exam/", { firstVisit: true });
  await named(page, "See it lost").first().click();
  await says(page, "These are your logs. Watch");
  while (!(await named(page, "Back to your logs").count())) {
    await page.keyboard.press("PageDown");
    await holds(page, ({ playing }) => !playing);
  }
  await holds(page, ({ servers }) => servers.every(({ log }) => log[1].term === 3));
});

test("on a phone, a tap makes the logs impossible and marks the cells that prove it", async () => {
  const { page, errors } = await open("?logs=1,1/1,2/1", { viewport: { width: 390, height: 664 } });
  await says(page, "Yes, these logs can occur.");
  await named(page, "term 3").click();
  await named(page, "S3, entry 2: none").click();
  await says(page, "No, these logs can't occur.");
  assert.equal(await page.locator(".exam-logs .marked").count(), 3);
  assert.deepEqual(await axeFindings(page), []);
  assert.deepEqual(errors, []);
});

test("the grid is one stop for Tab, and the arrow keys move in it", async () => {
  const { page, errors } = await open("?logs=1,1/1,2/1");
  const reaches = async (keys, target) => {
    for (const key of keys) await page.keyboard.press(key);
    await appears(page, target.and(page.locator(":focus")));
  };
  await named(page, "Unknown").focus();
  await reaches(["Tab", "ArrowUp", "ArrowLeft"], named(page, "S1, entry 1: term 1"));
  await reaches(["ArrowDown", "ArrowDown", "ArrowDown", "ArrowRight", "Enter"], named(page, "S3, entry 2: term 1"));
  await reaches(["ArrowUp", "End"], named(page, "S2, entry 6: none"));
  await reaches(["Tab"], field(page));
  await reaches(["Shift+Tab", "Home"], named(page, "S2, entry 1: term 1"));
  await reaches(["Shift+Tab"], named(page, "Unknown"));
  assert.deepEqual(errors, []);
});

test("after a refusal, neither the earlier answer nor its marks stay", async () => {
  const { page } = await open("?logs=1,1/1,2/1,3");
  await says(page, "No, these logs can't occur.");
  await field(page).fill("S1: 1 1 _ 2");
  await says(page, "a log has no holes");
  assert.equal(await page.locator(".exam-logs .marked, .exam-answers h3").count(), 0);
});

test("a link has the logs, their current terms, and which are unknown", async () => {
  const { page } = await open("?logs=1,2,4/1,2_4/-/x/x");
  assert.equal(await field(page).inputValue(), "S1: 1 2 4\nS2 term 4: 1 2\nS3: -\nS4: ?\nS5: ?");
});

test("the recap of safety, the search and Practice lead here", async () => {
  const { page } = await open("recap/safety/");
  await named(page, "Draw your own logs").click();
  await says(page, "Yes, these logs can occur.");
  const { page: search } = await open("search/");
  await search.getByRole("searchbox").fill("enter my own logs");
  await appears(search, named(search, "Draw your own logs"));
  const { page: practice } = await open("practice/");
  await named(practice, "Can these logs occur?").press("Enter");
  await named(practice, "Yes").press("Enter");
  await says(practice, /^(Right|Not quite)\./);
  await appears(practice, named(practice, "Next question"));
});

test("logs that contradict each other aren't called safe, and nothing in them committed", async () => {
  const { page } = await open("playground/");
  const text = "servers 6\nstate S1 log 1 1 3 3 3 5\nstate S2 log 1 1 2 2 3\nstate S3 S4 S5 S6 log 1 1";
  await page.evaluate((text) => document.querySelector("raft-playground").open(text), text);
  await named(page, "Next").click();
  await shows(page, (root) => root.querySelector("[data-verdict]")?.textContent === "? Impossible start");
  assert.equal(await page.getByText(/entr(y is|ies are) committed/).count(), 0);
});
