// Gives each place of the site a twin in the folder of another language, such as zh/learn/. What has no twin stays English.
import { join } from "node:path";
import { IN_HTML } from "../language/extract.mjs";
import { translatorFor } from "../language/po.mjs";
import { DESCRIPTION, escaped, PICTURE, part, read, replace, rootOf, TITLE, write } from "./html.mjs";

/**
 * @typedef {object} Language
 * @property {string} tag
 * @property {string} folder from the top folder; empty for English
 * @property {(text: string, context?: string) => string | undefined} translationOf
 */

/** @type {Language} */
export const ENGLISH = { tag: "en", folder: "", translationOf: () => undefined };

/**
 * @param {string} tag
 * @returns {Language}
 */
export const languageOf = (tag) => ({ tag, folder: `${tag.split("-")[0]}/`, translationOf: translatorFor(tag) });

/** The start page and the other places. */
export const placesOfSite = () => ["", ...(read("www/routes.txt").match(/^\S+/gm) ?? [])];

/**
 * An English page with its frame in another language, for that language's folder.
 *
 * @param {string} page
 * @param {string} path
 * @param {Language} language
 */
export function twinOf(page, path, { tag, translationOf }) {
  /** @param {string} text */
  const translated = (text) =>
    escaped(translationOf(text.replaceAll("&amp;", "&"), path.startsWith("learn/") ? "lesson" : "") ?? translationOf(text) ?? text);
  const header = part(page, /<header id="site">[^]*?<\/header>/);
  const english = `<a data-control="language" href="../${rootOf(path)}" hreflang="en" lang="en">English</a>`;
  const ours = replace(
    header.replace(IN_HTML, (text) => translationOf(text) ?? text),
    /<a data-control="language".*?<\/a>/,
    english,
  );
  return page
    .replace(header, () => ours)
    .replace(/(?<=<(link|script)\b[^>]* (href|src)=")(?!data:)(\.\/)?/g, "../")
    .replace(/(?<=rel="modulepreload" href="[^"]*\bplayground\.js)(?<!raft-playground\.js)/, `?lang=${tag}`)
    .replace('<html lang="en"', `<html lang="${tag}"`)
    .replace("<raft-playground address", `$& lang="${tag}" data-top="../"`)
    .replace(TITLE, translated)
    .replace(DESCRIPTION, translated);
}

/**
 * Links a page and its twin with each other: for search engines, and in the header (www/languages.js).
 *
 * @param {string} dist
 * @param {string} path
 * @param {Language} language
 */
export function linkTwins(dist, path, language) {
  const both = [ENGLISH, language];
  for (const [own, other] of [both, [language, ENGLISH]]) {
    const [file, top] = [join(dist, own.folder, path, "index.html"), rootOf(own.folder + path)];
    const links = both.map(({ tag, folder }) => `<link rel="alternate" hreflang="${tag}" href="${top}${folder}${path}">\n`);
    const page = replace(read(file), /(?=<\/head>)/, links.join(""));
    const link = `href="${top}${other.folder}${path}" data-folder="${other.folder || "../"}"`;
    write(file, replace(page, /(?<=data-control="language" )href="[^"]*"/, link));
  }
}

/**
 * Copies the page of each place, before it gets its picture and its text.
 *
 * @param {string} dist
 * @param {Language} language
 * @param {string} picture the first one of the start page, if it was drawn
 */
export function addTwins(dist, language, picture) {
  for (const path of placesOfSite()) {
    const page = twinOf(read(join(dist, path, "index.html")), path, language);
    write(join(dist, language.folder, path, "index.html"), path ? page : replace(page, PICTURE, picture || "<div></div>"));
  }
}
