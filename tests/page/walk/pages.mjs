// The pages on which a walk can start: the playground's own page, course pages, and a page that embeds a playground.
import { readFile } from "node:fs/promises";
import { installClock } from "../clock.mjs";
import { installTimers } from "../timers.mjs";
import { DIST } from "../serve.mjs";
import { installWatch } from "./page.mjs";

/** A host page; its address has the settings of the playground. */
const GUEST = "guest.html";

/** The pages that a reload can come from, because the address follows the visitor. */
const PLACES = ["", ...(await readFile("www/site/routes.txt", "utf8")).match(/^\S+/gm)].map((path) => `${path}index.html`);

let walks = 0;

/** Serves a page with our own script in it, and returns its address. */
export async function pages(site, path, how) {
  const [file, query = ""] = path.split("#")[0].split("?");
  const name = file || "index.html";
  // A new name each time, or a browser could take the script of an earlier walk from its cache.
  walks += 1;
  const script = `walk-${walks}.js`;
  site.pages.set(`/${script}`, `(${installTimers})();(${installClock})();(${installWatch})(${JSON.stringify({ ...how, walk: walks })});`);
  // The service worker would answer with a page that lacks our script.
  for (const folder of ["/", "/zh/"]) site.pages.set(`${folder}site/keep.js`, "");
  for (const served of [name, ...PLACES]) {
    const html = served === GUEST ? guest(new URLSearchParams(query)) : await readFile(DIST + served, "utf8");
    const page = how.isBeginner ? html : html.replace(" welcome ", ' welcome panels="all" ');
    site.pages.set(`/${served}`, page.replace("<head>", `<head><script src="/${script}"></script>`));
  }
  return site.url + path;
}

function guest(settings) {
  const quoted = (text) => text.replace(/&/g, "&amp;").replace(/"/g, "&quot;");
  const attributes = [...settings].map(([name, value]) => `${name}="${quoted(value)}"`).join(" ");
  return `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>A course page</title>
    <link rel="icon" href="data:,"><script type="module" src="raft-playground.js"></script></head><body>
    <section><p>Crash <button type="button" data-raft="crash leader">the leader</button>, go
    <button type="button" data-raft-go="start">back</button>: <b data-raft-value="leader">a server</b> leads.</p>
    <raft-playground loading="eager" ${attributes} style="height: 70vh"></raft-playground></section></body></html>`;
}
