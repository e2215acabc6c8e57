// Traces HTML into SVG as the browser has laid it out, because only browsers draw a <foreignObject>. It knows the CSS that the logs use.
import { escaped, isHidden, narrowed, paint, rounded, tag } from "./markup.js";
import { groupOf } from "./shapes.js";
/** @import { Attributes, Box } from "./markup.js" */

/** @typedef {(onScreen: DOMRect) => Box | undefined} Locate the place in the file; undefined for what is on another page */

/** @type {Record<string, string | undefined>} */
const DASHES = { dashed: "4 2.5", dotted: "1.5 2" };
const OF_PSEUDO_ELEMENTS =
  "position left top width height border-width border-style border-color border-radius background-color font-size font-weight".split(" ");
const px = Number.parseFloat;

/** Replaces `::before` and `::after` with elements, which can be measured. @param {HTMLElement} root */
export function replacePseudoElements(root) {
  const places = [...root.querySelectorAll("td, td b, u.next, th.match, .enough")].flatMap((element) =>
    ["::before", "::after"].map((side) => ({ element, side })),
  );
  // All styles are read before the first change, or the browser would lay the page out for each.
  const changes = places.map(({ element, side }) => {
    const style = getComputedStyle(element, side);
    if (style.content === "none") return undefined;
    const real = document.createElement("span");
    for (const name of OF_PSEUDO_ELEMENTS) real.style.setProperty(name, style.getPropertyValue(name));
    const pieces = style.content.split(" / ")[0].matchAll(/"(.*?)"|attr\((.*?)\)/g);
    real.append([...pieces].map(([, words, name]) => words ?? element.getAttribute(name)).join(""));
    return () => (side === "::before" ? element.prepend(real) : element.append(real));
  });
  for (const change of changes) change?.();
  root.classList.add("traced");
}

/** @type {(element: Element, locate: Locate) => string} */
export function trace(element, locate) {
  const [style, box] = [getComputedStyle(element), locate(element.getBoundingClientRect())];
  if (isHidden(style)) return "";
  if (element instanceof SVGSVGElement) return box ? groupOf(element, box) : "";
  element.normalize();
  const children = [...element.childNodes].map((child) => (child instanceof Element ? trace(child, locate) : words(child, style, locate)));
  const shapes = box ? decoration(style, box) : "";
  const content = shapes + children.join("");
  return element.matches("figure") ? tag("g", { id: element.id || undefined }, content) : content;
}

/** The background,  the border and the outline. @type {(style: CSSStyleDeclaration, box: Box) => string} */
function decoration(style, { x, y, width, height }) {
  const radius = Math.min(px(style.borderTopLeftRadius), width / 2, height / 2);
  /** @type {(inset: number, look: Attributes) => string} */
  const rect = (inset, look) => {
    const rx = Math.max(0, radius - inset) || undefined;
    return tag("rect", { x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset, rx, ...look });
  };
  /** @type {(inset: number, thickness: number, kind: string, color: string) => string} */
  const line = (inset, thickness, kind, color) =>
    rect(inset, { fill: "none", ...paint("stroke", color), "stroke-width": thickness, "stroke-dasharray": DASHES[kind] });
  const [fill, border, outline] = [paint("fill", style.backgroundColor), px(style.borderLeftWidth), px(style.outlineWidth)];
  const shapes = fill.fill === "none" ? [] : [rect(0, fill)];
  if (border > 0 && px(style.borderTopWidth) === 0 && px(style.borderBottomWidth) > 0) {
    // The tip of a pointer.
    shapes.push(
      tag("path", { d: path`M${x} ${y + height}h${width}l${-width / 2} ${-height}z`, ...paint("fill", style.borderBottomColor) }),
    );
  } else if (border > 0 && paint("stroke", style.borderLeftColor).stroke !== "none") {
    shapes.push(line(border / 2, border, style.borderLeftStyle, style.borderLeftColor));
  }
  if (style.outlineStyle !== "none")
    shapes.push(line(-px(style.outlineOffset) - outline / 2, outline, style.outlineStyle, style.outlineColor));
  return shapes.join("");
}

/** @type {(pieces: TemplateStringsArray, ...numbers: number[]) => string} */
const path = (pieces, ...numbers) => String.raw(pieces, ...numbers.map(rounded));

/** A <text> for each line. Centered words stay so in another font. @type {(node: Node, style: CSSStyleDeclaration, locate: Locate) => string} */
function words(node, style, locate) {
  const [size, isCentered] = [px(style.fontSize), style.textAlign.endsWith("center")];
  if (size === 0) return "";
  const look = {
    "font-size": size,
    "font-weight": Number(style.fontWeight) > 500 ? "bold" : undefined,
    "font-family": node.parentElement?.closest("figcaption, h2") ? style.fontFamily.replaceAll('"', "'") : undefined,
    "text-anchor": isCentered ? "middle" : undefined,
    ...paint("fill", style.color),
  };
  const clip = style.overflowX === "visible" ? undefined : node.parentElement?.getBoundingClientRect();
  const texts = linesOf(node).map((line) => {
    const whole = line.getBoundingClientRect();
    // The page cuts off a text that is too wide for its cell, which depends on the visitor's fonts. The file narrows it instead.
    const share = clip && whole.left < clip.right ? Math.min(1, (clip.right - whole.left) / whole.width) : 1;
    const box = locate(new DOMRect(whole.x, whole.y, share * whole.width, whole.height));
    if (!box) return "";
    const x = isCentered ? box.x + box.width / 2 : box.x;
    // In common fonts, the baseline is this far below the middle of a line.
    const y = box.y + box.height / 2 + 0.35 * size;
    return tag("text", { x, y, transform: narrowed(share, x), ...look }, escaped(line.toString()));
  });
  return texts.join("");
}

/** Where the browser has wrapped a text, without the spaces at the ends. @param {Node} node */
function linesOf(node) {
  /** @type {Range[]} */
  const lines = [];
  const letter = new Range();
  let bottom = -Infinity;
  for (const { 0: sign, index } of (node.textContent ?? "").matchAll(/\S/gu)) {
    letter.setStart(node, index);
    letter.setEnd(node, index + sign.length);
    // Safari also lists the end of the line before.
    const box = [...letter.getClientRects()].at(-1);
    if (box && bottom < box.y + box.height / 2) {
      lines.push(letter.cloneRange());
      bottom = box.bottom;
    }
    lines.at(-1)?.setEnd(node, index + sign.length);
  }
  return lines;
}
