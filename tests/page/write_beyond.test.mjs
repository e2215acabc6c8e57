// The tasks of Write Raft beyond Figure 2. write_exercises.test.mjs has their typical mistakes.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { operationsIn } from "../../www/write/beyond/chart.js";
import { joined } from "../../www/write/raft.js";
import { fileOf, taskOf } from "../../www/write/tasks.js";
import { judge } from "./judging.mjs";
import { OTHER_SOLUTIONS } from "./other_solutions.mjs";
import { axeFindings, start } from "./visit.mjs";
import { editor, learner, ours, RAFT, result, textIn, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

const open = (path, options) => learner(browser, site.url + path, options);
const solution = (number) => taskOf(number).solution;
const STORE = joined(fileOf("19", solution("19")));
const changed = (text, old, replacement) => {
  assert.ok(text.includes(old), old);
  return text.replace(old, replacement);
};

for (const [name, text] of Object.entries(OTHER_SOLUTIONS)) {
  test(`exercise ${name} passes with a solution in another style`, () => {
    assert.ok(text.split("\n").length <= 15);
    assert.match(judge(name, text, { isBrief: true }).words, /^It passes/);
  });
}

test("a store of all those other solutions passes, with and without onRead", () => {
  for (const name of ["18", "19"]) {
    const file = fileOf(name, OTHER_SOLUTIONS[name], { solved: (earlier) => OTHER_SOLUTIONS[earlier] });
    assert.match(judge("store", joined(file), { runs: 24, isBrief: true }).words, /^It passes/);
  }
});

test("the store leads from a whole Raft to the next missing part, step by step", () => {
  const without = (name) => joined(fileOf(name, taskOf(name).start));
  for (const [text, words] of [
    [taskOf("store").start, /^S\d never applies entry 1/],
    [without("18"), /^C1 asks again and again, and gets no answer[^]*Keep the answer/],
    [without("17"), /^Client 1 added 5 to x[^]*executes C1's request 1 \(add x 5\) twice/],
    [without("14"), /^S\d's log is full/],
    [without("15"), /^S\d tries to send entry \d to S\d, but has deleted it/],
    [without("16"), /^S\d doesn't install a snapshot/],
    [changed(STORE, ', "lastIncludedIndex"]', "]"), /^S\d restarts with lastIncludedIndex 0/],
    [changed(STORE, "  commitIndex = lastApplied = lastIncludedIndex;\n", ""), /onStart must load the snapshot/],
    [changed(STORE, '"snapshot", ', ""), /Is the snapshot in onDisk/],
  ])
    assert.match(judge("store", text, { isBrief: true }).words, words);
});

test("the store refuses each typical mistake of its exercises", () => {
  for (const name of ["14", "15", "16", "17", "18", "19"]) {
    // A state that is ahead of its index does no harm in a store: its table of clients skips the entries that it has already.
    for (const { change } of taskOf(name).mistakes.filter(({ change }) => change[1] !== "data: saveState()")) {
      const { wrong } = judge("store", joined(fileOf(name, solution(name).replace(...change))), { runs: 100, isBrief: true });
      assert.ok(wrong, `${name}: ${change}`);
    }
  }
});

test("the client alone doesn't tell whose entry has taken an index", () => {
  const text = changed(
    changed(solution("18"), "term: currentTerm, answer", "command, answer"),
    "client?.term === entry.term",
    "client?.command.client === entry.command.client",
  );
  assert.match(judge("18", text, { isBrief: true }).words, /a late copy of its previous request/);
});

test("a stale read is shown with the one write that it contradicts, and a retry with its servers", () => {
  const stale = judge("19", taskOf("19").start);
  const words = (film, ids) => operationsIn(film.log).flatMap(({ id, words }) => (ids.includes(id) ? words : []));
  assert.deepEqual(words(stale, stale.wrong.operations), ["C1 set x 2", "C2 get x"]);
  const [repeated] = operationsIn(judge("17", taskOf("17").start).log);
  assert.ok(1 < repeated.attempts.length && repeated.called < repeated.ended, JSON.stringify(repeated));
});

test("the page shows the contradiction, and after the solution, snapshots and clients", async () => {
  const { page, errors, close } = await open("?write=19");
  assert.match((await result(page)).message, /^Client 2 read x = 1/);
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
  await close();
});

test("on a phone, the groups show their progress, and each exercise leads to its lesson", async () => {
  const { page, context, errors, close } = await open("?write=1", { viewport: { width: 390, height: 844 }, hasTouch: true });
  const asked = [];
  context.on("request", (request) => asked.push(request.url()));
  await page.reload();
  await result(page);
  assert.deepEqual(
    asked.filter((address) => /later|beyond/.test(address)),
    [],
  );
  const groups = page.getByRole("navigation", { name: "Exercises" }).getByRole("link", { name: / of / });
  await groups.last().tap();
  await page.waitForURL(/write=13/);
  for (const line of solution("13").split("\n")) await page.locator(".choices").getByText(line.trim(), { exact: true }).tap();
  await result(page, ({ result }) => result === "passed");
  assert.deepEqual(await page.locator(".groups a").allTextContents(), ["Elections 0 of 5", "The log 0 of 8", "Beyond Figure 2 1 of 9"]);
  assert.ok(await page.locator(".halves").evaluate(({ scrollWidth }) => scrollWidth <= innerWidth));
  assert.deepEqual(await axeFindings(page), []);
  assert.match(await page.getByRole("link", { name: "See the lesson" }).getAttribute("href"), /\?scenario=log-skip-term$/);
  assert.deepEqual(ours(errors), []);
  await close();
});

test("the store begins with the learner's own Raft or with ours, and ends with the next step", async () => {
  const { page, errors, close } = await open("?write=store");
  await result(page);
  assert.ok((await textIn(page)).endsWith(RAFT));
  const own = `let lastApplied = 0; // mine\n${RAFT}`;
  await page.evaluate((solved) => localStorage.setItem("raft-playground write", JSON.stringify({ all: { solved } })), own);
  await page.reload();
  assert.match((await result(page)).message, /never applies entry 1/);
  assert.ok((await textIn(page)).endsWith(own));
  await page.getByRole("button", { name: "Start with our Raft" }).click();
  await editor(page).waitFor();
  assert.equal(await textIn(page), taskOf("store").start);
  const { message, words } = await write(page, STORE);
  assert.equal(message, "My store survived 200 runs");
  assert.match(words, /Go, Python or Java[^]*cargo install --path lab/);
  assert.deepEqual(errors, []);
  await close();
});

test("a page that is held up for longer than the sandbox may be silent doesn't start the check again", async () => {
  const { page, close } = await open("?write=1");
  await result(page);
  let workers = 0;
  page.on("worker", () => workers++);
  await page.evaluate(() => {
    const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (job) {
      MessagePort.prototype.postMessage = post;
      // The job waits with the page, as when the whole computer stands still.
      setTimeout(() => {
        for (const end = Date.now() + 4_500; Date.now() < end; );
        post.call(this, job);
      });
    };
  });
  assert.equal((await write(page, solution("1"))).result, "passed");
  assert.equal(workers, 1);
  await close();
});

test("homework can set the new tasks, and check.html runs their codes", async () => {
  const { page, errors, close } = await open("homework.html");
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
  const wrong = await page.evaluate(async () => (await (await import("./files.js")).load()).written_code("16", "4712", "loadState(data);"));
  await page.goto(`${site.url}check.html`);
  await page.locator("#codes").fill(`4711,${code}\n4712,${wrong}`);
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await page.locator("#results").waitFor();
  assert.deepEqual(await page.locator("#points td:nth-child(2)").allTextContents(), ["1", "0"]);
  assert.deepEqual(errors, []);
  await close();
});
