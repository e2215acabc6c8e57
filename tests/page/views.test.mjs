// The ways from the start page to the other views, and back with the browser's buttons.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { axeFindings, chooseLesson, control, holds, look, notice, openPanel, pass, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const isAt = (page, scene) => shows(page, (root, scene) => root.querySelector(".app")?.dataset.scene === scene, scene);

test("each audience has a page, whose entries lead to lessons, panels and other pages", async () => {
  const { page, errors, close } = await open("", { firstVisit: true });
  for (const [link, entry, arrived] of [
    ["I've written Raft", "Catch the bug", () => page.locator(".catch").waitFor()],
    ["I run a cluster", "Measure it", () => page.locator(".experiments").waitFor()],
    ["I run a cluster", "One broken link", () => holds(page, ({ scenario }) => scenario?.name === "bug-one-broken-link")],
    ["I teach", "A plan for 30 minutes", () => shows(page, (root) => root.querySelector(".present .sentence"))],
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
  await close();
});

test("Back returns from any lesson to the list, and Forward to the step", async () => {
  const { page, errors, close } = await open("", { firstVisit: true });
  await control(page, "lessons").click();
  await chooseLesson(page, "log-figure-6");
  await page.evaluate(() => document.querySelector("raft-playground").open("log-figure-8"));
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press("PageDown");
  const step = await page.locator("[data-sentence]").textContent();
  await page.goBack();
  await isAt(page, "lessons");
  await page.goBack();
  await isAt(page, "welcome");
  await page.goForward();
  await isAt(page, "lessons");
  await page.goForward();
  await isAt(page, "simple");
  assert.equal(await page.locator("[data-sentence]").textContent(), step);
  await page.reload();
  await isAt(page, "simple");
  await holds(page, () => true);
  await page.goBack();
  await isAt(page, "lessons");
  assert.deepEqual(errors, []);
  await close();
});

test("what the visitor did with all tools is still there after Back and Forward", async () => {
  const { page, close } = await open("", { firstVisit: true });
  await control(page, "all-tools").click();
  await page.evaluate(() => document.querySelector("raft-playground").run("crash S2"));
  await page.goBack();
  await isAt(page, "welcome");
  assert.equal(await page.locator(".server.crashed").count(), 0);
  await page.goForward();
  await isAt(page, "full");
  assert.equal(await page.locator(".server.crashed").count(), 1);
  await close();
});

for (const [viewport, tabs] of [
  [{ width: 1280, height: 800 }, ["Reasons", "History", "Setup", "Scenario"]],
  [{ width: 390, height: 844 }, ["Reasons", "History", "Setup", "Scenario", "Logs"]],
]) {
  test(`at ${viewport.width} pixels the tabs are the same whichever panel is open, and all of them are visible`, async () => {
    const { page, close } = await open("?seed=1", { viewport });
    for (const name of ["why-not", "figure-2", "space-time", "clients", "compare", "world", "cluster", "scenario", "experiments", "why"]) {
      await openPanel(page, name);
      assert.deepEqual(await page.locator("[role=tab]:visible").allTextContents(), tabs, name);
      assert.ok(await look(page, (root) => [...root.querySelectorAll(".tabs > *")].every((row) => row.scrollWidth <= row.clientWidth)), name);
    }
    await close();
  });
}

test("the headline doesn't repeat the list of events, and the menu has other sizes", async () => {
  const { page, close } = await open("", { firstVisit: true });
  await control(page, "all-tools").click();
  assert.equal(await page.locator(".headline").textContent(), "S1 leads term 1");
  await page.locator(".run summary").click();
  await page.getByRole("button", { name: "7 servers" }).click();
  assert.equal((await state(page)).servers.length, 7);
  await close();
});

test("a lesson is presented with one button, and the votes stand beside their answers", async () => {
  const { page, close } = await open("?scenario=log-figure-8", { viewport: { width: 1920, height: 1080 } });
  await control(page, "present").click();
  while (!(await page.locator(".quiz").count())) await control(page, "next-sentence").click();
  const { width, height } = await page.locator("td.cell").first().boundingBox();
  assert.ok(Math.abs(width - 96) < 6 && Math.abs(height - 72) < 6, `${width} × ${height}`);
  assert.equal(await page.locator("thead [aria-colindex]").count(), 3, "only the columns in use");
  await page.locator(".quiz input").fill("12 31");
  const [wrong, right] = ["Commit it: three are a majority 12", "Wait: it's from an earlier term 31"];
  assert.deepEqual(await page.locator('[data-control="answer"]').allTextContents(), [wrong, right, "Wait: two servers still lack it"]);
  await page.keyboard.press("Enter");
  await holds(page, ({ playing }) => !playing);
  assert.deepEqual(await page.locator(".votes span").allTextContents(), [wrong, `✓ ${right}`]);
  await close();
});

test("a beginner shares a moment with a line of their own, and the reader sees both", async () => {
  const { page, errors, close } = await open("", { firstVisit: true });
  await control(page, "let-me-play").click();
  await page.locator('[data-server="1"]').click();
  await control(page, "share").click();
  const link = page.locator("dialog input[readonly]");
  await shows(page, (root) => root.querySelector("dialog input").value);
  assert.deepEqual(await page.locator("dialog button:visible").allTextContents(), ["", "Copy link"]);
  const without = await link.inputValue();
  await page.getByLabel("A line for the reader").fill("Who is <b>next</b>?");
  await shows(page, (root, without) => root.querySelector("dialog input").value !== without, without);
  const reader = await open((await link.inputValue()).replace(/.*(?=#)/, ""));
  await notice(reader.page, "The sender writes: “Who is <b>next</b>?”").waitFor();
  await pass(reader.page, 100);
  assert.equal(await reader.page.locator(".plain-picture .crashed").count(), 1);
  assert.deepEqual([...errors, ...reader.errors], []);
  await Promise.all([close(), reader.close()]);
});
