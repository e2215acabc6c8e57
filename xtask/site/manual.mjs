// Makes a page of each file in docs/. The table in docs/README.md is the manual's table of contents.
import { copyFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { escaped, part, read, rootOf, write } from "./html.mjs";
import { htmlOf, pathOf, sectionsOf, textOf } from "./markdown.mjs";
import { render } from "./template.mjs";
/** @import { Language, Page, Site } from "./template.mjs" */

/** A shorter page is its own overview. */
const MIN_HEADINGS_FOR_CONTENTS = 5;
/** What the search reads (src/features/parts/library/scenarios/results/manual.rs). */
const SECTIONS = "site/sections.txt";
/** The search must not show the answers to the lessons' questions. */
const ANSWERS = /<!-- questions:[^]*<!-- \/questions -->/;

/**
 * @param {string} dist
 * @param {Site} site
 */
export function addManual(dist, site) {
  const groups = contents();
  const files = readdirSync("docs")
    .filter((file) => file !== "README.md")
    .sort();
  const pages = files.filter((file) => file.endsWith(".md")).map((file) => [pathOf(file.slice(0, -3)), read(`docs/${file}`)]);
  const all = [["manual/", overview(groups)], ...pages];
  for (const [path, markdown] of all) write(join(dist, path, "index.html"), render(site, page(path, markdown, groups)));
  for (const file of files.filter((file) => /\.(png|txt)$/.test(file))) copyFileSync(`docs/${file}`, join(dist, "manual", file));
  write(join(dist, SECTIONS), all.flatMap(([path, markdown]) => searchable(path, markdown)).join("\n"));
}

/**
 * Adds the pages that exist in another language, and lets that language's search find them before the English manual.
 *
 * @param {string} dist
 * @param {Site} site
 * @param {Language} language
 * @param {string} glossary as Markdown
 */
export function addTranslatedPages(dist, site, language, glossary) {
  const top = join(dist, language.folder);
  const pages = Object.entries({ "glossary/": sorted(glossary, language.tag), "paxos/": read(`docs/${language.tag}/paxos.md`) });
  for (const [path, markdown] of pages) {
    const html = htmlOf(markdown, rootOf(path));
    const [{ heading, body }] = sectionsOf(html);
    const page = textPage(path, heading, textOf(part(body, /<p>[^]*?<\/p>/)), `<article id="text">${html}</article>`);
    write(join(top, path, "index.html"), render(site, { ...page, language }));
  }
  const english = read(join(dist, SECTIONS)).split("\n");
  const mark = language.translationOf("(in English)") ?? "";
  const manual = english
    .map((line) => line.split("\t"))
    .filter(([address]) => address.startsWith("manual/"))
    .map(([address, title, heading, text]) => [`../${address}`, title + mark, heading + mark, text].join("\t"));
  write(join(top, SECTIONS), [...pages.flatMap(([path, markdown]) => searchable(path, markdown)), ...manual].join("\n"));
}

/**
 * The glossary in the order of a language's dictionaries: Chinese by pinyin, and then the names from the paper.
 *
 * @param {string} glossary
 * @param {string} tag
 */
function sorted(glossary, tag) {
  const [introduction, ...entries] = glossary.split(/^(?=## )/m);
  return introduction + entries.sort(new Intl.Collator(tag).compare).join("");
}

/** @typedef {{ name: string, documents: { title: string, file: string, about: string }[] }} Group */

/** @returns {Group[]} */
function contents() {
  const groups = read("docs/README.md")
    .split(/^(?=\| \*\*)/m)
    .slice(1);
  const documents = /\[([^\]]+)\]\(([\w-]+)\.md\) \| (.*) \|$/gm;
  return groups
    .map((rows) => ({
      name: part(rows, /\w+/).replace(/^./, (first) => first.toUpperCase()),
      documents: [...rows.matchAll(documents)].map(([, title, file, about]) => ({ title, file, about })),
    }))
    .filter(({ documents }) => documents.length);
}

/**
 * The manual's first page, as Markdown.
 *
 * @param {Group[]} groups
 */
function overview(groups) {
  const lists = groups.map(
    ({ name, documents }) => `## ${name}\n\n${documents.map(({ title, file, about }) => `* [${title}](${file}.md): ${about}\n`).join("")}`,
  );
  return ["# Manual", "Guides to Raft Playground for learners, teachers, developers and operators.", ...lists].join("\n\n");
}

/** @type {(path: string, heading: string, description: string, content: string) => Page} */
const textPage = (path, heading, description, content) => ({
  path,
  isTranslated: !path.startsWith("manual/"),
  section: path.startsWith("manual/") ? "manual" : undefined,
  title: `${heading} · Raft Playground`,
  description,
  head: `<link rel="stylesheet" href="${rootOf(path)}site/text.css">`,
  content,
});

/**
 * @param {string} path
 * @param {string} markdown
 * @param {Group[]} groups
 */
function page(path, markdown, groups) {
  const root = rootOf(path);
  const html = htmlOf(markdown, root);
  const [first, ...sections] = sectionsOf(html);
  const headings = sections
    .filter(({ depth }) => depth === 2)
    .map(({ id, heading }) => `<li><a href="#${id}">${escaped(heading)}</a></li>`);
  const hasContents = headings.length >= MIN_HEADINGS_FOR_CONTENTS && path !== "manual/";
  const links = hasContents
    ? `<nav class="contents" aria-label="On this page"><b>On this page</b><ul>${headings.join("")}</ul></nav>\n`
    : "";
  // The list of all pages comes last, which is far away by keyboard and on a phone.
  const above = path === "manual/" ? "" : `<p class="above"><a href="${root}manual/">Manual</a></p>`;
  const description = part(textOf(part(first.body, /<p>[^]*?<\/p>/)), /^.*?([.?](?= )|$)/);
  const article = `<article id="text">${above}${html.replace(/(?<=<\/p>\n)/, () => links)}</article>`;
  return textPage(path, first.heading, description, `${article}\n${navigation(groups, path)}`);
}

/**
 * @param {Group[]} groups
 * @param {string} path of the page that shows it
 */
function navigation(groups, path) {
  /** @type {(target: string, title: string) => string} */
  const link = (target, title) => `<a href="${rootOf(path)}${target}"${target === path ? ' aria-current="page"' : ""}>${title}</a>`;
  const lists = groups.map(
    ({ name, documents }) =>
      `<p>${name}</p><ul>${documents.map(({ title, file }) => `<li>${link(pathOf(file), title)}</li>`).join("")}</ul>`,
  );
  return `<nav aria-label="Manual">${link("manual/", "Manual")}${lists.join("")}</nav>`;
}

/**
 * A line for each section of a page: its address, the page's title, its heading and its text, separated by tabs.
 *
 * @param {string} path
 * @param {string} markdown
 */
function searchable(path, markdown) {
  const all = sectionsOf(htmlOf(markdown.replace(ANSWERS, ""), "./"));
  // The rest of the manual's first page only repeats the titles of the others.
  const sections = path === "manual/" ? all.slice(0, 1) : all;
  return sections.map(({ depth, id, heading, body }) =>
    [depth === 1 ? path : `${path}#${id}`, sections[0].heading, heading, textOf(body)].join("\t"),
  );
}
