// SVG as text. A host page's security policy would refuse a <style> that is made as an element.

/** @typedef {Record<string, string | number | undefined>} Attributes */
/** @typedef {{ x: number, y: number, width: number, height: number }} Box */

/** XML forbids most control characters, so they become spaces. @param {string} text */
export const escaped = (text) =>
  text.replace(/[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/gu, " ").replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {number} number */
export const rounded = (number) => Math.round(number * 100) / 100;

/** @type {(name: string, attributes: Attributes, content?: string) => string} */
export function tag(name, attributes, content = "") {
  const written = Object.entries(attributes).map(([key, value]) =>
    value === undefined ? "" : ` ${key}="${typeof value === "number" ? rounded(value) : escaped(value)}"`,
  );
  return `<${name}${written.join("")}${content ? `>${content}</${name}>` : "/>"}`;
}

/** A computed color as `fill` or `stroke` of SVG 1.1, which programs for slides need. @type {(name: string, color: string) => Attributes} */
export function paint(name, color) {
  if (!/^(rgb|color\(srgb)/.test(color)) return { [name]: color.replaceAll('"', "") };
  const [red, green, blue, alpha = 1] = (color.match(/\d[\d.e-]*/g) ?? []).map(Number);
  if (alpha === 0) return { [name]: "none" };
  const bytes = [red, green, blue].map((part) => Math.round(color.startsWith("rgb") ? part : part * 255));
  const hex = bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return { [name]: `#${hex}`, [`${name}-opacity`]: alpha < 1 ? alpha : undefined };
}

/**
 * The transform that narrows a text to a share of its width, around its anchor at `x`. Undefined if the text stays as it is.
 *
 * @type {(share: number, x: number) => string | undefined}
 */
export function narrowed(share, x) {
  const scale = rounded(share);
  return scale < 1 ? `matrix(${scale} 0 0 1 ${rounded(x * (1 - scale))} 0)` : undefined;
}

/** @param {CSSStyleDeclaration} style */
export const isHidden = (style) => style.display === "none" || style.visibility === "hidden" || style.clipPath === "inset(50%)";
