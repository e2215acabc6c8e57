// What the announcer says, and when. tests/tools/orca.test.mjs checks the same with a real screen reader.
import assert from "node:assert/strict";
import { after } from "node:test";
import { LESSONS, sampleOf } from "../sweep.mjs";
import { focusedText, hear, installEars, spokenText } from "./ears.mjs";
import { test } from "./test.mjs";
import { control, elapse, holds, list, look, newPage, pass, ready, start, state } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

const SYMBOLS = /[←→★✕✓§]/;

async function visit(path, options = {}) {
  const visit = await newPage(browser, { firstVisit: true, scripts: [installEars], ...options });
  await visit.page.goto(site.url + path);
  await ready(visit.page);
  return visit;
}

const mainButton = (page) => page.locator(".forward > *").first();
const mode = (page) => look(page, (root) => root.querySelector(".frame").dataset.mode);

/** The announcements of so many seconds, each with the second in which it came. */
async function listen(page, seconds) {
  const heard = [];
  for (let second = 0; second <= seconds; second += 1) {
    await pass(page, second ? 1_000 : 50);
    heard.push(...(await hear(page)).map((words) => ({ second, words })));
  }
  return heard;
}

/** Presses a button, and returns the announcements until the lesson waits for the reader. */
async function press(page, button) {
  await button.press("Enter");
  await pass(page, 60);
  const first = await hear(page);
  const waits = ({ playing, scenario }) =>
    !playing || scenario.over || !!document.querySelector("raft-playground").shadowRoot.querySelector("[data-mode=task]");
  await holds(page, waits, null, { frameMs: 50, framesPerLook: 4 });
  await pass(page, 100);
  return [...first, ...(await hear(page))];
}

test("the announcer is the only live region of a lesson and of free play, and outlasts a change of the lesson", async () => {
  const { page } = await visit("?scenario=election-one-vote");
  const announcer = await page.evaluateHandle(() => document.querySelector("raft-playground").shadowRoot.lastElementChild);
  await page.evaluate(() => document.querySelector("raft-playground").open("log-figure-8"));
  await control(page, "playground").click();
  await page.locator(".actions").waitFor();
  assert.equal(await page.locator("[aria-live], [role=status], [role=log]").count(), 0);
  assert.ok(await announcer.evaluate((element) => element.isConnected && element.style.clipPath !== ""));
});

for (const name of sampleOf(LESSONS, 30)) {
  test(`each step, question and verdict of ${name} is said once, in words`, async () => {
    const { page, errors } = await visit(`?scenario=${name}`);
    for (let presses = 0; presses < 60 && (await mode(page)) !== "finished"; presses += 1) {
      const shownText = () => look(page, (root) => root.querySelector("#sentence").innerText.replace(/\s+/g, " ").trim());
      const before = await shownText();
      const announcements = await press(page, mainButton(page));
      const takesFocus = await look(page, (root) => root.activeElement?.matches(".lesson"));
      const heard = [takesFocus ? await focusedText(page) : "", ...announcements].join(" ");
      assert.doesNotMatch(heard, SYMBOLS);
      const shown = await shownText();
      // The last sentence returns at the end, and a text with symbols is said in other words.
      if (shown === before || SYMBOLS.test(shown) || (await mode(page)) === "finished") continue;
      const lastSentence = shown.split(/(?<=[.?!]) /).at(-1);
      assert.equal(heard.split(lastSentence).length - 1, 1, `“${lastSentence}” in “${heard}”`);
    }
    assert.equal(await mode(page), "finished");
    assert.deepEqual(errors, []);
  });
}

test("a step has its number, a question takes the focus directly before its answers, and the verdict follows the answer", async () => {
  const { page } = await visit("learn/election-one-vote/");
  assert.match((await press(page, mainButton(page))).join(), /^Step 2 of 5\. S5 /);
  assert.deepEqual(await press(page, mainButton(page)), []);
  assert.match(await focusedText(page), /^Step 3 of 5\. How many votes will S5 have/);
  await page.keyboard.press("Tab");
  assert.equal(await focusedText(page), "0");
  const heard = await press(page, page.getByRole("button", { name: "1", exact: true }));
  assert.match(heard.at(-1), /^Right: the answer is 1\./);
  assert.equal(await focusedText(page), "Next");
});

test("a move in a task is announced with its goal and the next one, and never as a refusal", async () => {
  const { page } = await visit("learn/story-1-one-server/");
  await press(page, mainButton(page));
  const move = async (index) => {
    const button = page.locator(".moves > button").nth(index);
    await button.press("Enter");
    return (await listen(page, 1)).map(({ words }) => words).join(" | ");
  };
  // The narrator's words for an action are only there once they are prefetched, which tests/tools/orca.test.mjs checks.
  assert.match(await move(0), /^S1 has crashed\. Goal reached: [^|]* You have reached 1 of 3 goals\. Next goal: [^|]*$/);
  assert.match(await move(1), /^Goal reached: Wipe its disk\. You have reached 2 of 3 goals\. Next goal: [^|]*$/);
  assert.equal(await page.locator(".moves > button").nth(1).getAttribute("aria-description"), "Wipe disk");
  const end = await move(2);
  assert.match(end, /^You did it\./);
  assert.equal(end.split("You now know").length, 2);
});

