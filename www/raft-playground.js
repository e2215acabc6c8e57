// Load this script to use <raft-playground>, and text that controls it:
//
//     <script type="module" src="raft-playground.js"></script>
//     <raft-playground seed="42" servers="3"></raft-playground>
//     <p>Now <button data-raft="crash leader">crash the leader</button>.</p>
//
// The program is loaded when the first element needs it, once for all of them.

import { define } from "./element.js";
import { load, panels, style, tools } from "./files.js";
import { followLanguage } from "./languages.js";

export { forOthers } from "./element.js";

// Servers that render pages import this file, too, but have no custom elements.
if (globalThis.customElements) {
  const createWorker = () => new Worker(new URL("./worker.js", import.meta.url), { type: "module" });
  define({ name: "raft-playground", load, panels, style, tools, createWorker });

  // The playground's own page has no such text, but may be in a frame of another page.
  const own = document.querySelector("raft-playground[address]");
  if (!own) import("./prose.js").then(({ watch }) => watch(document));
  else if (window.parent !== window) import("./frame.js").then(({ listen }) => listen(own));
  else followLanguage();
}
