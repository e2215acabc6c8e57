// Lessons as homework: a student's link, the completion code, and its check in a terminal.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { after } from "node:test";
import { zip } from "../../xtask/scorm.mjs";
import { assertWords, wordsOf } from "./lesson_words.mjs";
import { test } from "./test.mjs";
import { axeFindings, look, newPage, ready, shows, start } from "./visit.mjs";

const { browser, site, open, stop } = await start();
after(stop);

/** Presses Tab until the element that matches has the focus. */
async function reach(page, selector) {
  for (let step = 0; step < 80; step += 1) {
    if (await look(page, (root, selector) => root.activeElement?.matches(selector), selector)) return;
    await page.keyboard.press("Tab");
  }
  assert.fail(`${selector} cannot be reached`);
}

/** Goes to the next question, or to the end of the lesson. */
async function readOn(page) {
  for (let step = 0; step < 20; step += 1) {
    if (await look(page, (root) => root.querySelector(".quiz, .completion") !== null)) return;
    await page.keyboard.press("PageDown");
    await shows(page, () => !document.querySelector("raft-playground").state.playing);
  }
  assert.fail("the lesson has no end");
}

/** Copies the completion code with the keyboard, and returns the result of its check. */
async function check(page, student) {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await reach(page, '[data-control="copy-code"]');
  await page.keyboard.press("Enter");
  await page.locator(".notice", { hasText: "Copied to the clipboard" }).waitFor();
  const code = await page.evaluate(() => navigator.clipboard.readText());
  assert.equal(code, await look(page, (root) => root.querySelector(".completion code").textContent));
  const [program, ...words] = process.env.BUILT_LAB ? [process.env.BUILT_LAB] : ["cargo", "xtask"];
  const { stdout } = spawnSync(program, [...words, "check-codes", "-"], { input: `${student},${code}\n`, encoding: "utf8" });
  return stdout.split("\n")[1];
}

test("a student answers, copies the completion code, and it is valid", async () => {
  const { page, errors } = await open("?scenario=log-three-of-five&for=4711&speed=1");
  await readOn(page);
  await reach(page, ".quiz input");
  await page.keyboard.type("5");
  await page.keyboard.press("Enter");
  await shows(page, (root) => root.querySelector(".graded")?.innerText.startsWith("Not quite: the answer is 2."));
  await readOn(page);
  assert.deepEqual(await axeFindings(page), []);
  await page.getByText("First answers count").waitFor();
  await page.getByText("Points: 0 of 1").waitFor();
  const result = await check(page, "4711");
  assert.match(result, /^1,4711,4711,log-three-of-five,valid,1,0,"?5: /);
  // The student's variant names other servers.
  assertWords(result.replace(/S\d/g, ""), wordsOf("log-three-of-five", "reply 5:").replace(/S\d/g, ""));
  assert.deepEqual(errors, []);
});

test("beginners get a code on a phone, too", async () => {
  const { page, errors } = await open("?scenario=basics-1-crash&for=s-0042&speed=1", {
    firstVisit: true,
    viewport: { width: 390, height: 844 },
  });
  await readOn(page);
  await reach(page, '.quiz [data-control="answer"]');
  await page.keyboard.press("Enter");
  await shows(page, (root) => root.querySelector(".quiz") === null);
  await readOn(page);
  assert.deepEqual(await axeFindings(page), []);
  assert.match(await check(page, "S-0042"), /^1,S-0042,s-0042,basics-1-crash,valid,1,/);
  assert.deepEqual(errors, []);
});

test("an invalid number is reported", async () => {
  const { page } = await open("?scenario=basics-1-crash&for=Ada+L");
  await page.locator(".notice", { hasText: "for=Ada L: choose a number or a user name" }).waitFor();
});

const THREE_OF_FIVE = wordsOf("log-three-of-five", "title");
const ONE_VOTE = wordsOf("election-one-vote", "title");

const TABLE = `student;code
4711;raft1.log-three-of-five.4711.b3c81e78.5.191b22c7
4712;raft1.log-three-of-five.4711.b3c81e78.5.191b22c7
4713;raft1.log-three-of-five.4713.b3c81e78.2.00000000
`;

const downloadedCsv = (page) =>
  page.getByRole("link", { name: "Download as CSV" }).evaluate(({ href }) => fetch(href).then((response) => response.text()));

test("lecturers paste a table into a page, and get the results and the wrong answers of the class", async () => {
  const { page, errors } = await newPage(browser, { realFrames: true });
  await page.goto(`${site.url}check.html`);
  await page.getByLabel("Students and codes").fill(TABLE);
  await page.getByRole("button", { name: "Check" }).press("Enter");
  await page.getByRole("status").filter({ hasText: "3 codes, 1 valid, 1 made for another student, 1 damaged" }).waitFor();
  const notes = [`${THREE_OF_FIVE}: made for another student`, `${THREE_OF_FIVE}: damaged`];
  assert.deepEqual(await page.locator("#points td:last-child").allTextContents(), ["", ...notes]);
  const csv = await downloadedCsv(page);
  assert.deepEqual(csv.split("\r\n").slice(2), [`4712,0,0,${notes[0]}`, `4713,0,0,${notes[1]}`]);
  const results = await page.locator("#each tr").evaluateAll((rows) => rows.map((row) => row.cells[4].textContent));
  assert.deepEqual(results.slice(0, 3), ["result", "valid", "made for another student's number"]);
  assert.match(results[3], /damaged/);
  // The summary quotes the released text, for which the code was made.
  assertWords(await page.locator("#summary").innerText(), "1 answered 5: Three servers have entry 5, which is from term 2.");
  assert.deepEqual(await axeFindings(page), []);
  await page.locator("#file").setInputFiles({ name: "a.csv", mimeType: "text/csv", buffer: Buffer.from("\n") });
  await page.getByRole("status").filter({ hasText: "There are no codes in a.csv." }).waitFor();
  assert.deepEqual(errors, []);
});

/** The points in check.html, row by row. */
const points = (page) =>
  page.locator("#points tr").evaluateAll((rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent)));

