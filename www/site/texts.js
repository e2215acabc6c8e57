// What the site has besides the program: the text below a lesson or a chapter. A page with such a text loads this, and so does
// navigation.js when the visitor goes on to one.
import { tr } from "../language/tr.js";

/** The places with a text, in a file of its own (xtask/site/places.mjs). */
const WITH_TEXT = /^((learn|chapter|recap)\/[^/]+|recap|paper)\/$/;
const WRAPPED_FIGURES = "#text .figure > noscript";

const root = new URL("../", import.meta.url);
/** It names the version (www/site/navigation.js). */
const { search } = new URL(import.meta.url);
/** @type {string | null | undefined} */
let wanted = document.getElementById("text")?.dataset.path;

// The playground fills the window, so nothing else shows that there is a text below it.
const down = Object.assign(document.createElement("button"), { type: "button", className: "down", textContent: tr("Read as text ↓") });
down.ariaLabel = down.textContent.replace("↓", "").trim();
down.addEventListener("click", () => {
  const menu = down.closest("nav");
  if (menu?.matches(":popover-open")) menu.hidePopover();
  document.getElementById("text")?.scrollIntoView();
  document.getElementById("text")?.focus({ preventScroll: true });
});

/**
 * Replaces the text with that of a place.
 *
 * @param {string | null} path
 */
export async function show(path) {
  // A student's lesson is a variant, and is graded.
  if (new URLSearchParams(location.search).has("for")) path = null;
  if (path === wanted) return offer();
  wanted = path;
  inSight.disconnect();
  document.getElementById("text")?.remove();
  down.remove();
  if (!path || !WITH_TEXT.test(path)) return;
  // The visitor has the lesson in the playground, so its text is a download in advance.
  if (path.startsWith("learn/") && /** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData) return;
  // The program is all that a visitor needs, so a failure needs no message.
  const answer = await fetch(new URL(`${path}text.html${search}`, root)).catch(() => null);
  const html = answer?.ok ? await answer.text().catch(() => "") : "";
  const text = new DOMParser().parseFromString(html, "text/html").getElementById("text");
  if (!text || path !== wanted) return;
  await styled();
  if (path !== wanted || document.getElementById("text")) return;
  document.querySelector("main")?.append(text);
  showFigures(text);
  offer();
}

function offer() {
  if (document.querySelector("#text.lesson")) document.querySelector('#site [data-at="search/"]')?.before(down);
}

/** Resolves when the page has the style of texts. */
function styled() {
  const href = new URL(`site/text.css${search}`, root).href;
  if ([...document.styleSheets].some((sheet) => sheet.href === href)) return;
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href });
  document.head.append(link);
  return new Promise((resolve) => link.addEventListener("load", resolve));
}

/**
 * Takes each figure out of its `noscript` element (src/prerender/picture.rs), and attaches its shadow root.
 *
 * @param {CSSStyleSheet[]} sheets
 */
function attachFigures(...sheets) {
  for (const wrapper of document.querySelectorAll(WRAPPED_FIGURES)) {
    const { body } = new DOMParser().parseFromString(wrapper.innerHTML, "text/html");
    for (const template of body.querySelectorAll("template")) {
      const host = document.adoptNode(/** @type {HTMLElement} */ (template.parentElement));
      const shadow = host.attachShadow({ mode: "closed" });
      shadow.adoptedStyleSheets = sheets;
      shadow.append(template.content);
      template.remove();
      wrapper.replaceWith(host);
    }
  }
}
const inSight = new IntersectionObserver((all) => all.some((one) => one.isIntersecting) && attachFigures(), { rootMargin: "-2px" });

/** @param {Element | null} text */
function showFigures(text) {
  // Most visitors never scroll down to a lesson's figures, whose style is a download. A list is there to be printed.
  if (text?.matches(".lesson")) inSight.observe(text);
  else attachFigures();
}
showFigures(document.getElementById("text"));

// On paper, a lesson is whole: unfolded, and with the pictures that were never in sight.
addEventListener("beforeprint", () => {
  for (const folded of document.querySelectorAll("#text.lesson details:not([open])")) {
    folded.toggleAttribute("open");
    addEventListener("afterprint", () => folded.removeAttribute("open"), { once: true });
  }
  if (!document.querySelector(WRAPPED_FIGURES)) return;
  // The browser prints as soon as this returns, so only a synchronous request is in time.
  const [request, sheet] = [new XMLHttpRequest(), new CSSStyleSheet()];
  request.open("GET", new URL("site/figure.css", root), false);
  request.send();
  sheet.replaceSync(request.responseText);
  attachFigures(sheet);
});

// Keys scroll the text while it has most of the window. Otherwise they would be shortcuts of a playground that is out of sight.
addEventListener(
  "keydown",
  (event) => {
    const isReading = (document.getElementById("text")?.getBoundingClientRect().top || innerHeight) < innerHeight / 2;
    if (isReading) event.stopPropagation();
  },
  { capture: true },
);
