// Creates a SCORM 1.2 package for learning platforms such as Moodle and Canvas, with all lessons or the chosen ones.
//
//     node xtask/scorm.mjs DIRECTORY FILE [LESSON…]
//
// Reads the single-file version in DIRECTORY and writes the zip archive FILE. The platform opens `scorm.html` with the name
// of a lesson, and that page reports the score and the completion code.
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { deflateRawSync } from "node:zlib";
import { Zip, ZipPassThrough } from "fflate";
import { escaped } from "./site/html.mjs";

/** A file of a zip archive that is compressed by zlib, whose result is 2.5 % smaller than fflate's. It takes one piece. */
class DeflatedFile extends ZipPassThrough {
  compression = 8;
  mtime = new Date(1980, 0, 1, 12);
  /** @type {Uint8Array | undefined} The content, if it was compressed in advance. */
  deflated;

  /**
   * @override
   * @param {Uint8Array} content
   */
  process(content) {
    if (this.deflated) return this.ondata(null, new Uint8Array(this.deflated), true);
    // The memory level sets the size of a block, and which size is best depends on the file.
    const [smallest] = [6, 7, 8].map((memLevel) => deflateRawSync(content, { level: 9, memLevel })).sort((a, b) => a.length - b.length);
    this.ondata(null, new Uint8Array(smallest), true);
  }
}

const repository = join(dirname(fileURLToPath(import.meta.url)), "..");
const PAGE = "raft-playground.html";

/**
 * The contents of the package's files, by their names.
 *
 * @param {string} dist the folder of the built page
 * @param {string[]} lessons their names, in order; without any, the package has all lessons
 */
export function files(dist, lessons = []) {
  return {
    "imsmanifest.xml": Buffer.from(manifest(lessons.length ? lessons.map(lessonItem) : topics().map(topicItem))),
    "scorm.html": readFileSync(join(repository, "www/homework/scorm.html")),
    [PAGE]: readFileSync(join(dist, PAGE)),
  };
}

/** The topics with the names of their lessons, from the table that tests/app/reference.rs generates and keeps up to date. */
function topics() {
  const docs = readFileSync(join(repository, "docs/embedding.md"), "utf8");
  const table = docs.match(/<!-- scenarios:.*<!-- \/scenarios -->/s);
  if (!table) throw new Error("docs/embedding.md has no table of scenarios, which xtask/scorm.mjs looks for.");
  const rows = [...table[0].matchAll(/^\| (.+) \| `(.+)` \|$/gm)];
  return rows.map(([, title, names]) => ({ title, lessons: names.split("`, `") }));
}

/** @param {string} name a lesson */
function titleOf(name) {
  const title = readFileSync(join(repository, "scenarios", `${name}.raft`), "utf8").match(/^title +(.*)/m);
  if (!title) throw new Error(`scenarios/${name}.raft has no title.`);
  return title[1];
}

/** @param {string} name */
const lessonItem = (name) =>
  `<item identifier="${name}" identifierref="page" parameters="?scenario=${name}"><title>${escaped(titleOf(name))}</title></item>`;

/** @type {(topic: { title: string, lessons: string[] }, index: number) => string} */
const topicItem = ({ title, lessons }, index) =>
  `<item identifier="topic-${index + 1}"><title>${escaped(title)}</title>\n${lessons.map(lessonItem).join("\n")}\n</item>`;

/** @param {string[]} items the table of contents, in XML */
function manifest(items) {
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="raft-playground" version="1.2" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
<metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
<organizations default="lessons">
<organization identifier="lessons"><title>Raft Playground</title>
${items.join("\n")}
</organization>
</organizations>
<resources>
<resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="scorm.html">
<file href="scorm.html"/><file href="${PAGE}"/>
</resource>
</resources>
</manifest>
`;
}

/**
 * A zip archive. All entries have the same date, so that the same files always give the same archive.
 *
 * @param {Record<string, Uint8Array>} files
 * @param {Record<string, Uint8Array>} [deflated] some of those files, compressed in advance
 */
export function zip(files, deflated = {}) {
  /** @type {Uint8Array[]} */
  const pieces = [];
  const archive = new Zip((error, piece) => {
    if (error) throw error;
    pieces.push(piece);
  });
  for (const [path, content] of Object.entries(files)) {
    const file = new DeflatedFile(path);
    file.deflated = deflated[path];
    archive.add(file);
    file.push(content, true);
  }
  archive.end();
  return Buffer.concat(pieces);
}

const [, script, dist, archive, ...lessons] = process.argv;
// Tests import this file, too.
if (script === fileURLToPath(import.meta.url)) {
  try {
    const bytes = zip(files(dist, lessons));
    writeFileSync(archive, bytes);
    console.log(`${archive} is a SCORM 1.2 package: ${bytes.length.toLocaleString("en")} bytes`);
  } catch (error) {
    console.error(`Can't create the SCORM package from ${dist}/: ${/** @type {Error} */ (error).message}`);
    process.exit(1);
  }
}
