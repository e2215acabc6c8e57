// The languages of the playground (docs/translating.md), and the link in the header that leads from one to the other.

import { LANGUAGES } from "./translated.js";

/** Where the visitor's choice is stored. www/site/poster.js follows it before anything is shown. */
const CHOSEN = "raft-playground language";

/**
 * Our language for a value of `lang`, such as `zh` or `zh-CN`.
 *
 * @param {string | null} asked
 */
export const languageFor = (asked) => LANGUAGES.find((tag) => tag.split("-")[0] === asked?.split("-")[0].toLowerCase()) ?? "en";

/**
 * Stores the choice, or without an argument reads it. A browser may block both.
 *
 * @param {string} [language]
 */
function choose(language) {
  try {
    return language ? localStorage.setItem(CHOSEN, language) : localStorage.getItem(CHOSEN);
  } catch {
    return null;
  }
}

/**
 * The single file and the npm package have one page for both languages, and `?lang=` chooses. Call this before the element is defined.
 */
export function followLanguageInPlace() {
  const [header, other] = ["site", "other-header"].map((id) => document.getElementById(id));
  if (!header || !(other instanceof HTMLTemplateElement)) return;
  if (languageFor(new URLSearchParams(location.search).get("lang")) === other.lang) {
    header.replaceChildren(other.content);
    document.documentElement.lang = other.lang;
  }
  for (const link of /** @type {NodeListOf<HTMLAnchorElement>} */ (header.querySelectorAll("[hreflang]"))) {
    link.addEventListener("click", () => {
      const address = new URL(location.href);
      address.searchParams.set("lang", link.hreflang);
      link.href = address.href;
    });
  }
}

/** Lets the header's links lead to the same place in the other language, and offers that to a browser that prefers it. */
export function followLanguage() {
  const [home, ...links] = /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("#site > a, #site [hreflang]"));
  if (!links.length || window !== parent || document.getElementById("other-header")) return;
  // Only a page that exists in both languages knows the other's top folder.
  const [own, other] = [home.href, new URL(links[0].dataset.folder ?? "", home.href).href];
  for (const link of links) {
    link.classList.toggle("offered", !choose() && languageFor(navigator.language) === link.hreflang);
    const leadHere = () => {
      const address = new URL(other + location.href.slice(own.length));
      if (address.searchParams.has("lang")) address.searchParams.delete("lang");
      if (own !== other) link.href = address.href;
    };
    link.addEventListener("pointerdown", leadHere);
    link.addEventListener("auxclick", () => choose(link.hreflang));
    link.addEventListener("click", (event) => {
      if (event.defaultPrevented) return;
      choose(link.hreflang);
      leadHere();
      if (own === other || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      // A reload continues the run.
      history.replaceState(history.state, "", link.href);
      location.reload();
    });
  }
  // Earlier entries of the history are still in the language from before.
  addEventListener("popstate", () => {
    const { href } = location;
    const isOther = other.length > own.length ? href.startsWith(other) : !href.startsWith(own);
    if (isOther) history.replaceState(history.state, "", own + href.slice(other.length));
  });
}
