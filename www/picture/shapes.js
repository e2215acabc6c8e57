// Copies an SVG of the page with its computed styles as attributes, so that it needs no style sheet.
import { escaped, isHidden, narrowed, paint, rounded, tag } from "./markup.js";
/** @import { Attributes, Box } from "./markup.js" */

/** These are written where they change. */
const INHERITED = [
  "stroke-dasharray",
  "stroke-linecap",
  "stroke-linejoin",
  "stroke-width",
  "font-family",
  "font-size",
  "font-weight",
  "text-anchor",
];
/** These are written where they have an effect. */
const NOT_INHERITED = ["opacity", "transform", "dominant-baseline", "clip-path", "mask", "marker-start", "marker-end", "filter", "rx"];
const PAGE_ONLY = /^(class|style|tabindex|role|xmlns|textLength|lengthAdjust|aria-.*|data-.*)$/;
const SHAPES = "rect, circle, ellipse, line, path, polygon, polyline";

const OF_VIEWPORT = { viewBox: undefined, preserveAspectRatio: undefined, width: undefined, height: undefined };

/**
 * An SVG as a group in a box, because programs for slides misplace a nested one. Its ids get a prefix, because a sheet has several.
 *
 * @param {SVGSVGElement} svg
 * @param {Box} box
 */
export function groupOf(svg, box) {
  const view = svg.hasAttribute("viewBox") ? svg.viewBox.baseVal : { ...box, x: 0, y: 0 };
  const stretched = [box.width / view.width, box.height / view.height];
  const [across, down] = svg.getAttribute("preserveAspectRatio") === "none" ? stretched : stretched.fill(Math.min(...stretched));
  const x = box.x + box.width / 2 - across * (view.x + view.width / 2);
  const y = box.y + box.height / 2 - down * (view.y + view.height / 2);
  const transform = `matrix(${across.toFixed(4)} 0 0 ${down.toFixed(4)} ${rounded(x)} ${rounded(y)})`;
  const number = [...(svg.closest(".offprint")?.querySelectorAll("svg") ?? [])].indexOf(svg);
  // Quotes in texts are escaped, so only attributes match.
  return copyOf(svg, { ...OF_VIEWPORT, transform })
    .replace(/^<svg/, "<g")
    .replace(/svg>$/, "g>")
    .replace(/ id="|="url\(#/g, `$&p${number}-`);
}

/**
 * @param {Element} element
 * @param {Attributes} [place] for the outermost element
 * @param {Attributes} [above] what it inherits
 * @returns {string}
 */
export function copyOf(element, place = {}, above = { "fill-opacity": 1, "stroke-opacity": 1 }) {
  const style = getComputedStyle(element);
  const inherited = inheritedBy(style);
  if (
    isHidden(style) ||
    element.getAttribute("d") === "" ||
    (element.matches(SHAPES) && inherited.fill === "none" && inherited.stroke === "none")
  )
    return "";
  /** @type {Attributes} */
  const own = {};
  for (const { name, value } of element.attributes) if (!PAGE_ONLY.test(name)) own[name] = value;
  for (const [name, value] of Object.entries(inherited)) own[name] = value === above[name] ? undefined : value;
  for (const name of NOT_INHERITED) {
    const value = style.getPropertyValue(name);
    if (!["", "none", "auto", "1"].includes(value) && !element.matches("pattern")) own[name] = value.replace(/"|px/g, "");
  }
  if (style.textDecorationLine !== "none") own["text-decoration"] = style.textDecorationLine;
  const children = [...element.childNodes].map((child) =>
    child instanceof Element ? copyOf(child, {}, inherited) : escaped(child.textContent ?? ""),
  );
  const content = children.join("");
  if (element instanceof SVGTextElement) return text(element, style, own, content);
  if (element instanceof SVGSVGElement && element.ownerSVGElement) return clipped(element, element.ownerSVGElement, own, content);
  if (element.matches("g") && (!content || Object.values(own).every((value) => value === undefined))) return content;
  return tag(element.localName, { ...own, ...place }, content);
}

/**
 * An inner SVG as a group. The page uses one only to cut a drawing off at its `viewBox`.
 *
 * @type {(inner: SVGSVGElement, outer: SVGSVGElement, own: Attributes, content: string) => string}
 */
function clipped(inner, outer, own, content) {
  const id = `clip-${[...outer.querySelectorAll("svg")].indexOf(inner)}`;
  const { x, y, width, height } = inner.viewBox.baseVal;
  const edge = tag("clipPath", { id }, tag("rect", { x, y, width, height }));
  return edge + tag("g", { ...own, ...OF_VIEWPORT, x: undefined, y: undefined, "clip-path": `url(#${id})` }, content);
}

/** @param {CSSStyleDeclaration} style */
function inheritedBy(style) {
  /** @type {Attributes} */
  const all = Object.fromEntries(
    INHERITED.map((name) => [
      name,
      style
        .getPropertyValue(name)
        .replace(/(\d)px/g, "$1")
        .replaceAll('"', "'"),
    ]),
  );
  for (const name of ["fill", "stroke"]) {
    const [color, opacity] = [paint(name, style.getPropertyValue(name).replace(/currentcolor/i, style.color)), `${name}-opacity`];
    all[name] = color[name];
    all[opacity] = Number(color[opacity] ?? 1) * Number(style.getPropertyValue(opacity));
  }
  return all;
}

/**
 * Many programs know neither `textLength` nor `paint-order`, so a text is narrowed by a transform, and its halo is a text below it.
 *
 * @type {(element: SVGTextElement, style: CSSStyleDeclaration, own: Attributes, content: string) => string}
 */
function text(element, style, own, content) {
  const pen = element.hasAttribute("textLength") && document.createElement("canvas").getContext("2d");
  if (pen) {
    pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    const scale = element.textLength.baseVal.value / pen.measureText(element.textContent ?? "").width;
    const narrowing = narrowed(scale, Number(own.x ?? 0));
    if (narrowing) own.transform = `${own.transform ?? ""} ${narrowing}`.trim();
  }
  const whole = tag("text", own, content);
  return style.paintOrder.startsWith("stroke") ? whole + tag("text", { ...own, stroke: "none" }, content) : whole;
}
