// A phone, and a page at 200 % zoom: everything important stays visible.
import assert from "node:assert/strict";
import { after } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { aLeader, control, drawn, holds, inHeader, look, openPanel, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

for (const [name, path, viewport] of [
  ["the page", "?seed=1&speed=1", { width: 390, height: 844 }],
  ["the course page", "course.html", { width: 390, height: 844 }],
  ["the page with nine servers", "?seed=1&speed=1&servers=9", { width: 320, height: 640 }],
]) {
  test(`${name} fits ${viewport.width} pixels`, async () => {
    const { page } = await open(path, { viewport });
    await aLeader(page);
    const width = await page.evaluate(() => document.scrollingElement.scrollWidth);
    assert.ok(width <= viewport.width, `${width} px wide`);
  });
}

const WINDOWS = [
  { width: 390, height: 844 },
  { width: 320, height: 640 },
  { width: 640, height: 400 },
  { width: 1280, height: 800 },
];

/** Whether an element is wholly in the window, and nothing lies over its middle. */
const isInSight = (locator) =>
  locator.evaluate((element) => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const root = element.getRootNode();
    const hit = root.elementFromPoint((left + right) / 2, Math.min(top + 8, (top + bottom) / 2));
    const isCovered = !(element.contains(hit) || hit?.contains(element));
    return !isCovered && 0 <= left && 0 <= top && right <= innerWidth + 0.5 && bottom <= innerHeight + 0.5;
  });

for (const viewport of WINDOWS) {
  const size = `${viewport.width} × ${viewport.height}`;

  test(`at ${size} stage, panels, timeline and playback controls are visible, and so is an open card`, async () => {
    const { page, errors } = await open("?seed=1&speed=1", { viewport });
    await aLeader(page);
    const parts = [".picture", ".tabs", ".bottom"];
    // A phone has the four buttons where the tabs would be.
    const first = viewport.width < 560 ? parts.with(1, ".actions") : parts;
    for (const part of first) assert.ok(await isInSight(page.locator(part)), part);
    for (const key of ["1", "m"]) {
      await page.keyboard.press(key);
      await page.locator(".card").waitFor();
      for (const part of [...parts, ".tray", ".card h2"]) {
        assert.ok(await isInSight(page.locator(part)), `${part} with the card of ${key}`);
      }
      const picture = await page.locator(".picture").boundingBox();
      assert.ok(64 <= picture.height, `the picture is ${picture.height} px high`);
    }
    assert.deepEqual(errors, []);
  });
}

/** The letters of the browser's own settings, which the page follows. */
async function doubleLetters(page) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Page.setFontSizes", { fontSizes: { standard: 32, fixed: 26 } });
}

