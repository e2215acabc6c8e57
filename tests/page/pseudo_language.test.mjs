// In a language that turns every marked text into 口, a walk through all lessons, practice questions and tools shows no English word. So no text that a
// learner meets is missing from po/.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { catalogOf, ofProgram } from "../../xtask/language/catalog.mjs";
import { entriesOf } from "../../xtask/language/po.mjs";
import { LESSONS, sampleOf } from "../sweep.mjs";
import { installLayoutCheck } from "./layout.mjs";
import { test } from "./test.mjs";
import { inHeader, newPage, ready, shows, start } from "./visit.mjs";

const { site, browser, stop } = await start();
after(stop);

/** What stays as it is in every language: names, the paper's identifiers, keys and values, units, and the names of keys. */
const NAMES =
  /^([a-z]|[A-Z]|[a-z]+[A-Z]\w+|seat|order|bill|Ana|Ben|ms|Raft|Playground|(RequestVote|AppendEntries|InstallSnapshot)(Reply)?|TimeoutNow|ReadIndex|success|true|false|Ctrl|Shift|Esc|Enter|Space|Page|Up|Down|Home|End)$/;
const ROUTES = await readFile("www/site/routes.txt", "utf8");
const manual = await readFile("docs/scenario-language.md", "utf8");
/** The names of the flaws and the options. */
const SWITCHES = ["Flaws", "Options"].flatMap((title) =>
  manual
    .split(`# ${title}\n`)[1]
    .split("\n#")[0]
    .match(title === "Flaws" ? /(?<=`)\w+-[\w-]+(?=`)/g : /(?<=^\| `)[\w-]+/gm),
);
/** The scenario language stays English, too: those names, a statement that has no sentence, and the messages that a rule selects. */
const STATEMENT = new RegExp(
  [
    ...SWITCHES.map((name) => `^${name.replaceAll("-", "[- ]")}$|(?<=(^|口) )${name}(?=,? 口|\\.$)`),
    "(^|(?<=口: ))(option|flaw|disk|clock|latency|give-up) [^口]+$|^(set|add|cas|get)$|\\b(crash|restart) (S\\d|leader)",
    "(?<=口.*: )((from|to) [SC]\\d|[SC]\\d->[SC]\\d)( [A-Z]\\w+)?\\.?$",
    "(?<=口: )set \\w \\d+(?=,)",
  ].join("|"),
  "g",
);
/** A word of the glossary has its English name beside it. */
const IN_ENGLISH = /(?<=^口[口-]* )\([a-z -]+\)$/;

/** The page in the pseudo-language, without the texts that `isLeftOut` chooses. */
async function open(path, isLeftOut = () => false) {
  const visit = await newPage(browser, { firstVisit: true });
  const hidden = (text) => text.replace(/\{\w*\}|S\d|[a-z]+/gi, (found) => (/[{\d]/.test(found) ? found : "口"));
  const numbered = (text, unnamed = 0) => text.replaceAll("{}", () => `{${unnamed++}}`);
  const texts = ofProgram(entriesOf("zh-Hans")).filter((entry) => !isLeftOut(entry.text));
  const entries = texts.map((entry) => ({ ...entry, translation: numbered(hidden(entry.text)) }));
  await visit.context.route(/zh-Hans\.txt$/, (route) => route.fulfill({ body: catalogOf("zh-Hans", entries) }));
  await visit.page.goto(`${site.url}zh/${path}`);
  await ready(visit.page);
  await visit.page.evaluate(installLayoutCheck, {});
  await visit.page.evaluate(installReader);
  return visit;
}

/** In the page: collects what can be seen or heard, outside the parts that say that they are English. */
function installReader() {
  const root = document.querySelector("raft-playground").shadowRoot;
  const texts = new Set();
  const read = () => {
    for (const element of root.querySelectorAll(
      ".app, .app :not([lang=en], [lang=en] *, code, code *, .editor .drawn, .editor .drawn *)",
    )) {
      for (const name of ["title", "aria-label", "aria-description", "aria-valuetext", "placeholder"])
        texts.add(element.getAttribute(name) ?? "");
      for (const node of element.childNodes) if (node.nodeType === Node.TEXT_NODE) texts.add(node.data);
    }
  };
  const press = async (selector) => {
    root.querySelector(selector)?.dispatchEvent(new MouseEvent("click", { bubbles: true, composed: true }));
    do await window.testClock.pass(1, 1);
    while (root.querySelector(".coming") && !(await new Promise((resolve) => setTimeout(resolve))));
    read();
  };
  /** Reads each step, and at the end a server's menu, the cards of an entry and a message, and the events. */
  const walk = async (lesson) => {
    await window.layoutCheck.open(lesson);
    for (read(); !window.layoutCheck.isOver(); read()) await window.layoutCheck.step();
    for (const selector of ["[data-control=hint]", ".server", "[data-control=all-tools]", "td.cell", ".msg", "[data-control=all-tools]"])
      await press(selector);
  };
  /** Answers a practice question. */
  const practice = async () => {
    for (let steps = 0; steps < 4; steps += 1) {
      read();
      await window.layoutCheck.step();
    }
  };
  /** Reads a tool with each choice in its first menu, and after a click on each of these. */
  const explore = async (selectors) => {
    const menu = root.querySelector(".drawer select");
    for (const { value } of menu?.options ?? []) {
      menu.value = value;
      menu.dispatchEvent(new Event("change", { bubbles: true, composed: true }));
      await press("none");
    }
    for (const selector of ["none", ...selectors]) await press(selector);
  };
  window.reader = { read, walk, practice, explore, texts: () => [...texts] };
}

async function englishIn(page) {
  const texts = await page.evaluate(() => window.reader.texts());
  return texts.filter((text) =>
    text
      .replace(STATEMENT, "")
      .replace(IN_ENGLISH, "")
      .replace(/log\[ \]|C-(old,)?new/g, "")
      .match(/[a-z]+/gi)
      ?.some((word) => !NAMES.test(word)),
  );
}

test("no step of a lesson, and no list of lessons, shows an untranslated word", async () => {
  const { page, errors } = await open("");
  const read = () => page.evaluate(() => window.reader.read());
  await read();
  for (const [place, drawn] of [
    ["lessons", ".river"],
    ["search", "input"],
    ["playground", ".server"],
  ]) {
    await inHeader(page, place);
    await shows(page, (root, selector) => root.querySelector(selector), drawn);
    await read();
  }
  for (const lesson of sampleOf(LESSONS, 24)) await page.evaluate((lesson) => window.reader.walk(lesson), lesson);
  assert.deepEqual(await englishIn(page), []);
  assert.deepEqual(errors, []);
});

for (const path of sampleOf(ROUTES.match(/^practice\/\S*/gm), 9)) {
  test(`${path} shows no untranslated word`, async () => {
    const { page, errors } = await open(path);
    await page.evaluate((isList) => window.reader[isList ? "read" : "practice"](), path === "practice/");
    assert.deepEqual([await englishIn(page), errors], [[], []]);
  });
}

for (const path of sampleOf(ROUTES.match(/^(tools|help)\/\S*/gm), 6)) {
  test(`${path} shows no untranslated word in a busy cluster`, async () => {
    const { page, errors } = await open(`${path}?seed=1&load=250&autoplay=false`);
    await page.evaluate(async () => {
      const playground = document.querySelector("raft-playground");
      for (const statement of ["wait 2s", "crash leader", "wait 1s"]) await playground.run(statement);
      await playground.seek(`${Math.round(playground.state.now_us / 1000) - 500}ms`);
      await playground.run("restart all");
      await window.reader.explore([
        "[data-control=catch-level]",
        "[data-control=catch-hint]",
        "[data-control=catch-play]",
        ".figure-2 button",
        ".history button",
      ]);
    });
    assert.deepEqual([await englishIn(page), errors], [[], []]);
  });
}

/** At each step of a lesson: the run, and all elements with their classes and controls, except what depends on the length of words. */
const behavior = (page, lesson) =>
  page.evaluate(async (lesson) => {
    const playground = document.querySelector("raft-playground");
    const steps = [];
    for (await window.layoutCheck.open(lesson); ; await window.layoutCheck.step()) {
      const elements = [
        ...playground.shadowRoot.querySelectorAll(
          ".app :is([class], [data-control]):not(.word, .word *, .phrase, .context, .plate:not(.msg), .plate *, .server .status, .pointer, .trail, .trail *, .people [data-spoken])",
        ),
      ];
      // A message without room for its words is a dot, in a lower layer and without an arrow.
      const message = (one) => Number(one.closest(".msg")?.dataset.message ?? -1);
      elements.sort((one, other) => message(one) - message(other));
      const classes = (one) => [...one.classList].filter((name) => !["long", "tag"].includes(name));
      steps.push([playground.state.digest, ...elements.map((one) => `${classes(one)} ${one.dataset.control}`)]);
      if (window.layoutCheck.isOver()) return steps;
    }
  }, lesson);

test("with every text changed, a lesson does and draws the same", async () => {
  const [changed, english] = [await open("learn/basics-1-crash/"), await newPage(browser, { firstVisit: true })];
  await english.page.goto(`${site.url}learn/basics-1-crash/`);
  await ready(english.page);
  await english.page.evaluate(installLayoutCheck, {});
  for (const lesson of sampleOf(LESSONS, 32)) {
    assert.deepEqual(await behavior(changed.page, lesson), await behavior(english.page, lesson), lesson);
  }
});

test("a label or a line that isn't translated is found", async () => {
  const planted = ["Next", "A lost vote request"];
  const { page } = await open("learn/basics-1-crash/", (text) => planted.includes(text));
  await page.evaluate(() => window.reader.walk("basics-4-vote"));
  assert.deepEqual((await englishIn(page)).sort(), planted.sort());
});
