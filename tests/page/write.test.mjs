// Write Raft, as a learner and a lecturer use it. tests/judge has the exercises, and write_sandbox.test.mjs the guards.
import assert from "node:assert/strict";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { FILES, DIST, serveDist } from "./serve.mjs";
import { test } from "./test.mjs";
import { axeFindings, control, elapse, holds, item, named, saved, start, state, until } from "./visit.mjs";
import { editor, learner, pauseTyping, plain, RAFT, result, run, textIn, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

const open = (path, options) => learner(browser, site.url + path, options);
const solution = (number) => EXERCISES[number - 1].solution;

test("it is one click from the start page, loads nothing before, and opens just before what goes wrong", async () => {
  const { page, context, errors } = await open("", { firstVisit: true });
  const requested = [];
  context.on("request", (request) => requested.push(request.url()));
  await page.reload();
  await holds(page, () => true);
  assert.deepEqual(
    requested.filter((address) => address.includes("/write/")),
    [],
  );
  await page.getByRole("link", { name: "Write Raft" }).click();
  const { exercise, message } = await result(page);
  assert.equal(exercise, "1");
  await page.locator(".servers.loaded").waitFor();
  assert.equal(await page.locator(".frame[data-wrong]").count(), 0);
  await run(page);
  await page.locator(".frame[data-wrong]").waitFor();
  assert.equal(await page.locator(".headline").textContent(), message);
  assert.equal(await page.locator(".result h3").textContent(), `✕ ${message}`);
  assert.deepEqual(await axeFindings(page), []);
  assert.deepEqual(errors, []);
});

test("by keyboard, a pause runs the code and Esc, then Tab, leaves it, and the code stays for the next exercise and the next day", async () => {
  const { page, errors } = await open("?write=7");
  await result(page);
  const area = editor(page);
  while (!(await area.evaluate((area) => area.matches(":focus")))) await page.keyboard.press("Tab");
  await page.keyboard.press("ControlOrMeta+a");
  const mine = "return prevLogIndex <= lastIndex() && log[prevLogIndex].term === prevLogTerm;";
  await page.keyboard.type(mine);
  await pauseTyping(page);
  await result(page, ({ result }) => result === "passed");
  assert.match(await page.locator(".left > [data-say]").getAttribute("data-spoken"), /^Your servers followed Raft/);
  await page.keyboard.press("Escape");
  for (const _ of ["the fold", "the divider", "the tabs", "our solution", "Run", "Hint", "See the lesson", "Next"])
    await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.waitForURL(/write=8/);
  assert.equal(await page.locator(".own").textContent(), mine);
  await page.goto(`${site.url}?write=7`);
  assert.equal(await textIn(page), mine);
  assert.deepEqual(errors, []);
});

test("the page shows the reply to a typical mistake, and that the solution passes", async () => {
  const { page, errors } = await open(`?write=${EXERCISES.length}`);
  assert.equal((await result(page)).result, "wrong");
  const {
    solution,
    mistakes: [{ change, reply }],
  } = EXERCISES.at(-1);
  const { output } = await write(page, solution.replace(...change));
  assert.ok(output.includes(plain(reply)), output);
  assert.equal((await write(page, solution)).result, "passed");
  assert.deepEqual(errors, []);
});

test("an error in JavaScript names the learner's line, and so does an endless loop", async () => {
  const { page } = await learner(browser);
  await page.goto(`${site.url}?write=1`);
  const first = RAFT.split("\n").findIndex((line) => line.startsWith("function vote(")) + 2;
  assert.match((await write(page, "\nreturn votedfor;")).message, new RegExp(`^Line ${first + 1}: .*votedfor`));
  assert.match((await write(page, "return 1 +* 2;")).message, new RegExp(`^Line ${first}: SyntaxError`));
  assert.match((await write(page, "if (term) {\nreturn true;")).output, /A \} is missing/);
  assert.match((await write(page, "while (true) {}")).output, new RegExp(`never finishes[^]*loop in line ${first}`));
  // It takes years, without any loop.
  await editor(page).fill('/(a+)+b/.test("a".repeat(99));');
  await editor(page).press("Control+Enter");
  const silence = result(page);
  for (let isOver = false; !isOver; isOver = await Promise.race([silence, page.evaluate(() => false)])) await elapse(page, 10_000);
  assert.match((await silence).message, /a minute without progress/);
  await editor(page).press("Control+Enter");
  await page.getByRole("button", { name: "Stop" }).click();
  assert.equal((await result(page)).result, "stopped");
  assert.equal((await write(page, "return false;")).result, "wrong", "it still works");
});

