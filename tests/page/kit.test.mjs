// What an author takes away: the kit, the tag, and one HTML file.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { marked } from "marked";
import { hear, installEars } from "./ears.mjs";
import { downloaded, embedFigure, kitBytes, showsFigure, unzipKit } from "./kit.mjs";
import { DIST, serveFolder } from "./serve.mjs";
import { test } from "./test.mjs";
import { aLeader, control, newPage, pass, ready, start, until } from "./visit.mjs";

const folder = mkdtempSync(join(tmpdir(), "raft-kit-"));
const files = unzipKit(folder);
const [{ browser, site, stop }, course] = [await start(), await serveFolder(folder)];
const KIT = `${course.url}raft-playground/`;
after(async () => {
  await stop();
  course.close();
  rmSync(folder, { recursive: true });
});

async function visit(address, options) {
  const opened = await newPage(browser, { firstVisit: true, ...options });
  await opened.page.goto(address);
  return opened;
}

/** Opens a page beside the kit's folder. */
function coursePage(html) {
  course.pages.set("/page.html", `<!doctype html><html lang="en"><title>A course</title>${html}`);
  return visit(`${course.url}page.html`);
}

test("the kit has at most 3.5 MB and 80 files, and isn't stored for offline use", () => {
  assert.ok(kitBytes().length <= 3_500_000 && files.length <= 80, `${kitBytes().length} bytes, ${files.length} files`);
  assert.ok(!readFileSync(`${DIST}service-worker.js`, "utf8").includes(".zip"));
});

test("Embed downloads the kit, and its tag survives CommonMark and shows the first step, as its frame does", async () => {
  const { page } = await visit(`${site.url}playground/?paused`);
  await embedFigure(page);
  assert.ok(readFileSync(await (await downloaded(page, "save-kit")).path()).equals(kitBytes()));
  const [tag, link] = await Promise.all(["copy-tag", "copy-embed-link"].map((id) => page.locator(`[data-snippet=${id}]`).inputValue()));
  for (const reader of [await coursePage(marked.parse(`Before.\n${tag}\nAfter.`)), await visit(link)]) {
    await showsFigure(reader.page);
    assert.deepEqual(reader.errors, []);
  }
});

test("Teach downloads the kit and the single file", async () => {
  const { page } = await visit(`${site.url}teach/`);
  await ready(page);
  for (const id of ["save-kit", "save-single-file"]) {
    const file = await downloaded(page, id);
    assert.ok(readFileSync(await file.path()).equals(readFileSync(DIST + file.suggestedFilename())), id);
  }
});

test("the example page plays a figure, a lesson in both languages and free play, each under its own name", async () => {
  const { page, errors } = await visit(`${KIT}example.html`);
  for (const [index, name] of [/^A new leader$/, /Figure 8/, /图\s8/, /^Free play$/].entries()) {
    const playground = page.locator("raft-playground").nth(index);
    await playground.scrollIntoViewIfNeeded();
    await until(page, (index) => document.querySelectorAll("raft-playground")[index].state, index);
    assert.deepEqual(await playground.evaluate(({ state }) => state.notices), []);
    await playground.getByRole("group", { name }).and(page.locator(".app")).waitFor();
  }
  assert.deepEqual(errors, []);
});

test("what the kit lacks says so", async () => {
  const { page, errors } = await visit(`${KIT}?at=teach/`);
  await ready(page);
  await control(page, "save-kit").click();
  await page.getByText("doesn't include that download").waitFor();
  assert.deepEqual([await page.locator(".audience img").count(), await page.locator(".audience .art").count()], [0, 1]);
  for (const link of await page.locator("a[href]").evaluateAll((links) => links.map(({ href }) => href))) {
    assert.ok(link.startsWith(KIT) && (await fetch(link)).ok, link);
  }
  for (const path of ["?write", "homework.html"]) {
    await page.goto(KIT + path);
    await page.getByRole("heading", { name: /isn't part of/ }).waitFor();
  }
  assert.deepEqual(errors, []);
});

test("one HTML file works from a disk without a network, and saves one that works in a sandbox", async () => {
  const save = async (page, name) => {
    await embedFigure(page);
    await (await downloaded(page, "save-page")).saveAs(join(folder, name));
  };
  await save((await visit(`${site.url}zh/playground/?paused`)).page, "figure.html");
  const disk = await visit(pathToFileURL(join(folder, "figure.html")).href, { offline: true });
  await showsFigure(disk.page);
  assert.equal(await disk.page.title(), "A & </title>");
  await disk.page.getByRole("button", { name: "下一步" }).waitFor();
  await save(disk.page, "again.html");
  const platform = await coursePage('<iframe src="again.html" sandbox="allow-scripts" width="700" height="600"></iframe>');
  await showsFigure(platform.page.frames()[1]);
  assert.deepEqual([...disk.errors, ...platform.errors], []);
});

test("if a download for the HTML file fails, the dialog says so, and the next click saves it", async () => {
  const { page } = await visit(`${KIT}?paused`);
  await embedFigure(page);
  await page.route("**/standalone.js", (route) => route.abort(), { times: 1 });
  await control(page, "save-page").click();
  await page.locator("dialog").getByText("Can't create the file").waitFor();
  assert.equal((await downloaded(page, "save-page")).suggestedFilename(), "raft-a-title.html");
});

const SCRIPT = '<script type="module" src="raft-playground/raft-playground.js"></script>';

test("a lesson can be read in either language while the program is on its way", async () => {
  const { page } = await newPage(browser);
  await page.route("**/*.wasm", () => {});
  const lesson = (lang) => `<raft-playground loading="eager" lang="${lang}" scenario="log-figure-8"></raft-playground>`;
  course.pages.set("/reading.html", SCRIPT + lesson("en") + lesson("zh"));
  await page.goto(`${course.url}reading.html`);
  for (const words of ["Figure 8, with the rule", "This is Figure 8 (b)", "遵守提交规则", "这是 Raft 论文"])
    await page.getByText(words).waitFor();
});

test("a scenario that Markdown has moved out of its element is reported", async () => {
  const { page, errors } = await coursePage(`${SCRIPT}<p><raft-playground></p><script type="text/raft">servers 3</script>`);
  await ready(page);
  await page.getByText("script is outside the element").waitFor();
  assert.match(errors.join(), /put <div>/);
});

test("an embed is silent until it has the focus, or a button of the page uses it", async () => {
  for (const use of [(page) => page.locator('[data-control="crash"]').press("Enter"), (page) => page.locator("[data-raft]").click()]) {
    const { page } = await coursePage(
      `<script>(${installEars})()</script>${SCRIPT}<button data-raft="crash S1">Crash</button><raft-playground seed="1"></raft-playground>`,
    );
    await aLeader(page);
    await pass(page, 2_000);
    assert.deepEqual(await hear(page), []);
    await use(page);
    await pass(page, 100);
    assert.match((await hear(page)).join(), /crashed S\d/);
  }
});