test("a question about logs that differ says their terms first", async () => {
  const { page } = await visit("learn/election-later-term/");
  await press(page, mainButton(page));
  assert.match(
    await focusedText(page),
    /On S1, entries 1 through 4 are from term 1\..* S3, entries 1 through 2 are from term 1, and entry 3 is from term 2\. Which /,
  );
});

test("a change in the picture isn't announced if the step's text has the same words", async () => {
  // At this speed, the step comes within the pause after the key. A slower step would rightly announce the crash on its way.
  const { page } = await visit("learn/log-figure-8/?speed=1");
  let heard = "";
  while (!heard.includes("Step 5 of")) heard = (await press(page, mainButton(page))).join(" ");
  assert.equal(heard.split("S1 has crashed").length, 2, heard);
  assert.match(heard, /S5 is running again\./);
});

test("an unavailable button says why when Tab reaches it", async () => {
  const { page } = await visit("learn/story-1-one-server/");
  await press(page, mainButton(page));
  await listen(page, 2);
  await page.keyboard.press("Tab");
  assert.deepEqual(await hear(page), []);
  await page.keyboard.press("Tab");
  assert.deepEqual(await hear(page), [await page.locator(".moves > :focus").getAttribute("title")]);
});

test("an empty log and the signs in the table of disks have words", async () => {
  const { page } = await visit("learn/disk-fsync/");
  assert.equal(await spokenText(page.locator('[data-log="1"] td').first()), "S1: no entries");
  while (!(await page.locator(".reason", { hasText: "✕" }).count())) await press(page, mainButton(page));
  assert.equal(await page.locator(".reason").getByRole("columnheader", { name: "S1" }).count(), 1);
  const table = await spokenText(page.locator(".reason"));
  assert.match(table, /lost/);
  assert.doesNotMatch(table, /[✕–]/);
});

test("a server in the story says if its latest entry hasn't been carried out", async () => {
  const { page } = await visit("learn/story-6-raft/");
  for (let step = 1; step < 3; step += 1) await press(page, mainButton(page));
  assert.equal(
    await page.locator('[data-server="2"]').getAttribute("aria-label"),
    "S2, has saved the change “seat: Ana” but hasn't carried it out yet",
  );
});

test("a step that takes long says that the cluster is playing, and what changes on the way", async () => {
  const { page } = await visit("learn/membership-two-majorities/");
  const heard = [];
  while ((await mode(page)) !== "finished") {
    await mainButton(page).press("Enter");
    do heard.push(...(await listen(page, 1)).map(({ words }) => words));
    while ((await state(page)).playing && (await mode(page)) !== "finished");
  }
  const said = heard.join(" ");
  assert.match(said, /Playing to the next step\./);
  assert.match(said, /S2 is running again\./);
  assert.ok(said.split("S3 has crashed.").length <= 2, said);
});

test("in free play, an action gets one announcement at once, and its outcome one more, with the result first", async () => {
  const { page } = await visit("playground/?seed=1");
  await pass(page, 3_000);
  for (const [id, action, outcome] of [
    ["send", /^You sent S1 the request set x to 8\.$/, /^Your write set x to 8 is committed\./],
    ["crash", /^You crashed S1\.$/, /^S[2-5] won term \d/],
    ["part", /^You split S\d from the others\.$/, /^S\d won term \d/],
  ]) {
    const { leader } = await state(page);
    await page.locator(`.actions [data-control="${id}"]`).press("Enter");
    const heard = [];
    let wonAt;
    for (let second = 0; second < 25 && heard.length < 2; second += 1) {
      heard.push(...(await listen(page, second ? 1 : 0)).map(({ words }) => ({ words, second })));
      if (![null, leader].includes((await state(page)).leader)) wonAt ??= second;
    }
    heard.push(...(await listen(page, 5)));
    assert.equal(heard.length, 2, JSON.stringify(heard));
    assert.deepEqual([heard[0].second, action.test(heard[0].words), outcome.test(heard[1].words)], [0, true, true], JSON.stringify(heard));
    if (wonAt) assert.ok(heard[1].second <= Math.max(wonAt + 1, 3), `won at ${wonAt} s: ${JSON.stringify(heard)}`);
  }
});

test("an outcome that is out of date before it can be said is dropped", async () => {
  const { page } = await visit("playground/?seed=1&speed=1");
  await pass(page, 1_000);
  await page.locator('.actions [data-control="send"]').press("Enter");
  const heard = await hear(page);
  // The first write is committed while the announcement of its request still takes its time.
  await pass(page, 300);
  heard.push(...(await hear(page)));
  await page.locator('.actions [data-control="send"]').press("Enter");
  heard.push(...(await listen(page, 6)).map(({ words }) => words));
  assert.deepEqual(
    heard.map((words) => words.split(".")[0]),
    ["You sent S1 the request set x to 8", "You sent S1 the request set x to 9", "Your write set x to 9 is committed"],
  );
});

