// The pages with a playground: the start page, and one for each place of the site, so that its address works on any static host.
import { join } from "node:path";
import { DESCRIPTION, read, write } from "./html.mjs";
import { LANGUAGES, render, styleOf } from "./template.mjs";
/** @import { Language, Page, Site } from "./template.mjs" */

/**
 * What src/prerender.rs has drawn in a language.
 *
 * @typedef {object} Drawn
 * @property {string} start the prerendered picture of the start page
 * @property {string} glossary
 * @property {{ path: string, title: string, description: string, picture: string, shapes: Shape[], text: string }[]} places
 */
/** @typedef {{ width: number, height: number, rows: boolean, html: string }} Shape the cluster of a picture, for a stage of this size */

/** Nothing is announced until the program has replaced the prerendered picture, so the picture needs none of these attributes and words. */
const FOR_ANNOUNCER = / data-(say|again|news|usual)="[^"]*"|(?<= data-spoken=")[^"]+/g;
/** The picture is only there for the moments until the program runs, so it needs no tooltips. */
const TOOLTIPS = / (title|aria-description)="[^"]*"/g;

/** The pages of www/ that fill the template's blocks, by their addresses. */
export const FOR_TEACHERS = {
  "homework.html": "homework/homework.html",
  "check.html": "homework/check.html",
  "course.html": "course/overview.html",
  "course/index.html": "course/overview.html",
  "course/elections.html": "course/elections.html",
  "course/replication.html": "course/replication.html",
  "course/worksheet.html": "course/worksheet.html",
  "course/recipes.html": "course/recipes.html",
};

/**
 * The start page.
 *
 * @param {Language} [language]
 * @param {string} [picture]
 * @returns {Page}
 */
export const startPage = (language = LANGUAGES[0], picture = read("www/site/first-picture.html")) => ({
  path: "",
  language,
  isTranslated: true,
  playground: true,
  title: "Raft Playground",
  description: language.translationOf(DESCRIPTION) ?? DESCRIPTION,
  picture,
});

/**
 * Writes the page of each place in a language. Without `drawn`, lessons have no picture and no text.
 *
 * @param {string} dist
 * @param {Site} site
 * @param {Language} language
 * @param {Drawn} [drawn]
 */
export function addPlaces(dist, site, language, drawn) {
  const [top, panels, tools] = [join(dist, language.folder), styleOf("panels"), styleOf("tools")];
  /** @param {Drawn["places"][number]} place */
  const pictureOf = ({ picture, shapes }) =>
    `${picture.replace(FOR_ANNOUNCER, "").replace(TOOLTIPS, "")}<style>${shapes.length ? rulesFor(picture) : tools}</style>` +
    shapes
      .map(({ width, height, rows, html }) => `<template data-size="${width} ${height}${rows ? " 1" : ""}">${html}</template>`)
      .join("");
  const start = language.folder ? startPage(language, drawn?.start ?? "<div></div>") : startPage();
  write(join(top, "index.html"), render(site, start));
  for (const [, path, name] of read("www/site/routes.txt").matchAll(/^(\S+) (.*) · Raft Playground$/gm)) {
    const place = drawn?.places.find((place) => place.path === path);
    const title = `${(path.startsWith("learn/") && language.translationOf(name, "lesson")) || language.translationOf(name) || name} · Raft Playground`;
    const picture = place ? pictureOf(place) : "";
    /** @type {Partial<Page> | undefined} */
    const more = place && { ...place, section: "learn", content: place.text };
    write(
      join(top, path, "index.html"),
      render(site, { ...start, path, title, ...more, picture: picture && `<style>${panels}</style>${picture}` }),
    );
    // www/site/poster.js covers the start page with it.
    if (path.startsWith("learn/") && picture) write(join(top, path, "picture.html"), picture);
    // www/site/texts.js asks for it, also where nothing is prerendered.
    if (/^((learn|chapter)\/.|recap\/|paper\/)/.test(path)) write(join(top, path, "text.html"), place?.text ?? "");
  }
  const writeRaft = `${language.translationOf("Write Raft") ?? "Write Raft"} · Raft Playground`;
  write(join(top, "write/index.html"), render(site, { ...start, path: "write/", title: writeRaft, picture: "", isWriteRaft: true }));
  const figures = rulesFor(drawn?.places.map(({ text }) => text).join("") ?? "");
  write(join(top, "site/figure.css"), styleOf("playground") + panels + styleOf("text-figure") + figures);
}

/**
 * Writes the pages for homework, and the example courses. They have their own policies, and embed playgrounds as any host page does, without fonts.
 *
 * @param {string} dist
 * @param {Site} site
 */
export function addTeachersPages(dist, site) {
  for (const [path, source] of Object.entries(FOR_TEACHERS)) {
    const own = { ...site, policy: "", tail: "", hasFonts: site.hasFonts && source.startsWith("course/") };
    const isTranslated = path === "course/worksheet.html";
    for (const language of isTranslated ? LANGUAGES : [LANGUAGES[0]]) {
      write(join(dist, language.folder, path), render(own, { path, language, isTranslated, section: "teach" }, read(`www/${source}`)));
    }
  }
}

/**
 * The security policy forbids style attributes, so each `data-style` gets a rule.
 *
 * @param {string} html
 */
function rulesFor(html) {
  const all = new Set(html.match(/(?<=data-style=")[^"]*/g));
  return [...all].map((declarations) => `[data-style="${declarations}"]{${declarations}}`).join("");
}