/** What readers may set for themselves, as in WCAG 1.4.12. */
const spreadLetters = (page) =>
  look(page, (root) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important }
      p { margin-block-end: 2em !important }`);
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  });

const PHONE = { width: 390, height: 844 };
const READERS = [
  ["in a narrow window", { width: 320, height: 640 }],
  ["at 200 % zoom", { width: 640, height: 400 }],
  ["at 400 % zoom", { width: 320, height: 200 }],
  ["with letters of twice the size", { width: 1280, height: 800 }, doubleLetters],
  ["with letters of twice the size on a phone", PHONE, doubleLetters],
  ["with wide text spacing", { width: 1280, height: 800 }, spreadLetters],
  ["with wide text spacing on a phone", PHONE, spreadLetters],
];

for (const [how, viewport, adjust] of sampleOf(READERS, 4)) {
  test(`${how}, targets have 24 px, and nothing is cut off or covered`, async () => {
    const found = {};
    const check = async (page, screen) => {
      await drawn(page);
      found[screen] = await look(page, misfits);
    };
    const visit = async (path, options) => {
      const visit = await open(path, { viewport, ...options });
      await adjust?.(visit.page);
      return visit;
    };

    const { page, close } = await visit("", { firstVisit: true });
    await check(page, "first screen");
    await control(page, "let-me-play").click();
    await page.locator(".actions").waitFor();
    await check(page, "play");
    await inHeader(page, "lessons");
    await page.locator(".river").waitFor();
    await check(page, "lessons");
    await page.locator(".river").getByRole("link", { name: "Check yourself" }).click();
    await check(page, "a chapter");
    await page.locator('[data-lesson="basics-5-unsaved"]').click();
    await readUntil(page, ".quiz");
    await check(page, "question");
    await readUntil(page, ".known");
    await check(page, "end of a lesson");
    await close();

    const { page: tools, close: closeTools } = await visit("?seed=1&speed=1");
    await aLeader(tools);
    await check(tools, "all tools");
    await tools.keyboard.press("1");
    await tools.locator(".card").waitFor();
    await check(tools, "card");
    await openPanel(tools, "world");
    await check(tools, "world");
    await closeTools();
    assert.deepEqual(
      Object.entries(found).filter(([, misfits]) => misfits.length),
      [],
    );
  });
}

/** Goes on in a lesson until an element is there. */
async function readUntil(page, selector) {
  while (!(await page.locator(selector).count())) {
    await page.locator('[data-control="show-answer"], [data-control="next-sentence"]').first().click();
    await holds(page, ({ playing }) => !playing);
  }
}

/**
 * In the page: targets that are too small or cover each other, and texts that are cut off or covered. What can be
 * scrolled to is there.
 */
function misfits(root) {
  const found = [];
  const isOnlyHeard = (element) => element && (getComputedStyle(element).clipPath === "inset(50%)" || isOnlyHeard(element.parentElement));
  const isSeen = (element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !isOnlyHeard(element) && !element.closest("style");
  /** What is left of a box inside the ancestors that cut it off: all of them, or only those that can't be scrolled. */
  const rest = (element, { left, top, right, bottom }, withScrollers) => {
    for (let at = element; at; at = at.parentElement) {
      const { overflowX, overflowY } = getComputedStyle(at);
      const scrolls = /auto|scroll/.test(overflowX + overflowY);
      if (scrolls && !withScrollers) return { left, top, right, bottom };
      const frame = at.getBoundingClientRect();
      if (overflowX !== "visible") [left, right] = [Math.max(left, frame.left), Math.min(right, frame.right)];
      if (overflowY !== "visible") [top, bottom] = [Math.max(top, frame.top), Math.min(bottom, frame.bottom)];
    }
    return { left, top, right: withScrollers ? right : Math.min(right, innerWidth), bottom };
  };
  const size = ({ left, top, right, bottom }) => [right - left, bottom - top];
  const common = (one, other) => [
    Math.min(one.right, other.right) - Math.max(one.left, other.left),
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top),
  ];

  // Words with an explanation are part of a text. A link between servers is as wide as its stroke.
  const all = root.querySelectorAll(
    "a[data-control], button, select, input, textarea, summary, [role=button]:not([data-link], .word), [role=slider]",
  );
  const targets = [...all].filter(isSeen).map((target) => {
    // The whole entry of a lesson can be pressed.
    const element = target.closest("label, [data-lesson], [data-control=chapter], .others a")?.closest("label, li") ?? target;
    const name = target.dataset.control ?? target.textContent.trim().slice(0, 30);
    return { element, name, box: element.getBoundingClientRect() };
  });
  for (const { element, name, box } of targets) {
    const [width, height] = size(rest(element, box, false));
    if (Math.min(width, height) < 23.9) found.push(`${name} has ${width.toFixed()} × ${height.toFixed()} px`);
  }

  const range = document.createRange();
  const texts = [...root.querySelectorAll(":not(svg *, select *, .tape *)")].filter(isSeen).flatMap((element) =>
    [...element.childNodes]
      .filter((node) => node.nodeType === Node.TEXT_NODE && node.data.trim())
      .flatMap((node) => {
        range.selectNodeContents(node);
        return [...range.getClientRects()].map((box) => ({ element, name: node.data.trim().slice(0, 30), box }));
      }),
  );
  for (const { element, name, box } of texts) {
    const [width, height] = size(rest(element, box, false));
    // A box may drop words for which it has no room, or end them with an ellipsis.
    if (height <= 2 || getComputedStyle(element).textOverflow === "ellipsis") continue;
    if (width < box.width - 1.5 || height < box.height * 0.75) found.push(`“${name}” is cut off`);
  }

  // What lies in the picture of the cluster moves, and may cover it.
  const picture = root.querySelector(".picture");
  const flat = targets.filter(({ element }) => !element.closest("svg"));
  const things = [...flat, ...texts, ...(picture ? [{ element: picture, name: "the cluster", box: picture.getBoundingClientRect() }] : [])]
    .map((thing) => ({ ...thing, box: rest(thing.element, thing.box, true) }))
    .filter(({ box }) => size(box).every((length) => 2 < length));
  things.forEach((one, place) => {
    for (const other of things.slice(place + 1)) {
      if (one.element.contains(other.element) || other.element.contains(one.element)) continue;
      const [width, height] = common(one.box, other.box);
      // The boxes of two lines of text overlap a little.
      if (3 < width && 6 < height) found.push(`${one.name} and ${other.name} overlap`);
    }
  });
  return [...new Set(found)];
}

test("on a phone the main targets are 44 px high", async () => {
  const { page } = await open("?seed=1&speed=1", { viewport: { width: 390, height: 844 } });
  await aLeader(page);
  await page.keyboard.press("2");
  await page.locator(".card").waitFor();
  for (const control of ["play", "pause", "next-event", "previous-event", "time-out", "crash"]) {
    const button = page.locator(`[data-control="${control}"]`).last();
    if (!(await button.count())) continue;
    const { height } = await button.boundingBox();
    assert.ok(43.9 <= height, `${control} is ${height} px high`);
  }
});

test("at 400 % zoom nothing is hidden, and the page scrolls in one direction", async () => {
  const { page, errors } = await open("?seed=1&speed=1", { viewport: { width: 320, height: 256 } });
  await aLeader(page);
  for (const part of [".picture", ".tabs", ".panel", ".tape", ".more-menu summary"]) {
    const found = page.locator(part).first();
    await found.scrollIntoViewIfNeeded();
    assert.ok(await found.isVisible(), part);
  }
  const { scrollWidth, scrollHeight } = await page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.scrollingElement;
    return { scrollWidth, scrollHeight };
  });
  assert.ok(scrollWidth <= 320 && 256 < scrollHeight, `${scrollWidth} × ${scrollHeight}`);
  assert.deepEqual(errors, []);
});
