// What an embedded playground shows while it loads, and when a download stalls.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { openingsFile } from "../../www/element/program/openings.js";
import { versionOf } from "../../xtask/version.mjs";
import { LESSONS } from "../sweep.mjs";
import { startHost } from "./host.mjs";
import { DIST, TYPES } from "./serve.mjs";
import { test } from "./test.mjs";
import { allThere, axeFindings, control, elapse, holds, named, newPage, ready, start, until } from "./visit.mjs";

const { browser, stop } = await start();
after(stop);

const SILENCE_MS = 20_000;
const MAIN_BUNDLE = /playground_bg\.wasm$/;
const LESSON = 'scenario="log-figure-8"';

/** In the page: collects the messages of `error` events, and counts the bytes that the page has received. */
function listen() {
  window.reported = [];
  document.addEventListener("error", ({ detail }) => window.reported.push(detail.message));
  window.received = {};
  const { fetch } = window;
  window.fetch = async (...request) => {
    const response = await fetch(...request);
    const write = ({ length }) => (window.received[response.url] = (window.received[response.url] ?? 0) + length);
    response
      .clone()
      .body.pipeTo(new WritableStream({ write }))
      .catch(() => {});
    return response;
  };
}

/**
 * Opens a host page with these playgrounds. Its server keeps back the files that match `held`, until `mend` is called.
 * `send` sends more of the latest of them, up to this share of its bytes, and waits until they have arrived.
 */
async function embed(attributes, held) {
  const host = await startHost();
  const tags = [attributes].flat().map((own) => `<raft-playground loading="eager" ${own}><p>A fallback</p></raft-playground>`);
  const head = '<!doctype html><html lang="en"><title>A course</title><script type="module" src="raft-playground.js"></script>';
  host.files.set("page.html", `${head}<main><h1>Raft</h1>${tags.join("")}</main>`);
  const requests = [];
  host.intercept = (path, response) => held.test(path) && requests.push({ path, response, sent: 0 });
  const { page } = await newPage(browser, { scripts: [listen], realFrames: true });
  await page.goto(`${host.url}page.html`, { waitUntil: "commit" });
  await page.exposeFunction("heldCount", () => requests.length);
  const isHeld = (count = 1) => until(page, async (count) => count <= (await window.heldCount()), count);
  async function send(share, request = requests.at(-1)) {
    const { path, response, sent } = request;
    const bytes = readFileSync(DIST + path);
    if (!sent) response.writeHead(200, { "content-type": TYPES[path.match(/\.\w+$/)[0]] ?? "text/plain", "cache-control": "no-store" });
    request.sent = Math.floor(share * bytes.length);
    response[share === 1 ? "end" : "write"](bytes.subarray(sent, request.sent));
    if (share < 1) await until(page, ([address, count]) => window.received[address] === count, [host.url + path, request.sent]);
  }
  const mend = () => (host.intercept = () => false);
  return { host, page, requests, isHeld, send, mend, reported: () => page.evaluate(() => window.reported) };
}

/** Lets the time of a stall pass until it is reported. The end of another download may restart the timer. */
const stall = (page) =>
  until(
    page,
    (ms) => {
      window.testTimers.pass(ms);
      return window.reported.length > 0;
    },
    SILENCE_MS,
  );

// ── Reading while it loads ──

test("an embedded lesson shows its title, its first step and a progress bar while the program is on its way", async () => {
  const { page, isHeld, send } = await embed(LESSON, MAIN_BUNDLE);
  const step = await page.locator(".first-step").innerText();
  assert.equal(await page.locator("strong").innerText(), "Figure 8, with the rule");
  assert.ok(await page.locator("progress").isVisible());
  assert.equal(await page.getByText("A fallback").isVisible(), false);
  assert.deepEqual(await axeFindings(page), []);
  await isHeld();
  await send(1);
  await ready(page);
  assert.equal(await page.locator(".sentence").textContent(), step);
});

test("each lesson's opening has the title and the first step that the program draws, in each language", () => {
  const withoutTags = (html) => html.replace(/<[^>]*>/g, "");
  const entities = { lt: "<", gt: ">", amp: "&", quot: '"' };
  for (const [language, folder] of Object.entries({ en: "", "zh-Hans": "zh/" })) {
    for (const lesson of LESSONS) {
      const openings = new Map(JSON.parse(readFileSync(`${DIST}${versionOf(DIST)}/${openingsFile(lesson, language, true)}`, "utf8")));
      const picture = withoutTags(readFileSync(`${DIST}${folder}learn/${lesson}/picture.html`, "utf8"));
      const drawn = picture.replace(/&(lt|gt|amp|quot);/g, (_, name) => entities[name]);
      for (const text of openings.get(lesson)) assert.ok(text && drawn.includes(text), `${lesson}: ${text}`);
    }
  }
});

