// The kit: what an author copies to their own site, as a zip archive. It is the program without the site's pages and Write Raft.
import { deflateAsync } from "@gfx/zopfli";
import { zip } from "./scorm.mjs";
import { scripts } from "./scripts/bundles.mjs";
import { read, rootOf } from "./site/html.mjs";
import { FOR_TEACHERS, startPage } from "./site/places.mjs";
import { render } from "./site/template.mjs";
import { digestOfFiles } from "./version.mjs";

/** In the top folder of the site. */
export const KIT = "raft-playground-kit.zip";

/** The parts of the program that only Write Raft and the homework pages load. */
const UNUSED_PARTS = /sandbox|homework/;

/** Zopfli makes a file 5 % smaller than zlib does, but takes two seconds for each megabyte. So only the largest files get it. */
const MIN_ZOPFLI_BYTES = 300_000;

/** The pages of the site that the program links to. */
const MISSING = [...Object.keys(FOR_TEACHERS), "manual/translating/index.html"];

/**
 * @param {string} siteVersion
 * @param {Record<string, string | Buffer>} program its files, by the names that the scripts know
 * @param {Record<string, string>} openings the titles and first steps of the lessons, by their paths in the folder of the version
 */
export async function kit(siteVersion, program, openings) {
  // A version of its own, so that cached scripts notice when the kit replaces a copy of dist/, or the other way round.
  const version = `app-${digestOfFiles([siteVersion, KIT]).slice(0, 12)}`;
  const names = Object.keys(program).filter((name) => !UNUSED_PARTS.test(name));
  const layout = { version, program: Object.fromEntries(names.map((name) => [name, name])), sandbox: [], isKit: true };
  // Site generators would turn a file in Markdown into a page.
  const files = {
    ...Object.fromEntries(names.map((name) => [`${version}/${name}`, program[name]])),
    ...Object.fromEntries(Object.entries(openings).map(([path, content]) => [`${version}/${path}`, content])),
    ...(await scripts(layout)),
    ...Object.fromEntries(MISSING.map((path) => [path, read("www/kit/missing.html").replaceAll('href="./', `href="${rootOf(path)}`)])),
    "index.html": render({ hasFolders: false, program: `${version}/` }, startPage()),
    "example.html": read("www/kit/example.html"),
    "README.txt": read("www/kit/README.txt"),
    "LICENSE.txt": ["LICENSE-MIT", "LICENSE-APACHE"].map(read).join("\n"),
    "version.txt": `${version}\n`,
  };
  const contents = Object.fromEntries(Object.entries(files).map(([path, content]) => [`raft-playground/${path}`, Buffer.from(content)]));
  const largest = Object.entries(contents).filter(([, content]) => MIN_ZOPFLI_BYTES <= content.length);
  const deflated = await Promise.all(largest.map(async ([path, content]) => [path, await deflateAsync(content, { numiterations: 1 })]));
  return zip(contents, Object.fromEntries(deflated));
}