/** All that is announced in so many seconds, as one text. */
const wordsIn = async (page, seconds) => (await listen(page, seconds)).map(({ words }) => words).join(" ");
const act = (page, id) => page.locator(`.actions [data-control="${id}"]`).press("Enter");

test("a write that fails is announced, although the headline is about the election", async () => {
  const { page } = await visit("playground/?seed=1&speed=1");
  await pass(page, 1_000);
  await act(page, "crash");
  await pass(page, 100);
  await act(page, "send");
  const said = await wordsIn(page, 8);
  assert.equal(said.split("Your write set x to 8 will get no answer").length, 2, said);
  assert.match(said, /won term 2/);
});

test("a write that overwrites an earlier one is announced along with the earlier one's fate", async () => {
  const { page } = await visit("playground/?seed=1&speed=1");
  for (const id of ["part", "send", "heal-all", "send"]) {
    await listen(page, 2);
    await act(page, id);
  }
  const said = await wordsIn(page, 8);
  assert.match(said, /Your write set x to 9 is committed\./);
  assert.match(said, /Your write set x to 8 was overwritten\./);
});

test("closing a card repeats no news, and closing a dialog is announced", async () => {
  const { page } = await visit("playground/?seed=1&speed=1");
  await act(page, "send");
  assert.match(await wordsIn(page, 8), /is committed/);
  for (let time = 0; time < 2; time += 1) {
    await page.keyboard.press("2");
    assert.match(await wordsIn(page, 5), /S2/);
    await page.keyboard.press("Escape");
    assert.equal(await wordsIn(page, 5), "");
  }
  await page.keyboard.press("?");
  await page.locator("dialog").waitFor();
  assert.equal(await wordsIn(page, 0), "");
  await page.keyboard.press("Escape");
  assert.equal(await wordsIn(page, 0), "Dialog closed.");
});

for (const [level, expected] of [
  ["nothing", /^$/],
  ["only leaders and faults", /^You crashed S1\. \| S\d won term \d+, [^.]*\.$/],
  ["everything", /^S1 crashes\. \| (?!You)/],
]) {
  test(`the level “${level}” says that much about a crash`, async () => {
    const { page } = await visit("playground/?seed=1");
    await page.locator(".app").press("?");
    await list(page, "say").selectOption(level);
    await page.keyboard.press("Escape");
    await listen(page, 4);
    await page.locator('.actions [data-control="crash"]').press("Enter");
    assert.match((await listen(page, 14)).map(({ words }) => words).join(" | "), expected);
  });
}

test("a Chinese page announces in Chinese, without symbols", async () => {
  const { page } = await visit("zh/playground/?seed=1");
  await page.locator('.actions [data-control="send"]').press("Enter");
  const heard = (await listen(page, 8)).map(({ words }) => words);
  assert.equal(heard.length, 2);
  for (const words of heard) assert.match(words, /把 x 设为 8/);
});

test("each Run is announced with its verdict, even if that hasn't changed", async () => {
  const { page } = await visit("?write=1", { realFrames: true });
  await page.locator(".servers.loaded").waitFor();
  for (let time = 0; time < 2; time += 1) {
    await page.locator(".run").click();
    let heard = "";
    while (!heard.includes("which Raft forbids")) heard += await hear(page);
    assert.match(heard, /\(section 5\.2\)/);
    await elapse(page, 5_000);
  }
});

test("homework begins at the title and the first sentence of its lesson", async () => {
  const { page } = await newPage(browser);
  await page.goto(`${site.url}homework.html#do=election-one-vote`);
  await page.getByLabel("Your student number").fill("s1234");
  await page.keyboard.press("Enter");
  await page.locator(".lesson:focus").waitFor();
  assert.match(await focusedText(page), /^S\d voted for itself\. Step 1 of 5\. S\d and S\d /);
});

test("in homework, the introduction isn't repeated, the code has its length, and copying is announced", async () => {
  const { page } = await newPage(browser, { scripts: [installEars], permissions: ["clipboard-write"] });
  await page.goto(`${site.url}homework.html#do=election-one-vote`);
  await page.getByLabel("Your student number").fill("s1234");
  const described = await page.locator("#number").getAttribute("aria-describedby");
  for (const id of described.split(" ")) assert.equal(await page.locator(`#${id}`).getAttribute("aria-live"), null, id);
  await page.keyboard.press("Enter");
  await page.locator(".lesson:focus").waitFor();
  await page.locator("#early").dispatchEvent("click");
  await page.locator("#code:focus").waitFor();
  await page.locator("#copy").press("Enter");
  await page.getByText("Copied").waitFor();
  await elapse(page, 200);
  assert.deepEqual([...(await hear(page)), ...(await hear(page))], ["Copied"]);
  assert.match(await page.locator("#length").textContent(), RegExp(`has ${(await page.locator("#code").inputValue()).length} characters`));
});
