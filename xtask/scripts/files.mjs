// The files that every built page has besides the program, its pages and the scripts that contain addresses.
import { asScript, bundle, bundleStyle } from "../esbuild.mjs";
import { catalogOf, ofProgram } from "../language/catalog.mjs";
import { entriesOf, LANGUAGE_TAGS, TRANSLATED } from "../language/po.mjs";
import { pyodideFiles, SOURCES } from "../python.mjs";
import { read } from "../site/html.mjs";
import { FRAME, writeFolderOf } from "./bundles.mjs";
import { moduleOf } from "./generated.mjs";

/** The judges of Write Raft, by their files. The sandbox runs each as a classic script. */
const JUDGES = {
  "judge.js": "write/judge/judge-worker.js",
  "judge-beyond.js": "write/judge/beyond/topic-worker.js",
  "judge-python.js": "write/python/runtime/python-worker.js",
};

/** The judges of all languages, by their paths in the folder of the version. */
async function judges() {
  const modules = { "write/python/runtime/sources.js": moduleOf({ SOURCES: JSON.stringify(SOURCES) }) };
  const all = LANGUAGE_TAGS.flatMap((language) =>
    Object.entries(JUDGES).map(async ([name, module]) => {
      const code = await bundle(module, { language, modules, options: asScript("judge") });
      return /** @type {const} */ ([`${writeFolderOf(language)}/${name}`, code]);
    }),
  );
  return Object.fromEntries(await Promise.all(all));
}

/** The files whose addresses never change, by their paths in the site. */
export const publicFiles = () => ({
  "header.css": bundleStyle("styles/header"),
  "homework.css": bundleStyle("homework/homework"),
  // Authors copy the example courses, so these stay readable.
  "course.css": read("www/course/course.css"),
  "course/course.css": read("www/course/course.css"),
  [FRAME]: read("www/write/sandbox/frame.html"),
});

/** The files for homework and Write Raft, by their paths in the folder of the version. @returns {Promise<Record<string, string>>} */
export const toolFiles = async () => ({
  "past-lessons.txt": read("crates/homework/past-lessons.txt"),
  "write/write.css": bundleStyle("write/view/write"),
  ...(await judges()),
  ...(await pyodideFiles()),
});

/** The style sheets of the program. */
export const programStyles = () =>
  Object.fromEntries(["playground", "panels", "tools"].map((name) => [`${name}.css`, bundleStyle(`styles/${name}`)]));

/** All translations of the program, in one file for each language. */
export const catalogs = () => Object.fromEntries(TRANSLATED.map((tag) => [`${tag}.txt`, catalogOf(tag, ofProgram(entriesOf(tag)))]));
