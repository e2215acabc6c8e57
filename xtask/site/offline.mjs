// What lets the site work offline and be installed: the service worker with its list of files, the pages that it needs, and the
// manifests. It is written last, because it lists all other files.
import { webcrypto } from "node:crypto";
import { appendFileSync, copyFileSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { gzipSync } from "node:zlib";
import { isFileOfViews } from "../../www/element/views.js";
import { hashOf, SHELL, sealOf, spareOf } from "../../www/service-worker/hash.js";
import { bundle } from "../esbuild.mjs";
import { digestOfFiles } from "../version.mjs";
import { DESCRIPTION, read, rootOf, write } from "./html.mjs";
import { startPage } from "./places.mjs";
import { LANGUAGES, render } from "./template.mjs";
/** @import { Language, Site } from "./template.mjs" */

// For `hashOf`: Node.js 18 lacks this global.
Object(globalThis).crypto ??= webcrypto;

const ICONS = [192, 512].map((size) => ({ src: `site/icon-${size}.png`, sizes: `${size}x${size}`, type: "image/png" }));
/** They are for others, such as host pages, say which version the server has, or are spares. */
const NEVER =
  /^(raft-playground(\.html|-kit\.zip)|404\.html|version\.txt|host\.js|service-worker\.js|npm\/|\.)|\bshell-\d\.txt$|\/openings\//;
/** In a language's folder. A chapter's text only repeats its lessons. */
const WHOLE = /^(site\/|(glossary|paxos)\/$|(learn|recap|paper)\/.*text\.html$)/;
const BASE = /^(offline\/|manifest\.json|site\/(shell-\d\.html|(text|figure)\.css|\w+\.js))$/;
/** In the top folder. */
const SHARED_BASE = ["raft-playground.js", "header.js", "header.css", "site/fonts/fonts.css"];
/** The manual comes without its pictures. */
const SHARED_WHOLE = /^(write\/frame\.html|site\/(fonts|pictures)\/.*|manual\/(.*\/)?)$/;
/** It is larger than all the rest, so it is stored only for those who use it. */
const PYTHON = /\bpython\b/;
/** In the folder of the version. After a reload, the part `sessions` opens the run again. */
const PROGRAM = /\/(playground\.(js|css)|panels\.css|playground-tools\.css|playground-sessions\.\w+\.wasm)$/;

/**
 * @param {string} dist
 * @param {Site & { version: string }} site
 */
export async function addOffline(dist, site) {
  const places = ["", ...(read("www/site/routes.txt").match(/^\S+\/(?= )/gm) ?? [])];
  for (const { src } of ICONS) copyFileSync(join("www", src), join(dist, src));
  for (const language of LANGUAGES) addPages(dist, site, language, places);

  const files = readdirSync(dist, { recursive: true, encoding: "utf8" }).map((file) => file.replaceAll(sep, "/"));
  const kept = files.filter((file) => !NEVER.test(file) && statSync(join(dist, file)).isFile()).sort();
  for (const file of kept) {
    const seal = await sealOf(file, readFileSync(join(dist, file)), site.version);
    if (seal) appendFileSync(join(dist, file), seal);
    if (SHELL.test(file)) copyFileSync(join(dist, file), join(dist, spareOf(file)));
  }
  const contents = new Map(kept.map((file) => [file.replace(/(?<=^|\/)index\.html$/, ""), readFileSync(join(dist, file))]));
  const code = await bundle("service-worker/main.js", { options: { format: "iife" } });
  const listing = await listingOf(contents, site.version, places, code);
  write(join(dist, "service-worker.js"), `const LISTING=${JSON.stringify(listing)};${code}`);
}

/**
 * @param {Map<string, Buffer>} contents the files of the site, by their paths
 * @param {string} version
 * @param {string[]} places the paths of the English pages with a playground
 * @param {string} code of the worker
 * @returns {Promise<import("../../www/service-worker/types.js").Listing>}
 */
export async function listingOf(contents, version, places, code) {
  const paths = [...contents.keys()];
  const copies = LANGUAGES.map((language) => {
    const { folder, tag } = language;
    const own = (/** @type {RegExp} */ pattern) =>
      paths.filter((path) => path.startsWith(folder) && pattern.test(path.slice(folder.length)));
    const base = [...SHARED_BASE, ...own(BASE)];
    const program = paths.filter((path) => path.startsWith(version) && isFor(tag, path) && !PYTHON.test(path));
    const whole = [...new Set([...base, ...paths.filter((path) => SHARED_WHOLE.test(path)), ...program, ...own(WHOLE)])];
    const bytes = whole.map((path) => contents.get(path) ?? Buffer.alloc(0));
    const sum = (/** @type {Buffer[]} */ all) => all.reduce((sum, { length }) => sum + length, 0);
    return {
      places: places.map((path) => folder + path),
      base,
      whole,
      size: sum(bytes),
      download: sum(bytes.map((file) => gzipSync(file))),
    };
  });
  const hashes = [...contents].map(async ([path, bytes]) => [path, await hashOf(path, bytes, version)]);
  return {
    version,
    build: digestOfFiles([code, ...contents.values()]).slice(0, 8),
    hashes: Object.fromEntries(await Promise.all(hashes)),
    program: paths.filter((path) => path.startsWith(version) && (PROGRAM.test(path) || isFileOfViews(path))),
    languages: Object.fromEntries(LANGUAGES.map(({ folder }, index) => [folder, copies[index]])),
  };
}

/**
 * Whether a learner with this language may need a file of the version's folder.
 *
 * @param {string} tag
 * @param {string} path
 */
function isFor(tag, path) {
  const language = path.match(/[-.]([a-z]{2}-[A-Z]\w+)(\/|\.txt$)/)?.[1] ?? (/\/write\/.*\.js$/.test(path) ? "en" : tag);
  return language === tag && !/\/(grading\.js|past-lessons\.txt)$/.test(path);
}

/**
 * @param {string} dist
 * @param {Site} site
 * @param {Language} language
 * @param {string[]} places
 */
function addPages(dist, site, language, places) {
  const [top, start] = [join(dist, language.folder), startPage(language, "")];
  const page = { path: "offline/", language, isTranslated: true, description: start.description };
  write(join(top, "offline/index.html"), render(site, page, read("www/site/offline.html")));
  for (const depth of new Set(places.map((path) => path.split("/").length - 1))) {
    write(join(top, `site/shell-${depth}.html`), render(site, { ...start, root: rootOf("/".repeat(depth)), isShell: true }));
  }
  const up = language.folder && "../";
  const manifest = {
    name: "Raft Playground",
    short_name: "Raft",
    description: language.translationOf(DESCRIPTION) ?? DESCRIPTION,
    lang: language.tag,
    start_url: "./",
    scope: up || "./",
    display: "standalone",
    background_color: "#f6f4ef",
    theme_color: "#f6f4ef",
    icons: ICONS.flatMap((icon) => ["any", "maskable"].map((purpose) => ({ ...icon, src: up + icon.src, purpose }))),
  };
  write(join(top, "manifest.json"), JSON.stringify(manifest));
}
