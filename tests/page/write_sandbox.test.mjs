// A learner's code has no rights. Each test tries one, against servers of its own.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import { after } from "node:test";
import { linkTo } from "../../www/write/storage/link.js";
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { test } from "./test.mjs";
import { start } from "./visit.mjs";
import { editor, keepResults, learner, result, textIn, write } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

test("it reaches no server", async () => {
  const reached = [];
  const listener = createServer((_, response) => response.end()).on("connection", () => reached.push("a connection"));
  await new Promise((resolve) => listener.listen(0, "127.0.0.1", resolve));
  const address = `127.0.0.1:${listener.address().port}/`;
  const { page } = await learner(browser, `${site.url}?write=all`);
  await result(page);
  // It answers once every attempt has ended.
  await write(
    page,
    `
    const { Promise } = globalThis;
    const ended = (source) => new Promise((resolve, reject) => Object.assign(source, { onopen: resolve, onerror: reject }));
    const ways = [
      () => fetch("http://${address}", { mode: "no-cors" }),
      () => import("http://${address}"),
      () => importScripts("http://${address}"),
      () => ended(new WebSocket("ws://${address}")),
      () => ended(new EventSource("http://${address}")),
      () => ended(new Worker("http://${address}")),
      () => { const request = new XMLHttpRequest(); request.open("GET", "http://${address}", false); request.send(); },
    ];
    globalThis.tried ??= Promise.allSettled(ways.map((way) => Promise.resolve().then(way)));`,
  );
  const worker = await workerWith(page, "tried");
  const ends = await worker.evaluate(async () => (await globalThis.tried).map(({ status }) => status));
  assert.deepEqual(ends, Array(7).fill("rejected"));
  assert.deepEqual(reached, []);
  listener.close();
});

async function workerWith(page, name) {
  for (;;) {
    for (const worker of page.workers()) if (await worker.evaluate((name) => name in globalThis, name).catch(() => false)) return worker;
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
}

test("it has no origin, no page and no storage, and what it posts doesn't reach the page", async () => {
  const { page } = await learner(browser, `${site.url}?write=1`);
  await result(page);
  await page.evaluate(() => {
    window.received = [];
    addEventListener("message", ({ data }) => window.received.push(data));
    new BroadcastChannel("a").onmessage = ({ data }) => window.received.push(data);
  });
  const { message } = await write(
    page,
    `
    postMessage("a"); new BroadcastChannel("a").postMessage("a");
    let database = "open"; try { indexedDB.open("a"); } catch { database = "refused"; }
    throw new Error([origin, typeof document, typeof parent, typeof localStorage, database]);`,
  );
  assert.match(message, /: null,undefined,undefined,undefined,refused$/);
  assert.deepEqual(await page.evaluate(() => window.received), []);
  assert.equal(await page.locator("iframe").getAttribute("sandbox"), "allow-scripts");
});

test("what it answers is only text, whatever its form", async () => {
  const { page, errors } = await learner(browser, `${site.url}?write=1`);
  const markup = "<img src=x onerror=alert(1)>";
  assert.ok((await write(page, `throw new Error("${markup}");`)).output.includes(markup));
  const forged = {
    failure: { kind: [], headline: markup, call: { name: {}, before: 1 }, stack: 5, at: "x" },
    replay: { seed: 1, actions: [], end: 1 },
    log: markup,
    isDone: true,
  };
  await write(
    page,
    `
    const post = MessagePort.prototype.postMessage;
    globalThis.isForged ??= MessagePort.prototype.postMessage = function (text) { post.call(this, text && JSON.stringify({ ...JSON.parse(text), ...${JSON.stringify(forged)} })); };
    return true;`,
  );
  assert.equal(await page.locator("img").count(), 0);
  assert.equal((await write(page, "return false;")).result, "wrong", "it still works");
  assert.deepEqual(errors, []);
});

test("code from a link runs only after Run, and never replaces the visitor's own", async () => {
  const { page, errors } = await learner(browser, `${site.url}?write=1`);
  await write(page, "return false;");
  await page.goto("about:blank");
  await page.goto(await linkTo(site.url, "1", 'throw new Error("It has run");'));
  await page.getByText("This code came with a link").waitFor();
  await editor(page).press("Control+Enter");
  assert.equal(await page.locator("iframe").count(), 0);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  assert.match((await result(page)).message, /It has run/);
  await page.goto("about:blank");
  await page.goto(`${site.url}?write=1#code=damaged`);
  await page.getByText("The code in this link is damaged").waitFor();
  assert.equal(await textIn(page), "return false;");
  assert.deepEqual(errors, []);
});

test("the frame runs nothing if it is opened with an origin", async () => {
  site.pages.set("/open.html", '<iframe src="write/frame.html"></iframe>');
  const { page } = await learner(browser, `${site.url}open.html`);
  const [, frame] = page.frames();
  await frame.evaluate(() => {
    window.arrived = new Promise((resolve) => addEventListener("message", resolve));
  });
  await page.evaluate(() => frames[0].postMessage({ program: "1" }, "*"));
  assert.equal(await frame.evaluate("window.arrived.then(() => typeof worker)"), "undefined");
});

/** In the sandbox's frame: only the first worker with the word "calm" gets "upset" instead. */
function disturbOneWorker() {
  const Original = Blob;
  window.Blob = class extends Original {
    constructor([script], options) {
      if (script.includes?.('"calm"')) window.Blob = Original;
      super([script.replace?.('"calm"', '"upset"') ?? script], options);
    }
  };
}

const FAULTS_OF_THE_ENGINE = {
  "a failure that its replay contradicts": 'throw new Error("Out of the blue");',
  // The judge makes a channel between two runs, where no call of the learner's code can be blamed.
  "a trap in WebAssembly": 'globalThis.MessageChannel = function () { throw new WebAssembly.RuntimeError("Out of the blue"); };',
};

for (const [name, fault] of Object.entries(FAULTS_OF_THE_ENGINE)) {
  test(`${name} counts only if it repeats in a new worker`, async () => {
    const failsOnce = (mood) => `if ("${mood}" === "upset" && !Math.hasFailed) { Math.hasFailed = true; ${fault} }`;
    const { page } = await learner(browser, `${site.url}?write=11`, { scripts: [keepResults, disturbOneWorker] });
    await result(page);
    const resultIf = async (mood) => (await write(page, `${failsOnce(mood)}\n${EXERCISES[10].solution}`)).result;
    assert.equal(await resultIf("upset"), "error");
    assert.equal(await resultIf("calm"), "passed");
  });
}
