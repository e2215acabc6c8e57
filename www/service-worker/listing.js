// Which files of the site the service worker stores, and under which addresses. A *path* is an address from the top folder,
// without a query or `index.html`.
import { HTML, hashOf } from "./hash.js";

export const { version: VERSION, build: BUILD, hashes: HASHES, languages: LANGUAGES, program: PROGRAM } = LISTING;
export const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
export const TOP = worker.registration.scope;

export const FIRST_FILE = `${VERSION}/playground_bg.wasm`;

const KNOWN = new Set([...Object.keys(HASHES), ...Object.values(LANGUAGES).flatMap(({ places }) => places)]);

/** Some hosts answer `course` and `course/` with `course.html`, also if there is such a folder. @param {string} path */
export const withHtml = (path) => path.replace(/\/?$/, ".html");

/** Whether this is the file that the build has made. @param {string} path @param {Blob} body */
export const isOurs = async (path, body) =>
  [HASHES[path], HASHES[withHtml(path)]].includes(await hashOf(path, new Uint8Array(await body.arrayBuffer()), VERSION));

/** The version that an address, a page or a script names. @param {string} text */
export const versionIn = (text) => text.match(/\bapp-[0-9a-f]{12}\b/)?.[0];

/** Undefined outside the site. @param {string} address */
export const pathOf = (address) =>
  address.startsWith(TOP)
    ? address
        .slice(TOP.length)
        .replace(/[?#].*/, "")
        .replace(/(?<=^|\/)index\.html$/, "")
    : undefined;

/** Other files in the site's folder are the host's, or another project's. @param {string | undefined} path */
export const isKnown = (path) => path !== undefined && KNOWN.has(path);

/** The folder of the language that a path is in. @param {string} path */
export const languageOf = (path) => Object.keys(LANGUAGES).findLast((folder) => path.startsWith(folder)) ?? "";

/**
 * The page without a picture that works in the place of this one. Its links are relative, so there is one for each depth.
 *
 * @param {string} path
 */
export function shellFor(path) {
  const folder = languageOf(path);
  return LANGUAGES[folder].places.includes(path)
    ? `${folder}site/shell-${path.slice(folder.length).split("/").length - 1}.html`
    : undefined;
}

/**
 * These files, and those without which they are of no use.
 *
 * @param {string[]} paths
 */
export function withNeeds(paths) {
  const pages = paths.filter((path) => !versionIn(path) && HTML.test(path));
  // A shell stands in for a place, and fetches its text.
  const files = paths.map((path) => (shellFor(path) ? `${path}text.html` : path)).filter(isKnown);
  return [
    ...new Set([...pages.flatMap((page) => LANGUAGES[languageOf(page)].base), ...(paths.includes(FIRST_FILE) ? PROGRAM : []), ...files]),
  ];
}

/**
 * The files of this version that do the job of these of an earlier one. The chunks that parts share change their names, so one
 * stands for all.
 *
 * @param {string[]} earlier
 */
export function successorsOf(earlier) {
  const jobOf = (/** @type {string} */ path) => path.replace(/^app-\w+\//, "").replace(/(-\d+)?\.\w+\.wasm\b/, "");
  const jobs = new Set(earlier.map(jobOf));
  return [...KNOWN].filter((path) => jobs.has(jobOf(path)));
}
