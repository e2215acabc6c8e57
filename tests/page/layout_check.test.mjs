// The layout check finds each fault that is planted in a page, and takes nothing for a fault that can't be seen.
import assert from "node:assert/strict";
import { after } from "node:test";
import { enter, SCREENS } from "./layout/screens.mjs";
import { test } from "./test.mjs";
import { start } from "./visit.mjs";

const site = await start();
after(site.stop);

const screenNamed = (name) => SCREENS.find((screen) => screen.name === name);

/** In the page: the faults that these styles add. They can use two more paragraphs and a button. */
function faultsWith([styles, how]) {
  const { root, measure } = window.layoutCheck;
  const sound = measure(how);
  const planted = document.createElement("div");
  planted.innerHTML = `<p class="one">First words</p><p class="other">Other words</p><button class="tiny"></button>`;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    .one, .other, .tiny { all: initial; display: none; position: fixed; left: 30px; top: 300px; z-index: 99; font-size: 16px }
    ${styles.replace(/;| }/g, " !important$&")}`);
  root.append(planted);
  root.adoptedStyleSheets.push(sheet);
  const { faults } = measure({ ...how, before: sound.places, onPage: sound.places });
  root.adoptedStyleSheets.pop();
  planted.remove();
  return faults.filter((fault) => !sound.faults.includes(fault)).join("\n");
}

async function assertFinds(page, cases) {
  for (const [styles, fault, how] of cases) assert.match(await page.evaluate(faultsWith, [styles, how]), fault);
}

const BOTH = ".one, .other { display: block }";
const TINY = ".tiny { display: block; width: 14px; height: 14px }";
const CURTAIN = ".other { display: block; inset: 0; background: white }";

test("in a lesson, the layout check finds each fault that can be seen, and no other", async () => {
  const { page } = await enter(site, screenNamed("laptop 1366x650"), { scenario: "log-figure-8" });
  await assertFinds(page, [
    [BOTH, /text on text: “First words” in one, “Other words” in other, by 12 px/],
    [".one { display: block; font-size: 10px }", /small letters: in one, by 2 px/],
    [".one { display: block; height: 9px; overflow: hidden }", /cut off: “First words”/],
    [".one { display: block; clip-path: inset(0 50% 0 0) }", /cut off: “First words”/],
    [TINY, /small target: tiny, by 10 px/],
    [".server .body { r: 900px }", /text on a figure/],
    [".sentence { opacity: 0 }", /hidden: sentence/],
    [".sentence { translate: 0 100vh }", /out of sight: sentence/],
    [".sentence { font-size: 13px }", /smaller than on the page: the sentence/],
    [CURTAIN, /covered: sentence under other/],
    [CURTAIN, /covered: what the card is about/, { subject: ".server .body" }],
    [".logs { display: none }", /hidden: the logs/],
    [".logs { clip-path: inset(0 0 50%) }", /out of sight: a row of the logs/],
    [".logs table { translate: 0 5px }", /moves: a row of the logs, by 5 px/],
    [".picture { display: none }", /hidden: the servers/],
    [".picture { translate: 4px }", /moves: a server, by 4 px/],
    [".sentence { translate: 0 5px }", /moves: a text, by 5 px/],
    [".sentence { font-weight: 700 }", /bold: sentence/],
    [".sentence { max-width: 12em }", /line length: 2\d characters in sentence/],
    [".server .halo { r: 60px }", /moves in its lesson: a server/],
    [".client { translate: 0 3px }", /moves in its lesson: a client/],
    [".logs table { --name: 5em }", /moves in its lesson: a cell/],
    [".sentence { max-width: none; width: 60em }", /line length: 1\d\d characters in sentence/],
    [".backward { translate: 0 -6px }", /moves: the row of buttons, by 6 px/],
    [".forward > * { translate: -6px }", /moves: the main button, by 6 px/],
    [".forward > * { translate: 0 100vh }", /out of sight: next-sentence/],
    [":host { min-height: 0; max-height: 550px }", /moves: the lower edge/],
  ]);
  for (const unseen of ["opacity: 0", "visibility: hidden", "clip-path: inset(50%)", "height: 0; overflow: hidden"]) {
    assert.equal(await page.evaluate(faultsWith, [`${BOTH} div:has(> .one) { contain: layout; ${unseen} }`]), "", unseen);
  }
  for (const styles of [`${BOTH} .other { background: white }`, `${TINY} .tiny::after { content: ""; position: absolute; inset: -5px }`]) {
    assert.doesNotMatch(await page.evaluate(faultsWith, [styles]), /in one, “Other|small target: tiny/);
  }
  await page.evaluate(() => window.layoutCheck.press("[data-control=all-tools]").then(window.layoutCheck.fitted));
  await assertFinds(page, [[".drawer .panel { translate: 0 100vh }", /out of sight: the tab's content/]]);
});

test("on a phone, the layout check finds a server beside the wrong log, and buttons that are far from their task", async () => {
  const { page } = await enter(site, screenNamed("phone 390x664"), { scenario: "story-5-log" });
  await page.evaluate(async () => {
    while (window.layoutCheck.mode() !== "task") await window.layoutCheck.step();
    await window.layoutCheck.fitted();
  });
  await assertFinds(page, [
    [".picture { translate: 0 9px }", /not at the head of its log: a server, by 9 px/],
    [".moves { margin-top: 20px }", /far from their instruction: the buttons/],
    [".logs { display: none }", /hidden: the logs/],
  ]);
});

test("on a phone, the layout check finds a label among the entries, and a paused message without its arc", async () => {
  const { page } = await enter(site, screenNamed("phone 390x664"), { scenario: "log-replication" });
  await page.evaluate(() => window.layoutCheck.step().then(window.layoutCheck.fitted));
  await assertFinds(page, [
    [".plate.tag { translate: 0 -30px }", /label in a row of the logs: “AppendEntries”/],
    [".trail { translate: 40px }", /without its arc: a message/],
  ]);
});

test("the layout check finds a label on the rim of a server, a disk that moves, and a question without its premise", async () => {
  const { page } = await enter(site, screenNamed("laptop 1366x650"), { scenario: "story-4-leader" });
  await assertFinds(page, [
    [".plate.tag .box { transform-box: fill-box; transform-origin: center; scale: 3 }", /plate on a figure/],
    [".disk { translate: 4px }", /moves in its lesson: a disk/],
  ]);
  await page.evaluate(async () => {
    await window.layoutCheck.open("log-figure-8");
    while (window.layoutCheck.mode() !== "asked") await window.layoutCheck.step();
    await window.layoutCheck.fitted();
  });
  const premise = await page.locator(".context").textContent();
  await assertFinds(page, [[".context { display: none }", /hidden: context/, { premise }]]);
});

test("the layout check finds a legend that sticks out of the logs", async () => {
  const { page } = await enter(site, screenNamed("laptop 1366x650"), { seed: 1 });
  for (const target of ["[data-control=send]", ".server"])
    await page.evaluate((target) => window.layoutCheck.press(target).then(window.layoutCheck.fitted), target);
  await assertFinds(page, [[".logs .legend { translate: 20px }", /sticks out: the legend/]]);
});

test("at a presented question, the layout check finds larger words and missing answers", async () => {
  const { page } = await enter(site, screenNamed("presented 1024x768"), { scenario: "log-figure-8", present: "" });
  await page.evaluate(async () => {
    while (window.layoutCheck.mode() !== "asked") await window.layoutCheck.step();
  });
  await assertFinds(page, [
    [".one { display: block; font-size: 90px }", /larger than the question: one/],
    [".one { display: block }", /small letters: in one, by 2 px/],
    [".quiz { visibility: hidden }", /hidden: the answers/],
    [".quiz button { translate: 0 100vh }", /out of sight: answer/],
  ]);
});
