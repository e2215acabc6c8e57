// Saves a picture of a playground as a file (src/platform/picture.rs): an SVG of the page, or an offprint, which is HTML.
import { pdf, png } from "./bitmaps.js";
import { replacePseudoElements, trace } from "./boxes.js";
import { escaped, paint, rounded, tag } from "./markup.js";
import { copyOf } from "./shapes.js";

/** @typedef {{ svg: string, width: number, height: number, title: string, description: string }} Drawing */

const FORMATS = { png, pdf, svg: (/** @type {Drawing} */ { svg }) => new Blob([svg], { type: "image/svg+xml" }) };

/** @param {{ picture: HTMLElement | SVGSVGElement, name: string, format: keyof FORMATS }} request */
export async function save({ picture, name, format }) {
  const file = await FORMATS[format](picture instanceof HTMLElement ? ofOffprint(picture) : ofShown(picture));
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(file), download: `${name}.${format}` });
  link.click();
  URL.revokeObjectURL(link.href);
}

/** @param {SVGSVGElement} picture */
function ofShown(picture) {
  const box = picture.getBoundingClientRect();
  const size = { width: Math.round(box.width), height: Math.round(box.height) };
  return drawing(picture, copyOf(picture, size), { ...size, title: picture.getAttribute("aria-label") ?? "", description: "" });
}

/** @param {HTMLElement} picture */
function ofOffprint(picture) {
  replacePseudoElements(picture);
  const turns = inTurn([...picture.querySelectorAll("[data-duration]")]);
  const [whole, width, height] = [picture.getBoundingClientRect(), picture.offsetWidth, picture.offsetHeight];
  // A slide show scales its playground.
  const scale = Number.parseFloat(getComputedStyle(picture).width) / whole.width;
  const content = trace(picture, (box) => ({
    x: (box.x - whole.x) * scale,
    y: (box.y - whole.y) * scale,
    width: box.width * scale,
    height: box.height * scale,
  }));
  const described = [...picture.querySelectorAll("figure, :not(figure):has(> div[role=img])")].map((one) =>
    [one.querySelector("figcaption")?.textContent, one.querySelector("div[role=img]")?.getAttribute("aria-label")].join(" ").trim(),
  );
  const title = picture.firstElementChild?.getAttribute("title") ?? "";
  return drawing(picture, turns + content, { width, height, title, description: described.join("\n") });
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

/** @type {(picture: Element, content: string, facts: Omit<Drawing, "svg">) => Drawing} */
function drawing(picture, content, facts) {
  const { width, height, title, description } = facts;
  const font = getComputedStyle(picture).fontFamily.replaceAll('"', "'");
  const root = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `0 0 ${width} ${height}`, role: "img", "font-family": font };
  const words = tag("title", {}, escaped(title)) + tag("desc", {}, description.split("\n").map(escaped).join("\n"));
  return { ...facts, svg: `${tag("svg", root, words + tag("rect", { width, height, ...background(picture) }) + content)}\n` };
}

/** @type {(element: Element) => import("./markup.js").Attributes} */
function background(element) {
  const own = paint("fill", getComputedStyle(element).backgroundColor);
  return own.fill === "none" && element.parentElement ? background(element.parentElement) : own;
}
