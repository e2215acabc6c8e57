// The editor of Write Raft, its console and its variables, and that no work is lost.
import assert from "node:assert/strict";
import { after } from "node:test";
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { test } from "./test.mjs";
import { axeFindings, holds, item, start, state } from "./visit.mjs";
import { editor, learner, RAFT, replace, result, run, textIn, withoutSyntaxErrors, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

async function open(path, options) {
  const visit = await learner(browser, site.url + path, { viewport: { width: 1366, height: 650 }, ...options });
  if (path.startsWith("?write")) await result(visit.page);
  return visit;
}
const button = (page, name) => page.getByRole("button", { name, exact: true });

test("it indents, closes brackets, comments, completes the fields of args, searches, and underlines an error", async () => {
  const { page, errors } = await open("?write=9");
  const { keyboard } = page;
  await editor(page).click();
  await keyboard.press("Tab");
  await keyboard.type("if (args.prevLogT");
  await page.getByRole("option", { name: /^prevLogTerm/ }).click();
  await keyboard.type(") {\nnothing;");
  await keyboard.press("ControlOrMeta+/");
  assert.equal(await textIn(page), "  if (args.prevLogTerm) {\n    // nothing;\n  }");
  assert.equal(await page.locator(".squiggle").count(), 0);
  await keyboard.press("ControlOrMeta+f");
  await keyboard.type("args");
  await page.locator(".cm-searchMatch").waitFor();
  assert.deepEqual(await axeFindings(page), []);
  await keyboard.press("Escape");
  await write(page, "\n\nreturn 1 +* 2;");
  assert.ok(await page.locator(".squiggle").count());
  assert.match(await page.locator(".wrong").getAttribute("data-note"), /^SyntaxError/);
  await keyboard.press("ControlOrMeta+Home");
  await page.locator(".result .line").click();
  await keyboard.type("//");
  assert.equal(await textIn(page), "\n\n//return 1 +* 2;");
  assert.deepEqual(withoutSyntaxErrors(errors), []);
});

test("the hint has our solution, and the failed call leads to the learner's lines", async () => {
  const { page } = await open("?write=1");
  for (const fold of ["Hint", "Show our solution"]) await page.getByText(fold, { exact: true }).click();
  await page.locator(".hint .solution").waitFor();
  const { output } = await write(page, "votedFor = candidateId;\nreturn true;");
  assert.match(output, /args[^]*You set votedFor in line 43\./);
  assert.deepEqual(await page.locator(".pane .line").allTextContents(), ["line 43"]);
  assert.match(
    (await write(page, "seeTerm = null;\nvotedFor = candidateId;\nreturn true;")).output,
    /made the provided code fail\. Look at line 43\./,
  );
});

test("the given code unfolds without the solutions of later exercises, the dividers move, and all of Raft has all the height", async () => {
  const { page } = await open("?write=7");
  const above = page.getByText("function onCommand(command) {");
  await page.getByText("function fits(").waitFor();
  assert.ok(await above.isHidden());
  await page.getByText(/lines of provided code above/).click();
  await above.waitFor();
  const lines = RAFT.split("\n");
  const shown = await page.locator(".given").evaluateAll((all) => all.map((line) => [line.dataset.line, line.textContent]));
  const differing = shown.filter(([line, text]) => text !== lines[line - 1]).map(([, text]) => text.match(/exercise (\d+)/)[1]);
  assert.deepEqual(differing, ["12", "11", "8", "9", "10"]);
  assert.doesNotMatch(await page.locator(".file").textContent(), /log\.length = index|lastLogIndex >= /);
  const box = () => page.locator(".file").boundingBox();
  const before = await box();
  await page.getByRole("separator", { name: "Width of the code" }).hover();
  await page.mouse.down();
  await page.mouse.move(900, 300);
  await page.mouse.up();
  assert.ok(before.width + 100 < (await box()).width);
  await run(page);
  const { height } = await page.locator(".pane").boundingBox();
  await page.getByRole("separator", { name: "Height of the code" }).press("ArrowUp");
  assert.ok(height < (await page.locator(".pane").boundingBox()).height);
  await item(page, "All of Raft").click();
  await result(page, ({ exercise }) => exercise === "all");
  assert.ok(300 < (await box()).height);
});

test("a printed line leads to its moment, where the server shows its variables and its call", async () => {
  const { page, errors } = await open("?write=3");
  assert.equal((await write(page, `${EXERCISES[2].solution}\nconsole.log("asks", votes);`)).result, "passed");
  await page.getByRole("tab", { name: /^Console \d/ }).click();
  const line = page.getByRole("option").first();
  const [, seconds, server] = (await line.textContent()).match(/^([\d.]+) s S(\d) asks Set \{ \2 \}$/);
  await line.click();
  await holds(page, ({ now_us, playing }, ms) => !playing && Math.floor(now_us / 1_000) === ms, Math.round(seconds * 1_000));
  assert.deepEqual(await axeFindings(page), []);
  await page.getByRole("tab", { name: "Variables" }).click();
  const values = page.locator(".values");
  assert.match(
    await values.innerText(),
    new RegExp(`S${server} has run onElectionTimeout[^]*state\\s+"candidate"[^]*votes\\s+Set \\{ ${server} \\}`),
  );
  const { now_us } = await state(page);
  await button(page, "Next call ›").click();
  await holds(page, (state, before) => before < state.now_us, now_us);
  await values.getByText(/has run (onVote|RequestVote)/).waitFor();
  const other = (server % 5) + 1;
  await page.locator(`[data-server="${other}"] .body`).click();
  await values.getByText(`S${other} has`).waitFor();
  assert.deepEqual(await axeFindings(page), []);
  assert.deepEqual(errors, []);
});

test("a stale tab doesn't overwrite a newer text, and keeps its own as another version", async () => {
  const { page, context } = await open("?write=1");
  const other = await context.newPage();
  await other.goto(page.url());
  await write(other, "return false;");
  await editor(page).getByText("return false;", { exact: true }).waitFor();
  // A frozen tab misses the event, as this one does with its own write.
  await page.evaluate(() => localStorage.setItem("raft-playground write", JSON.stringify({ 1: { text: "// newer" } })));
  await editor(page).fill("// stale");
  await page.getByText("Loaded a newer version from another tab").waitFor();
  assert.equal(await textIn(page), "// newer");
  await item(page, "Earlier version").click();
  assert.equal(await textIn(page), "// stale");
});

test("a paste over the limit is refused, Start again can be undone after a reload, and result has the code that was run", async () => {
  const { page } = await open("?write=all", { hasAllRuns: true });
  await write(page, "// mine");
  await page.keyboard.insertText("x".repeat(20_000));
  await page.getByText("That wasn't inserted: your code would have 20,007 characters").waitFor();
  await item(page, /^Start again/).click();
  await page.reload();
  await item(page, "Undo Start again").click();
  assert.equal(await textIn(page), "// mine");
  await result(page, ({ code }) => code === "// mine");
  await replace(page, RAFT);
  await editor(page).press("Control+Enter");
  // In one task, so that no pause can start another run.
  await button(page, "Stop").evaluate(async (stop) => {
    document.execCommand("insertText", false, "// later");
    await new Promise(requestAnimationFrame);
    stop.click();
  });
  assert.equal((await result(page, ({ result }) => result === "stopped")).code, RAFT);
});

test("unfinished homework continues on another computer, and runs there only after Run", async () => {
  const permissions = ["clipboard-read", "clipboard-write"];
  const here = await open("homework.html#do=write-7&number=4711", { permissions });
  await write(here.page, "return false; // so far");
  await here.page.locator("#elsewhere").click();
  await here.page.getByText("Copied").waitFor();
  const there = await learner(browser, await here.page.evaluate(() => navigator.clipboard.readText()));
  await there.page.getByText("This code came with a link").waitFor();
  assert.equal(await textIn(there.page), "return false; // so far");
  await button(there.page, "Run").click();
  await write(there.page, "return true; // later");
  await there.page.reload();
  assert.equal((await result(there.page)).code, "return true; // later", "the link's older code doesn't come back");
  assert.deepEqual([...here.errors, ...there.errors], []);
  await Promise.all([here.close(), there.close()]);
});

test("a part that passed an earlier check says so, and doesn't keep a later exercise from being solved", async () => {
  const { page } = await open("?write=1");
  const text = `restartElectionTimer();\n${EXERCISES[4].solution}`;
  await page.evaluate((text) => localStorage.setItem("raft-playground write", JSON.stringify({ 5: { text, solved: text } })), text);
  await page.goto(`${site.url}?write=5`);
  await result(page);
  await run(page);
  await page.getByText("This code has passed before, but today's check is stricter").waitFor();
  await page.goto(`${site.url}?write=7`);
  await result(page);
  const { result: verdict, output } = await write(page, EXERCISES[6].solution);
  assert.equal(verdict, "passed");
  assert.match(output, /fails with your code from earlier exercises: S\d restarts its election timer/);
});
