// Makes elements. Text never becomes HTML.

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

/**
 * A text with `code` in backticks. With `goTo`, *line 72* leads there.
 *
 * @param {string} text
 * @param {GoTo} [goTo]
 * @returns {Part[]}
 */
export function worded(text, goTo) {
  /** @type {(words: string) => Part[]} */
  const linked = (words) =>
    words.split(/(\b[Ll]ine \d+|\blines \d+|(?<=\blines [\d, ]+(?:and )?)\b\d+)/).map((part, at) => {
      const line = Number(part.match(/\d+/));
      return at % 2 && goTo ? button(part, () => goTo(line), { className: "line", title: `Go to line ${line}` }) : part;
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
    facts.map(([label, value]) => make("div", { className: isNew(label) ? "changed" : "" }, make("dt", {}, label), make("dd", {}, value))),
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
      element.textContent = "Copied";
      setTimeout(() => (element.textContent = words), 2_000);
    } catch {
      prompt("Copy this:", copied);
    }
  };
  const element = button(words, copy, properties);
  return element;
}
