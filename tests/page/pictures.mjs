// Makes the pictures of the README and the manual, docs/NAME.png, from the built page; with the name `figure` the animation
// docs/figure.svg, with `icons` those of the installed site, and with `test`, `cluster` or `teach` that of the landing page:
//
//     cargo xtask pictures [NAME…]
//
// Each shows what its alt text says, so look at those that changed. They have 256 colors if Python has Pillow.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { PYTHON } from "../python.mjs";
import { FACES } from "../../www/site/font-faces.js";
import { MARK } from "../../www/site/mark.js";
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { LOST_WRITE, makeFigure, savedBy } from "./figures.mjs";
import { whilePainted } from "./painting.mjs";
import { appears, chooseFile, control, drawn, holds, named, newPage, openPanel, pass, ready, shows, start, state } from "./visit.mjs";
import { learner, result, write } from "./writing.mjs";

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const DESKTOP = { viewport: { width: 1440, height: 900 } };
const WIDE = { viewport: { width: 1600, height: 900 } };
const TWO_LEADERS =
  "partition S3 S4; request C11 S3 set x 8; request C12 S3 set x 9; wait 60ms; elect S2; request C13 S2 set x 10; wait 150ms";
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const LOGS = "crates/incident/tests/logs/etcd-json-quorum-lost";

/** Name, address, window, steps. Rows with the same name stand side by side in one picture. In free play, S1 leads and x is 7. */
// biome-ignore format: a row begins on one line
const PICTURES = [
  ["playground", "playground/?seed=1", LAPTOP, async (page) => {
    await withoutTimerLabel(page);
    await run(page, "request C11 set x 8; request C12 set x 9; until all commit 3; partition S1 S5; request C11 S1 set x 10");
    await run(page, "wait 20ms; campaign S3; until S3 leads; request C12 S3 set x 11; until S2 S4 commit 4");
    await pause(page);
  }],
  ["welcome", "", LAPTOP, (page) => holds(page, ({ servers }) => servers[0].log.length === 2).then(() => pass(page, 150))],
  ["story", "learn/story-2-sold-twice/", LAPTOP, async (page) => {
    while (!(await page.locator(".moves").count())) await page.keyboard.press("PageDown");
    for (const label of ["Cut off S1", "Ana buys", "Ben buys"]) {
      const button = page.locator(".moves .offer:not([aria-disabled])", { hasText: label });
      await appears(page, button);
      await button.click();
    }
    await appears(page, page.getByText("You did it."));
    await page.locator(".picture").evaluate((picture) => picture.getAnimations({ subtree: true }).forEach((one) => void one.finish()));
  }],
  ["lesson", "learn/log-partition/", LAPTOP, async (page) => {
    await toQuestion(page);
    await page.locator(".quiz").getByRole("button", { name: "0", exact: true }).click();
    await stopped(page);
  }],
  ["space-time", "playground/?seed=1&panels=all", WIDE, async (page) => {
    await run(page, "wait 60ms; campaign S2; until S2 leads; wait 28ms");
    await pause(page);
    await openPanel(page, "space-time");
  }],
  ["world", "learn/bug-vote-cleared/", DESKTOP, async (page) => {
    await toQuestion(page);
    await page.locator(".quiz").getByRole("button", { name: "2", exact: true }).click();
    await stopped(page);
    await page.keyboard.press("X");
    await appears(page, page.locator(".evidence"));
  }],
  ["why", "playground/?seed=1&panels=all", DESKTOP, async (page) => {
    await withoutTimerLabel(page);
    await run(page, "request C1 S1 set x 8; until S1 commit 2; wait 30ms");
    await pause(page);
    await page.locator("[data-control=list-events]").click();
    const commit = page.locator(".sentences li", { hasText: "S1 commits entry 2" }).first();
    await appears(page, commit);
    await commit.click();
    await appears(page, page.locator(".story"));
  }],
  ["compare", "playground/?seed=1&panels=all", WIDE, async (page) => {
    await run(page, "wait 100ms");
    await pause(page);
    await run(page, "request C1 S1 set x 8; wait 600ms");
    await page.keyboard.press("A");
    await page.keyboard.press("ArrowLeft");
    await run(page, "crash S1; wait 500ms");
    await page.keyboard.press("b");
    await appears(page, page.locator(".difference"));
  }],
  ["inside", "playground/?seed=7", LAPTOP, async (page) => {
    await run(page, TWO_LEADERS);
    await page.keyboard.press("3");
    await appears(page, page.locator(".knows"));
  }],
  ["decision", "playground/?seed=7", LAPTOP, async (page) => {
    await run(page, `${TWO_LEADERS}; timeout S4; timeout S4; timeout S4; wait 30ms; crash S2; heal; timeout S4; until S1 said refused-vote`);
    await control(page, "previous-decision").click();
    await appears(page, page.locator(".ruling.refuses"));
  }],
  ["phone", "learn/log-partition/", PHONE, toQuestion],
  ["phone", "learn/safety-two-leaders/", PHONE, (page) => page.locator('[data-server="4"]').click()],
  ["phone", "playground/?seed=1", PHONE, async (page) => {
    await withoutTimerLabel(page);
    await run(page, "request C1 S1 set x 8; until all commit 2");
    await pause(page);
  }],
  ["present", "?scenario=log-figure-8&present", WIDE, async (page) => {
    await toQuestion(page);
    await control(page, "count-hands").click();
    await page.locator(".way input").fill("12 31");
  }],
  ["course", "course/replication.html", LAPTOP, async (page) => {
    await page.locator("#repair").scrollIntoViewIfNeeded();
    await page.waitForFunction(() => document.getElementById("repair").state, null, { polling: 50 });
    await named(page, "S3 copies S1’s entry").click();
    await appears(page, page.locator("p.answer", { hasText: "Entries 1 and 2, which match." }));
    await page.locator("#repair-title").evaluate((title) => scrollBy({ top: title.getBoundingClientRect().top - 32, behavior: "instant" }));
  }],
  ["incident", "cluster/logs/", LAPTOP, async (page) => {
    const files = readdirSync(LOGS).map((name) => `${LOGS}/${name}`);
    await chooseFile(page, files, () => page.getByRole("button", { name: "Open logs" }).click());
    await appears(page, page.getByRole("heading", { name: "No leader for 13.6 s" }));
  }],
  ["plan", "?plan=members:eastus,westus,westeurope", LAPTOP, async (page) => {
    await shows(page, (root) => root.querySelector(".plan progress")?.value === 100);
  }],
  ["write", "?write=10", { ...DESKTOP, realFrames: true }, async (page) => {
    await result(page);
    await write(page, EXERCISES[9].solution.replace(/.*currentTerm.*\n/, ""));
    await page.locator(".frame[data-wrong]").waitFor();
  }],
];

