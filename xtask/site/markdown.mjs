// Turns a file of docs/ into the HTML of a page, and into sections for the search.
import { readFileSync } from "node:fs";
import Slugger from "github-slugger";
import { Marked, Renderer } from "marked";
import { escaped } from "./html.mjs";

/** Stands before a block of HTML or a scenario that is shown at work, too. */
const LIVE = "<!-- live -->";
/** Where the examples say that the playground is. */
const EXAMPLE_SITE = /https:\/\/raft\.example\/|(?<=src=")raft-playground\//g;

/**
 * The address of the page that a file of docs/ becomes, from the top folder.
 *
 * @param {string} name without `.md`
 */
export const pathOf = (name) => (["glossary", "paxos"].includes(name) ? `${name}/` : `manual/${name}/`);

/**
 * What a link in docs/ leads to on the site; null for a file that only the repository has.
 *
 * @param {string} href
 * @param {string} root that of the page's language
 */
function onSite(href, root) {
  const [, doc, anchor = ""] = href.match(/^([\w-]+)\.md(#.*)?$/) ?? [];
  // A translation is a folder below the English texts, in docs/ as on the site.
  const [, english] = href.match(/^\.\.\/([a-z-]+)\.md$/) ?? [];
  const [, lesson] = href.match(/^(?:\.\.\/)+scenarios\/([\w-]+)\.raft$/) ?? [];
  if (/^[\w-]+\.txt$/.test(href)) return `${root}manual/${href}`;
  if (doc) return root + pathOf(doc) + anchor;
  if (english) return `${root}../${pathOf(english)}`;
  if (lesson) return `${root}learn/${lesson}/`;
  return /^(https?:|#)/.test(href) ? href : null;
}

/** @param {string} html */
export function textOf(html) {
  const text = html.replace(/<\/(td|th|li|p)>|<br>/g, " ").replace(/<[^>]*>/g, "");
  const ENTITIES = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&amp;": "&" };
  return Object.entries(ENTITIES)
    .reduce((text, [entity, letter]) => text.replaceAll(entity, letter), text)
    .replace(/\s+/g, " ")
    .trim();
}

/**
 * @param {string} markdown
 * @param {string} root the way from its page to the top folder
 */
export function htmlOf(markdown, root) {
  // The anchors are those that GitHub makes, so that a link works in both places.
  const slugger = new Slugger();
  let isLive = false;
  /** @type {import("marked").RendererObject} */
  const renderer = {
    heading({ tokens, depth }) {
      const html = this.parser.parseInline(tokens);
      const id = slugger.slug(textOf(html));
      return `<h${depth} id="${id}">${depth === 1 || html.includes("<a ") ? html : `<a href="#${id}">${html}</a>`}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      const [target, html] = [onSite(href, root), this.parser.parseInline(tokens)];
      return target ? `<a href="${escaped(target)}">${html}</a>` : html;
    },
    image({ href, text }) {
      const png = readFileSync(`docs/${href}`);
      const size = `width="${png.readUInt32BE(16)}" height="${png.readUInt32BE(20)}"`;
      return `<img src="${root}manual/${href}" alt="${escaped(text)}" ${size} loading="lazy">`;
    },
    html({ text }) {
      isLive = text.trim() === LIVE;
      return text.replace(/<!--[^]*?-->/g, "");
    },
    code({ text, lang }) {
      const example = isLive ? live(lang === "raft" ? playgroundWith(text) : text, root) : "";
      isLive = false;
      return `<pre tabindex="0"><code>${escaped(text)}</code></pre>\n${example}`;
    },
    table(token) {
      const html = Renderer.prototype.table.call(this, token);
      // A header cell must name its column.
      const named = html.replace(/<th( [^>]*)?><\/th>/g, "<td></td>").replace(/<thead>\s*<tr>(\s*<td><\/td>)*\s*<\/tr>\s*<\/thead>/, "");
      return `<div class="table" tabindex="0">${named}</div>\n`;
    },
  };
  return new Marked({ renderer }).parse(markdown, { async: false });
}

/**
 * The HTML that embeds a scenario, at its last step.
 *
 * @param {string} scenario
 */
function playgroundWith(scenario) {
  const script = '<script type="module" src="raft-playground/raft-playground.js"></script>';
  return `${script}<raft-playground start="end"><script type="text/raft">${scenario}</script></raft-playground>`;
}

/**
 * An example with the addresses of this site. Its style is in www/styles/text.css, because the security policy blocks it here.
 *
 * @param {string} html
 * @param {string} root
 */
function live(html, root) {
  const example = html.replace(EXAMPLE_SITE, root).replace(/<style>[^]*?<\/style>/, "");
  return `<div class="example"><p class="above">This example, live:</p>${example}</div><!-- /example -->\n`;
}

/**
 * The parts of a rendered page from one heading to the next.
 *
 * @param {string} html
 */
export function sectionsOf(html) {
  const sections = html.replace(/<div class="example">[^]*?<!-- \/example -->/g, "").split(/(?=<h[1-3] id=")/);
  return sections.map((section) => {
    const [, depth, id, heading, body] = section.match(/^<h(\d) id="([^"]*)">(.*?)<\/h\d>([^]*)/) ?? [];
    if (!depth) throw new Error("A file in docs/ doesn't begin with a title.");
    return { depth: Number(depth), id, heading: textOf(heading), body };
  });
}
