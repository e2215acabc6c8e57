// Makes elements. Text never becomes HTML.
import { tr } from "../../language/tr.js";

/** @typedef {Node | string | false | null | undefined} Part What is false is left out. */
/** @typedef {Part | Part[]} Content */

/**
 * An element. A name with a hyphen, and `role`, is an attribute; other names are properties.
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

/** @type {(words: Content, onclick: (event: MouseEvent) => unknown, properties?: Record<string, unknown>) => HTMLButtonElement} */
export const button = (words, onclick, properties = {}) => make("button", { type: "button", onclick, ...properties }, words);

/** @typedef {(line: number) => void} GoTo */

/** A text marks what names a line of the code: `⟦line 72⟧`. */
const LINE = /⟦(.*?)⟧/;

/** A text without its marks. @param {string} text */
export const plain = (text) => text.replace(/[`⟦⟧]/g, "");

/** One after the other, without the empty ones. @param {string[]} all */
export const sentences = (all) => all.reduce((first, second) => (first && second ? tr(`${first} ${second}`) : first || second), "");

/**
 * A text with `code` in backticks. With `goTo`, a marked line leads there.
 *
 * @param {string} text
 * @param {GoTo} [goTo]
 * @returns {Part[]}
 */
export function worded(text, goTo) {
  /** @type {(words: string) => Part[]} */
  const linked = (words) =>
    words.split(LINE).map((part, at) => {
      const line = Number(part.match(/\d+/));
      return at % 2 && goTo ? button(part, () => goTo(line), { className: "line", title: tr(`Go to line ${line}`) }) : part;
    });
  return text.split("`").flatMap((part, at) => (at % 2 ? make("code", {}, part) : linked(part)));
}

/** A paragraph of such a text; nothing if it is empty. @type {(text?: string, className?: string, goTo?: GoTo) => Part} */
export const paragraph = (text, className = "", goTo = undefined) => text && make("p", { className }, worded(text, goTo));

/** The first line of a result. @type {(sign: string, text: string, className: string, goTo?: GoTo) => Part} */
export const title = (sign, text, className, goTo) =>
  make("h3", { className }, make("span", { "aria-hidden": "true" }, `${sign} `), worded(text, goTo));

/** Labels with their values. @type {(facts: string[][], isNew?: (label: string) => boolean) => Part} */
export const factList = (facts, isNew = () => false) =>
  0 < facts.length &&
  make(
    "dl",
    {},
    facts.map(([label, value]) =>
      make(
        "div",
        { className: isNew(label) ? "changed" : "" },
        make("dt", {}, label === "returned" ? tr("returned") : label),
        make("dd", {}, value),
      ),
    ),
  );

/**
 * A button that copies a text, and says so.
 *
 * @param {string} words
 * @param {() => string | Promise<string>} text
 * @param {Record<string, unknown>} [properties]
 */
export function copying(words, text, properties) {
  const copy = async () => {
    const copied = await text();
    try {
      await navigator.clipboard.writeText(copied);
      element.textContent = tr("Copied");
      setTimeout(() => (element.textContent = words), 2_000);
    } catch {
      prompt(tr("Copy this:"), copied);
    }
  };
  const element = button(words, copy, properties);
  return element;
}
