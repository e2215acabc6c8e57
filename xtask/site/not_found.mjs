// The page that a server shows for an address that doesn't exist. It doesn't know its folder, so it needs no other file.
import { join } from "node:path";
import { bundle } from "../esbuild.mjs";
import { write } from "./html.mjs";
import { inlineSources, policyOf, render, styleOf } from "./template.mjs";

/**
 * @param {string} dist
 * @param {import("./template.mjs").Site} site
 */
export async function addNotFound(dist, site) {
  const style = styleOf("header") + styleOf("text");
  // With its address, it needs no script to find the site.
  const [root, scripts] = site.url ? [site.url, []] : ["/", [await bundle("site/not-found.js")]];
  const page = {
    path: "404.html",
    root,
    isMissing: true,
    title: "Page not found · Raft Playground",
    description: "Raft Playground has no page at this URL.",
    styles: [style],
    head: `<meta name="robots" content="noindex">${scripts.map((script) => `<script type="module">${script}</script>`).join("")}`,
    content: `<article id="text">
<h1>Page not found</h1>
<p>There is no page at this URL. Check it for typos, or try one of these:</p>
<ul>
<li><a href="${root}learn/">All lessons</a></li>
<li><a href="${root}search/">Search the lessons and the manual</a></li>
<li><a href="${root}manual/">The manual</a></li>
</ul>
</article>`,
  };
  write(join(dist, page.path), render({ policy: policyOf(inlineSources(scripts, [style])), ...site }, page));
}
