// Writes the pages of the site into a built page, in every language: one for each place, the manual, and the 404 page. A
// packed page also gets its service worker.
//
//     node xtask/site.mjs DIRECTORY [--prerendered FILE] [--url URL] [--from trunk|xtask]
//
// FILE has the output of src/bin/prerender.rs. Without it, as in `cargo xtask serve`, lessons have no text. If one of the two
// serves the pages, they have its script that reloads them, and no policy, which would block that.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { bundle } from "./esbuild.mjs";
import { addFonts } from "./site/fonts.mjs";
import { read, write } from "./site/html.mjs";
import { addManual, addTranslatedPages } from "./site/manual.mjs";
import { addNotFound } from "./site/not_found.mjs";
import { addOffline } from "./site/offline.mjs";
import { addPlaces, addTeachersPages } from "./site/places.mjs";
import { LANGUAGES, styleOf } from "./site/template.mjs";
import { versionOf } from "./version.mjs";

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { prerendered: { type: "string" }, url: { type: "string" }, from: { type: "string" } },
});
const [dist] = positionals;
/** @type {Record<string, import("./site/places.mjs").Drawn | undefined>} */
const drawn = values.prerendered ? JSON.parse(read(values.prerendered)) : {};
const version = versionOf(dist).replace(".", "");
/** @type {import("./site/template.mjs").Site} */
const site = { version, url: values.url, hasFonts: true };
const tail = reloadScript();
if (tail) Object.assign(site, { policy: "", tail });

function reloadScript() {
  if (values.from === "xtask") return '<script type="module" src="/.serve/reload.js"></script>';
  const built = values.from === "trunk" ? read(join(dist, "index.html")) : "";
  return built.includes(".well-known/trunk") ? built.slice(built.lastIndexOf("<script"), built.lastIndexOf("</body>")) : "";
}

await addFonts(dist);
cpSync("www/site/pictures", join(dist, "site/pictures"), { recursive: true });
addTeachersPages(dist, site);
addManual(dist, site);
await addNotFound(dist, site);
for (const language of LANGUAGES) {
  const { tag, folder } = language;
  const scripts = join(dist, folder, "site");
  write(join(scripts, "text.css"), styleOf("text"));
  for (const name of ["texts.js", "keep.js", "offline.js"]) write(join(scripts, name), await bundle(`site/${name}`, { language: tag }));
  addPlaces(dist, site, language, drawn[tag]);
  if (folder) addTranslatedPages(dist, site, language, drawn[tag]?.glossary ?? read("docs/glossary.md"));
}
if (version) await addOffline(dist, { ...site, version });