test("a playground that doesn't begin at a lesson's first step downloads no opening", async () => {
  const others = [`${LESSON} for="7"`, `${LESSON} start="end"`, `${LESSON} link="r1.x"`, 'scenario="servers 3; elect S1"', ""];
  const { host, page } = await embed(others, /nothing/);
  await allThere(page);
  assert.deepEqual(
    host.asked.filter((path) => path.includes("openings")),
    [],
  );
});

test("a lesson starts without its opening", async () => {
  const { page, reported } = await embed(LESSON, /openings/);
  await ready(page);
  await elapse(page, SILENCE_MS);
  assert.deepEqual(await reported(), []);
});

// ── Stalls ──

for (const [what, file, share] of [
  ["the main bundle", MAIN_BUNDLE, 0],
  ["the middle of the main bundle", MAIN_BUNDLE, 0.5],
  ["the program's script", /\/playground\.js$/, 0],
  ["a style sheet", /panels\.css$/, 0.5],
  ["the views", /playground-lesson\./, 0.5],
  ["the lesson's text", /\.raft$/, 0],
]) {
  test(`a stall in ${what} is reported below the fallback, and Try again starts the lesson`, async () => {
    const { page, isHeld, send, mend, reported } = await embed(LESSON, file);
    await isHeld();
    if (share) await send(share);
    await stall(page);
    await page.getByRole("alert").getByText("could not be loaded").waitFor();
    assert.ok(await page.getByText("A fallback").isVisible());
    mend();
    await named(page, "Try again").click();
    await ready(page);
    assert.deepEqual(await reported(), ["The download has stalled."]);
  });
}

test("if the main bundle and the views have both stalled, one click on Try again is enough", async () => {
  const { page, requests, isHeld, send, mend } = await embed(LESSON, /\.wasm$/);
  await isHeld(2);
  for (const request of requests) await send(0.5, request);
  await stall(page);
  mend();
  await named(page, "Try again").click();
  await ready(page);
});

test("a part that stalls later is reported by the playground that waits for it, which keeps its run", async () => {
  const { page, isHeld, send, mend, reported } = await embed(['seed="1" paused panels="all"', "paused"], /playground-panels\./);
  await allThere(page);
  await control(page, "open-world").click();
  await isHeld();
  await send(0.5);
  await stall(page);
  await page.getByRole("alert").getByText("Can't load the panel").waitFor();
  mend();
  await named(page, "Try again").click();
  await page.locator('[aria-label="World"]').waitFor();
  assert.deepEqual(await reported(), ["The download has stalled."]);
});

test("a lesson that stalls rejects the host page's call, and the visitor can try again", async () => {
  const { page, isHeld, mend } = await embed("paused", /\.raft$/);
  await ready(page);
  const opening = page.evaluate(() => document.querySelector("raft-playground").open("election-first"));
  const rejected = assert.rejects(opening, /could not be downloaded/);
  await isHeld();
  await stall(page);
  await rejected;
  mend();
  await named(page, "Try again").click();
  await holds(page, ({ scenario }) => scenario?.name === "election-first");
});

test("a slow download is left alone, and so is one that waits behind it", async () => {
  const { page, requests, isHeld, send, reported } = await embed(LESSON, /\.wasm$/);
  await isHeld(2);
  const [slow, waiting] = requests;
  for (const share of [0.2, 0.4, 0.6, 0.8]) {
    await send(share, slow);
    await elapse(page, SILENCE_MS - 1);
  }
  for (const request of [slow, waiting]) await send(1, request);
  await ready(page);
  assert.deepEqual(await reported(), []);
});

test("the script of Write Raft is left alone while it is slow, and reported when it stalls", async () => {
  const { page, requests, isHeld, send, reported } = await embed('write="1"', /view\.js$/);
  await isHeld();
  // Chromium lets a second request for a file wait until it knows whether the first can be cached.
  requests[0].response.writeHead(200, { "content-type": "text/javascript", "cache-control": "no-store" }).flushHeaders();
  await elapse(page, SILENCE_MS - 1);
  await isHeld(2);
  for (const share of [0.2, 0.4, 0.6]) {
    await send(share);
    await elapse(page, SILENCE_MS - 1);
  }
  assert.deepEqual(await reported(), []);
  await stall(page);
  await page.getByText("Write Raft could not be loaded").waitFor();
  await named(page, "Try again").waitFor();
});

test("a stall in the judge of Write Raft is reported, and Run tries again", async () => {
  const { page, isHeld, mend, reported } = await embed('write="1"', /judge[\w.-]*\.js$/);
  await isHeld();
  await named(page, "Run").waitFor();
  await stall(page);
  await page.getByText("The simulation could not be loaded (The download has stalled.)").first().waitFor();
  assert.equal((await reported())[0], "The download has stalled.");
  mend();
  await named(page, "Run").click();
  await page.locator(".servers.loaded").waitFor({ state: "attached" });
});
