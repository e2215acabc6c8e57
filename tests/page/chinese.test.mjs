// A visitor reads in Chinese, and nothing that is stored or shared depends on it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { ALL_OF_RAFT } from "../../www/write/tasks/all-of-raft.js";
import { translatorFor } from "../../xtask/language/po.mjs";
import { installLayoutCheck } from "./layout.mjs";
import { assertWords, wordsOf } from "./lesson_words.mjs";
import { DIST } from "./serve.mjs";
import { test } from "./test.mjs";
import { allThere, axeFindings, control, item, look, newPage, ready, shows, start, state, unfoldWorld, until } from "./visit.mjs";

const { site, browser, open, openPage, stop } = await start();
after(stop);

const FIRST = { firstVisit: true };
const inChinese = (words) => translatorFor("zh-Hans")(words, "lesson");
const pathOf = (page) => page.url().slice(site.url.length);
const sentence = (page) => look(page, (root) => root.querySelector(".sentence").textContent);
const says = (page, words) =>
  until(
    page,
    (words) => document.querySelector("raft-playground")?.shadowRoot?.querySelector(".app")?.textContent.replace(/\s/g, "").includes(words),
    words.replace(/\s/g, ""),
  );

async function switchTo(page, language) {
  await Promise.all([page.waitForEvent("load"), page.getByRole("link", { name: language }).press("Enter")]);
  await ready(page);
}

test("choosing a language keeps the place and the step, and is remembered", async () => {
  const { page, errors } = await open("learn/basics-4-vote/", FIRST);
  await page.evaluate(installLayoutCheck, {});
  await page.evaluate(() => window.layoutCheck.open("log-figure-8").then(window.layoutCheck.step));
  const step = wordsOf("log-figure-8", "say", 1);
  await says(page, step);
  const { now_us, servers } = await state(page);
  await switchTo(page, "中文");
  await says(page, inChinese(step));
  assert.equal(pathOf(page), "zh/learn/log-figure-8/");
  assert.deepEqual([(await state(page)).now_us, (await state(page)).servers], [now_us, servers]);
  assert.match(await page.title(), /^图\s8/);
  assert.deepEqual(await axeFindings(page), []);
  await page.goBack();
  await until(page, () => location.pathname.endsWith("/zh/learn/basics-4-vote/"));

  await page.goto(`${site.url}learn/election-first/`, { waitUntil: "commit" });
  await page.waitForURL(`${site.url}zh/learn/election-first/`);
  await says(page, "第一次选举");
  await ready(page);
  await switchTo(page, "English");
  await page.goto(`${site.url}zh/learn/`, { waitUntil: "commit" });
  await page.waitForURL(`${site.url}learn/`);
  await says(page, "Learn Raft");
  assert.deepEqual(errors, []);
});

test("a link opens in its own language, until the visitor chooses one", async () => {
  const { page } = await open("zh/learn/election-first/", FIRST);
  assert.equal(
    await page.locator("#site .offered:visible").evaluate((link) => link.text + getComputedStyle(link, "::before").content),
    "Englishnone",
  );
  await page.goto(`${site.url}learn/election-first/`);
  await says(page, "Five servers");
});

test("a choice in another tab doesn't take the run of one that is reloaded", async () => {
  const { page } = await open("playground/", FIRST);
  await page.evaluate(async () => {
    await document.querySelector("raft-playground").run("crash S3");
    localStorage["raft-playground language"] = "zh-Hans";
  });
  await page.reload();
  await ready(page);
  assert.equal(await page.evaluate(() => document.querySelector("raft-playground").holds("S3 is crashed")), true);
});

test("a browser that prefers Chinese is offered it, and downloads none of it", async () => {
  for (const [locale, offers] of Object.entries({ "zh-CN": 1, "en-GB": 0 })) {
    const { page, close } = await newPage(browser, { ...FIRST, locale });
    const asked = [];
    page.on("request", (request) => asked.push(request.url()));
    await page.goto(site.url);
    await ready(page);
    assert.equal(await page.locator("#site .offered:visible").count(), offers);
    assert.deepEqual(
      asked.filter((url) => /\bzh\b/.test(url)),
      [],
    );
    await close();
  }
});