test("lecturers choose an Excel workbook, and download the points of each student for their spreadsheet", async () => {
  const { page, errors } = await newPage(browser, { realFrames: true });
  await page.goto(`${site.url}check.html`);
  const codes = "raft1.log-three-of-five.4711.b3c81e78.5.191b22c7+raft1.election-one-vote.4711.976146b4.no.c77829a3";
  const cell = (place, text) => `<c r="${place}" t="inlineStr"><is><t>${text}</t></is></c>`;
  const sheet = `<worksheet><sheetData><row r="1">${cell("A1", "Name")}${cell("B1", "Number")}</row>
    <row r="3">${cell("A3", "Ada")}<c r="B3" t="s"><v>0</v></c>${cell("D3", codes)}</row>
    <row r="4">${cell("A4", "Eve")}<c r="B4"><v>4.712E3</v></c></row></sheetData></worksheet>`;
  const buffer = zip({
    "xl/sharedStrings.xml": Buffer.from("<sst><si><t>04711</t></si></sst>"),
    "xl/worksheets/sheet1.xml": Buffer.from(sheet),
  });
  await page.locator("#file").setInputFiles({ name: "a.xlsx", mimeType: "application/octet-stream", buffer });
  await page.getByRole("status").filter({ hasText: "2 codes, 2 valid, 1 missing" }).waitFor();
  assert.deepEqual(await points(page), [
    ["student", "name", `${ONE_VOTE} (of 1)`, `${THREE_OF_FIVE} (of 1)`, "total (of 2)", "note"],
    ["04711", "Ada", "1", "0", "1", ""],
    ["4.712E3", "Eve", "0", "0", "0", `${ONE_VOTE}: missing; ${THREE_OF_FIVE}: missing`],
  ]);
  assert.deepEqual(await axeFindings(page), []);
  const csv = await downloadedCsv(page);
  assert.match(csv, /\r\n"=""04711""",1,0,1,,Ada\r\n/, "points are numbers, and students keep their zeros");
  // With an empty text field, the button is for the file.
  await page.getByRole("button", { name: "Check" }).click();
  await page.getByRole("status").filter({ hasText: "a.xlsx: 2 codes, 2 valid" }).waitFor();
  await page.locator("#file").setInputFiles({ name: "a.xlsx", mimeType: "application/octet-stream", buffer: buffer.subarray(0, 99) });
  await page.getByRole("status").filter({ hasText: "Can't check a.xlsx: the workbook is damaged. Save it again" }).waitFor();
  assert.deepEqual(errors, []);
});