test("in another language, a result leads to the same lines and notes the same error", async () => {
  const marks = async (folder) => {
    const { page } = await open(`${folder}?write=1`);
    await result(page);
    await page.locator(".cm-content").fill("\nreturn votedfor;");
    await page.keyboard.press("Control+Enter");
    await result(page, ({ result }) => result === "error");
    const lines = await page.locator(":is(.result, .pane) .line").allTextContents();
    return [lines.map((line) => line.match(/\d+/)[0]).sort(), await page.locator(".wrong").getAttribute("data-note")];
  };
  const english = await marks("");
  assert.deepEqual([english[0].length, english[1]], [1, "votedfor is not defined"]);
  assert.deepEqual(await marks("zh/"), english);
});

test("a click acts on the learner's servers, also in the past", async () => {
  const { page, errors } = await open("?write=3");
  await write(page, solution(3));
  const seek = async (moment, us) => {
    await page.evaluate((moment) => document.querySelector("raft-playground").seek(moment), moment);
    await holds(page, ({ now_us }, us) => now_us === us, us);
  };
  await seek("2s", 2_000_000);
  const { leader } = await state(page);
  await page.locator(`[data-server="${leader}"] .body`).click();
  await control(page, "crash").click();
  await holds(page, ({ servers }, leader) => !servers[leader - 1].running, leader);
  await seek("4s", 4_000_000);
  assert.ok(![null, leader].includes((await state(page)).leader), "the learner's code has elected another leader");
  await control(page, "restart").click();
  await holds(page, ({ servers }) => servers.every(({ running }) => running));
  await seek("1500ms", 1_500_000);
  await page.keyboard.press("x");
  await holds(page, ({ cut }) => 0 < cut.length);
  await seek("3s", 3_000_000);
  assert.ok(
    (await state(page)).servers.every(({ running }) => running),
    "the crash belonged to another future",
  );
  await page.keyboard.press("Escape");
  await control(page, "heal-all").click();
  await holds(page, ({ cut }) => cut.length === 0);
  await seek("5s", 5_000_000);
  const longest = async () => Math.max(...(await state(page)).servers.map(({ log }) => log.length));
  const entries = await longest();
  await control(page, "send").click();
  await holds(page, ({ now_us }) => 5_000_000 < now_us);
  await seek("6s", 6_000_000);
  assert.ok(entries < (await longest()), "a request has reached the learner's leader");
  await control(page, "choose").click();
  await page.locator('[data-server="1"] .body').click();
  await control(page, "part").click();
  await holds(page, ({ cut }) => cut.length === 8);
  assert.deepEqual(errors, []);
});

test("the logs show what the learner's leader has committed, not what ours would have", async () => {
  const { page } = await open("?write=10");
  assert.equal((await result(page)).message, "S1 never commits entry 1");
  await run(page);
  await page.locator('[data-server="1"] .body').click();
  await page.locator(".to-card").click();
  assert.match(await page.locator(".card").innerText(), /commitIndex\s+0/);
});

test("on a phone, the lines of the solution can be chosen", async () => {
  const { page, errors } = await open("?write=11", { viewport: { width: 390, height: 844 }, hasTouch: true });
  await named(page, "Pick lines").tap();
  for (const line of solution(11).split("\n")) await page.locator(".choices").getByText(line.trim(), { exact: true }).tap();
  await pauseTyping(page);
  await result(page, ({ result }) => result === "passed");
  assert.ok(await page.locator(".columns").evaluate(({ scrollWidth }) => scrollWidth <= innerWidth));
  assert.deepEqual(await axeFindings(page), []);
  assert.deepEqual(errors, []);
});

test("a course page on another site shows one exercise, as an element and in an iframe", async () => {
  const [files, course] = [await serveDist({ headers: { "access-control-allow-origin": "*" } }), await serveDist()];
  const address = files.url.replace("127.0.0.1", "localhost");
  course.pages.set(
    "/a.html",
    `<script type=module src="${address}raft-playground.js"></script><raft-playground write="4"></raft-playground>`,
  );
  course.pages.set("/b.html", `<iframe src="${address}?write=4" width="1200" height="700"></iframe>`);
  const { page, errors } = await learner(browser, `${course.url}a.html`);
  const { exercise, message } = await result(page);
  assert.deepEqual([exercise, message], ["4", "There are elections, but no leader"]);
  assert.equal(await page.locator("nav").count(), 0);
  await page.goto(`${course.url}b.html`);
  assert.equal((await result(page.frames()[1])).message, message);
  assert.deepEqual(errors, []);
});

