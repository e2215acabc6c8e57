// Writes the site's fonts: subsets of Inter and Charis SIL, their licenses, and the style sheet for pages without a playground.
// Neither license declares a Reserved Font Name, so a subset may keep the name in its file. Check that when you change a package.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import subsetFont from "subset-font";
import { FACES } from "../../www/site/font-faces.js";
import { read, write } from "./html.mjs";

/** @type {Record<string, string>} In node_modules. The Inter of @fontsource lacks the arrows and the marks. */
const SOURCES = {
  "sans-400.woff2": "inter-ui/web/Inter-Regular.woff2",
  "sans-600.woff2": "inter-ui/web/Inter-SemiBold.woff2",
  "serif-700.woff2": "@fontsource/charis-sil/files/charis-sil-latin-700-normal.woff2",
};
const LICENSES = {
  "sans-*.woff2: a subset of Inter": "inter-ui/LICENSE.txt",
  "serif-*.woff2: a subset of Charis SIL": "@fontsource/charis-sil/LICENSE",
};
const ASCII = String.fromCharCode(...Array.from({ length: 95 }, (_, index) => 32 + index));
/** Other characters, and those that a source lacks, come from the system's fonts. */
const CHARACTERS = `${ASCII}\u00a0‘’“”‹›«»…–—·•§µ±−×≤≥←→↑↓★✓✕äéöü`;
/** Without `calt` and `liga`, `->` stays two characters. */
const FEATURES = ["kern", "tnum"];
/** The entries of a font's table of names that state its license. */
const LICENSE_NAMES = [13, 14];

/** @param {string} dist */
export async function addFonts(dist) {
  const folder = join(dist, "site/fonts");
  const options = { targetFormat: /** @type {const} */ ("woff2"), keepFeatures: FEATURES, preserveNameIds: LICENSE_NAMES };
  for (const { file } of FACES) {
    write(join(folder, file), await subsetFont(readFileSync(join("node_modules", SOURCES[file])), CHARACTERS, options));
  }
  const rules = FACES.map(
    ({ family, weight, file }) => `@font-face{font-family:"${family}";font-weight:${weight};font-display:swap;src:url(${file})}`,
  );
  write(join(folder, "fonts.css"), rules.join("\n"));
  const licenses = Object.entries(LICENSES).map(([title, path]) => `${title}\n\n${read(join("node_modules", path))}`);
  write(join(folder, "licenses.txt"), licenses.join("\n\n"));
}
