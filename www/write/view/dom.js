// Helpers that make DOM elements. None of them parses text as HTML.
import { tr } from "../../language/tr.js";
import { copy } from "../../site/copy.js";

/** @typedef {Node | string | false | null | undefined} Child Falsy values are left out. */
/** @typedef {Child | Child[]} Content */

/**
 * Creates an element. `role` and names with a hyphen are set as attributes, and all other names as properties.
 *
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, unknown>} [properties]
 * @param {Content[]} content
 */
export function make(tag, properties = {}, ...content) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (!/-|^role$/.test(name)) Object.assign(element, { [name]: value });
    else if (value !== undefined) element.setAttribute(name, String(value));
  }
  return fill(element, ...content);
}

/**
 * @template {Element} Filled
 * @param {Filled} element
 * @param {Content[]} content
 */
export function fill(element, ...content) {
  element.replaceChildren(...content.flat().flatMap((part) => part || []));
  return element;
}

/** @type {(label: Content, onclick: (event: MouseEvent) => unknown, properties?: Record<string, unknown>) => HTMLButtonElement} */
export const button = (label, onclick, properties = {}) => make("button", { type: "button", onclick, ...properties }, label);

/** @typedef {(line: number) => void} GoTo */

/** Matches the markup for a reference to a line of the code, such as `⟦line 72⟧`. */
const LINE_LINK = /⟦(.*?)⟧/;

/** Removes the markup for code and for lines. @param {string} text */
export const plain = (text) => text.replace(/[`⟦⟧]/g, "");

/** Joins the sentences that aren't empty, in the way of the page's language. @param {string[]} texts */
export const sentences = (texts) => texts.reduce((first, second) => (first && second ? tr(`${first} ${second}`) : first || second), "");

/**
 * Renders a text with `code` in backticks and ⟦line⟧ references. With `goTo`, each reference becomes a button.
 *
 * @param {string} text
 * @param {GoTo} [goTo]
 * @returns {Child[]}
 */
export function richText(text, goTo) {
  /** @type {(text: string) => Child[]} */
  const withLineLinks = (text) =>
    text.split(LINE_LINK).map((part, index) => {
      const line = Number(part.match(/\d+/));
      return index % 2 && goTo ? button(part, () => goTo(line), { className: "line", title: tr(`Go to line ${line}`) }) : part;
    });
  return text.split("`").flatMap((part, index) => (index % 2 ? make("code", {}, part) : withLineLinks(part)));
}

/** A paragraph of `richText`, or nothing if the text is empty. @type {(text?: string, className?: string, goTo?: GoTo) => Child} */
export const paragraph = (text, className = "", goTo = undefined) => text && make("p", { className }, richText(text, goTo));

/** The paths of the icons, as in src/control.rs. */
const ICONS = { down: "M4 6.2 8 10.2l4-4", dots: "M3 7.7v.6M8 7.7v.6M13 7.7v.6" };

/** @param {keyof typeof ICONS} name */
export function icon(name) {
  const [svg, path] = ["svg", "path"].map((tag) => document.createElementNS("http://www.w3.org/2000/svg", tag));
  for (const [attribute, value] of Object.entries({ class: "icon", viewBox: "0 0 16 16", "aria-hidden": "true" }))
    svg.setAttribute(attribute, value);
  path.setAttribute("d", ICONS[name]);
  return fill(svg, path);
}

/** The headline of a result, after its icon. @type {(icon: string, text: string, className: string, goTo?: GoTo) => Child} */
export const title = (icon, text, className, goTo) =>
  make("h3", { className }, make("span", { "aria-hidden": "true" }, `${icon} `), richText(text, goTo));

/** A description list of labels and values. @type {(facts: string[][], hasChanged?: (label: string) => boolean) => Child} */
export const factList = (facts, hasChanged = () => false) =>
  0 < facts.length &&
  make(
    "dl",
    {},
    facts.map(([label, value]) =>
      make(
        "div",
        { className: hasChanged(label) ? "changed" : "" },
        make("dt", {}, label === "returned" ? tr("returned") : label),
        make("dd", {}, value),
      ),
    ),
  );

/**
 * A button that copies a text to the clipboard, and then reads Copied.
 *
 * @param {string} label
 * @param {() => string | Promise<string>} text
 * @param {Record<string, unknown>} [properties]
 */
export function copyButton(label, text, properties) {
  const onclick = async () => copy(await text(), element, tr("Copied"), tr("Copy this:"));
  const element = button(label, onclick, properties);
  return element;
}
