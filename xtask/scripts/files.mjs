// The files that every built page has besides the program, its pages and the scripts that contain addresses.
import { bundleStyle } from "../esbuild.mjs";
import { catalogOf, ofProgram } from "../language/catalog.mjs";
import { entriesOf, TRANSLATED } from "../language/po.mjs";
import { pyodideFiles } from "../python.mjs";
import { read } from "../site/html.mjs";
import { FRAME, judges } from "./bundles.mjs";

/** The files whose addresses never change, by their paths in the site. */
export const publicFiles = () => ({
  "header.css": bundleStyle("styles/header"),
  "homework.css": bundleStyle("homework/homework"),
  // Authors copy the example courses, so these stay readable.
  "course.css": read("www/course/overview.css"),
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
