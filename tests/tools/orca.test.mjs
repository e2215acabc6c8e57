// The real screen reader Orca, in Chromium. Each test checks what it says. Time is real here.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { serveDist } from "../page/serve.mjs";
import { startOrca } from "./orca.mjs";

const site = await serveDist();
const { page, press, type, hears, heard, stop } = await startOrca();
after(async () => {
  await stop();
  site.close();
});

/** Presses a key, and waits until Orca has said something that matches. Returns all that it has said meanwhile. */
function answerTo(key, pattern) {
  heard();
  press(key);
  return hears(pattern);
}

/** Opens a page of the site, and follows its skip link. */
async function open(path, mainControl) {
  await page.goto(site.url + path);
  await hears(/Finished loading/);
  await page.locator(".forward, .actions, .servers.loaded").first().waitFor();
  await answerTo("ctrl+Home", /Skip to the/);
  await answerTo("Return", mainControl);
}

test("in a story lesson, each move is followed by its progress, and never by a refusal", async () => {
  await open("learn/story-1-one-server/", /Next push button/);
  await answerTo("Return", /Step 2 of 2\. What could go wrong\?.*Goal: Crash the server/);
  const said = [];
  for (const [move, outcome] of [
    [/Crash push button/, /You crashed S1\..* 1 of 3 goals/],
    [/Wipe disk push button/, /You wiped S1's disk\..* 2 of 3 goals/],
    [/Restart push button/, /You did it\..*You now know/],
  ]) {
    said.push(await answerTo("Tab", move), await answerTo("Return", outcome));
  }
  assert.doesNotMatch(said.join(), /already done|restart it first|You now know.*You now know/);
});

test("a question follows its premise, the arrow leads from it to its answers, and the verdict follows the answer", async () => {
  await open("learn/election-one-vote/", /Next push button/);
  await answerTo("Return", /Step 2 of 5\. S5 was cut off/);
  await answerTo("Return", /Step 3 of 5\. How many votes will S5 have/);
  // The question has two lines.
  await answerTo("Down", /including its own/);
  await answerTo("Down", /Your answer panel\. 0 push button/);
  await answerTo("Return", /Not quite: the answer is 1\./);
});

test("a write and an election each get one announcement for the action and one for the outcome", async () => {
  await open("playground/?seed=1", /Send a request push button/);
  const write = await answerTo("Return", /is committed/);
  assert.match(write, /^You sent S1 the request set x to 8\. Your write set x to 8 is committed\./);
  await answerTo("Tab", /Time out/);
  await answerTo("Tab", /Crash the leader/);
  const election = await answerTo("Return", /won term/);
  assert.match(election, /^You crashed S1\. S\d won term \d/);
});

test("the cluster's summary follows its heading, and closing Help is announced", async () => {
  await open("playground/?seed=1", /Send a request push button/);
  await answerTo("ctrl+Home", /Skip to the/);
  await answerTo("h", /Playground heading/);
  await answerTo("h", /Cluster heading/);
  await answerTo("Down", /5 servers\. S1 is the leader/);
  await page.locator(".actions button").first().focus();
  await answerTo("question", /Help dialog/);
  await answerTo("Escape", /Dialog closed/);
});

test("homework begins with the title and the first sentence of its lesson", async () => {
  await page.goto(`${site.url}homework.html#do=election-one-vote`);
  await hears(/Your student number/);
  type("s1234");
  await answerTo("Return", /S\d voted for itself\. Step 1 of 5\. S\d and S\d were both candidates/);
});

test("each Run of an exercise is followed by its verdict, even if that hasn't changed", async () => {
  await open("?write=1", /Your part of the code/);
  for (let run = 0; run < 2; run += 1) await answerTo("ctrl+Return", /which Raft forbids.*section 5\.2/);
});
