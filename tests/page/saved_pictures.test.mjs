// The pictures that a visitor saves. src/features/parts/figure/sheet/tests.rs checks what they say.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after } from "node:test";
import { inflateSync } from "node:zlib";
import { LESSONS, sampleOf } from "../sweep.mjs";
import { CROWDED, LOST_WRITE, makeFigure, savedAs, savedBy } from "./figures.mjs";
import { assertWords, wordsOf } from "./lesson_words.mjs";
import { test } from "./test.mjs";
import { control, inShare, notice, openPanel, saved, start } from "./visit.mjs";

const { browser, site, open, stop } = await start();
after(stop);
const viewer = await browser.newPage();

/** Opens an SVG as a document of its own, and returns its lines of text. */
async function view(bytes) {
  await viewer.route("**/picture.svg", (route) => route.fulfill({ contentType: "image/svg+xml", body: bytes }), { times: 1 });
  await viewer.goto(`${site.url}picture.svg`);
  return viewer.evaluate(() => [...document.querySelectorAll("text")].map((text) => text.textContent));
}

/** In the viewer: the texts that leave the picture, and those of the logs, the captions and the key that lie on each other. */
function misplacedTexts() {
  const whole = document.documentElement.getBoundingClientRect();
  const all = [...document.querySelectorAll("text")].map((text) => ({ text, box: text.getBoundingClientRect() }));
  const traced = all.filter(({ text }) => !text.closest("g[transform]"));
  const isBefore = (one, other) => one.right <= other.left + 1.5 || one.bottom <= other.top + 4;
  const outside = all.filter(({ box }) => box.left < 0 || box.top < 0 || whole.right < box.right || whole.bottom < box.bottom);
  const covered = traced.filter(({ box }) =>
    traced.some(({ box: other }) => other !== box && !isBefore(box, other) && !isBefore(other, box)),
  );
  return [...outside, ...covered].map(({ text }) => text.textContent);
}

/** In the viewer: the labels of the diagram of messages that an arrow runs behind. Only its arrows are drawn with `H`. */
function labelsOnArrows() {
  const arrows = [...document.querySelectorAll("path[d*=H]")].map((path) => path.getBoundingClientRect());
  const crosses = (box) => arrows.some(({ left, right, y }) => left < box.right && box.left < right && box.top < y && y < box.bottom);
  return [...document.querySelectorAll("text")].filter((text) => crosses(text.getBoundingClientRect())).map((text) => text.textContent);
}

/** In the viewer: the size of the smallest text, as a share of the picture's width. */
function smallestText() {
  const sizes = [...document.querySelectorAll("text")].map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * text.getCTM().d);
  return Math.min(...sizes) / document.documentElement.width.baseVal.value;
}

/** The size of each kind of file in CSS pixels, its width on paper in points, and the least size of its text there. */
const PAPERS = {
  cropped: { points: (16 / 2.54) * 72, minText: 7 },
  // An A4 page that is shrunk to Letter.
  page: { size: 'width="793.7" height="1122.5"', points: (595.3 * 792) / 841.9, minText: 8 },
  slide: { size: 'width="1280" height="720"', points: 960, minText: 14 },
};

/** The largest difference in color between an SVG and a PNG, in squares of the size of a letter, because programs smooth edges differently. */
const difference = (svg, png) =>
  viewer.evaluate(
    async (addresses) => {
      const SQUARE = 12;
      const images = addresses.map((src) => Object.assign(new Image(), { src }));
      await Promise.all(images.map((image) => image.decode()));
      const [{ width, height }] = images;
      const across = Math.ceil(width / SQUARE);
      const sums = new Int32Array(3 * across * Math.ceil(height / SQUARE));
      for (const [index, image] of images.entries()) {
        const pen = new OffscreenCanvas(width, height).getContext("2d", { willReadFrequently: true });
        pen.imageSmoothingQuality = "high";
        pen.drawImage(image, 0, 0, width, height);
        const [{ data }, sign] = [pen.getImageData(0, 0, width, height), index ? 1 : -1];
        for (let at = 0; at < data.length; at += 4) {
          if ((data[at] & data[at + 1] & data[at + 2]) === 255) continue;
          const square = Math.floor(at / 4 / width / SQUARE) * across + Math.floor(((at / 4) % width) / SQUARE);
          for (let color = 0; color < 3; color += 1) sums[3 * square + color] += sign * (255 - data[at + color]);
        }
      }
      return sums.reduce((most, sum) => Math.max(most, Math.abs(sum)), 0) / SQUARE ** 2;
    },
    [`data:image/svg+xml;base64,${svg.toString("base64")}`, `data:image/png;base64,${png.toString("base64")}`],
  );
