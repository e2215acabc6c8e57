// All of Raft in Python, in the page. tests/judge/python.test.mjs has its verdicts.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { brotliCompressSync } from "node:zlib";
import { linkTo } from "../../www/write/storage/link.js";
import { changed, SOLUTION } from "../judge/python/programs.mjs";
import { IS_WHOLE } from "../sweep.mjs";
import { DIST, FILES } from "./serve.mjs";
import { test } from "./test.mjs";
import { axeFindings, item, named, saved, start } from "./visit.mjs";
import { learner, replace, result, run, textIn, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

const atTop = (text) => changed("class Raft(Server):", `${text}\nclass Raft(Server):`);
/** It leaves a mark in the interpreter, and fails if it finds one. */
const MARKING = 'import sys\nassert vars(sys).setdefault("mark", NAME) == NAME, "It is not fresh"';

test("choosing Python downloads it with a progress bar, and each language keeps its text and its address", async (t) => {
  const { page, errors } = await learner(browser, `${site.url}?write=all`);
  const paths = new Set();
  await write(page, "// In JavaScript");
  page.on("request", (request) => paths.add(request.url().replace(site.url, "")));
  let arrive;
  const arrived = new Promise((resolve) => (arrive = resolve));
  await page.route("**/python.wasm", (route) => arrived.then(() => route.continue()));
  await named(page, "Python").press("Enter");
  await page.getByRole("progressbar", { name: "Download of Python" }).waitFor();
  assert.equal(page.url(), `${site.url}?write=all-python`);
  assert.equal(await page.locator(".languages :focus[aria-pressed=true]").textContent(), "Python");
  arrive();
  assert.equal((await result(page)).exercise, "all-python");
  assert.match((await run(page)).output, /Begin with on_election_timeout/);
  assert.deepEqual(await axeFindings(page), []);

  const files = [...paths].filter((path) => /python/.test(path) && !path.startsWith("?"));
  assert.equal(files.length, 4, String(files));
  // Brotli needs half a minute for that.
  if (IS_WHOLE) {
    const bytes = files.reduce((sum, path) => sum + brotliCompressSync(readFileSync(DIST + path)).length, 0);
    t.diagnostic(`Python takes ${Math.round(bytes / 1_000)} KB`);
    assert.ok(bytes <= 4e6, String(bytes));
  }

  await replace(page, "class Raft(Server):");
  await page.keyboard.type("\ndef on_vote(self, args):\nif args.cand");
  // While the editor updates its suggestions, it ignores a click on them.
  const suggestions = page.locator(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)");
  await suggestions.getByRole("option", { name: /^candidate_id/ }).click();
  await page.keyboard.type(":\nself.rest");
  await suggestions.getByRole("option", { name: /^restart_election_timer/ }).click();
  await page.keyboard.type("\nreturn\n#");
  const text =
    "class Raft(Server):\n    def on_vote(self, args):\n        if args.candidate_id:\n            self.restart_election_timer\n            return\n        #";
  assert.deepEqual(await page.locator(".open .keyword").allTextContents(), ["class", "def", "if", "return"]);
  assert.equal(String((await saved(page, () => item(page, "Save file").click())).bytes), text);
  await named(page, "JavaScript").click();
  await page.locator(".cm-content", { hasText: "// In JavaScript" }).waitFor();
  await item(page, "All of Raft").click();
  await page.locator(".cm-content", { hasText: "on_vote" }).waitFor();
  assert.equal(await textIn(page), text);
  assert.deepEqual(errors, []);
});

test("an element shows Python's errors, prints and variables, reaches no server, and stops an endless loop", async () => {
  const reached = [];
  const listener = createServer((_, response) => response.end()).on("connection", () => reached.push("a connection"));
  await new Promise((resolve) => listener.listen(0, "127.0.0.1", resolve));
  after(() => listener.close());
  site.pages.set(
    "/python.html",
    '<script type="module" src="raft-playground.js"></script><raft-playground write="all-python" style="height: 700px"></raft-playground>',
  );
  const { page } = await learner(browser);
  await page.goto(`${site.url}python.html`);
  await result(page);
  const [worker] = page.workers();

  await write(page, changed("if granted:", "if granted"));
  await named(page, "Line 42").click();
  assert.equal(await page.locator(".wrong").getAttribute("data-note"), "SyntaxError: expected ':'");
  await write(page, changed("self.voted_for = self.me", 'print("votes for", self.me, end="!\\n")'));
  assert.deepEqual(page.workers(), [worker], "an edit keeps the interpreter");
  await page.getByRole("tab", { name: /^Console 1/ }).click();
  await page.getByRole("option", { name: /S1 votes for 1!$/ }).click();
  await page.getByRole("tab", { name: "Variables" }).click();
  const values = await page.locator(".values").innerText();
  assert.match(
    values,
    /S1 has run on_election_timeout[^]*voted_for\s+None[^]*votes\s+\{1\}[^]*print\s+votes for[^]*\[Entry\(term=0, command=None\)\]/,
  );

  // Python can reach the worker's JavaScript, which has no more rights than a learner's.
  const ends = await worker.evaluate(async (address) => {
    const tries = [() => fetch(address, { mode: "no-cors" }), () => import(address)];
    const ends = await Promise.allSettled(tries.map(async (attempt) => attempt()));
    return [origin, typeof document, typeof localStorage, ...ends.map(({ status }) => status)];
  }, `http://127.0.0.1:${listener.address().port}/`);
  assert.deepEqual([...ends, ...reached], ["null", "undefined", "undefined", "rejected", "rejected"]);

  const endless = changed("        self.commit()\n", "        while self.log:\n            self.last_index()\n");
  assert.equal((await write(page, endless)).message, "on_append_entries_reply never returns");
  assert.match(await page.locator(".result").innerText(), /loop in line 117/);
});

test("homework can be handed in in Python, and each student's code in check.html gets a fresh interpreter", async () => {
  const { page, errors } = await learner(browser, `${site.url}homework.html#do=write-all&number=4711`, { hasAllRuns: false });
  await named(page, "Python").click();
  await result(page, ({ exercise }) => exercise === "all-python");
  assert.equal((await write(page, atTop(MARKING.replaceAll("NAME", "1")))).message, "My Raft survived 1,000 runs");
  await page.locator("#next").click();
  const code = await page.locator("#code").inputValue();
  assert.match(code, /^raft1\.write-all\.4711\./);
  const codeFor = (number, text) =>
    page.evaluate(
      async ([files, ...what]) => (await (await import(files)).load()).written_code("all", ...what),
      [FILES, number, `#!python\n${text}`],
    );
  const [failing, other] = [
    await codeFor("4712", `${MARKING.replaceAll("NAME", "2")}\n1 / 0`),
    await codeFor("4713", SOLUTION + MARKING.replaceAll("NAME", "3")),
  ];
  await page.goto(`${site.url}check.html`);
  await page.locator("#codes").fill(`4711,${code}\n4712,${failing}${IS_WHOLE ? `\n4713,${other}` : ""}`);
  let interpreters = 0;
  // The worker that replays the codes is no interpreter.
  page.on("worker", (worker) => (interpreters += worker.url().endsWith("/worker.js") ? 0 : 1));
  await named(page, "Check").click();
  await page.locator("#results").waitFor();
  const points = await page.locator("#points td:nth-child(2)").allTextContents();
  // The failing code gets a second one, because a failure counts only if it repeats.
  assert.deepEqual([points, interpreters], IS_WHOLE ? [["1", "0", "1"], 4] : [["1", "0"], 3]);
  assert.deepEqual(errors, []);
});

test("code from a link waits for Run, and shares no interpreter with the visitor's own", async () => {
  const { page } = await learner(browser, await linkTo(site.url, "all-python", MARKING.replaceAll("NAME", "1")));
  await page.getByText("This code came with a link").waitFor();
  assert.equal(await page.locator("iframe").count(), 0);
  await named(page, "Run").click();
  assert.match((await result(page)).message, /needs a class Raft/);
  await page.evaluate(() => (location.hash = ""));
  await result(page);
  assert.match((await write(page, MARKING.replaceAll("NAME", "2"))).message, /needs a class Raft/);
});

test("the single file leaves Python out, and says so", async () => {
  const file = `${DIST}raft-playground.html`;
  assert.doesNotMatch(readFileSync(file, "utf8"), /loadPyodide|on_election_timeout/);
  const { page } = await learner(browser, `${pathToFileURL(file)}?write=all-python`, { offline: true });
  await page.getByText("leaves out Python").waitFor();
  assert.equal((await result(page)).exercise, "all");
});
