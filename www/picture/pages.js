// Cuts the sheet of a figure (src/features/parts/figure/sheet.rs) into pages or slides. Each has the title and the key.
import { trace } from "./boxes.js";
import { tag } from "./markup.js";
/** @import { Box } from "./markup.js" */

/**
 * All lengths but the first two are shares of the sheet's width.
 *
 * @typedef {object} Paper
 * @property {number} width in CSS pixels, of which an inch has 96
 * @property {number} height
 * @property {number} side the margin at the left and at the right
 * @property {number} top the margin above and below
 * @property {(sheet: Sheet) => void} arrange chooses how the steps stand on the sheet
 */

/** @typedef {{ element: HTMLElement, paper: Paper, boxOf: (element: Element) => Box, locate: (onScreen: DOMRect) => Box }} Sheet */
/** @typedef {{ top: number, bottom: number }} Part the part of a sheet that is on one page */

/** @type {Record<string, Paper | undefined>} */
const PAPERS = {
  // A4. The margins leave room for Letter's shorter sheet. The smallest text has 8.5 pt, or 8 pt if a printer shrinks it to Letter.
  page: { width: 793.7, height: 1122.5, side: 0.066, top: 0.092, arrange: arrangePage },
  // The usual slide of 13⅓ × 7½ inches.
  slide: { width: 1280, height: 720, side: 0.017, top: 0.014, arrange: arrangeSlide },
};

/** A narrower sheet is enlarged more. On the widest one, the smallest text has 14 pt. */
const SLIDE_WIDTHS = [520, 580, 640, 700, 750, 795];
/** Below the title, and above the key. */
const GAP = 6;
/** No page ends within one of these. */
const UNBREAKABLE = "svg, tr, .roster, .deleted-row";

/** @type {(sheet: Sheet) => HTMLElement[]} */
const stepsOf = ({ element }) => [...element.querySelectorAll(/** @type {"figure"} */ (":scope > figure"))];
/** @type {(sheet: Sheet) => Element[]} */
const titleAndKey = ({ element }) => [...element.querySelectorAll(":scope > :is(h2, .legend)")];

/**
 * Arranges a sheet, and returns a function that traces its pages. Undefined if the sheet is to be one picture.
 *
 * @param {HTMLElement} element
 * @param {number} scale how many CSS pixels the sheet has for each pixel of the screen
 */
export function paginate(element, scale) {
  const paper = PAPERS[element.dataset.paper ?? ""];
  if (!paper) return undefined;
  /** @param {DOMRect} onScreen */
  const locate = ({ x, y, width, height }) => {
    const origin = element.getBoundingClientRect();
    return { x: (x - origin.x) * scale, y: (y - origin.y) * scale, width: width * scale, height: height * scale };
  };
  /** @type {Sheet} */
  const sheet = { element, paper, locate, boxOf: (one) => locate(one.getBoundingClientRect()) };
  paper.arrange(sheet);
  return () => partsOf(sheet).map((part, index, all) => pageOf(sheet, part, all.length > 1 ? `${index + 1} / ${all.length}` : ""));
}

/** The size of a page and of its margins, and the height that is left for the steps, in pixels of the sheet. @param {Sheet} sheet */
function roomOf(sheet) {
  const { paper } = sheet;
  const inner = sheet.boxOf(sheet.element).width;
  const width = inner * (1 + 2 * paper.side);
  const height = (width * paper.height) / paper.width;
  const top = inner * paper.top;
  const taken = titleAndKey(sheet).reduce((sum, one) => sum + sheet.boxOf(one).height + GAP, 0);
  return { width, height, top, side: inner * paper.side, forSteps: height - 2 * top - taken };
}

/** Puts the logs beside the cluster instead of below it, if that takes fewer pages. @param {Sheet} sheet */
function arrangePage(sheet) {
  const { classList } = sheet.element;
  if (classList.contains("beside") || classList.contains("of-messages")) return;
  const below = partsOf(sheet).length;
  classList.add("beside");
  classList.toggle("beside", partsOf(sheet).length < below);
}