const MAX_DIFFERENCE = 35;
const byRsvg = (svg) => execFileSync("rsvg-convert", { input: svg, maxBuffer: 1e8 });

/** Checks what holds for each file, and returns its lines of text. */
async function readable({ name, bytes }, { size = "", points, minText }) {
  assert.ok(String(bytes).split(">")[0].includes(size), `${name} has the size of its paper`);
  assert.doesNotMatch(String(bytes), /<(foreignObject|script|style|image)| (class|style|tabindex|textLength)=|var\(|NaN/, name);
  assert.match(String(bytes), /^<svg[^>]*role="img"[^>]*><title>[^<]+<\/title><desc>[^<]+<\/desc><rect[^>]*fill="#ffffff"/, name);
  assert.doesNotMatch(String(bytes), / opacity="0/, `nothing in ${name} is caught while it fades in`);
  const ids = String(bytes).match(/ id="[^"]*"/g) ?? [];
  assert.deepEqual([String(bytes).split("<svg").length, new Set(ids).size], [2, ids.length], `${name} is one SVG, with unique ids`);
  const lines = await view(bytes);
  const smallest = points * (await viewer.evaluate(smallestText));
  assert.ok(smallest >= minText, `${name} has text of ${smallest} pt`);
  assert.deepEqual(await viewer.evaluate(misplacedTexts), [], name);
  if (name.includes("-messages")) assert.deepEqual(await viewer.evaluate(labelsOnArrows), [], name);
  return lines;
}

/** Checks a cropped picture, also against rsvg-convert, and returns its lines of text. */
async function checked(file) {
  const lines = await readable(file, PAPERS.cropped);
  const found = await difference(file.bytes, byRsvg(file.bytes));
  assert.ok(found < MAX_DIFFERENCE, `${file.name} differs by ${found} in rsvg-convert`);
  return lines;
}

/** Saves and checks pages or slides, and returns the lines of text of each. */
async function checkedPages(page, kind, paper) {
  const pages = [];
  for (const file of await savedAs(page, [kind, paper])) pages.push(await readable(file, PAPERS[paper]));
  return pages;
}

/** The editor, in which one cropped picture is chosen. */
async function figure(scenario, options) {
  const visit = await open("playground/?seed=1", { firstVisit: true, ...options });
  await makeFigure(visit.page, scenario);
  await control(visit.page, "figure-cropped").click();
  return visit;
}

test("a sheet is the same on any screen, in any theme, and as SVG, PNG and PDF", async () => {
  const { page, errors } = await figure(LOST_WRITE);
  const svg = await savedBy(page, "figure-svg");
  assert.equal(svg.name, "raft-a-cut-off-leader-loses-a-write.svg");
  const lines = await checked(svg);
  for (const words of ["(d)", "entry 2", "x←9", "network split"]) assert.ok(lines.includes(words), words);
  const withoutWord = String(svg.bytes).replaceAll(">x←9<", "><");
  assert.ok(MAX_DIFFERENCE < (await difference(svg.bytes, byRsvg(withoutWord))), "a missing word would be found");

  const { bytes: png } = await savedBy(page, "figure-png");
  assert.ok((await difference(svg.bytes, png)) < MAX_DIFFERENCE);
  assert.ok(png.includes("(a) S5 leads term 1."), "it has the text alternative");

  const pdf = (await savedBy(page, "figure-pdf")).bytes.toString("latin1");
  const [, width, height, pixels] = pdf.match(/Width (\d+)\s+\/Height (\d+).*?stream\n(.*)\nendstream/s);
  assert.equal(inflateSync(Buffer.from(pixels, "latin1")).length, 3 * width * height);

  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize({ width: 390, height: 664 });
  await page.locator("raft-playground").evaluate(({ style }) => style.setProperty("--ink", "yellow"));
  assert.equal(String((await savedBy(page, "figure-svg")).bytes), String(svg.bytes));
  await page.locator(".offprint").waitFor({ state: "detached" });
  assert.deepEqual(errors, []);
});

test("slides have one step each, as numbered files or in one PDF", async () => {
  const { page, errors } = await figure(LOST_WRITE);
  const slides = await checkedPages(page, "both", "slide");
  assert.deepEqual(
    slides.map((lines) => lines.filter((line) => /^(\(.\)|\d \/ \d|A cut-off.*write)$/.test(line))),
    [..."abcd"].map((letter, index) => ["A cut-off leader loses a write", `${index + 1} / 4`, `(${letter})`]),
  );
  const pictures = await savedAs(page, [], "png");
  assert.equal(pictures[3].name, "raft-a-cut-off-leader-loses-a-write-slides-4.png");
  assert.deepEqual([pictures[3].bytes.readUInt32BE(16), pictures[3].bytes.readUInt32BE(20)], [3840, 2160]);
  const [pdf] = await savedAs(page, [], "pdf");
  assert.deepEqual(pdf.bytes.toString("latin1").match(/MediaBox \[.*?\]/g), Array(4).fill("MediaBox [0 0 960 540]"));
  // It has a language, and each page is a figure with a text alternative.
  assert.match(pdf.bytes.toString("latin1"), /\/Lang \(en\)[^]*\/StructTreeRoot[^]*\/Marked true/);
  assert.equal(pdf.bytes.toString("latin1").match(/\/S \/Figure[^>]*\/Alt [(<].{40}/g).length, 4);
  assert.deepEqual(errors, []);
});

test("a caption that is too long for a slide or a page goes on on the next one, and loses no word", async () => {
  const { page } = await figure(LOST_WRITE);
  const words = Array.from({ length: 90 }, (_, index) => `word${index}`);
  await page.locator(".figure-editor textarea").nth(1).fill(words.join("\n"));
  for (const [kind, paper] of [
    ["both", "slide"],
    ["both", "page"],
    ["messages", "slide"],
  ]) {
    const lines = (await checkedPages(page, kind, paper)).flat();
    assert.deepEqual(lines.join(" ").match(/word\d+/g), words, `${kind} for a ${paper}`);
  }
});

test("a caption stays text, keeps its line breaks, and wraps in any script", async () => {
  const { page, errors } = await figure(LOST_WRITE);
  const chinese = "网络分区后，旧的领导者无法提交这个条目。".repeat(3);
  await page
    .locator(".figure-editor textarea")
    .first()
    .fill(`</script> &amp; "]]>\nA & B\n${chinese}\n${"w".repeat(60)}`);
  await control(page, "figure-logs").click();
  const lines = await checked(await savedBy(page, "figure-svg"));
  assert.ok(lines.includes('</script> &amp; "]]>') && lines.includes("A & B"), lines.join("\n"));
  assert.ok(lines.join("").includes(chinese) && !lines.includes(chinese));
  assert.deepEqual(errors, []);
});

test("the animation shows one step at a time without a script, and only the last one with reduced motion", async () => {
  const { page } = await figure(LOST_WRITE);
  const { bytes } = await savedBy(page, "figure-animation");
  assert.doesNotMatch(String(bytes), /<script/);
  await view(bytes);
  const shown = () => {
    const all = Array.from({ length: 50 }, (_, part) => {
      for (const one of document.getAnimations()) one.currentTime = (part / 50) * one.effect.getTiming().duration;
      const steps = [...document.querySelectorAll("g[id]")].filter((step) => getComputedStyle(step).opacity !== "0");
      return steps.map((step) => step.textContent.match(/\(.\)/)).join();
    });
    return [...new Set(all)];
  };
  assert.deepEqual(await viewer.evaluate(shown), ["(a)", "(b)", "(c)", "(d)"]);
  await viewer.emulateMedia({ reducedMotion: "reduce" });
  assert.deepEqual(await viewer.evaluate(shown), ["(d)"]);
});

test("Share saves Figure 7 with its logs and its sentence", async () => {
  const { page } = await open("learn/log-figure-7/", { firstVisit: true });
  await page.keyboard.press("s");
  await page.locator("dialog").waitFor();
  const lines = await checked(await saved(page, async () => (await inShare(page, "save-svg")).click()));
  assertWords(lines.join(" "), `S7 1 1 1 2 2 2 3 3 3 3 3 ${wordsOf("log-figure-7", "say")}`);
});

test("the figure of a lesson has the pointers of its steps", async () => {
  const { page } = await figure("log-three-indexes");
  const lines = await checked(await savedBy(page, "figure-svg"));
  for (const words of ["lastApplied 1, commitIndex 1", "S3's matchIndex 0"]) assert.ok(lines.includes(words), `${words} in ${lines}`);
});

test("drawn logs are saved even if they can't occur", async () => {
  const { page } = await open("exam/", { firstVisit: true });
  await page.locator(".exam textarea").fill("S1: 2 1\nS2: ?\nS3 term 4: 1");
  const lines = await checked(await savedBy(page, "exam-svg"));
  assert.equal(lines.join(" "), "entry 1 2 S1 2 1 S2 ? ? S3 term 4 1");
});

test("the visitor is told if the script for pictures can't be downloaded", async () => {
  const { page } = await open();
  await page.route("**/picture.js", (route) => route.abort());
  await openPanel(page, "space-time");
  await control(page, "strip-save").click();
  await notice(page, "The picture could not be created").waitFor();
});

test("no texts collide if the visitor has no Arial, and the font that replaces it is wide", async () => {
  const { page } = await figure(CROWDED);
  await page.locator("raft-playground").evaluate(({ shadowRoot }) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('.offprint[class] { font-family: "DejaVu Sans", Verdana, monospace; }');
    shadowRoot.adoptedStyleSheets.push(sheet);
  });
  const files = [await savedBy(page, "figure-svg"), ...(await savedAs(page, ["both", "page"]))];
  for (const { name, bytes } of files) {
    assert.match(String(bytes), /^<svg[^>]*Verdana/, name);
    await view(bytes);
    assert.deepEqual(await viewer.evaluate(misplacedTexts), [], name);
  }
});

for (const scenario of [CROWDED, ...sampleOf(LESSONS, 100)]) {
  test(`${scenario.split("\n")[0]}: its pictures, slides and pages can be read, and look the same in rsvg-convert`, async () => {
    const { page, errors } = await figure(scenario);
    await checked(await savedBy(page, "figure-svg"));
    for (const kind of ["figure-logs", "figure-messages"]) {
      await control(page, kind).click();
      await checked(await savedBy(page, "figure-svg"));
    }
    await checkedPages(page, "both", "slide");
    await checkedPages(page, "both", "page");
    await checkedPages(page, "messages", "slide");
    assert.deepEqual(errors, []);
  });
}

/** Each mark, with a scene for it and the words that its picture must have. */
const MARKS = [
  ["group", "elect S1; say Look.; # focus group voted S1: ✓ {count} chose", [/[23] of 3 chose/]],
  [
    "comparison",
    "state S1 term 2 log 1 1 1; state S3 term 2 log 1 2; say Look.; # focus compare last S1 S3",
    [/S3 term 2/, /^>$/, /S1 term 1/],
  ],
  ["value", "elect S1; request S1 set x 41; until all value x 41; say Look.; # focus value S1 x", [/x ?= ?41/]],
  ["ghost row", "state S1 term 7 log 1 1; say Look.; # focus ghost S1 log 1 7: Wanted", [/Wanted/, /7/]],
];

for (const [mark, scene, words] of MARKS) {
  test(`a saved picture has the ${mark} of its step`, async () => {
    const { page } = await figure(`servers 3; ${scene}`.replaceAll("; ", "\n"));
    const [file] = await savedAs(page, ["both", "slide"]);
    const texts = await view(file.bytes);
    for (const word of words) {
      assert.ok(
        texts.some((text) => word.test(text.replaceAll("\u00a0", " "))),
        `${word} in ${texts.join(" | ")}`,
      );
    }
    assert.deepEqual(await viewer.evaluate(misplacedTexts), []);
  });
}
