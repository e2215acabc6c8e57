// Every step of every lesson fits a phone, a laptop, a course page and a projector. layout.mjs has the rules.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { after } from "node:test";
import { IS_WHOLE, LESSONS, sampleOf } from "../sweep.mjs";
import { installRuler } from "./layout.mjs";
import { test } from "./test.mjs";
import { control, drawn, inHeader, ready, shows, start } from "./visit.mjs";

const { open, openPage, site, stop } = await start();
after(stop);

/** The sample has these on a phone and on laptops: the longest logs, a task with seven servers, and long sentences. */
const CROWDED = ["log-figure-7", "basics-8-your-turn", "membership-dead-majority"];

/** At 200 % zoom, a pixel is two. */
const SCREENS = [
  { name: "a phone", viewport: { width: 390, height: 844 }, letters: 12, drawn: 11, target: 44 },
  { name: "a phone in its browser", viewport: { width: 390, height: 664 }, letters: 12, drawn: 9, target: 44, shape: 24 },
  { name: "a laptop", viewport: { width: 1280, height: 800 }, letters: 12, target: 24 },
  { name: "a low laptop", viewport: { width: 1366, height: 650 }, letters: 12, target: 24 },
  {
    name: "a low laptop with the drawer open",
    viewport: { width: 1366, height: 650 },
    letters: 11,
    drawn: 10,
    target: 24,
    cell: 15,
    hasTools: true,
    scrolls: true,
  },
  { name: "200 % zoom", viewport: { width: 640, height: 400 }, letters: 10, drawn: 7, target: 24, scrolls: true },
  { name: "a course page", viewport: { width: 640, height: 420 }, letters: 11, drawn: 8, target: 24, isEmbedded: true },
  {
    name: "a course page on a phone",
    viewport: { width: 360, height: 480 },
    letters: 11,
    drawn: 7,
    target: 24,
    isEmbedded: true,
    scrolls: true,
  },
  { name: "a phone in Chinese", viewport: { width: 390, height: 844 }, letters: 12, drawn: 11, target: 44, folder: "zh/" },
  { name: "a low laptop in Chinese", viewport: { width: 1366, height: 650 }, letters: 12, target: 24, folder: "zh/" },
  { name: "a projector", viewport: { width: 1920, height: 1080 }, letters: 20, target: 24, presents: true },
];
/** `SCREENS=phone` measures only the screens whose names match. */
const CHOSEN = SCREENS.filter(({ name }) => name.match(process.env.SCREENS ?? ""));

/** The sample has a quarter of the lessons, each on one screen. A lesson's name decides both. */
function lessonsOn(screen) {
  const screenOf = (lesson) => SCREENS[createHash("sha256").update(lesson).digest().readUInt16BE() % (4 * SCREENS.length)]?.name;
  return LESSONS.filter(
    (lesson) => IS_WHOLE || (CROWDED.includes(lesson) && /browser|laptop$/.test(screen)) || screenOf(lesson) === screen,
  );
}

const EMBEDDED = `<style>body { margin: 0 }</style><raft-playground scenario="basics-1-crash" style="height: 100vh"></raft-playground>`;

for (const { name, viewport, presents = false, isEmbedded, hasTools, folder = "", ...least } of CHOSEN) {
  test(`every step of the lessons fits ${name}`, async (t) => {
    const how = { viewport, firstVisit: true };
    const { page, errors } = await (isEmbedded ? openPage(EMBEDDED, how) : open(`${folder}learn/basics-1-crash/`, how));
    await ready(page);
    await page.evaluate(installRuler, least);
    if (hasTools) await control(page, "all-tools").click();
    // Otherwise it may rest on a word, whose explanation opens.
    await page.mouse.move(0, 0);
    if (presents) await page.keyboard.press("P");
    const read = [];
    for (const lesson of lessonsOn(name)) read.push(await page.evaluate((how) => window.ruler.read(...how), [lesson, presents]));
    const found = read.flatMap(({ found }) => found);
    t.diagnostic(`${read.reduce((sum, { screens }) => sum + screens, 0)} screens, ${found.length} faults`);
    assert.deepEqual(found.slice(0, Number(process.env.FAULTS ?? 30)), []);
    assert.deepEqual(errors, []);
  });
}

for (const { name, viewport, folder = "", ...least } of sampleOf(
  CHOSEN.filter(({ name }) => /^a (phone|laptop)/.test(name)),
  4,
)) {
  test(`the start page, the pages for audiences and the pages of the course fit ${name}`, async () => {
    const { page } = await open(folder, { viewport, firstVisit: true });
    const done = LESSONS.slice(0, 5)
      .map((lesson) => `done ${lesson}\n`)
      .join("");
    await page.evaluate((done) => (localStorage["raft-playground progress"] = `raft-progress 1\n${done}`), done);
    await page.reload();
    await ready(page);
    for (const view of ["for-implementers", "for-operators", "for-lecturers", "let-me-play", "lessons"]) {
      for (const next of ["welcome", view]) {
        await (next === "lessons" ? inHeader(page, next) : control(page, next).click());
        await shows(page, () => true);
        await drawn(page);
        // On a laptop, the cells of free play are as low as they must be.
        await page.evaluate(installRuler, next === "let-me-play" ? { ...least, cell: 15 } : least);
        assert.deepEqual(await page.evaluate(() => window.ruler.faults()), [], next);
      }
    }
    for (const path of ["chapter/log-replication/", "recap/log-replication/", "recap/", "paper/", "finish/"]) {
      await page.goto(site.url + folder + path);
      await ready(page);
      await page.evaluate(installRuler, least);
      const faults = await page.evaluate(() => window.ruler.faults());
      assert.deepEqual(faults, [], path);
    }
  });
}
