// Adds to a built page what can be read without the program: the text of each lesson, the manual, and the 404 page. Adds the
// folder of each other language, too.
//
//     node xtask/site.mjs DIRECTORY [PRERENDERED]
//
// PRERENDERED has the output of src/bin/prerender.rs. Without it, as in `cargo xtask serve`, lessons have no text.
import { join } from "node:path";
import { bundle, minifyStyle } from "./esbuild.mjs";
import { TRANSLATED } from "./language/po.mjs";
import { translatedModules } from "./language/scripts.mjs";
import { read, write } from "./site/html.mjs";
import { addTwins, ENGLISH, languageOf, linkTwins, placesOfSite } from "./site/languages.mjs";
import { addGlossary, addManual } from "./site/manual.mjs";
import { addNotFound } from "./site/not_found.mjs";
import { fillPlaces } from "./site/places.mjs";

const [dist, prerendered] = process.argv.slice(2);
/** @type {Record<string, { start: string, glossary: string, places: import("./site/places.mjs").Place[] } | undefined>} */
const drawn = prerendered ? JSON.parse(read(prerendered)) : {};
const others = TRANSLATED.map(languageOf);

for (const language of others) addTwins(dist, language, drawn[language.tag]?.start ?? "");
for (const { tag, folder, translationOf } of [ENGLISH, ...others]) {
  const [site, modules] = [join(dist, folder, "site"), translatedModules("www/site", translationOf)];
  write(join(site, "text.css"), minifyStyle(read("www/site/text.css")));
  for (const name of ["texts.js", "search.js"]) write(join(site, name), (await bundle("www/site", name, { modules })).code);
  fillPlaces(join(dist, folder), drawn[tag]?.places ?? []);
}
addManual(dist);
await addNotFound(dist);
for (const language of others) {
  addGlossary(dist, language, drawn[language.tag]?.glossary ?? read("docs/glossary.md"));
  for (const path of [...placesOfSite(), "glossary/"]) linkTwins(dist, path, language);
}
