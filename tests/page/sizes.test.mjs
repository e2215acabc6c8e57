// Everyone downloads only what they use. docs/size.md lists the limits.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { after } from "node:test";
import { versionOf } from "../../xtask/version.mjs";
import { downloadsFrom, FIRST_VISITS } from "./downloads.mjs";
import { DIST } from "./serve.mjs";
import { test } from "./test.mjs";
import { newPage, ready, start } from "./visit.mjs";

const { site, browser, stop } = await start();
after(stop);

const download = downloadsFrom(site, browser);
site.pages.set("/a-cluster.html", '<script type="module" src="raft-playground.js"></script><raft-playground></raft-playground>');

test("a Chinese lesson takes at most 60 KB more than an English one", async () => {
  const [[english], [chinese, files]] = [await download("learn/log-figure-8/", ready), await download("zh/learn/log-figure-8/", ready)];
  assert.ok(english < chinese && chinese <= english + 60, `${Math.round(chinese - english)} KB more, in ${files}`);
});

for (const { what, path, limit, done } of FIRST_VISITS) {
  test(`${what} takes at most ${limit} KB`, async (t) => {
    const [kilobytes, files] = await download(path, done);
    t.diagnostic(`${Math.round(kilobytes)} KB`);
    assert.ok(300 < kilobytes && kilobytes <= limit, `${Math.round(kilobytes)} KB in ${files}`);
  });
}

test("the text of a lesson is requested while the main bundle is on its way, and only once", async () => {
  for (const path of ["a-course.html", "?scenario=log-figure-8", "learn/log-figure-8/", "zh/learn/log-figure-8/"]) {
    const { page, close } = await newPage(browser, { firstVisit: true });
    const lessons = [];
    page.on("request", (request) => lessons.push(...(request.url().match(/(?<=\/lessons\/).*/) ?? [])));
    const requested = page.waitForRequest("**/lessons/log-figure-8.raft");
    await page.route("**/playground_bg.wasm", (route) => requested.then(() => route.continue()));
    await page.goto(site.url + path, { waitUntil: "commit" });
    await page.locator("raft-playground .app [data-server]").first().waitFor({ state: "attached" });
    await ready(page);
    assert.deepEqual(lessons, ["log-figure-8.raft", ...(path.startsWith("zh") ? ["log-figure-8.raft.zh-Hans.txt"] : [])], path);
    await close();
  }
});

for (const [path, views] of [
  ["", ["lesson"]],
  ["a-course.html", ["lesson"]],
  ["?scenario=log-figure-8", ["lesson"]],
  ["learn/story-1-one-server/", ["lesson"]],
  ["zh/learn/log-figure-8/", ["lesson"]],
  ["a-cluster.html", ["playing"]],
  ["playground/", ["playing"]],
  ["?panels=caption,logs", ["details", "playing"]],
]) {
  test(`/${path} requests only the views of ${views.join(" and ")}, once, while the main bundle is on its way`, async () => {
    const { page, close } = await newPage(browser, { firstVisit: true });
    const parts = [];
    page.on("request", (request) => parts.push(...(request.url().match(/(?<=\/playground-)[\w-]+(?=\.(\w+\.wasm|css))/g) ?? [])));
    const requested = Promise.all(views.map((name) => page.waitForRequest(`**/playground-${name}.*.wasm`)));
    await page.route("**/playground_bg.wasm", (route) => requested.then(() => route.continue()));
    await page.goto(site.url + path, { waitUntil: "commit" });
    await page.locator("raft-playground .app [data-server]").first().waitFor({ state: "attached" });
    await ready(page);
    assert.deepEqual(parts.sort(), views);
    await close();
  });
}

test("the style of a lesson's figures waits until its text is in sight, except without scripts", async () => {
  for (const javaScriptEnabled of [true, false]) {
    const { page, close } = await newPage(browser, { firstVisit: true, realFrames: true, javaScriptEnabled });
    let isRequested = false;
    const requested = page.waitForRequest("**/site/figure.css*").then(() => (isRequested = true));
    await page.goto(`${site.url}learn/story-1-one-server/`);
    if (javaScriptEnabled) {
      await ready(page);
      assert.equal(isRequested, false);
      await page.locator("#text .figure").first().scrollIntoViewIfNeeded();
    }
    await requested;
    assert.ok(0 < (await page.locator("#text .figure div").first().boundingBox()).height);
    await close();
  }
});

/** Modules and crates that only parts use. */
const OF_PARTS = [
  "raft_playground::features::parts",
  "raft_playground::layout::(lesson|welcome|playing|narrator|timeline|verdict|run|drawer)",
  "raft_playground::features::(lesson::task|time::timeline|time::transport|server::followers)",
  "raft_playground::platform::picture",
  "player::account::(steps|subject|words)",
  "raft_playground::features::logs::marks",
  "raft_playground::features::stage::(facts|marks|network::pad|focus::(sentence|episode|facts|callouts|sight))",
  "player::named::(argument|pointers)",
  "scenario::focus::(parse|names|group)",
  "experiment::focus_check",
  "player::explain::(belief|decision)",
  "player::replay::(compare|moves|words)",
  "player::explain::spotlight::story",
  "incident",
  "planner",
  "exam",
  "trace",
  "trials",
  "explore",
  "swarm",
  "guests",
  "catch",
  "scenario::why_not",
  "scenario::narrate::mistakes",
  "sim::trace",
  "sim::world::replay::mistakes",
  "lessons::practice",
  "lessons::search",
  "homework::class",
  "homework::workbook",
  "homework::check",
];
/** What the main bundle needs of a part: to declare, copy, compare and drop its commands and values, and to ask for it. */
const DECLARATIONS =
  /drop_in_place|Command::(control|group)\b| as core::(clone::Clone|cmp::PartialEq)|Trace::has_decisions|::narrate_mistake::|__wasm_split|::(functions|work|runs|show_guests)::\{\{closure/;
/** The linker merges equal functions under any of their names, and only very short ones are equal. */
const MAX_MERGED_BYTES = 100;

const foreign = (functions) =>
  functions
    .filter(
      ([bytes, name]) =>
        MAX_MERGED_BYTES < bytes && !DECLARATIONS.test(name) && OF_PARTS.some((path) => new RegExp(`(^|[< ])${path}::`).test(name)),
    )
    .map(([, name]) => name);

test("the main bundle has no code of a part", () => {
  const listing = readFileSync(resolve(process.env.CARGO_TARGET_DIR ?? "target", "parts/first-file.tsv"), "utf8");
  const functions = listing
    .trim()
    .split("\n")
    .map((line) => line.split("\t"));
  assert.ok(
    functions.some(([, name]) => name.startsWith("raft::server::Server::step")),
    "the names can be read",
  );
  assert.deepEqual(foreign(functions), []);
  assert.ok(
    !functions.some(([, name]) => name.includes("flt2dec")),
    "formatting a float costs 7 KB, and f64::clamp does that in its panic message unless its limits are constants",
  );
  assert.equal(foreign([[900, "incident::infer::incident"]]).length, 1, "a part's function would be found");
});

test("the main bundle has the text of no lesson", () => {
  const app = `${DIST}${versionOf(DIST)}/`;
  const [first, lessons] = [readFileSync(`${app}playground_bg.wasm`), readdirSync(`${app}lessons`)];
  assert.ok(100 < lessons.length);
  assert.deepEqual(
    lessons.filter((name) => first.includes(readFileSync(`${app}lessons/${name}`))),
    [],
  );
});