test("each lesson has a Chinese page that can be read without scripts, linked with the English one", async () => {
  for (const path of readFileSync("www/site/routes.txt", "utf8").match(/^learn\/\S+/gm)) {
    for (const [folder, language] of Object.entries({ "": "en", "zh/": "zh-Hans" })) {
      const html = readFileSync(`${DIST}${folder}${path}index.html`, "utf8");
      const twins = [...html.matchAll(/rel="alternate" hreflang="(.*?)" href="(.*?)"/g)];
      const found = twins.map(([, tag, href]) => `${tag} ${new URL(href, `https://a.example/${folder}${path}`).pathname}`);
      assert.deepEqual(found, [`en /${path}`, `zh-Hans /zh/${path}`]);
      assert.ok(html.includes(`<html lang="${language}"`), path);
      assert.equal(/<title>[^<]*\p{sc=Han}/u.test(html), language !== "en", path);
    }
  }
  const { page } = await newPage(browser, { ...FIRST, realFrames: true, javaScriptEnabled: false });
  await page.goto(`${site.url}zh/learn/log-figure-8/`);
  assert.match(await page.locator("#text").innerText(), /S5 已崩溃[^]*由模型生成，尚未经母语读者校对/);
  await page.locator("#text .translation a").click();
  assert.equal(pathOf(page), "manual/translating/");
});

test("two languages share a host page, and an element changes its language without losing its run", async () => {
  const both = ["", 'lang="zh-CN"'].map((lang) => `<raft-playground ${lang} loading="eager" scenario="basics-4-vote"></raft-playground>`);
  const { page, errors } = await openPage(both.join(""));
  await allThere(page);
  const apps = page.locator("raft-playground .app");
  assert.deepEqual(await apps.evaluateAll((apps) => apps.map(({ lang }) => lang)), ["en", "zh-Hans"]);
  const step = wordsOf("basics-4-vote", "say");
  assertWords(await apps.nth(0).innerText(), step);
  assertWords(await apps.nth(1).innerText(), inChinese(step));
  await page.evaluate(() => document.querySelector("raft-playground").run("crash S3"));
  await page.evaluate(() => document.querySelector("raft-playground").setAttribute("lang", "zh"));
  await shows(page, (root) => root.querySelector(".app")?.lang === "zh-Hans");
  await ready(page);
  assert.equal(await page.evaluate(() => document.querySelector("raft-playground").holds("S3 is crashed")), true);
  assert.deepEqual(errors, []);
});

test("a student's variant is translated, and its code, the link, the state and the progress are the same in both languages", async () => {
  const seen = [];
  for (const folder of ["", "zh/"]) {
    const { page, close } = await open(`${folder}?scenario=basics-4-vote&for=4711`, FIRST);
    await page.evaluate(installLayoutCheck, {});
    const first = await sentence(page);
    assert.equal(/\p{sc=Han}/u.test(first), folder !== "");
    const stored = await page.evaluate(async () => {
      while (!window.layoutCheck.isOver()) await window.layoutCheck.step();
      const playground = document.querySelector("raft-playground");
      const code = playground.shadowRoot.querySelector(".app").innerHTML.match(/raft1\.[\w.-]+/)[0];
      return {
        code,
        link: await playground.link,
        state: { ...playground.state, caption: "" },
        progress: localStorage["raft-playground progress"],
      };
    });
    seen.push({ ...stored, servers: [...new Set(first.match(/S\d/g))].sort() });
    await close();
  }
  assert.deepEqual(seen[1], seen[0]);
});

test("the search and the links to the glossary need no spaces, and the search knows the words of other books", async () => {
  const { page } = await open("zh/search/", FIRST);
  for (const [words, lesson] of Object.entries({
    领导人宕机了怎么办: "election-leader-crash",
    拜占庭: "bug-lying-server",
    日志压缩: "snapshot-lagging-server",
  })) {
    await page.getByRole("searchbox").fill(words);
    await shows(page, (root, lesson) => root.querySelector(`a[href$="/zh/learn/${lesson}/"]`), lesson);
  }
  await page.getByRole("searchbox").fill("心跳");
  await page.getByRole("link", { name: "心跳（heartbeat）" }).waitFor();
  await page.goto(`${site.url}zh/learn/election-you-terms/`);
  await ready(page);
  await page.locator('.word[data-word="term"]').first().focus();
  assert.match(await page.getByRole("tooltip").innerText(), /^任期（term）/);
});

test("the screens before the start and after a failure are Chinese without the catalog", async () => {
  const { page } = await openPage('<raft-playground lang="zh" loading="click"></raft-playground>');
  await page.route(/zh-Hans.*\.txt/, (route) => route.abort());
  await page.getByRole("button", { name: "开始" }).click();
  await page.locator('.screen[lang="zh-Hans"]').getByRole("heading", { name: "程序加载失败" }).waitFor();
  await page.getByRole("button", { name: "重试" }).waitFor();
  assert.match(readFileSync(`${DIST}zh/index.html`, "utf8"), /正在加载[^]*需要 JavaScript[^]*浏览器版本过旧[^]*程序未能启动/);
});

test("Raft and Paxos is Chinese, and a link to an English page says so", async () => {
  const { page } = await open("zh/learn/log-figure-8/", FIRST);
  assert.deepEqual(await page.locator("#site a:has(small)").allTextContents(), ["你的集群（英文）", "教学（英文）", "手册（英文）"]);
  await page.locator("#text").getByRole("link", { name: "手册（英文）" }).waitFor();
  await page.locator("#text").getByRole("link", { name: "Raft 与 Paxos" }).click();
  await page.getByRole("heading", { name: "相同之处" }).waitFor();
  assert.equal(pathOf(page), "zh/paxos/");
  await page.getByRole("link", { name: "帮忙纠正（英文）" }).click();
  assert.equal(pathOf(page), "manual/translating/");
  const sections = readFileSync(`${DIST}zh/site/sections.txt`, "utf8");
  assert.match(sections, /^paxos\/\tRaft 与 Paxos\t/m);
  assert.match(sections, /^\.\.\/manual\/\tManual（英文）\tManual（英文）\t/m);
});

test("the glossary is sorted by pinyin, and names the other usual word", () => {
  const html = readFileSync(`${DIST}zh/glossary/index.html`, "utf8");
  assert.match(html, />持久（[^]*>多数派（[^]*也称大多数[^]*>领导者（[^]*也称领导人[^]*>租约（[^]*>AppendEntries</);
});

test("Write Raft words its task, its comments and its verdict in Chinese, and quotes the paper in both languages", async () => {
  const { page, errors } = await newPage(browser, { ...FIRST, realFrames: true });
  await page.goto(`${site.url}zh/?write=1`);
  await page.locator(".servers.loaded").waitFor();
  await page.locator(".bar > .run").click();
  assert.match(await page.locator(".result:not(.stale) .broken").innerText(), /在任期\s1 投票给 S\d/);
  assert.match(await page.locator(".servers .app").innerText(), /任期/);
  assert.match(await page.locator(".file").innerText(), /\/\/ 如果本服务器把票投给这个候选人/);
  assert.match(await page.locator("blockquote").innerText(), /返回 false[^]*Reply false if/);
  assert.match(await page.getByRole("link", { name: "查看课程" }).getAttribute("href"), /\?lang=zh-Hans&scenario=/);
  assert.deepEqual(errors, []);
});

test("a stored starting text stays English, and still counts as the start", async () => {
  const { page } = await newPage(browser, { ...FIRST, realFrames: true });
  const stored = JSON.stringify({ all: { text: ALL_OF_RAFT.start } });
  await page.addInitScript((stored) => window === parent && localStorage.setItem("raft-playground write", stored), stored);
  await page.goto(`${site.url}zh/?write=all`);
  await page.locator(".result", { hasText: /1,000/ }).waitFor();
  assert.match(await page.locator(".cm-content").innerText(), /Each of the five servers/);
  await item(page, "重新开始").click();
  await page.locator(".cm-content", { hasText: "五台服务器都运行这个文件" }).waitFor();
});

test("the single file speaks Chinese, too", async () => {
  const { page, errors } = await newPage(browser, { ...FIRST, offline: true });
  await page.goto(`${pathToFileURL(`${DIST}raft-playground.html`)}?lang=zh&scenario=election-first`);
  await says(page, "第一次选举");
  assert.equal(await control(page, "language").textContent(), "English");
  assert.deepEqual(errors, []);
});

test("on a laptop, the drawer's tabs stand in one line, and no value of World is clipped", async () => {
  const { page } = await open("zh/tools/world/?seed=1", { ...FIRST, viewport: { width: 1366, height: 650 } });
  await unfoldWorld(page);
  const rows = await page
    .locator(".tab-list")
    .evaluateAll((lists) => lists.map(({ children }) => new Set([...children].map((tab) => tab.offsetTop)).size));
  const clipped = await page
    .locator(".world input")
    .evaluateAll((all) => all.filter((one) => one.clientWidth < one.scrollWidth).map(({ value }) => value));
  assert.deepEqual([rows, clipped], [[1], []]);
});
