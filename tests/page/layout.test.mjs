// Every step of every lesson fits a phone, a laptop and a projector. layout.mjs has the rules.
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { after, test } from "node:test";
import { installRuler } from "./layout.mjs";
import { control, ready, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const files = (await readdir("scenarios")).filter((file) => file.endsWith(".raft"));
/** `LESSONS=log-figure` measures only the lessons with these letters in their name. */
const LESSONS = files.map((file) => file.slice(0, -5)).filter((name) => name.match(process.env.LESSONS ?? ""));

const SCREENS = [
  { name: "a phone", viewport: { width: 390, height: 844 }, letters: 12, target: 44 },
  { name: "a laptop", viewport: { width: 1280, height: 800 }, letters: 12, target: 24 },
  { name: "a projector", viewport: { width: 1920, height: 1080 }, letters: 20, target: 24, presents: true },
];

for (const { name, viewport, presents = false, ...least } of SCREENS) {
  test(`every step of every lesson fits ${name}`, async (t) => {
    const { page, errors, close } = await open("", { viewport, firstVisit: true });
    await page.evaluate(installRuler, least);
    await control(page, "play-lesson").click();
    // Otherwise it may rest on a word, whose explanation opens.
    await page.mouse.move(0, 0);
    if (presents) await page.keyboard.press("P");
    const read = [];
    for (const lesson of LESSONS) read.push(await page.evaluate((how) => window.ruler.read(...how), [lesson, presents]));
    const found = read.flatMap(({ found }) => found);
    t.diagnostic(`${read.reduce((sum, { screens }) => sum + screens, 0)} screens, ${found.length} faults`);
    assert.deepEqual(found.slice(0, 30), []);
    assert.deepEqual(errors, []);
    await close();
  });
}

for (const { name, viewport, presents, ...least } of SCREENS.filter(({ presents }) => !presents)) {
  test(`the start page, the pages for audiences and the list of finished lessons fit ${name}`, async () => {
    const { page, close } = await open("", { viewport, firstVisit: true });
    const done = LESSONS.slice(0, 5)
      .map((lesson) => `done ${lesson}\n`)
      .join("");
    await page.evaluate((done) => (localStorage["raft-playground progress"] = `raft-progress 1\n${done}`), done);
    await page.reload();
    await ready(page);
    await page.evaluate(installRuler, least);
    for (const view of ["for-implementers", "for-operators", "for-lecturers", "let-me-play", "lessons"]) {
      for (const next of ["welcome", view]) {
        await control(page, next).click();
        assert.deepEqual(await page.evaluate(() => window.ruler.faults()), [], next);
      }
    }
    await close();
  });
}
