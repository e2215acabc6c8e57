// What assistive technology finds on the page, and the display settings that docs/accessibility.md promises to follow.
import assert from "node:assert/strict";
import { after } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { focused } from "./ears.mjs";
import { test } from "./test.mjs";
import { control, drawn, holds, look, newPage, openPanel, pass, ready, shows, start, state } from "./visit.mjs";

const { browser, site, openPage, stop } = await start();
after(stop);

async function visit(path, options = {}) {
  const visit = await newPage(browser, { firstVisit: true, ...options });
  await visit.page.goto(site.url + path);
  await ready(visit.page);
  await shows(visit.page, () => true);
  return visit;
}

/** What the browser gives to a screen reader, in reading order. The contents of a picture or a button only count as its name. */
async function tree(page) {
  const devtools = await page.context().newCDPSession(page);
  const { nodes } = await devtools.send("Accessibility.getFullAXTree");
  await devtools.detach();
  const byId = new Map(nodes.map((node) => [node.nodeId, node]));
  const walk = ({ ignored, role, name, properties = [], childIds = [] }) => {
    const level = properties.find((property) => property.name === "level")?.value.value;
    const own = ignored || role.value === "InlineTextBox" ? [] : [{ role: role.value, name: name?.value ?? "", level }];
    const isLeaf = !ignored && ["image", "button"].includes(role.value);
    return isLeaf ? own : [...own, ...childIds.flatMap((id) => (byId.has(id) ? walk(byId.get(id)) : []))];
  };
  return walk(nodes[0]);
}

const namesWithSymbols = async (page) => (await tree(page)).map(({ name }) => name).filter((name) => /[←★✕✓§]/.test(name));
const action = (page, id) => page.locator(`.actions [data-control="${id}"]`);

/** Free play, paused after a write and a crash. */
async function afterCrash(path = "playground/?seed=1&speed=1", options = {}) {
  const visited = await visit(path, options);
  await action(visited.page, "send").click();
  await pass(visited.page, 300);
  await action(visited.page, "crash").click();
  await holds(visited.page, ({ leader }) => leader && leader !== 1);
  await visited.page.keyboard.press("Space");
  return visited;
}

const TOOLS = "why space-time figure-2 world why-not clients cluster roles compare experiments".split(" ");

for (const language of ["", "zh/"]) {
  test(`in /${language}playground/ and its tools, a screen reader gets words for all symbols`, async () => {
    const { page } = await afterCrash(`${language}playground/?seed=1&speed=1`);
    assert.deepEqual(await namesWithSymbols(page), []);
    await control(page, "all-tools").click();
    for (const tool of sampleOf(TOOLS, 4)) {
      await openPanel(page, tool);
      assert.deepEqual(await namesWithSymbols(page), [], tool);
    }
  });
}

test("a log cell names its server in its text, and a row says whether its server leads or has crashed", async () => {
  const { page } = await afterCrash();
  const nodes = await tree(page);
  assert.ok(nodes.some(({ role, name }) => role === "StaticText" && name === "S2: entry 1, term 1, set x to 7, committed"));
  const rows = nodes.filter(({ role }) => role === "rowheader").map(({ name }) => name.replace(/\s+/g, " ").trim());
  assert.ok(rows.includes("S1 (crashed)") && rows.includes(`S${(await state(page)).leader} (leader)`), String(rows));
});

test("the heading What happened stands directly before its list", async () => {
  const { page } = await afterCrash();
  const nodes = (await tree(page)).filter(({ role }) => ["heading", "list", "button"].includes(role));
  const headings = nodes.flatMap(({ role, name }, index) => (role === "heading" && name === "What happened" ? [index] : []));
  assert.deepEqual(
    headings.map((index) => nodes[index + 1].name),
    ["What happened, oldest first"],
  );
});

test("a lesson has one main heading and its first sentence once, and its text describes the links and the logs", async () => {
  const { page } = await visit("learn/log-figure-8/");
  const nodes = await tree(page);
  assert.equal(nodes.filter(({ role, level }) => role === "heading" && level === 1).length, 1);
  const beginning = (await page.locator(".sentence").innerText()).slice(0, 8);
  const playground = nodes.slice(
    0,
    nodes.findIndex(({ role, name }) => role === "button" && name === "Next"),
  );
  assert.equal(playground.filter(({ name }) => name.startsWith(beginning)).length, 1);
  const pictures = await page.locator("#text .figure").evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
  for (const picture of pictures) assert.match(picture, /S\d.*: entry 1, term 1/);
  assert.match(pictures.join(), /has crashed/);
  await page.goto(`${site.url}learn/story-2-sold-twice/`);
  const story = await page.locator("#text .figure").evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
  assert.match(story.join(), /The network is split\. One side has S1\. Another side has S2 and S3\./);
});

test("moving messages are hidden from a screen reader, and the focused timeline keeps its value while the cluster plays", async () => {
  const { page } = await visit("playground/?seed=1");
  await action(page, "send").click();
  await shows(page, (root) => root.querySelector(".msg"));
  const exposed = () => page.locator(".msg:not([aria-hidden=true] *)").count();
  assert.equal(await exposed(), 0);
  const timeline = page.getByRole("slider", { name: "Time" });
  await timeline.focus();
  const value = await timeline.getAttribute("aria-valuetext");
  await pass(page, 1_500);
  assert.equal(await timeline.getAttribute("aria-valuetext"), value);
  await page.keyboard.press("Space");
  assert.notEqual(await timeline.getAttribute("aria-valuetext"), value);
  assert.ok(0 < (await exposed()));
});

