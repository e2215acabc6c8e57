// Saves a picture of a playground as a file (src/platform/picture.rs): an SVG of the page, or an offprint, which is HTML.
import { zipSync } from "fflate";
import { bitmaps, png } from "./bitmaps.js";
import { replacePseudoElements, trace } from "./boxes.js";
import { escaped, paint, rounded, tag } from "./markup.js";
import { paginate } from "./pages.js";
import { copyOf } from "./shapes.js";

/** @typedef {{ svg: string, width: number, height: number, title: string, description: string }} Drawing */

const FORMATS = { png, svg: (/** @type {Drawing} */ { svg }) => new Blob([svg], { type: "image/svg+xml" }) };

/**
 * Saves an SVG or a PNG. The program writes a PDF itself, from the bitmaps that this returns.
 *
 * @param {{ picture: HTMLElement | SVGSVGElement, name: string, format: keyof FORMATS | "pdf" }} request
 */
export async function save({ picture, name, format }) {
  const drawings = picture instanceof HTMLElement ? ofOffprint(picture) : [ofShown(picture)];
  if (format === "pdf") return bitmaps(drawings);
  /** @type {Blob[]} */
  const files = [];
  for (const one of drawings) files.push(await FORMATS[format](one));
  if (files.length === 1) download(`${name}.${format}`, files[0]);
  else download(`${name}.zip`, await numberedInZip(files, name, format));
  return undefined;
}

/** Browsers block a page that starts many downloads. @type {(files: Blob[], name: string, extension: string) => Promise<Blob>} */
async function numberedInZip(files, name, extension) {
  const numberOf = (/** @type {number} */ index) => String(index + 1).padStart(String(files.length).length, "0");
  const entries = files.map(async (file, index) => [`${name}-${numberOf(index)}.${extension}`, new Uint8Array(await file.arrayBuffer())]);
  const bytes = zipSync(Object.fromEntries(await Promise.all(entries)), { level: extension === "png" ? 0 : 6 });
  return new Blob([/** @type {Uint8Array<ArrayBuffer>} */ (bytes)], { type: "application/zip" });
}

/** @type {(name: string, file: Blob) => void} */
function download(name, file) {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(file), download: name });
  link.click();
  URL.revokeObjectURL(link.href);
}

/** @param {SVGSVGElement} picture */
function ofShown(picture) {
  const box = picture.getBoundingClientRect();
  const size = { width: Math.round(box.width), height: Math.round(box.height) };
  return drawing(picture, copyOf(picture, size), { ...size, title: picture.getAttribute("aria-label") ?? "", description: "" });
}

/** A drawing for each page, or one for the whole picture. @type {(picture: HTMLElement) => Drawing[]} */
function ofOffprint(picture) {
  const sheet = /** @type {HTMLElement} */ (picture.firstElementChild);
  const title = sheet.getAttribute("title") ?? "";
  // A slide show scales its playground.
  const scale = Number.parseFloat(getComputedStyle(picture).width) / picture.getBoundingClientRect().width;
  const tracePages = paginate(sheet, scale);
  replacePseudoElements(picture);
  if (tracePages) {
    return tracePages().map(({ content, steps, ...size }) => drawing(picture, content, { ...size, title, description: inWords(steps) }));
  }
  const turns = inTurn([...picture.querySelectorAll("[data-duration]")]);
  const whole = picture.getBoundingClientRect();
  const content = trace(picture, (box) => ({
    x: (box.x - whole.x) * scale,
    y: (box.y - whole.y) * scale,
    width: box.width * scale,
    height: box.height * scale,
  }));
  const description = inWords([...picture.querySelectorAll("figure, :not(figure):has(> div[role=img])")]);
  return [drawing(picture, turns + content, { width: picture.offsetWidth, height: picture.offsetHeight, title, description })];
}

/** A line for each step, with its caption and the text alternative of its picture. @param {Element[]} steps */
function inWords(steps) {
  const parts = (/** @type {Element} */ step) => [
    step.querySelector("figcaption")?.textContent,
    step.querySelector("div[role=img]")?.getAttribute("aria-label"),
  ];
  return steps.map((step) => parts(step).join(" ").trim()).join("\n");
}

/** The style that shows steps in turn. With reduced motion, and in a program without animations, the last one stays. @param {Element[]} steps */
function inTurn(steps) {
  const durations = steps.map((step) => Number(step.getAttribute("data-duration")));
  const before = (/** @type {number} */ count) => durations.slice(0, count).reduce((sum, one) => sum + one, 0);
  const total = before(steps.length);
  const rules = steps.map((step, index) => {
    const [from, to] = [index, index + 1].map((count) => rounded((100 * before(count)) / total));
    step.id = `step-${index + 1}`;
    return `#${step.id}{opacity:${Number(to === 100)}}@media (prefers-reduced-motion:no-preference){#${step.id}{animation:${step.id} ${total}ms step-end infinite}@keyframes ${step.id}{0%{opacity:0}${from}%{opacity:1}${to}%,to{opacity:0}}}`;
  });
  return rules.length > 0 ? tag("style", {}, rules.join("\n")) : "";
}

/**
 * @param {Element} picture
 * @param {string} content
 * @param {Omit<Drawing, "svg"> & { view?: number[] }} facts `view` is the size in the units of the content, if those aren't pixels
 * @returns {Drawing}
 */
function drawing(picture, content, { width, height, title, description, view = [width, height] }) {
  const font = getComputedStyle(picture).fontFamily.replaceAll('"', "'");
  const viewBox = `0 0 ${view.map(rounded).join(" ")}`;
  const root = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox, role: "img", "font-family": font };
  const words = tag("title", {}, escaped(title)) + tag("desc", {}, description.split("\n").map(escaped).join("\n"));
  const paper = tag("rect", { width: Math.ceil(view[0]), height: Math.ceil(view[1]), ...background(picture) });
  return { width, height, title, description, svg: `${tag("svg", root, words + paper + content)}\n` };
}

/** @type {(element: Element) => import("./markup.js").Attributes} */
function background(element) {
  const own = paint("fill", getComputedStyle(element).backgroundColor);
  return own.fill === "none" && element.parentElement ? background(element.parentElement) : own;
}
