// What the site has besides the program: each lesson as text, the manual, and the 404 page.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { after } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { assertWords, hasWords, wordsOf } from "./lesson_words.mjs";
import { DIST, serveFolder } from "./serve.mjs";
import { test } from "./test.mjs";
import { axeFindings, holds, named, newPage, ready, start, state } from "./visit.mjs";

const { browser, site, open, stop } = await start();
after(stop);

const FIRST = { firstVisit: true, prefetches: true };
const PHONE = { viewport: { width: 360, height: 640 } };
const read = (path) => readFileSync(DIST + path, "utf8");
/** A shell is served at other addresses than its own (offline.test.mjs). */
const PAGES = readdirSync(DIST, { recursive: true }).filter((path) => /^(?!npm\/|raft-playground\.html$|.*shell-).*\.html$/.test(path));

/** The links of these pages that lead to no file, no anchor, or out of the site's folder. */
function brokenLinks(pages, htmlOf) {
  const TOP = "https://site.example/folder/";
  const isBroken = (page, href) => {
    const { href: target, hash } = new URL(href.replaceAll("&amp;", "&"), TOP + page);
    if (!target.startsWith("https://site.example/")) return false;
    // Only the 404 page can't know its folder.
    const inside = page === "404.html" ? target.replace(".example/", ".example/folder/") : target;
    const file = inside
      .slice(TOP.length)
      .replace(/[?#].*/, "")
      .replace(/(^|\/)$/, "$1index.html");
    if (!inside.startsWith(TOP) || !(pages.includes(file) || existsSync(DIST + file))) return true;
    // A fragment with a value is a link to a session or to homework.
    return /^#[^=]+$/.test(hash) && !htmlOf(file).includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  };
  return pages.flatMap((page) => {
    const links = htmlOf(page).match(/(?<=<\w+(\s[^<>]*)?\s(href|src)=")[^"]*/g) ?? [];
    return [...new Set(links)].filter((href) => isBroken(page, href)).map((href) => `${page}: ${href}`);
  });
}

test("every link of the site leads to a file in its folder, and every anchor exists", () => {
  assert.ok(PAGES.length > 180);
  assert.deepEqual(brokenLinks(PAGES, read), []);
});

test("a link to no file, to no anchor or out of the folder would be found", () => {
  const broken = ["../nothing/", "#nowhere", "../manual/embedding/#nowhere", "/learn/"];
  const html = [...broken, "../learn/", "../manual/embedding/#settings"].map((href) => `<a href="${href}">`).join("");
  const found = brokenLinks(["a/index.html"], (path) => (path === "a/index.html" ? html : read(path)));
  assert.deepEqual(
    found,
    broken.map((href) => `a/index.html: ${href}`),
  );
});

test("each lesson, list and page of the manual has a title and a description of its own", () => {
  const pages = PAGES.filter((path) => /^(learn|chapter|questions|manual|glossary|paxos)\/(.*\/)?index\.html$/.test(path));
  assert.equal(
    pages.filter((path) => /^(manual\/.+\/|glossary|paxos)/.test(path)).length,
    readdirSync("docs").filter((name) => name.endsWith(".md") && name !== "README.md").length,
  );
  for (const pattern of [/(?<=<title>)[^<]+/, /(?<=name="description"\s+content=")[^"]+/]) {
    const all = pages.map((path) => read(path).match(pattern)[0]);
    assert.deepEqual(
      all.filter((text, index) => all.indexOf(text) !== index || text.length > 260),
      [],
    );
  }
});

test("without JavaScript a lesson can be read from its first step, and its answer is folded", async () => {
  const { page } = await newPage(browser, { javaScriptEnabled: false, ...PHONE });
  await page.goto(`${site.url}learn/`);
  await named(page, "Figure 8, with the rule").click();
  const text = page.locator("#text");
  assert.ok((await text.getByText(wordsOf("log-figure-8", "say")).boundingBox()).y < 640);
  assert.equal(await page.locator("raft-playground").isVisible(), false);
  assertWords(await text.innerText(), wordsOf("log-figure-8", "ask"));
  assert.ok(!hasWords(await text.innerText(), wordsOf("log-figure-8", "say", 2)));
  assert.doesNotMatch(await text.innerText(), /You now know/);
  await text.locator("summary").click();
  assert.match(await text.innerText(), /The answer\s+Wait: it's from an earlier term[^]*§5\.4\.2[^]*You now know/);
  await text.getByRole("link", { name: /^Next lesson/ }).click();
  assert.equal(page.url(), `${site.url}learn/task-figure-8/`);
});

test("the text follows the lesson, and keys scroll it while it is in sight", async () => {
  const { page, errors } = await open("chapter/raft-in-ten-minutes/", FIRST);
  await page.locator(".onward a").click();
  await page.locator('#text[data-path="learn/basics-1-crash/"]').waitFor();
  await page.keyboard.press("PageDown");
  await holds(page, ({ scenario }) => scenario.sentence === 2);
  await named(page, "Read as text").click();
  await page.waitForFunction(() => document.activeElement.id === "text" && scrollY > innerHeight / 2);
  await page.locator("#text template").first().waitFor({ state: "detached" });
  await page.locator("#text summary").first().focus();
  await page.keyboard.press("Enter");
  await page.locator("#text .known").click();
  await page.keyboard.press("PageUp");
  assert.equal((await state(page)).scenario.sentence, 2);
  await page.goBack();
  await page.locator("#text").waitFor({ state: "detached" });
  assert.deepEqual(errors, []);
});

test("homework, a presentation and a frame show no text with answers", async () => {
  for (const query of ["for=1234", "present"]) {
    const { page, close } = await open(`learn/log-figure-8/?${query}`, FIRST);
    await page.locator("#text").waitFor({ state: "hidden" });
    await close();
  }
  const { page } = await newPage(browser, FIRST);
  site.pages.set("/framing.html", '<iframe src="learn/log-figure-8/" width="700" height="500"></iframe>');
  await page.goto(`${site.url}framing.html`);
  await page.frameLocator("iframe").locator(".guide").waitFor();
  assert.equal(await page.frameLocator("iframe").locator("#text").isVisible(), false);
});

test("a chapter prints as a handout with the answers at the end, however it was reached", async () => {
  for (const from of ["chapter/safety/", "learn/"]) {
    const { page, close } = await open(from, FIRST);
    if (from === "learn/") await page.locator(".river").getByRole("link", { name: "Safety" }).click();
    await page.locator(".handout").waitFor({ state: "attached" });
    assert.equal(await page.locator("#text").isVisible(), false);
    await page.emulateMedia({ media: "print" });
    assert.equal(await page.locator("raft-playground").isVisible(), false);
    const [questions, answers] = (await page.locator("#text").innerText()).split(/^Answers$/m);
    for (const start of ["title", "ask"]) assertWords(questions, wordsOf("log-figure-8", start));
    assert.doesNotMatch(questions, /The answer\n/);
    assert.match(answers, /The answer\s+Wait: it's from an earlier term/);
    await close();
  }
});

test("a lesson prints whole, with its title and its pictures, however it was reached", async () => {
  const sizes = [];
  for (const from of ["learn/log-figure-8/", "chapter/safety/"]) {
    const { page, close } = await open(from, FIRST);
    if (from.startsWith("chapter")) await page.getByText("Optional lessons").first().click();
    if (from.startsWith("chapter")) await page.locator('raft-playground a[href$="learn/log-figure-8/"]').first().click();
    await page.locator("#text.lesson").waitFor();
    await page.waitForFunction(() => document.querySelector("#site .down"), null, { polling: 20 });
    await page.emulateMedia({ media: "print" });
    assert.equal(await page.locator("raft-playground").isVisible(), false);
    await page.evaluate(() => addEventListener("beforeprint", () => (window.printed = document.body.innerText)));
    sizes.push((await page.pdf()).length);
    assert.match(await page.evaluate(() => window.printed), /Figure 8, with the rule[^]*The answer[^]*You now know/);
    assert.equal(await page.locator("#text [open]").count(), 0, "the answers are folded again");
    await close();
  }
  assert.ok(Math.abs(sizes[1] / sizes[0] - 1) < 0.02, `both have the same pictures, so about the same size: ${sizes}`);
});

test("the recaps of all chapters print on the two sides of one sheet", async () => {
  const { page } = await open("recap/", FIRST);
  await page.locator("#text .recaps").waitFor({ state: "attached" });
  const pdf = String(await page.pdf({ format: "A4" }));
  assert.equal(pdf.match(/\/Type \/Page\b/g).length, 2);
});

test("the search finds Raft and Paxos, the glossary and the manual, but no answer to a lesson's question", async () => {
  const { page, errors } = await open("search/", FIRST);
  for (const [words, path] of [
    ["Paxos", "paxos/"],
    ["how does raft differ from paxos", "paxos/"],
    ["linearisable", "glossary/#linearizable"],
    ["manual", "manual/"],
    ["what is a quorum", "glossary/#quorum"],
    ["nginx", "manual/hosting/#nginx"],
    ["term overflow", "manual/questions/#what-happens-when-a-term-overflows"],
    ["does a snapshot block writes", "manual/questions/#does-a-snapshot-block-writes"],
    ["big log entry leader election", "manual/questions/#why-do-large-entries-cause-elections"],
    ["vote for a server not in my config", "manual/questions/#why-does-a-server-vote-for-a-candidate-outside-its-configuration"],
  ]) {
    await page.locator(".searching input").fill(words);
    await page.locator(`raft-manual li:first-child a[href="${site.url}${path}"]`).waitFor();
    assert.equal(await page.getByText("No lessons match").isVisible(), false);
  }
  await page.locator(".searching input").fill("can the term number overflow");
  await page.locator(".lessons a").first().getByText("when a term overflows").waitFor();
  assert.deepEqual(await axeFindings(page), []);
  assert.doesNotMatch(read("site/sections.txt"), /S1 never needs all five/);
  assert.deepEqual(errors, []);
});

test("lessons come before the manual, which is downloaded once, or again after a failure", async () => {
  const { page } = await open("search/", FIRST);
  let downloads = 0;
  await page.route("**/sections.txt", (route) => (++downloads === 1 ? route.fulfill({ status: 503 }) : route.continue()));
  const [field, lesson] = [page.getByRole("searchbox"), page.locator("[data-lesson]").first()];
  const failed = page.waitForResponse("**/sections.txt");
  await field.fill("what is consensus");
  await failed;
  assert.equal(await lesson.getAttribute("data-lesson"), "story-6-raft");
  for (const word of ["snapshot", "heartbeat"]) {
    await field.fill("");
    await field.pressSequentially(word);
    const section = page.locator(`raft-manual li:first-child a[href$="glossary/#${word}"]`);
    await section.waitFor();
    assert.ok((await lesson.boundingBox()).y < (await section.boundingBox()).y);
  }
  assert.equal(downloads, 2);
});

test("the examples of embedding are live in the manual", async () => {
  const { page, errors } = await open("manual/embedding/", FIRST);
  await page.getByRole("button", { name: "Crash it" }).click();
  await holds(page, ({ servers }) => servers.some(({ role }) => role === "crashed"));
  await page.locator("iframe").scrollIntoViewIfNeeded();
  await page.frameLocator("iframe").locator("[data-server]").first().waitFor();
  assert.deepEqual(errors, []);
});

test("the pages of text are accessible, and fit a phone", async () => {
  for (const colorScheme of ["light", "dark"]) {
    const { page, close } = await newPage(browser, { ...FIRST, ...PHONE, colorScheme });
    const manual = PAGES.filter((path) => /^(manual|glossary|paxos|404)/.test(path) && (colorScheme === "light" || path.includes("guide")));
    for (const path of ["learn/log-figure-8/", "learn/basics-1-crash/", ...sampleOf(manual, 8)]) {
      await page.goto(site.url + path);
      if (path.startsWith("learn/")) await ready(page).then(() => page.locator("#text summary").first().click());
      assert.deepEqual(await axeFindings(page, { iframes: false }), [], path);
      assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= PHONE.viewport.width, path);
    }
    await close();
  }
});

test("the 404 page finds the site from any depth of any folder", async (t) => {
  const outer = await serveFolder(dirname(DIST));
  t.after(outer.close);
  const root = `${outer.url}${basename(DIST)}/`;
  outer.pages.set(`/${basename(DIST)}/learn/typo/index.html`, read("404.html"));
  const { page } = await newPage(browser, FIRST);
  await page.goto(`${root}learn/typo/`);
  await page.locator(`main a[href="${root}learn/"]`).click();
  await ready(page);
});