test("Share opens at Copy link, and the skip link of Write Raft leads to the editor", async () => {
  const { page } = await afterCrash();
  await page.locator('#site [data-control="share"]').press("Enter");
  await page.locator("dialog[open]").waitFor();
  assert.deepEqual(await focused(page), { role: "button", name: "Copy link" });
  const write = await visit("?write=1", { realFrames: true });
  await write.page.getByRole("link", { name: "Skip to the editor" }).press("Enter");
  await write.page.locator(".cm-focused").waitFor();
});

test("with Details on a phone, a screen reader still gets every word of the step", async () => {
  const { page } = await visit("learn/election-silence/", { viewport: { width: 390, height: 800 } });
  await control(page, "all-tools").click();
  await page.locator(".with-sheet").waitFor();
  const names = (await tree(page)).map(({ name }) => name);
  assert.ok(names.includes("followers") && names.includes("heartbeats"));
});

test("at 400 % zoom, the result of a click is in sight", async () => {
  const viewport = { width: 320, height: 256 };
  const assertInSight = async (page, selector) => {
    const { y, height } = await look(page, (root, selector) => root.querySelector(selector).getBoundingClientRect().toJSON(), selector);
    assert.ok(0 <= y && y + height <= viewport.height, `${selector} is at ${y} + ${height}`);
  };
  const { page: lesson } = await visit("learn/election-one-vote/", { viewport });
  for (const button of [".forward > *", ".forward > *", ".quiz button"]) {
    await lesson.locator(button).first().click();
    await holds(lesson, ({ playing }) => !playing);
    await drawn(lesson);
    await assertInSight(lesson, "#sentence");
  }
  const { page: play } = await afterCrash(undefined, { viewport });
  await assertInSight(play, ".headline");
  const { page: write } = await visit("?write=1", { viewport, realFrames: true });
  await write.locator(".servers.loaded").waitFor({ state: "attached" });
  await write.locator(".run").click();
  await write.locator(".result h3.broken").waitFor();
  await assertInSight(write, ".result h3");
});

/** In the page: all elements, also in shadow roots. */
const ALL_ELEMENTS = `(function all(root) {
  return [...root.querySelectorAll("*")].flatMap((element) => [element, ...(element.shadowRoot ? all(element.shadowRoot) : [])]);
})(document)`;

const PAGES = [
  "?write=1",
  "tools/experiments/",
  "",
  "learn/",
  "learn/story-1-one-server/",
  "learn/log-you-append/",
  "playground/",
  "tools/cluster/",
  "tools/world/",
  "teach/",
  "exam/",
  "cluster/",
  "practice/",
  "?write=store",
  "homework.html",
  "check.html",
  "manual/",
  "offline/",
];

for (const path of sampleOf(PAGES, 4)) {
  test(`/${path} has no unreadable text in forced colors, and nothing moves with reduced motion`, async () => {
    const { page } = await newPage(browser, { firstVisit: true, realFrames: true, forcedColors: "active", reducedMotion: "reduce" });
    await page.goto(site.url + path);
    if (await page.locator("raft-playground").count()) await shows(page, (root) => root?.querySelector(".app, .writing .run"));
    await drawn(page);
    // The browser draws a plate in the page's color behind each text, unless an element opts out.
    const unreadable = await page.evaluate(`${ALL_ELEMENTS}.filter((element) => {
      const { color, forcedColorAdjust } = getComputedStyle(element);
      const hasText = [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
      return hasText && element.checkVisibility() && forcedColorAdjust === "auto" && color === "rgb(255, 255, 255)";
    }).map((element) => element.textContent)`);
    assert.deepEqual(unreadable, []);
    const moving = await page.evaluate(`${ALL_ELEMENTS}.flatMap((element) => element.getAnimations())
      .filter((animation) => animation.playState === "running" && !["late", "wait", "shield"].includes(animation.animationName)).length`);
    assert.equal(moving, 0);
  });
}

test("with reduced motion, free play begins paused on the site, unless autoplay is set, and plays on a host page", async () => {
  const options = { reducedMotion: "reduce" };
  const isPlaying = async ({ page }) => (await state(page)).playing;
  assert.equal(await isPlaying(await visit("playground/", options)), false);
  assert.equal(await isPlaying(await visit("playground/?autoplay=true", options)), true);
  const start = await visit("", options);
  await start.page.getByRole("link", { name: "Let me play" }).click();
  await start.page.locator(".actions").waitFor();
  assert.equal(await isPlaying(start), false);
  const embed = await openPage("<raft-playground></raft-playground>", options);
  await ready(embed.page);
  assert.equal(await isPlaying(embed), true);
});

test("a spoken form doesn't tear apart a sentence in What happened", async () => {
  const { page } = await visit("playground/?seed=1");
  await page.locator('.actions [data-control="send"]').click();
  await shows(page, (root) => root.querySelector(".key-moments [data-spoken]"));
  const styles = (root) => {
    const symbol = root.querySelector(".key-moments [data-spoken]").previousElementSibling;
    return [getComputedStyle(symbol.parentElement).display, getComputedStyle(symbol).paddingLeft];
  };
  assert.deepEqual(await look(page, styles), ["block", "0px"]);
});

test("a click on a divider of Write Raft goes through three sizes", async () => {
  const { page } = await visit("?write=1", { realFrames: true });
  const divider = page.getByRole("separator", { name: "Width of the code" });
  const sizes = [];
  for (let click = 0; click < 4; click += 1) {
    await divider.click();
    sizes.push(await divider.getAttribute("aria-valuenow"));
  }
  assert.deepEqual(sizes, ["70", "35", "50", "70"]);
  assert.ok(await look(page, (root) => 0.65 < root.querySelector(".left").offsetWidth / innerWidth));
});
