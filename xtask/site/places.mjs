// Fills the page of each lesson and list (xtask/src/pages.rs) with its first picture and its text (src/prerender.rs).
import { join } from "node:path";
import { minifyStyle } from "../esbuild.mjs";
import { DESCRIPTION, escaped, PICTURE, part, read, replace, rootOf, write } from "./html.mjs";

/**
 * @typedef {object} Place
 * @property {string} path
 * @property {string} description
 * @property {string} picture
 * @property {{ width: number, height: number, html: string }[]} shapes
 * @property {string} text
 */

/** @param {string} name */
const style = (name) => minifyStyle(read(`www/${name}.css`));

/**
 * @param {string} dist the top folder in their language
 * @param {Place[]} places
 */
export function fillPlaces(dist, places) {
  // www/site/texts.js asks for it, also where nothing is prerendered.
  for (const path of read("www/routes.txt").match(/^(learn|chapter)\/[\w-]+\//gm) ?? []) {
    write(join(dist, path, "text.html"), places.find((place) => place.path === path)?.text ?? "");
  }
  const [panels, tools] = ["panels", "tools"].map(style);
  const template = part(read(join(dist, "index.html")), /<template id="poster">[^]*?(?=<\/template>)/);
  for (const { path, description, picture, shapes, text } of places) {
    const poster = [
      replace(template, PICTURE, picture),
      `<style>${panels}${shapes.length ? rulesFor(picture) : tools}</style>`,
      ...shapes.map(({ width, height, html }) => `<template data-size="${width} ${height}">${html}</template>`),
    ];
    const file = join(dist, path, "index.html");
    let page = replace(read(file), DESCRIPTION, escaped(description));
    page = replace(page, /(?<=<noscript>\s*<p>)[^<]*/, "Without JavaScript you can read the lessons, but not run their clusters.");
    page = replace(page, /(?= data-for="learn )/, ' aria-current="true"');
    page = replace(page, /(?=<\/head>)/, `${poster.join("")}</template>\n`);
    // In the body, so that the first picture doesn't wait for it.
    write(file, replace(page, /(?=<\/main>)/, `<link rel="stylesheet" href="${rootOf(path)}site/text.css">${text}\n`));
  }
  const figures = rulesFor(places.map(({ text }) => text).join(""));
  write(join(dist, "site/figure.css"), style("playground") + panels + style("site/figure") + figures);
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
