// A deployment never breaks a visit, also without a service worker.
import assert from "node:assert/strict";
import { after } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { startHost, versionsRun } from "./host.mjs";
import { test } from "./test.mjs";
import { allThere, holds, inMenu, ready, start, until } from "./visit.mjs";
import { learner, result } from "./writing.mjs";

const { browser, stop } = await start();
after(stop);

const hostPage = (body) => `<!doctype html><link rel=icon href="data:,"><script type=module src=raft-playground.js></script>${body}`;
const LESSON = '<raft-playground scenario="election-first"></raft-playground>';
const FAR = '<div style="height: 4000px"></div>';

/** A visitor at a host that also has a page with this body. */
async function visit(body = "") {
  const host = await startHost();
  host.files.set("a.html", hostPage(body));
  return { host, ...(await learner(browser, undefined, { firstVisit: true })) };
}

const lessonWorks = (page) => holds(page, ({ scenario }) => scenario?.name === "election-first");
const codeIsJudged = (page) => page.locator(".servers.loaded").waitFor();

const VISITS = [
  ["a lesson's page", "learn/election-first/", lessonWorks],
  ["an embed", "a.html", lessonWorks, LESSON],
  ["Write Raft", "?write=1", codeIsJudged],
  ["an embedded Write Raft", "a.html", codeIsJudged, '<raft-playground write="1"></raft-playground>'],
  ["the page for homework", "homework.html", (page) => page.locator('[data-topic="Write Raft"]').waitFor()],
];
const KINDS = { "the page": /\.html$/, "the script": /^[\w-]+\.js$/, "the program": /^app-.*\.(js|css|raft)$|_bg\.wasm$/ };
const MIXES = [3, 2, 7, 1, 6, 5, 4].map((bits) => Object.keys(KINDS).filter((_, bit) => bits & (1 << bit)));

const all = VISITS.flatMap((one) => MIXES.map((mix) => [mix, ...one]));
for (const [mix, what, path, works, body] of sampleOf(all, 2 * MIXES.length + 1)) {
  test(`${what} starts in the new version alone, if the browser has kept ${mix.join(" and ")} of the old one`, async () => {
    const { host, page, context } = await visit(body);
    host.isCached = (path) => mix.some((kind) => KINDS[kind].test(path));
    await page.goto(host.url + path);
    await works(page);
    host.deploy();
    const later = await context.newPage();
    await later.goto(host.url + path);
    await works(later);
    assert.deepEqual(await later.evaluate(versionsRun), [host.version]);
    if (!body) assert.ok((await later.content()).includes(`.js?v=${host.version}`), "the page is new, too");
  });
}

test("a link to a moment survives the reload for a new version", async () => {
  const { host, page } = await visit();
  await page.goto(`${host.url}?seed=1&servers=3&paused`);
  const link = await page.evaluate(() => document.querySelector("raft-playground").link);
  await page.goto(host.url);
  await ready(page);
  await page.goto("about:blank");
  host.deploy();
  await page.goto(link);
  await holds(page, ({ servers }) => servers.length === 3);
  assert.deepEqual(await page.evaluate(versionsRun), [host.version]);
});

test("a lazy embed starts after a deployment, and the host page's calls and buttons reach it", async () => {
  const { host, page } = await visit(`<button data-raft="crash S2">Crash</button>${FAR}${LESSON}`);
  await page.goto(`${host.url}a.html`);
  await until(page, () => performance.getEntriesByType("resource").some(({ name }) => name.endsWith("prose.js")));
  host.deploy();
  const answers = await page.evaluate(() => {
    const element = document.querySelector("raft-playground");
    element.addEventListener("error", () => element.remove());
    return Promise.all([element.run("crash S1"), element.value("S1 role")]);
  });
  assert.equal(answers[1], "crashed");
  await page.getByRole("button", { name: "Crash", exact: true }).first().click();
  await until(page, () => document.querySelector("raft-playground").holds("S2 is crashed"));
});

test("the second embed of a page starts in the new version, and the first one goes on in the old", async () => {
  const { host, page } = await visit(`${LESSON}${FAR}<raft-playground id="second" scenario="log-figure-8"></raft-playground>`);
  await page.goto(`${host.url}a.html`);
  await lessonWorks(page);
  host.deploy();
  await page.locator("#second").scrollIntoViewIfNeeded();
  await allThere(page);
  const names = await page
    .locator("raft-playground")
    .evaluateAll((all) => Promise.all(all.map((one) => one.step().then(() => one.state.scenario.name))));
  assert.deepEqual(names, ["election-first", "log-figure-8"]);
});

test("an open Write Raft goes on to a task whose script is gone", async () => {
  const { host, page } = await visit();
  await page.goto(`${host.url}?write=1`);
  await result(page);
  host.deploy();
  await inMenu(page.getByText("Beyond Figure 2")).click();
  await page.getByRole("link", { name: "Catch up quickly" }).click();
  await page.getByText("Exercise 13 of 20").waitFor();
  assert.deepEqual(await page.evaluate(versionsRun), [host.version]);
});

test("a server whose files stay broken gets one reload, and then the visitor is told", async () => {
  const { host, page } = await visit();
  host.files.set("version.txt", "app-ffffffffffff\n").set(`${host.version}/playground_bg.wasm`, null);
  await page.goto(`${host.url}playground/`);
  await page.getByText("The playground could not be loaded").waitFor();
  assert.equal(host.asked.filter((path) => path === "playground/index.html").length, 2);
});
