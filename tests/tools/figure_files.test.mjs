// The files of a figure, in the programs that the manual names. rsvg-convert lays the text out itself, and Poppler says where each word is.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";
import { CROWDED, LOST_WRITE, makeFigure, savedAs, savedBy } from "../page/figures.mjs";
import { test } from "../page/test.mjs";
import { inShare, saved, start } from "../page/visit.mjs";

/** The files stay here, so that you can look at them. */
const FOLDER = join(process.env.CARGO_TARGET_DIR ?? "target", "test-output", "figures");
mkdirSync(FOLDER, { recursive: true });

const { open, stop } = await start();
after(stop);

/** The story's pictures, pointers, member lists, long logs, durations, and several clients. */
const LESSONS = ["story-5-log", "log-three-indexes", "membership-joint", "log-figure-7", "timing-far-apart", "client-linearizable"];
/** The room that is added around a picture, in its own units. Text that leaves the picture would otherwise not be in the PDF. */
const MARGIN = 200;

/** The words of an SVG, with their boxes in its own units. */
function wordsIn(svg) {
  const [width, height] = svg
    .match(/viewBox="0 0 (\S+) (\S+)"/)
    .slice(1)
    .map(Number);
  const size = `width="${width + 2 * MARGIN}pt" height="${height + 2 * MARGIN}pt"`;
  const view = `viewBox="${-MARGIN} ${-MARGIN} ${width + 2 * MARGIN} ${height + 2 * MARGIN}"`;
  const widened = svg.replace(/width="\S+" height="\S+" viewBox="[^"]*"/, `${size} ${view}`);
  const pdf = execFileSync("rsvg-convert", ["--format", "pdf"], { input: widened, maxBuffer: 1e8 });
  const boxes = String(execFileSync("pdftotext", ["-bbox", "-", "-"], { input: pdf, maxBuffer: 1e8 }));
  const words = [...boxes.matchAll(/xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)</g)].map((match) => {
    const [left, top, right, bottom] = match.slice(1, 5).map((number) => number - MARGIN);
    // The box of a font is higher than its letters.
    const spare = (bottom - top) / 4;
    return { text: match[5], left, right, top: top + spare, bottom: bottom - spare };
  });
  return { words, width, height };
}

/** The words that are cut off, or that lie on another word. */
function faultsOf(svg) {
  const { words, width, height } = wordsIn(svg);
  assert.ok(words.length > 3, "the words can be read");
  const isBefore = (one, other) => one.right <= other.left + 0.5 || one.bottom <= other.top;
  const cutOff = words.filter(({ left, top, right, bottom }) => left < 0 || top < 0 || width < right || height < bottom);
  const collisions = words.flatMap((one, index) =>
    words
      .slice(index + 1)
      .filter((other) => !isBefore(one, other) && !isBefore(other, one))
      .map((other) => `“${one.text}” collides with “${other.text}”`),
  );
  return [...cutOff.map(({ text }) => `“${text}” is cut off`), ...collisions];
}

/** Keeps the files, and returns their faults. */
const faultsIn = (files) =>
  files.flatMap(({ name, bytes }) => {
    writeFileSync(join(FOLDER, name), bytes);
    return faultsOf(String(bytes)).map((fault) => `${name}: ${fault}`);
  });

async function figure(scenario) {
  const { page } = await open("playground/?seed=1", { firstVisit: true });
  await makeFigure(page, scenario);
  return page;
}

for (const scenario of [LOST_WRITE, CROWDED, ...LESSONS]) {
  test(`${scenario.split("\n")[0]}: in rsvg-convert, no text of any kind of SVG collides or is cut off`, async () => {
    const page = await figure(scenario);
    const faults = [];
    for (const kind of ["both", "cluster", "logs", "messages"]) {
      for (const paper of ["cropped", "page", "slide"]) faults.push(...faultsIn(await savedAs(page, [kind, paper])));
    }
    assert.deepEqual(faults, []);
  });
}

test("rsvg-convert draws the last step of an animation, and the picture from Share, without such faults", async () => {
  const animation = await savedBy(await figure(LOST_WRITE), "figure-animation");
  const { page } = await open("learn/log-figure-7/", { firstVisit: true });
  await page.keyboard.press("s");
  await page.locator("dialog").waitFor();
  const moment = await saved(page, async () => (await inShare(page, "save-svg")).click());
  assert.deepEqual(faultsIn([animation, moment]), []);
});

test("a word that collides or is cut off would be found", async () => {
  const [{ bytes }] = await savedAs(await figure(LOST_WRITE), ["both", "slide"]);
  const [, x, y] = String(bytes).match(/<text x="(\S+)" y="(\S+)"[^>]*>A cut-off/);
  const planted = (left, words) =>
    faultsOf(String(bytes).replace("</svg>", `<text x="${left}" y="${y}" font-size="12">${words}</text></svg>`));
  assert.match(planted(Number(x) + 20, "Intruder").join(), /collides/);
  assert.deepEqual(planted(-60, "Outside"), ["“Outside” is cut off"]);
});

test("Poppler reads the PDFs: their pages have the right size, their title, and ink", async () => {
  const page = await figure(LOST_WRITE);
  for (const [paper, pages, size] of [
    ["slide", 4, /960 x 540 pts/],
    ["page", 1, /\(A4\)/],
    ["cropped", 1, /579 x \d+/],
  ]) {
    const [{ name, bytes }] = await savedAs(page, [paper], "pdf");
    const file = join(FOLDER, name);
    writeFileSync(file, bytes);
    const info = String(execFileSync("pdfinfo", [file]));
    for (const fact of [size, new RegExp(`Pages: +${pages}\n`), /Title: +A cut-off leader loses a write/]) assert.match(info, fact);
    const lastPage = execFileSync("pdftoppm", ["-gray", "-r", "40", "-f", String(pages), file]);
    assert.ok(lastPage.filter((gray) => gray < 200).length > lastPage.length / 100, `${name} has ink`);
  }
});
