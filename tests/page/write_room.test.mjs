// The layout of Write Raft: how a task opens, where a result appears, and the room for the code and the picture.
import assert from "node:assert/strict";
import { after } from "node:test";
import { loadTask, NAMES, taskOf } from "../../www/write/tasks/tasks.js";
import { sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { axeFindings, holds, item, named, saved, start } from "./visit.mjs";
import { editor, learner, pauseTyping, RAFT, replace, result, run, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

const [LAPTOP, PHONE] = [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
];
await loadTask("store");

async function open(task, viewport = LAPTOP) {
  const visit = await learner(browser, `${site.url}?write=${task}`, { firstVisit: true, viewport });
  await result(visit.page);
  return visit;
}

test("All of Raft shows its instruction and 19 lines of 80 columns, has Figure 2 beside them, and can be saved", async () => {
  const { page, errors } = await open("all");
  await replace(page, `// ${"x".repeat(77)}\n`.repeat(30));
  const [file, line] = await Promise.all([".file", ".cm-line"].map((selector) => page.locator(selector).first().boundingBox()));
  assert.ok(19 * line.height <= file.height, `${file.height / line.height} lines`);
  await named(page, "Figure 2").press("Enter");
  await page.getByRole("button", { name: /^Candidates/ }).waitFor();
  assert.ok(await editor(page).isVisible());
  assert.deepEqual(await axeFindings(page), []);
  await named(page, "Figure 2").press("Enter");
  await page.locator(".server").first().waitFor();
  await page.locator("summary", { hasText: "Stage 1 of 3" }).press("Enter");
  await page.getByRole("button", { name: /^Commit a single request/ }).waitFor();
  await page.keyboard.press("Escape");
  assert.equal((await saved(page, () => item(page, "Save file").click())).name, "my_raft.js");
  await page.getByText("raft-lab new my-raft").waitFor();
  assert.deepEqual(errors, []);
});

test("the picture of a failure stays whole, however long the result is", async () => {
  const { page } = await open("store");
  await write(page, `${RAFT}\nlet lastApplied = 0, lastIncludedIndex = 0;`);
  const { y, height } = await page.locator(".servers").boundingBox();
  assert.ok(300 <= height && y + height <= 650, `${y} + ${height}`);
  await page.locator(".operations").waitFor();
});

test("exercise 1 shows the vote that it speaks of, and no code runs while a completion is chosen", async () => {
  const { page } = await open("1");
  await run(page);
  await page.locator(".tag", { hasText: "Voted for S2" }).waitFor();
  await editor(page).fill("");
  await page.keyboard.type("return voted");
  await page.getByRole("option", { name: /votedFor/ }).waitFor();
  await pauseTyping(page);
  await page.keyboard.press("Escape");
  await page.keyboard.type("For === null;");
  await pauseTyping(page);
  assert.equal((await result(page)).code, "return votedFor === null;");
});

/** In the page: the controls in sight outside the picture, and the elements of any kind that are red. */
function controlsAndRed(element) {
  const inside = (root) => [...root.querySelectorAll("*")].flatMap((one) => [one, ...(one.shadowRoot ? inside(one.shadowRoot) : [])]);
  const seen = (one) => one.checkVisibility({ visibilityProperty: true });
  const isRed = (one) => ["color", "backgroundColor", "stroke"].some((name) => getComputedStyle(one)[name] === "rgb(179, 38, 30)");
  const all = inside(element.shadowRoot).filter(seen);
  const controls = all.filter((one) => one.matches("button, summary, a, select, [role=textbox]"));
  return { controls: controls.map((one) => one.textContent.slice(0, 30)), red: all.filter(isRed).map((one) => one.outerHTML.slice(0, 80)) };
}

for (const task of sampleOf(NAMES, 5)) {
  test(`task ${task} opens with nothing red and at most eight controls, and its result has one headline and one reason`, async () => {
    const { page, errors } = await open(task);
    await page.locator(".servers.loaded").waitFor();
    const { controls, red } = await page.locator("main > raft-playground").evaluate(controlsAndRed);
    assert.deepEqual(red, []);
    assert.ok(controls.length <= 8, String(controls));
    assert.equal(await page.locator(".instruction").count(), 1);
    assert.equal(await page.locator(".servers .logs").count(), Number(task) < 6 ? 0 : 1);
    const places = () => Promise.all([".run", ".above-code"].map((part) => page.locator(part).boundingBox()));
    const before = await places();
    await run(page);
    assert.deepEqual(await page.locator(".result > *").evaluateAll((all) => all.map(({ localName }) => localName)), ["h3", "p"]);
    assert.deepEqual([await places(), errors], [before, []]);
  });
}

for (const task of sampleOf(NAMES.filter(Number), 4)) {
  test(`after each typical mistake in exercise ${task}, the picture has the state of the failed call`, async () => {
    const { page } = await open(task);
    const { solution, mistakes } = taskOf(task);
    for (const { change } of mistakes) {
      const { output } = await write(page, solution.replace(...change));
      const call = (await page.locator(".call").allInnerTexts()).join("");
      const server = Number(call.match(/^On S(\d)/)?.[1]);
      // If the result is about a later harm, the picture has that moment instead.
      if (!server || / ms after |your lines that ran/.test(output)) continue;
      // An exception ends the call before its server has a new state.
      const hasThrown = /Line \d+:/.test(output);
      const value = (name) => {
        const [, before, after] = call.match(new RegExp(`\\b${name}\\s+(?:(\\S+) → )?(\\S+)`)) ?? [];
        return (hasThrown ? (before ?? after) : after)?.replaceAll('"', "");
      };
      const expected = Object.entries({ term: value("currentTerm"), role: value("state"), commit_index: value("commitIndex") });
      const isShown = ({ servers, playing }, [server, expected]) =>
        !playing && expected.every(([name, value]) => !value || String(servers[server - 1][name]) === value);
      await holds(page, isShown, [server, expected]);
    }
  });
}

test("the ring stays put when a result comes, and More replays the run and shows the logs", async () => {
  const { page } = await open("1");
  await page.locator(".servers.loaded").waitFor();
  const ring = () => page.locator(".servers .stage").boundingBox();
  const before = await ring();
  await run(page);
  await page.locator(".frame[data-wrong]").waitFor();
  assert.deepEqual(await ring(), before);
  await item(page, "Show the logs").click();
  await page.locator(".servers .logs").waitFor();
  await item(page, "Replay the run").click();
  await holds(page, ({ playing }) => playing);
});

test("a phone goes to the result only on Run, and from there to the failed call and back to its line", async () => {
  const { page } = await open("1", PHONE);
  await replace(page, "votedFor = candidateId;\nreturn true;");
  await pauseTyping(page);
  await result(page);
  assert.deepEqual([await editor(page).isVisible(), await page.locator(".result").isVisible()], [true, false]);
  await run(page);
  await page.locator(".result:focus").waitFor();
  await named(page, "Details, console and variables").click();
  assert.deepEqual(await axeFindings(page), []);
  await named(page, "line 43").click();
  await page.locator(".cm-focused").waitFor();
  await named(page, "Hint").click();
  await page.getByRole("link", { name: "See the lesson" }).waitFor();
});

test("Escape and a click outside close each menu", async () => {
  const { page } = await open("all");
  await run(page);
  const menus = await page.locator("details.menu:visible").all();
  assert.equal(menus.length, 5);
  for (const menu of menus) {
    for (const close of [() => page.keyboard.press("Escape"), () => page.locator(".result h3").click({ position: { x: 400, y: 2 } })]) {
      await menu.locator("summary").first().click();
      assert.equal(await menu.getAttribute("open"), "");
      await close();
      assert.equal(await menu.getAttribute("open"), null);
    }
  }
});