/** Enlarges the steps as far as all of them fit. If they never do, the cluster and the logs may get a slide each. @param {Sheet} sheet */
function arrangeSlide(sheet) {
  /** The room for a short caption. */
  const MIN_CAPTION = 44;
  const { element } = sheet;
  const fits = (/** @type {number} */ width) => {
    element.style.setProperty("--page", `${width}px`);
    const { forSteps } = roomOf(sheet);
    const isNarrowEnough = [...element.querySelectorAll(".still-logs table")].every((table) => sheet.boxOf(table).width <= width);
    return isNarrowEnough && stepsOf(sheet).every((step) => sheet.boxOf(step).height <= forSteps);
  };
  const widths = element.matches(".of-messages") ? SLIDE_WIDTHS.slice(-1) : SLIDE_WIDTHS;
  if (widths.some(fits)) return;
  const isTooHigh = (/** @type {Element} */ picture) => sheet.boxOf(picture).height > roomOf(sheet).forSteps - MIN_CAPTION;
  if (element.querySelector(".picture + .still-logs") && [...element.querySelectorAll(".still-picture")].some(isTooHigh)) {
    stepsOf(sheet).forEach(separateLogs);
  }
}

/** Gives the logs of a step a figure of their own, with the same caption. @param {HTMLElement} step */
function separateLogs(step) {
  const copy = /** @type {HTMLElement} */ (step.cloneNode(true));
  step.querySelector(".still-logs")?.remove();
  copy.querySelector(".picture")?.remove();
  step.after(copy);
}

/** Where the pages begin and end: between two steps if possible. @param {Sheet} sheet */
function partsOf(sheet) {
  const steps = stepsOf(sheet);
  const { forSteps } = roomOf(sheet);
  const hasOneStepEach = sheet.element.matches(".for-slide:not(.of-messages)");
  const bottomOf = (/** @type {Box} */ box) => box.y + box.height;
  /** @type {Part[]} */
  const parts = [];
  for (let top = sheet.boxOf(steps[0]).y; ; ) {
    const rest = steps.filter((step) => bottomOf(sheet.boxOf(step)) > top + 1);
    if (rest.length === 0) return parts;
    top = Math.max(top, Math.min(...rest.map((step) => sheet.boxOf(step).y)));
    // The diagram of messages repeats the names of the servers there.
    rest[0].classList.add("starts-page");
    const boxes = (hasOneStepEach ? rest.slice(0, 1) : rest).map(sheet.boxOf);
    const limit = Math.min(top + forSteps, Math.max(...boxes.map(bottomOf)));
    const pieces = () => [...sheet.element.querySelectorAll(UNBREAKABLE)].map(sheet.boxOf);
    const bottom = freeLine(boxes, top, limit) ?? freeLine(pieces(), top, limit) ?? limit;
    parts.push({ top, bottom });
    top = bottom;
  }
}

/** The lowest line between `top` and `limit` that cuts none of the boxes. @type {(boxes: Box[], top: number, limit: number) => number | undefined} */
function freeLine(boxes, top, limit) {
  if (limit <= top + 1) return undefined;
  const cut = boxes.find(({ y, height }) => y < limit - 0.5 && limit + 0.5 < y + height);
  return cut ? freeLine(boxes, top, cut.y) : limit;
}

/** @param {Sheet} sheet @param {Part} part @param {string} number */
function pageOf(sheet, { top, bottom }, number) {
  const room = roomOf(sheet);
  const [title, key] = titleAndKey(sheet);
  /** @type {(elements: Element[], down: number, isOnPage?: (box: Box) => boolean) => string} */
  const traced = (elements, down, isOnPage = () => true) => {
    const locate = (/** @type {DOMRect} */ onScreen) => {
      const box = sheet.locate(onScreen);
      return isOnPage(box) ? { ...box, x: box.x + room.side, y: box.y + down } : undefined;
    };
    return elements.map((element) => trace(element, locate)).join("");
  };
  const steps = stepsOf(sheet).filter((step) => {
    const { y, height } = sheet.boxOf(step);
    return y < bottom - 1 && top + 1 < y + height;
  });
  const stepsAt = room.top + sheet.boxOf(title).height + GAP;
  const keyAt = stepsAt + (sheet.element.matches(".for-slide") ? room.forSteps : bottom - top) + GAP;
  const corner = { x: room.width - room.side, y: room.top + 12, "text-anchor": "end", "font-size": 12, fill: "#555555" };
  const content = [
    traced([title], room.top - sheet.boxOf(title).y),
    number && tag("text", corner, number),
    traced(steps, stepsAt - top, ({ y, height }) => top <= y + height / 2 && y + height / 2 < bottom),
    traced([key], keyAt - sheet.boxOf(key).y),
  ];
  const { width, height } = sheet.paper;
  return { content: content.join(""), steps, width, height, view: [room.width, room.height] };
}
