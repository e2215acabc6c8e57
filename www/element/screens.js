// The screens before a playground has loaded, and when it has failed. They are plain elements with a style of their
// own, because nothing else may be available. All content is text, never markup.

import { MARK } from "../site/mark.js";
import { SCREEN_TEXTS } from "./screen-texts.js";

const SVG = "http://www.w3.org/2000/svg";

/** The style of these screens. It also gives the element its size before any other style sheet has loaded. */
export const baseSheet = lazily(() => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    :host { display: flex; flex-direction: column; direction: ltr; text-align: start; }
    :host([hidden]), .mount[hidden] { display: none; }
    /* Only the colour scheme, the visibility and the pointer events of the host page apply in here. */
    .mount, .waiting, .screen, .printed { all: initial; color-scheme: inherit; visibility: inherit; pointer-events: inherit; }
    :host([theme="dark"]) { color-scheme: dark; }
    :host([theme="light"]) { color-scheme: light; }
    .waiting, .screen { box-sizing: border-box; color: CanvasText; font: medium/1.4 system-ui, sans-serif; }
    .waiting {
      flex: 1 1 680px; min-height: 0; display: flex; flex-direction: column; align-items: center;
      justify-content: center; justify-content: safe center; gap: .8em; padding: 1em; overflow: hidden; text-align: center;
      background: color-mix(in srgb, CanvasText 4%, Canvas);
    }
    .waiting svg { flex: 0 1 88px; min-height: 0; max-width: 60%; }
    .waiting p { margin: 0; }
    .waiting strong { overflow-wrap: anywhere; }
    .waiting button, .screen button {
      min-height: 44px; padding: .4em 1.4em; border: 1px solid; border-radius: 99px; cursor: pointer;
      font: inherit; font-weight: 600; color: ButtonText; background: ButtonFace;
    }
    .printed { display: none; margin: .4em 0 0; font: small/1.4 system-ui, sans-serif; overflow-wrap: anywhere; }
    @media print {
      :host { break-inside: avoid; }
      .waiting { flex: none; border: 1px solid; }
      .waiting :is(button, svg, p) { display: none; }
      .waiting::after { content: attr(data-printed); }
      .printed { display: block; }
    }
    .screen { margin: auto; padding: 2em 1.2em; max-width: 44em; }
    .screen pre { white-space: pre-wrap; overflow-wrap: anywhere; }
    .screen p { margin: .6em 0; }
    .screen .choices { display: flex; flex-wrap: wrap; gap: .6em; margin: 1em 0; }
  `);
  return sheet;
});

/** The `tr` of these screens. One script serves all languages, so it looks a text up, and that can have no holes. */
export const translatorFor = (language) => (text) => SCREEN_TEXTS[language]?.[text] ?? text;

/** The screen before a playground is loaded: the mark and a start button. */
export function poster(language, title, start) {
  const tr = translatorFor(language);
  return waiting(language, title, button(tr("Start"), start));
}

/** The mark while the playground is loading. */
export function loading(language, title) {
  const tr = translatorFor(language);
  return waiting(language, title, element("p", { role: "status", textContent: tr("Loading Raft Playground …") }));
}

/** The line below a printed picture, with a link to it. The text is short enough to type, and the target is exact. */
export function linkLine() {
  const link = element("a", {});
  const line = ltr(element("p", { className: "printed", textContent: "Raft Playground: " }));
  line.append(link);
  return { line, lead: (textContent, href) => void Object.assign(link, { textContent, href }) };
}

/** A message with a way to continue; without children, a status. */
export function screen(language, title, children = []) {
  const box = element("div", { className: "screen", role: children.length ? "alert" : "status" });
  box.append(element("h2", { textContent: title }), ...children);
  return ltr(box, language);
}

export const paragraph = (textContent) => element("p", { textContent });
/** The message of an error, which isn't translated. */
export const preformatted = (textContent) => element("pre", { textContent, lang: "en" });

/** Buttons beside each other. */
export function choices(...buttons) {
  const row = element("div", { className: "choices" });
  row.append(...buttons);
  return row;
}

export function button(textContent, onclick) {
  return element("button", { textContent, onclick, type: "button" });
}

/** Saves a text as a file. */
export function save(download, text) {
  const href = URL.createObjectURL(new Blob([text]));
  element("a", { href, download }).click();
  URL.revokeObjectURL(href);
}

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Partial<HTMLElementTagNameMap[Name]>} [properties]
 * @param {(Node | string)[]} [children]
 */
export function element(name, properties, children = []) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function waiting(language, title, last) {
  const tr = translatorFor(language);
  const box = element("div", { className: "waiting" });
  box.dataset.printed = tr("This playground was still loading. Print again to get its picture.");
  box.append(mark(), element("strong", { textContent: title }), last);
  return ltr(box, language);
}

/** Our languages are written from left to right, whatever the direction of the host page is. */
function ltr(box, lang = "en") {
  return Object.assign(box, { dir: "ltr", lang });
}

function mark() {
  const picture = drawn("svg", { viewBox: "0 0 32 32", "aria-hidden": "true" });
  picture.append(...MARK.map((path) => drawn("path", path)));
  return picture;
}

function drawn(name, attributes) {
  const node = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) node.setAttribute(attribute, value);
  return node;
}

function lazily(make) {
  let made;
  return () => (made ??= make());
}

/** A style sheet that hides the buttons of locked controls. */
export function without(ids) {
  if (ids.length === 0) return [];
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`:is(${ids.map((id) => `[data-control="${id}"]`).join(", ")}) { display: none !important; }`);
  return [sheet];
}