/**
 * The screenshots of two landing pages, www/site/pictures/NAME-THEME.png. After the steps come the elements to which a picture is cropped.
 * The windows are narrow, so that a phone needn't shrink the pictures much. src/features/parts/info/audiences.rs has their alt texts.
 */
// biome-ignore format: a row begins on one line
const LANDING = [
  ["test", "test/", { viewport: { width: 556, height: 800 } }, async (page) => {
    // The field `wrong` is a note for our tests, and would get a warning.
    const log = readFileSync("tests/trace/commit-earlier-term.jsonl", "utf8").replace(/, ?"wrong": ?("[^"]*"|\w+)/, "");
    const file = { name: "raft.log", mimeType: "text/plain", buffer: Buffer.from(log) };
    await chooseFile(page, file, () => named(page, "Open logs").click());
    await appears(page, page.locator(".trace .mistake").getByText("of an earlier term"));
  }, ".trace, .picture, .logs"],
  ["cluster", "cluster/", { viewport: { width: 540, height: 1200 } }, async (page) => {
    await named(page, "See an incident").click();
    await appears(page, page.locator(".incident-lanes"));
    // In the middle, the cursor would cross a label.
    await page.getByRole("slider", { name: "Moment" }).press("End");
    await page.getByRole("slider", { name: "Moment" }).blur();
  }, ".incident-lanes"],
];

/** Runs statements of the scenario language, separated by semicolons. */
const run = (page, text) => page.evaluate((text) => document.querySelector("raft-playground").run(text), text.replaceAll("; ", "\n"));

/** A timer has a label until it has been watched for ten seconds, which is over at this moment of free play. */
const withoutTimerLabel = (page) => holds(page, ({ now_us }) => 540_000 <= now_us);

const stopped = (page) => holds(page, ({ playing }) => !playing);

async function pause(page) {
  if ((await state(page)).playing) await page.keyboard.press("Space");
}

async function toQuestion(page) {
  while (!(await page.locator(".quiz").count())) {
    await control(page, "next-sentence").click();
    await stopped(page);
  }
}

/** In the page, which would wait for an idle moment. */
async function addFonts([folder, faces]) {
  for (const { family, weight, file } of faces) document.fonts.add(await new FontFace(family, `url(${folder}${file})`, { weight }).load());
}

/** In the page: the rectangle around some elements, with a margin. */
function boxAround(elements) {
  const MARGIN = 6;
  const boxes = elements.map((element) => element.getBoundingClientRect());
  const x = Math.min(...boxes.map(({ left }) => left)) - MARGIN;
  const y = Math.min(...boxes.map(({ top }) => top)) - MARGIN;
  const width = Math.max(...boxes.map(({ right }) => right)) + MARGIN - x;
  const height = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - y;
  return { x, y, width, height };
}

/** Takes the steps of a row, as on a first visit, and returns the screenshot. */
async function take([, address, window, steps, crop]) {
  const options = { firstVisit: true, ...window };
  const { page, errors, close } = await (window.realFrames ? learner(browser, null, options) : newPage(browser, options));
  await page.goto(site.url + address);
  if (!window.realFrames && !address.startsWith("course/")) await ready(page);
  // This browser hides its scrollbars, and would leave their place empty.
  await page.evaluate(() => document.documentElement.style.setProperty("scrollbar-gutter", "auto"));
  if (!address.startsWith("course/")) await page.evaluate(addFonts, [`${site.url}site/fonts/`, FACES]);
  await steps(page);
  await page.mouse.move(0, 0);
  // A click can scroll the page.
  if (!address.startsWith("course/")) await page.evaluate(() => scrollTo({ top: 0, behavior: "instant" }));
  // Some panels are redrawn only a few times a second.
  if (!window.realFrames) await pass(page, 300);
  await drawn(page);
  // A picture must not catch the page in the middle of a transition.
  await page.evaluate(() => {
    const animations = [...document.querySelectorAll("raft-playground")].flatMap(({ shadowRoot }) => shadowRoot?.getAnimations() ?? []);
    for (const animation of animations) if (animation instanceof CSSTransition) animation.finish();
  });
  const png = await page.screenshot({ animations: "allow", clip: crop && (await page.locator(crop).evaluateAll(boxAround)) });
  await close();
  if (errors.length) throw new Error(`${address}: ${errors.join("\n")}`);
  return png;
}

async function sideBySide(pngs) {
  const { page, close } = await newPage(browser, { realFrames: true });
  const images = pngs.map((png) => `<img src="data:image/png;base64,${png.toString("base64")}">`).join("");
  await page.setContent(
    `<body style="display: flex; gap: 18px; width: max-content; margin: 0; padding: 12px; background: #d9d7d0">${images}`,
  );
  const png = await whilePainted(page, () => page.locator("body").screenshot());
  await close();
  return png;
}

function withFewColors(png) {
  const program = `import sys; from PIL import Image
picture = Image.open(sys.stdin.buffer).convert("RGB").quantize(method=Image.Quantize.MAXCOVERAGE, kmeans=1)
picture.save(sys.stdout.buffer, "PNG", optimize=True)`;
  const { status, stdout } = spawnSync(PYTHON, ["-c", program], { input: png });
  if (status !== 0) console.log("With Python's Pillow, this picture would be smaller:");
  return status === 0 ? stdout : png;
}

/** A phone may crop an icon to a circle, so the mark has a wide margin. */
async function writeIcon(size) {
  const { page, close } = await newPage(browser, { realFrames: true, viewport: { width: size, height: size } });
  const paths = MARK.map(
    (path) =>
      `<path ${Object.entries(path)
        .map(([name, value]) => `${name}="${value}"`)
        .join(" ")}/>`,
  );
  await page.setContent(
    `<body style="margin: 0; background: #f6f4ef; color: #171b24"><svg display="block" viewBox="-12 -12 56 56">${paths.join("")}`,
  );
  writeFileSync(`www/site/icon-${size}.png`, withFewColors(await page.screenshot()));
  await close();
}

/** As a visitor saves it. It is laid out best where Arial or Liberation Sans is installed, which most readers have. */
async function savedFigure() {
  const { page, close } = await open("playground/?seed=1", { firstVisit: true });
  await makeFigure(page, LOST_WRITE);
  const { bytes } = await savedBy(page, "figure-animation");
  await close();
  return bytes;
}

/** The step of the saved figure in which the network splits. A saved figure is white in any theme. */
async function writeSlide() {
  const svg = await savedFigure();
  const { page, close } = await newPage(browser, { realFrames: true, deviceScaleFactor: 2 });
  await page.setContent(`<style>[id^="step-"]:not(#step-2) { display: none } #step-2 { opacity: 1 !important }</style>${svg}`);
  const png = await whilePainted(page, () => page.locator("body > svg").screenshot());
  writeFileSync("www/site/pictures/teach-light.png", withFewColors(png));
  await close();
}

async function writeLanding([name, address, window, ...rest]) {
  for (const colorScheme of ["light", "dark"]) {
    const png = await take([name, address, { ...window, colorScheme, deviceScaleFactor: 2 }, ...rest]);
    writeFileSync(`www/site/pictures/${name}-${colorScheme}.png`, withFewColors(png));
  }
}

const OTHERS = {
  figure: async () => writeFileSync("docs/figure.svg", await savedFigure()),
  teach: writeSlide,
  icons: () => Promise.all([192, 512].map(writeIcon)),
  ...Object.fromEntries(LANDING.map((row) => [row[0], () => writeLanding(row)])),
};
const all = [...new Set(PICTURES.map(([name]) => name)), ...Object.keys(OTHERS)];
const names = process.argv.length > 2 ? process.argv.slice(2) : all;
const unknown = names.find((name) => !all.includes(name));
if (unknown) {
  console.error(`There is no picture "${unknown}". Choose from: ${all.join(", ")}.`);
  process.exit(2);
}
const { browser, site, open, stop } = await start();
try {
  for (const name of names.filter((name) => name in OTHERS)) await OTHERS[name]();
  for (const name of names.filter((name) => !(name in OTHERS))) {
    const pngs = [];
    for (const row of PICTURES.filter((row) => row[0] === name)) pngs.push(await take(row));
    const png = withFewColors(pngs.length === 1 ? pngs[0] : await sideBySide(pngs));
    writeFileSync(`docs/${name}.png`, png);
    console.log(`docs/${name}.png: ${Math.round(png.length / 1000)} KB`);
  }
} finally {
  await stop();
}