/** Opens a page with one exercise, 420 px high, and waits for its result. */
async function embedded(exercise, width) {
  site.pages.set(
    "/low.html",
    `<script type=module src="raft-playground.js"></script><raft-playground write=${exercise} style="height: 420px"></raft-playground>`,
  );
  const { page } = await open("low.html", { viewport: { width, height: 600 } });
  await result(page);
  return page;
}

test("a low embed shows the instruction, the learner's lines and Run, and after Run the headline and the picture", async () => {
  for (const width of [1100, 640, 360]) {
    const page = await embedded(1, width);
    const assertInside = async (...selectors) => {
      for (const selector of selectors) {
        const box = await page.locator(selector).boundingBox();
        assert.ok(0 <= box.y && box.y + box.height <= 428 && box.x + box.width <= width, `${selector} at ${width} px`);
      }
    };
    await assertInside(".instruction", ".cm-content", ".run");
    await run(page);
    await page.locator(".frame[data-wrong]").waitFor();
    await assertInside(".result h3", ".reason", '[data-server="1"] .body');
  }
});

test("if the learner's candidates never lead, the picture has no leader either", async () => {
  const page = await embedded(4, 640);
  await run(page);
  await page
    .locator(".servers [data-caption]")
    .getByText(/asks? for votes$/)
    .waitFor({ state: "attached" });
  await page.locator(".servers").getByText("5 of 5 votes").first().waitFor();
});

test("it works under our policy as a header and from a disk, and says why if a policy forbids its frame", async () => {
  const page = await (await fetch(site.url)).text();
  const [, policy] = page.match(/Content-Security-Policy"\s+content="([^"]+)"/);
  const under = async (policy) => (await serveDist({ headers: { "content-security-policy": policy } })).url;
  for (const address of [await under(policy), pathToFileURL(`${DIST}raft-playground.html`)]) {
    const { page, errors, close } = await learner(browser, `${address}?write=3`);
    assert.equal((await result(page)).message, "No server ever asks for votes");
    await page.locator(".servers.loaded").waitFor();
    assert.deepEqual(errors, []);
    await close();
  }
  const strict = await learner(browser, `${await under("frame-src 'none'")}?write=3`);
  // The sandbox waits a while for a greeting that never comes.
  await until(strict.page, () => window.testTimers.pass(1_500) ?? window.results.length);
  assert.equal((await result(strict.page)).result, "error");
  assert.match(await strict.page.locator(".result").innerText(), /frame-src/);
});

test("an exercise can be homework, and check.html runs the code again", async () => {
  const { page, errors } = await open("homework.html");
  await page.locator("main").getByText("Write Raft", { exact: true }).click();
  await page.getByLabel("The consistency check").last().check();
  await page.locator("#make").click();
  await page.goto(await page.locator("#made a").first().getAttribute("href"));
  await page.locator("#number").fill("4711");
  await page.keyboard.press("Enter");
  await write(page, solution(7));
  await page.locator("#next").click();
  const code = await page.locator("#code").inputValue();
  const codeFor = (...what) =>
    page.evaluate(async ([files, what]) => (await (await import(files)).load()).written_code("7", ...what), [FILES, what]);
  const [unsolved, earlier] = [await codeFor("4712", "return true;"), await codeFor("4713", solution(7).replace("===", ">="))];
  await page.goto(`${site.url}check.html`);
  await page.locator("#codes").fill(`4711,${code}\n4712,${unsolved}\n4713,${earlier}`);
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await page.locator("#results").waitFor();
  assert.deepEqual(await page.locator("#points td:nth-child(2)").allTextContents(), ["1", "0", "1"]);
  assert.match(
    await page.locator("#points tr").last().innerText(),
    /had passed when the code was made, but today's stricter check refuses it/,
  );
  assert.deepEqual(errors, []);
});

test("all of Raft begins with an empty file, and ends with a picture, a link and a code", async () => {
  const { page, context, errors } = await open("?write=all", { permissions: ["clipboard-read", "clipboard-write"] });
  assert.equal((await result(page)).message, "No server ever asks for votes");
  assert.equal((await write(page, RAFT)).message, "My Raft survived 1,000 runs");
  const { bytes } = await saved(page, () => page.getByText("Save picture").click());
  assert.equal(bytes.toString("latin1", 1, 4), "PNG");
  await page.getByText("Hand it in as homework").click();
  await page.getByLabel("Your student number").fill("4711");
  await page.keyboard.press("Enter");
  assert.match(await page.locator("output code").textContent(), /^raft1\.write-all\.4711\./);
  await item(page, "Copy link").click();
  await page.getByText("Copied").waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const other = await context.newPage();
  await other.goto(link);
  await other.getByText("This code came with a link").waitFor();
  assert.equal(await textIn(other), RAFT);
  assert.deepEqual(errors, []);
});