test("codes of a lecturer's own scenario need its file", async () => {
  const { page, errors } = await newPage(browser, { realFrames: true });
  await page.goto(`${site.url}check.html`);
  await page.getByLabel("Students and codes").fill("4711,raft1.own-0999e84c.4711.b4fc5e8b.yes.5c23bcc9");
  await page.getByRole("button", { name: "Check" }).click();
  await page.getByRole("cell", { name: "add the file (.raft) of your scenario own-0999e84c" }).waitFor();
  const buffer = Buffer.from("title A\nservers 3\nelect S1\nask Does S1 lead?\ndecide S1 leads term 1\n");
  await page.locator("#file").setInputFiles({ name: "a.raft", mimeType: "text/plain", buffer });
  await page.getByRole("status").filter({ hasText: "1 code, 1 valid" }).waitFor();
  assert.deepEqual(await points(page), [
    ["student", "A (of 1)", "total (of 1)", "note"],
    ["4711", "1", "1", ""],
  ]);
  assert.deepEqual(errors, []);
});

test("the check of a large class shows its progress and can be canceled, and its long tables are drawn piece by piece", async () => {
  const { page, errors } = await newPage(browser, { realFrames: true });
  await page.goto(`${site.url}check.html`);
  const check = (rows) => {
    const buffer = Buffer.from("4711,raft1.log-three-of-five.4711.b3c81e78.5.191b22c7\n".repeat(rows));
    return page.locator("#file").setInputFiles({ name: "a.csv", mimeType: "text/csv", buffer });
  };
  await check(50_000);
  await page.locator("progress[max='50000']").waitFor();
  await page.getByRole("button", { name: "Cancel" }).click();
  await page.getByRole("status").filter({ hasText: "You canceled the check." }).waitFor();
  await check(130);
  await page.getByRole("status").filter({ hasText: "130 codes" }).waitFor();
  assert.deepEqual([await page.locator("#each tr").count(), await page.locator("#checking").isVisible()], [101, false]);
  await page.getByRole("button", { name: "Show more (30 rows left)" }).click();
  assert.deepEqual([await page.locator("#each tr").count(), errors], [131, []]);
});

test("a warning stands above the points if the codes are in the wrong rows", async () => {
  const { page, errors } = await newPage(browser, { realFrames: true });
  await page.goto(`${site.url}check.html`);
  const codes = ["raft1.log-three-of-five.4711.b3c81e78.5.191b22c7", "raft1.election-split-vote.0047110.2cde9798.0.7b98e8ab"];
  await page.getByLabel("Students and codes").fill(`0047110,${codes[0]}\n4711,${codes[1]}`);
  await page.getByRole("button", { name: "Check" }).click();
  await page.getByRole("alert").filter({ hasText: "has probably been shifted" }).waitFor();
  await page.getByRole("status").filter({ hasText: "2 codes, 0 valid, 2 made for another student" }).waitFor();
  assert.deepEqual([await axeFindings(page), errors], [[], []]);
});

test("the checker names several tables instead of dropping one, and checks what it was given last", async () => {
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}check.html`);
  const row = "4711,raft1.basics-1-crash.4711.f8089013.yes.5fb69730\n";
  const table = (name) => ({ name, mimeType: "text/csv", buffer: Buffer.from(row) });
  const says = (text) => page.locator("#state", { hasText: text }).waitFor();
  const checkAgain = async () => {
    await page.locator("#state").evaluate((state) => state.replaceChildren());
    await page.getByRole("button", { name: "Check", exact: true }).click();
  };
  await page.locator("#codes").fill(row.repeat(2));
  await page.locator("#file").setInputFiles([table("a.csv"), table("b.csv")]);
  await says("Can't check a.csv and b.csv together");
  await page.locator("#file").setInputFiles(table("b.csv"));
  await says("b.csv: 1 code");
  await checkAgain();
  await says("b.csv: 1 code");
  await page.locator("#codes").fill(row.repeat(3));
  await checkAgain();
  await says(/^3 codes/);
  assert.deepEqual(errors, []);
});

test("in the site's own tab, a reload gives no second try, and another student begins anew", async () => {
  const { page, errors } = await open("?scenario=log-three-of-five&for=4711&speed=1", { firstVisit: true });
  await readOn(page);
  await page.locator(".quiz input").fill("77");
  await page.keyboard.press("Enter");
  await shows(page, () => localStorage["raft-playground answers log-three-of-five 4711"]);
  await page.reload();
  await ready(page);
  await readOn(page);
  assert.equal(await page.locator(".quiz input").count(), 0);
  await page.goto(`${site.url}?scenario=log-three-of-five&for=4712&speed=1`);
  await ready(page);
  await readOn(page);
  assert.equal(await page.locator(".quiz input").count(), 1);
  assert.deepEqual(errors, []);
});
