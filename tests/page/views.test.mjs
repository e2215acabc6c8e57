// The ways from the start page to the other views.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { axeFindings, control, drawn, holds, list, look, notice, onServer, pass, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

test("each audience has a page, whose entries lead to lessons, panels and other pages", async () => {
  const { page, errors } = await open("", { firstVisit: true });
  for (const [link, entry, arrived] of [
    ["I've written Raft", "Catch the bug", () => page.locator(".catch").waitFor()],
    ["I run a cluster", "Compare two settings", () => page.locator(".experiments").waitFor()],
    ["I run a cluster", "One broken link", () => holds(page, ({ scenario }) => scenario?.name === "bug-one-broken-link")],
    ["I teach", "A plan for 30 minutes", () => page.getByRole("heading", { name: "Lecture" }).first().waitFor()],
  ]) {
    await page.getByText(link, { exact: true }).press("Enter");
    // A screen reader reads the headline.
    await shows(page, (root) => root.activeElement?.matches(".audience"));
    assert.deepEqual(await axeFindings(page), []);
    await page.getByText(entry, { exact: true }).press("Enter");
    if (link === "I teach") await page.waitForURL(/homework/);
    await arrived();
    await page.goBack();
    await shows(page, (root) => root.querySelector(".audience"));
    await control(page, "welcome").click();
  }
  assert.deepEqual(errors, []);
});

test("a server's card doesn't move the cluster", async () => {
  const { page } = await open("?seed=1&paused", { viewport: { width: 1366, height: 650 } });
  const servers = () =>
    look(page, (root) => JSON.stringify([...root.querySelectorAll(".server .body")].map((body) => body.getBoundingClientRect())));
  await drawn(page);
  const before = await servers();
  await page.keyboard.press("2");
  await page.locator(".card").waitFor();
  await drawn(page);
  assert.equal(await servers(), before, "a card");
});

test("the headline doesn't repeat the list of events, and one control sets the size", async () => {
  const { page } = await open("playground/", { firstVisit: true });
  await control(page, "all-tools").click();
  assert.match(await page.locator(".headline").textContent(), /^S\d leads term \d\.$/);
  await list(page, "servers").selectOption("9 servers");
  assert.equal((await state(page)).servers.length, 9);
});

test("a lesson is presented with one button, and the votes stand beside their answers", async () => {
  const { page } = await open("?scenario=log-figure-8", { viewport: { width: 1920, height: 1080 } });
  await control(page, "present").click();
  while (!(await page.locator(".quiz").count())) await control(page, "next-sentence").click();
  const { width, height } = await page.locator("td.cell").first().boundingBox();
  assert.ok(96 <= width && 56 <= height, `${width} × ${height}`);
  assert.equal(await page.locator("thead [aria-colindex]").count(), 4, "the columns that the lesson uses");
  // Without a click, as a lecturer would.
  await page.keyboard.press("1");
  await page.keyboard.type("2 31");
  const [wrong, right] = ["Commit it: three are a majority 12", "Wait: it's from an earlier term 31"];
  assert.deepEqual(await page.locator('[data-control="answer"]').allTextContents(), [wrong, right, "Wait: two servers still lack it"]);
  await page.keyboard.press("Enter");
  await holds(page, ({ playing }) => !playing);
  assert.deepEqual(await page.locator(".votes span").allTextContents(), [wrong, `✓ ${right}`]);
});

test("a beginner shares a moment with a line of their own, and the reader sees both", async () => {
  const { page, errors, close } = await open("", { firstVisit: true });
  await control(page, "let-me-play").click();
  await onServer(page, 1, "crash");
  await control(page, "share").click();
  const link = page.locator("dialog input[readonly]");
  await shows(page, (root) => root.querySelector("dialog input").value);
  assert.deepEqual(await page.locator("dialog button:visible").allTextContents(), ["", "Copy link", "Embed", "Make a figure"]);
  const without = await link.inputValue();
  await page.getByLabel("A note for the reader").fill("Who is <b>next</b>?");
  await shows(page, (root, without) => root.querySelector("dialog input").value !== without, without);
  const reader = await open((await link.inputValue()).replace(/.*(?=#)/, ""), { firstVisit: true });
  await notice(reader.page, "The sender writes: “Who is <b>next</b>?”").waitFor();
  await pass(reader.page, 100);
  assert.equal(await reader.page.locator(".frame:not(.with-tools) .server.crashed").count(), 1);
  assert.deepEqual([...errors, ...reader.errors], []);
  await Promise.all([close(), reader.close()]);
});
