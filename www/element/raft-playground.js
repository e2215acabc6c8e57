// Load this script to use <raft-playground>, and text that controls it:
//
//     <script type="module" src="raft-playground.js"></script>
//     <raft-playground seed="42" servers="3"></raft-playground>
//     <p>Now <button data-raft="crash leader">crash the leader</button>.</p>
//
// The program is loaded when the first element needs it, once for all of them.

import { controllerClass, define } from "./controller.js";
import { VERSION } from "./program/addresses.js";
import { fetchOpening, load, panels, preload, style, tools } from "./program/load.js";
import { followLanguage, followLanguageInPlace } from "../language/languages.js";
import { keepOffline } from "../site/navigation.js";
import { newerVersion, successorIn } from "./program/version.js";

export { forOthers } from "./facade.js";

/** What the script of an earlier version needs of this one, when its own files are gone. */
export const successor = {
  version: VERSION,
  Controller: controllerClass({ load, preload, fetchOpening, panels, style, tools }),
  /** @param {Element | null} own the playground of the site's own page, which has no text that controls it */
  accompany: (own) =>
    own ? import("../embed/frame.js").then(({ listen }) => listen(own)) : import("../embed/prose.js").then(({ watch }) => watch(document)),
};

/** @param {Element | null} own */
async function accompany(own) {
  const newer = await successorIn(await newerVersion()).catch(() => undefined);
  (newer ?? successor).accompany(own);
}

// Servers that render pages import this file, too, but have no custom elements.
if (globalThis.customElements) followLanguageInPlace();
if (globalThis.customElements && define("raft-playground", successor.Controller)) {
  const own = document.querySelector("raft-playground[address]");
  if (!own || window.parent !== window) accompany(own);
  else {
    followLanguage();
    // A page that can't start may be at the old address of a site that has moved.
    for (const type of ["ready", "error"]) own.addEventListener(type, keepOffline, { once: true });
  }
}
