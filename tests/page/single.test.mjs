// The whole page as one file: from a disk, in a frame without an origin, and without a network.
import assert from "node:assert/strict";
import { copyFile, mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { test } from "./test.mjs";
import { aLeader, control, holds, newPage, openPanel, ready, shows, start, state } from "./visit.mjs";

const DIST = fileURLToPath(new URL("../../dist/", import.meta.url));
const NAME = "raft-playground.html";

// In a folder without the other files.
const folder = await mkdtemp(join(tmpdir(), "single-"));
await copyFile(join(DIST, NAME), join(folder, NAME));
const address = pathToFileURL(join(folder, NAME)).href;
const { browser, stop } = await start();
after(async () => {
  await stop();
  await rm(folder, { recursive: true });
});

/** Opens a page without a network, and records its errors and requests. */
async function open(url, options = {}) {
  const { page, errors, close } = await newPage(browser, { offline: true, ...options });
  const asked = [];
  page.context().on("request", (request) => asked.push(request.url()));
  await page.goto(url);
  const others = () => asked.filter((asked) => !/^(data|blob):/.test(asked) && asked.split(/[?#]/)[0] !== url.split(/[?#]/)[0]);
  return { page, errors, others, close };
}

const isThere = (page) => ready(page);

test("it works from a disk without a network, with settings in the address, and requests nothing", async () => {
  const { page, errors, others } = await open(`${address}?seed=7&servers=3&speed=1`);
  await isThere(page);
  const { seed, servers } = await state(page);
  assert.deepEqual([seed, servers.length], [7, 3]);
  await aLeader(page);
  await page.keyboard.press("Space");
  for (const panel of ["why-not", "space-time", "scenario", "world"]) await openPanel(page, panel);
  await page.locator('[aria-label="World"]').waitFor();
  await page.evaluate(() => document.querySelector("raft-playground").open("log-figure-8"));
  assert.equal((await state(page)).scenario.name, "log-figure-8");
  assert.deepEqual(errors, []);
  assert.deepEqual(others(), []);
});

test("its links lead to itself and to the moment", async () => {
  const { page, errors } = await open(`${address}?seed=7&speed=1`);
  await isThere(page);
  await aLeader(page);
  await page.keyboard.press("Space");
  const { digest } = await state(page);
  await page.keyboard.press("s");
  await shows(page, (root) => root.querySelector("dialog input")?.value);
  const link = await page.locator("dialog input[readonly]").inputValue();
  assert.ok(link.startsWith(address), link);
  await page.goto("about:blank");
  await page.goto(link);
  await holds(page, (state, digest) => state.digest === digest, digest);
  assert.deepEqual(errors, []);
});

test("the prerendered picture appears before the program, which continues with it", async () => {
  const { page, close } = await open(address);
  await isThere(page);
  const { seed } = await state(page);
  await close();
  // What is parsed before the program: the picture's script comes first, its element next, the program last.
  const html = await readFile(join(DIST, NAME), "utf8");
  assert.ok(html.includes(`data-seed="${seed}"`), `${seed} is the seed of the picture`);
  const places = ['<template id="poster"', "<raft-playground ", "application/gzip;base64"].map((part) => html.indexOf(part));
  assert.ok(
    places.every((place, i) => place > (places[i - 1] ?? 0)),
    String(places),
  );
});

test("in a frame without an origin it works and creates links", async (t) => {
  const html = await readFile(join(DIST, NAME), "utf8");
  const server = createServer((request, response) => {
    response.writeHead(200, { "content-type": "text/html; charset=utf-8" });
    response.end(request.url.startsWith("/single") ? html : "<!doctype html><title>A course</title>");
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close());
  const site = `http://127.0.0.1:${server.address().port}/`;
  for (const how of ["src", "srcdoc"]) {
    const { page, errors, others, close } = await open(site, { offline: false });
    await page.evaluate(
      ([how, html]) => {
        const frame = document.createElement("iframe");
        frame.sandbox = "allow-scripts";
        frame.width = 1000;
        frame.height = 700;
        frame[how] = how === "src" ? "single.html?seed=3&speed=1" : html;
        document.body.append(frame);
      },
      [how, html],
    );
    const frame = await (await page.waitForSelector("iframe")).contentFrame();
    await holds(frame, (state) => state.leader);
    assert.equal(await frame.evaluate(() => origin), "null", "it has no origin");
    if (how === "src") assert.equal((await state(frame)).seed, 3);
    await control(frame, "share").click();
    await shows(frame, (root) => root.querySelector("dialog input")?.value);
    // The browser does not let a frame of another origin take the focus, and that is fine.
    assert.deepEqual(
      errors.filter((error) => !error.startsWith("Blocked autofocusing")),
      [],
    );
    assert.deepEqual(
      others().filter((url) => !url.startsWith(`${site}single`)),
      [],
    );
    await close();
  }
});

test("after a panic it starts again with fresh memory", async () => {
  const { page } = await open(`${address}?seed=5&paused`);
  await isThere(page);
  await page.evaluate(() => {
    const number = 0;
    dispatchEvent(new CustomEvent("raft-playground-panic", { detail: { message: "made up", instance: number } }));
  });
  await page.getByRole("button", { name: "Start again" }).click();
  await isThere(page);
  assert.equal((await state(page)).seed, 5);
});

test("its policy only allows its own content", async () => {
  const html = await readFile(join(DIST, NAME), "utf8");
  const policy = html.match(/Content-Security-Policy"\s+content="([^"]+)"/)[1];
  assert.match(
    policy,
    /^default-src 'none'; script-src ('sha256-[\w+/]+=*' )+'wasm-unsafe-eval'; style-src( 'sha256-[\w+/]+=*')+; connect-src data:;/,
  );
});

test("its header changes the language, and keeps the place", async () => {
  const { page, errors } = await open(`${address}?at=learn/log-figure-8/`, { firstVisit: true });
  await ready(page);
  for (const [link, words, label] of [
    ["中文", "图\u00a08", "学习"],
    ["English", "Figure 8", "Learn"],
  ]) {
    await page.locator("#site").getByRole("link", { name: link }).click();
    await page.locator("#site [data-control=lessons]", { hasText: label }).waitFor();
    await shows(page, (root, words) => root.textContent.includes(words), words);
  }
  assert.deepEqual(errors, []);
});
