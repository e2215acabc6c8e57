// Makes elements. Text never becomes HTML.

/** An element. A name with a hyphen, and `role`, is an attribute; other names are properties. Content that is false is left out. */
export function make(tag, properties = {}, ...content) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (!/-|^role$/.test(name)) element[name] = value;
    else if (value !== undefined) element.setAttribute(name, value);
  }
  return fill(element, ...content);
}

export function fill(element, ...content) {
  element.replaceChildren(...content.flat().filter(Boolean));
  return element;
}

export const button = (words, onclick, properties = {}) => make("button", { type: "button", onclick, ...properties }, words);

/** A text with `code` in backticks. */
export const worded = (text) => text.split("`").map((part, at) => (at % 2 ? make("code", {}, part) : part));

/** A paragraph of such a text; nothing if it is empty. */
export const paragraph = (text, className = "") => text && make("p", { className }, worded(text));
