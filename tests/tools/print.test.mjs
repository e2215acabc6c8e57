// A course page with a figure, printed by Firefox and by Chromium. The tests read where the words are in the PDF.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";
import { makeFigure } from "../page/figures.mjs";
import { test } from "../page/test.mjs";
import { control, newPage, ready, start, until } from "../page/visit.mjs";
import { BROWSERS, open } from "../page/webdriver.mjs";

/** The PDFs stay here, so that you can look at them. */
const FOLDER = join(process.env.CARGO_TARGET_DIR ?? "target", "test-output", "printed");
mkdirSync(FOLDER, { recursive: true });

const chromium = await start();
const firefox = await open(BROWSERS.firefox());
after(() => Promise.all([chromium.stop(), firefox.close()]));

const FIGURES = [
  { name: "six steps", servers: 5, steps: 6, writesPerStep: 1, sentences: 1 },
  { name: "two steps", servers: 3, steps: 2, writesPerStep: 1, sentences: 1 },
  { name: "long logs and captions", servers: 9, steps: 4, writesPerStep: 4, sentences: 12 },
];
/** The ways in which a host page limits the height of the element. */
const ELEMENT_STYLES = ["height: 560px", "max-height: 400px", "aspect-ratio: 16 / 9"];
/** Paper is narrower than the window, so the last frame shrinks when the page is printed. */
const FRAME_SIZES = [
  { width: "640px", height: "480px" },
  { width: "320px", height: "600px" },
  { width: "100%", height: "900px" },
];

/** The last word of a step's caption. */
const endOf = (step) => `End${step}`;

function scenarioOf({ servers, steps, writesPerStep, sentences }) {
  const lines = ["title A figure", `servers ${servers}`, "seed 1", "elect S1"];
  for (let step = 0; step < steps; step += 1) {
    for (let write = 0; write < writesPerStep; write += 1) lines.push(`request S1 set x ${10 * step + write}`, "wait 100ms");
    lines.push(`say ${"The leader has committed the write. ".repeat(sentences)}${endOf(step)}`);
  }
  return lines.join("\n");
}

/** The tag and the iframe that Embed offers for a figure. */
async function snippetsOf(figure) {
  const { page, close } = await chromium.open("?seed=1");
  await makeFigure(page, scenarioOf(figure));
  await control(page, "figure-embed").click();
  const snippet = async (name) => {
    const text = await page.locator(`[data-snippet="${name}"]`).inputValue();
    // The site stands in for the kit's folder, and for its own public URL.
    return text.replace('src="raft-playground/', 'src="').replaceAll("https://raft.example/", chromium.site.url);
  };
  const snippets = { tag: await snippet("copy-tag"), frame: await snippet("copy-frame") };
  await close();
  return snippets;
}

/** In the page: whether the code that draws the steps has arrived. It is downloaded after the playground has started. */
function canPrintSteps() {
  dispatchEvent(new Event("beforeprint"));
  const hasSteps = Boolean(document.querySelector("raft-playground")?.shadowRoot?.querySelector(".printed-steps"));
  dispatchEvent(new Event("afterprint"));
  return hasSteps;
}

/** Each browser opens a URL, waits for the playground in the page or in its iframe, and returns a PDF. */
const PRINTERS = {
  async Firefox(url, isInFrame) {
    await firefox.goTo(url);
    await firefox.switchFrame(isInFrame);
    await firefox.until(() => Boolean(document.querySelector("raft-playground")?.state));
    await firefox.until(canPrintSteps);
    await firefox.switchFrame(false);
    return firefox.print();
  },
  async Chromium(url, isInFrame) {
    const { page, close } = await newPage(chromium.browser, { realFrames: true, firstVisit: true });
    await page.goto(url);
    const frame = isInFrame ? await (await page.waitForSelector("iframe")).contentFrame() : page;
    await ready(frame);
    await until(frame, canPrintSteps);
    const pdf = await page.pdf({ format: "A4" });
    await close();
    return pdf;
  },
};

/** Prints a course page, and returns the words on paper. Each has its box, in points from the top left of the first page. */
async function printedWords(browser, name, snippet, style) {
  const text = `<main><p>Before</p>${snippet}<p style="text-align: right">After</p></main>`;
  const head = `<meta charset="utf-8"><title>A course</title><style>p { margin: 0 } ${style}</style>`;
  chromium.site.pages.set("/printed.html", `<!doctype html><html lang="en">${head}${text}`);
  const file = join(FOLDER, `${browser} ${name}.pdf`.replace(/[^\w.]+/g, "-"));
  writeFileSync(file, await PRINTERS[browser](`${chromium.site.url}printed.html`, snippet.includes("<iframe")));
  const pages = String(execFileSync("pdftotext", ["-bbox", file, "-"])).split("<page ");
  return pages.slice(1).flatMap((page, index) => {
    const above = index * Number(page.match(/height="(.*?)"/)[1]);
    return [...page.matchAll(/yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)</g)].map(([, top, right, bottom, text]) => ({
      text,
      top: above + Number(top),
      right: Number(right),
      bottom: above + Number(bottom),
    }));
  });
}

/** Asserts that the paper has, from top to bottom: the text before the figure, its whole captions, its link, and the text after it. */
function assertInOrder(words, figure, name) {
  const find = (text) => words.find((word) => word.text === text) ?? assert.fail(`${name}: “${text}” isn't printed`);
  const [above, link, below] = ["Before", "Playground:", "After"].map(find);
  for (let step = 0; step < figure.steps; step += 1) {
    assert.ok(find(endOf(step)).bottom <= link.top, `${name}: the link covers step ${step}`);
  }
  const isOutside = (word) => word.top < above.top || word.bottom > below.top + 1 || word.right > below.right + 1;
  const outside = words.filter((word) => word !== below && isOutside(word));
  assert.deepEqual(outside, [], name);
}

for (const figure of FIGURES) {
  let snippets;
  for (const browser of Object.keys(PRINTERS)) {
    test(`${browser} makes room for all steps of a figure, whatever height its element has: ${figure.name}`, async () => {
      snippets ??= await snippetsOf(figure);
      for (const style of ELEMENT_STYLES) {
        const name = `${figure.name}, ${style}`;
        assertInOrder(await printedWords(browser, name, snippets.tag, `raft-playground { ${style} }`), figure, name);
      }
    });

    test(`${browser} shrinks all steps of a figure to fit its iframe: ${figure.name}`, async () => {
      snippets ??= await snippetsOf(figure);
      for (const { width, height } of FRAME_SIZES) {
        const name = `${figure.name}, ${width} by ${height}`;
        const style = `main { width: ${width} } iframe { display: block; width: 100%; height: ${height} }`;
        assertInOrder(await printedWords(browser, name, snippets.frame, style), figure, name);
      }
    });
  }
}
