// The screens before a playground has loaded, and what all of the element's screens are made of. They are plain elements with a style
// of their own, because nothing else may be available. All content is text, never markup.

import { SCREEN_TEXTS } from "../language/translated.js";
import { MARK } from "../site/mark.js";

const SVG = "http://www.w3.org/2000/svg";

/** @type {CSSStyleSheet | undefined} */
let base;

/**
 * The style of these screens. It also gives the element its size before any other style sheet has loaded. Comments in this string would
 * be downloaded, so its reasons are here:
 *
 * - `all: initial` lets only the color scheme, the visibility and the pointer events of the host page in.
 * - Unless the host page sets a height, the height is what each lesson needs at this width. It is set inside the element, because many
 *   pages make the element a block.
 * - `--window` fits the playground into the window. That is left out in an iframe, which may take its height from the playground, and
 *   would then keep shrinking.
 * - A screen with a `theme` has its own background, because the host page may have the other theme.
 */
export function baseSheet() {
  base ??= sheetOf(`
    :host { display: flex; flex-direction: column; container-type: inline-size; direction: ltr; text-align: start; }
    :host([hidden]), .mount[hidden] { display: none; }
    .mount, .waiting, .screen, .printed { all: initial; color-scheme: inherit; visibility: inherit; pointer-events: inherit; }
    .mount, .waiting { --window: 100em; flex: 1 1 auto; height: min(42.5em, var(--window)); min-height: 100%; max-height: 100%; }
    @container (42.5em <= width) { .mount, .waiting { height: min(37.5em, var(--window)); } }
    @media screen { .mount, .waiting { --window: ${window === parent ? "max(420px, 100svh)" : "100em"}; } }
    :host([theme="dark"]) { color-scheme: dark; }
    :host([theme="light"]) { color-scheme: light; }
    .waiting, .screen { box-sizing: border-box; color: CanvasText; font: medium/1.4 system-ui, sans-serif; }
    .waiting {
      display: flex; flex-direction: column; align-items: center;
      justify-content: center; justify-content: safe center; gap: .8em; padding: 1em; overflow: hidden; text-align: center;
      background: color-mix(in srgb, CanvasText 4%, Canvas);
    }
    .waiting svg { flex: 0 1 88px; min-height: 0; max-width: 60%; }
    .waiting p { margin: 0; }
    .waiting .first-step { max-width: 34em; text-align: start; }
    .waiting progress { flex: none; accent-color: GrayText; }
    @media (prefers-reduced-motion) { .waiting progress { display: none; } }
    .waiting strong, .screen pre, .printed { overflow-wrap: anywhere; }
    .waiting button, .screen button {
      min-height: 44px; padding: .4em 1.4em; border: 1px solid; border-radius: 99px; cursor: pointer;
      font: inherit; font-weight: 600; color: ButtonText; background: ButtonFace;
    }
    .printed { display: none; margin: .4em 0 0; font: small/1.4 system-ui, sans-serif; }
    @media print {
      :host { break-inside: avoid; }
      .waiting { flex: none; height: auto; border: 1px solid; }
      .mount, .waiting { min-height: 0; }
      .waiting :is(button, svg, p, progress) { display: none; }
      .waiting::after { content: attr(data-printed); }
      .printed { display: block; }
    }
    .mistake { margin: 0; padding: .5em .8em; border: 2px solid #c33; font: small/1.4 system-ui, sans-serif; }
    .screen { margin: auto; padding: 2em 1.2em; max-width: 44em; }
    :host([theme]) .screen { background: Canvas; }
    .screen pre { white-space: pre-wrap; }
    .screen p { margin: .6em 0; }
    .screen .choices { display: flex; flex-wrap: wrap; gap: .6em; margin: 1em 0; }
  `);
  return base;
}

/** The style sheet that hides the buttons of these controls, if there are any. @param {string[]} ids */
export const sheetsHiding = (ids) =>
  ids.length === 0 ? [] : [sheetOf(`:is(${ids.map((id) => `[data-control="${id}"]`).join(", ")}) { display: none !important; }`)];

/** @param {string} css */
function sheetOf(css) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  return sheet;
}

/**
 * The `tr` of these screens. One script serves all languages, so it looks a text up, and that can have no holes.
 *
 * @type {(language: string) => (text: string) => string}
 */
export const translatorFor = (language) => (text) => SCREEN_TEXTS[language]?.[text] ?? text;

/**
 * The screen before a playground is loaded: the mark and a start button.
 *
 * @param {string} language
 * @param {string} title
 * @param {() => void} start
 */
export function poster(language, title, start) {
  const tr = translatorFor(language);
  return waiting(language, title, button(tr("Start"), start));
}

/** The mark while the playground is loading. @param {string} language @param {string} title */
export function loading(language, title) {
  const tr = translatorFor(language);
  const status = element("p", { role: "status", textContent: tr("Loading Raft Playground …") });
  return waiting(language, title, element("progress", { ariaHidden: "true" }), status);
}

/**
 * Adds a lesson's title and first step to the screen from `loading`.
 *
 * @param {HTMLElement} screen
 * @param {import("./program/openings.js").Opening} opening
 */
export function showOpening(screen, [title, step]) {
  screen.querySelector("strong")?.replaceWith(element("strong", {}, [title]), element("p", { className: "first-step" }, [step]));
}

/** @param {string} textContent */
export const paragraph = (textContent) => element("p", { textContent });

/** @param {string} textContent @param {() => void} onclick */
export const button = (textContent, onclick) => element("button", { textContent, onclick, type: "button" });

/** Saves a file. @param {string} name @param {string | Blob} content */
export function save(name, content) {
  const href = URL.createObjectURL(content instanceof Blob ? content : new Blob([content]));
  element("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Partial<HTMLElementTagNameMap[Name]>} [properties]
 * @param {(Node | string)[]} [children]
 * @returns {HTMLElementTagNameMap[Name]}
 */
export function element(name, properties, children = []) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

/** @param {string} lang @param {string} title @param {Node[]} below */
function waiting(lang, title, ...below) {
  const tr = translatorFor(lang);
  const mark = svgElement("svg", { viewBox: "0 0 32 32", "aria-hidden": "true" });
  mark.append(...MARK.map((path) => svgElement("path", path)));
  // Our languages are written from left to right, whatever the direction of the host page is.
  const box = element("div", { className: "waiting", dir: "ltr", lang }, [mark, element("strong", {}, [title]), ...below]);
  box.dataset.printed = tr("This playground was still loading. Print again to include it.");
  return box;
}

/** @param {string} name @param {object} attributes */
function svgElement(name, attributes) {
  const node = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) node.setAttribute(attribute, value);
  return node;
}
