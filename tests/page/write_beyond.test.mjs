// The tasks of Write Raft beyond Figure 2, in the page. tests/judge has their verdicts.
import assert from "node:assert/strict";
import { after } from "node:test";
import { joined } from "../../www/write/tasks/raft-file.js";
import { fileOf, loadTask, taskOf } from "../../www/write/tasks/tasks.js";
import { FILES } from "./serve.mjs";
import { test } from "./test.mjs";
import { axeFindings, item, named, start } from "./visit.mjs";
import { editor, learner, outputOf, pauseTyping, RAFT, result, run, textIn, withoutSyntaxErrors, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

const open = (path, options) => learner(browser, site.url + path, options);
const solution = (number) => taskOf(number).solution;
await loadTask("store");
const STORE = joined(fileOf("19", solution("19")));

test("the page shows the contradiction, and after the solution, snapshots and clients", async () => {
  const { page, errors } = await open("?write=19");
  await result(page);
  assert.match((await run(page)).message, /^Client 2 read x = 1/);
  const bars = page.getByRole("group", { name: "Clients" }).getByRole("button");
  await page.locator(".contradiction").waitFor();
  assert.deepEqual(await bars.locator("b").allTextContents(), ["→ was 1", "→ 1"]);
  assert.deepEqual(await axeFindings(page), []);
  assert.equal((await write(page, solution("19"))).result, "passed");
  await page.evaluate(() => document.querySelector("raft-playground").seek("4500ms"));
  await page
    .locator(".logs")
    .getByTitle(/^snapshot up to entry \d+, term 1$/)
    .nth(4)
    .waitFor();
  assert.equal(await page.locator(".contradiction").count(), 0);
  assert.equal(await bars.count(), 3);
  assert.equal(await page.locator(".frame[data-wrong]").count(), 0);
  assert.deepEqual(errors, []);
});

test("the chart marks the request that the result names, with its entries, also if it contradicts no other", async () => {
  const { page } = await open("?write=17");
  await result(page);
  const { output } = await write(page, solution("17").replace("serial <=", "serial ==="));
  assert.match(output, /executes C1's request 1 \(add x 5\) twice/);
  await page.locator(".operations").getByText("C1's request 1 (add x 5) entries 1, 3").waitFor();
  assert.deepEqual(await page.locator(".operations mark").allTextContents(), ["C1's request 1 (add x 5)"]);
});

test("on a phone, the groups show their progress, and each exercise leads to its lesson", async () => {
  const { page, context, errors } = await open("?write=1", { viewport: { width: 390, height: 844 }, hasTouch: true });
  const requested = [];
  context.on("request", (request) => requested.push(request.url()));
  await page.reload();
  await result(page);
  assert.deepEqual(
    requested.filter((address) => /later|beyond/.test(address)),
    [],
  );
  await page.getByText("Exercise 1 of 20").tap();
  await page.getByText("Beyond Figure 2").tap();
  await page.getByRole("link", { name: "Catch up quickly" }).tap();
  await page.waitForURL(/write=13/);
  await named(page, "Pick lines").tap();
  for (const line of solution("13").split("\n")) await page.locator(".choices").getByText(line.trim(), { exact: true }).tap();
  await pauseTyping(page);
  await result(page, ({ result }) => result === "passed");
  assert.deepEqual(await page.locator(".chapters summary").allTextContents(), [
    "Elections 0 of 5",
    "The log 0 of 7",
    "Beyond Figure 2 1 of 8",
  ]);
  assert.ok(await page.locator(".columns").evaluate(({ scrollWidth }) => scrollWidth <= innerWidth));
  assert.deepEqual(await axeFindings(page), []);
  await named(page, "Hint").tap();
  assert.match(await page.getByRole("link", { name: "See the lesson" }).getAttribute("href"), /\?scenario=log-skip-term$/);
  assert.deepEqual(withoutSyntaxErrors(errors), []);
});

test("the store begins with the learner's own Raft or with ours, and ends with the next step", async () => {
  const { page, errors } = await open("?write=store");
  await result(page);
  assert.ok((await textIn(page)).endsWith(RAFT));
  const own = `let lastApplied = 0; // mine\n${RAFT}`;
  await page.evaluate((solved) => localStorage.setItem("raft-playground write", JSON.stringify({ all: { solved } })), own);
  await page.reload();
  assert.match((await result(page)).message, /never applies entry 1/);
  assert.ok((await textIn(page)).endsWith(own));
  await item(page, "Start with our Raft").click();
  await editor(page).waitFor();
  assert.equal(await textIn(page), taskOf("store").start);
  const { message } = await write(page, STORE);
  assert.equal(message, "My store survived 200 runs");
  await page.getByText("Continue in a terminal").click();
  assert.match(await outputOf(page), /raft-lab judge my_store.js[^]*raft-lab new/);
  assert.deepEqual(errors, []);
});

test("a page that is held up for longer than the sandbox may be silent doesn't start the check again", async () => {
  const { page } = await open("?write=1");
  await result(page);
  let workers = 0;
  page.on("worker", () => workers++);
  await page.evaluate(() => {
    const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (job) {
      MessagePort.prototype.postMessage = post;
      // The job waits with the page, as when the whole computer stands still.
      setTimeout(() => {
        window.testTimers.holdUp(4_500);
        post.call(this, job);
      });
    };
  });
  assert.equal((await write(page, solution("1"))).result, "passed");
  assert.equal(workers, 1);
});

test("homework can set the new tasks, and check.html runs their codes", async () => {
  const { page, errors } = await open("homework.html");
  await page.locator("main").getByText("Write Raft", { exact: true }).click();
  await page.locator('[value="write-store"]').waitFor();
  await page.locator('[value="write-16"]').check();
  await page.locator("#make").click();
  await page.goto(await page.locator("#made a").first().getAttribute("href"));
  await page.locator("#number").fill("4711");
  await page.keyboard.press("Enter");
  await write(page, solution("16"));
  await page.locator("#next").click();
  const code = await page.locator("#code").inputValue();
  const wrongCode = await page.evaluate(
    async (files) => (await (await import(files)).load()).written_code("16", "4712", "loadState(data);"),
    FILES,
  );
  await page.goto(`${site.url}check.html`);
  await page.locator("#codes").fill(`4711,${code}\n4712,${wrongCode}`);
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await page.locator("#results").waitFor();
  assert.deepEqual(await page.locator("#points td:nth-child(2)").allTextContents(), ["1", "0"]);
  assert.deepEqual(errors, []);
});
