// Creates SCORM 1.2 packages for learning platforms such as Moodle and Canvas: one for each learning path, or one with the chosen lessons.
//
//     node xtask/scorm.mjs DIRECTORY [LESSON…]
//
// Reads the single-file version in DIRECTORY, and writes the packages beside it. A package is one learning object that holds a whole
// homework, so that its grade is right with a platform's default settings.
import { createHash } from "node:crypto";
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

/** @param {string} path */
const source = (path) => readFileSync(join(repository, path), "utf8");

/**
 * The packages as zip archives, by their file names.
 *
 * @param {string} dist the folder of the built page
 * @param {string[]} [lessons] their names, in order; without any, there is a package for each learning path
 */
export function packages(dist, lessons = []) {
  const lists = lessons.length
    ? [{ suffix: "", lessons }]
    : paths().map(({ minutes, lessons }) => ({ suffix: `-${minutes}-minutes`, lessons }));
  const deflated = { [PAGE]: deflateRawSync(readFileSync(join(dist, PAGE)), { level: 9 }) };
  return Object.fromEntries(
    lists.map(({ suffix, lessons }) => [`raft-playground-scorm${suffix}.zip`, zip(files(dist, lessons), deflated)]),
  );
}

/**
 * The contents of a package's files, by their names.
 *
 * @param {string} dist the folder of the built page
 * @param {string[]} names those of the lessons, in order
 */
export function files(dist, names) {
  const lessons = names.map(lessonOf);
  const id = createHash("sha256").update(names.join()).digest("hex").slice(0, 8);
  const homework = JSON.stringify({ id, lessons: lessons.map(({ name, points }) => ({ name, points })) });
  const contents = {
    "scorm.html": Buffer.from(source("www/homework/scorm.html").replace('id="homework">', `$&${homework}`)),
    "scorm.js": Buffer.from(source("www/homework/scorm.js")),
    "scorm-record.js": Buffer.from(source("www/homework/scorm-record.js")),
    [PAGE]: readFileSync(join(dist, PAGE)),
  };
  // Moodle keeps the students' records across an update if the identifier stays. That of a single lesson has always been its name.
  const item = lessons.length === 1 ? lessons[0] : { name: `homework-${id}`, title: `Raft in ${lessons.length} lessons` };
  return { "imsmanifest.xml": Buffer.from(manifest(item, Object.keys(contents))), ...contents };
}

/** The learning paths with their lessons in the order of the course, from the table that tests/app/reference.rs keeps up to date. */
export function paths() {
  const table = source("docs/teaching.md").match(/<!-- paths:.*<!-- \/paths -->/s);
  if (!table) throw new Error("docs/teaching.md has no table of paths, which xtask/scorm.mjs looks for.");
  const course = source("www/site/routes.txt").match(/(?<=^learn\/)[\w-]+/gm) ?? [];
  // Each row has only the lessons that its path adds to the shorter ones.
  const rows = [...table[0].matchAll(/^\| (\d+) \|.*/gm)];
  return rows.map(([, minutes], index) => {
    const isOnPath = (/** @type {string} */ name) => rows.slice(0, index + 1).some(([row]) => row.includes(`\`${name}\``));
    return { minutes, lessons: course.filter(isOnPath) };
  });
}

/** A lesson has a point for each question, and one for its task. A test compares that with the program's count. @param {string} name */
export function lessonOf(name) {
  const text = source(`scenarios/${name}.raft`);
  const title = text.match(/^title +(.*)/m);
  if (!title) throw new Error(`scenarios/${name}.raft has no title.`);
  const firstStep = text.match(/^ *(?:say|ask) +(.*)/m)?.[1] ?? "";
  return { name, title: title[1], firstStep, points: (text.match(/^ask /gm) ?? []).length + Number(/^goal /m.test(text)) };
}

/** @param {{ name: string, title: string }} item the package's only learning object @param {string[]} paths those of its files */
function manifest({ name, title }, paths) {
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="raft-playground" version="1.2" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
<metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
<organizations default="lessons">
<organization identifier="lessons"><title>Raft Playground</title>
<item identifier="${name}" identifierref="page"><title>${escaped(title)}</title></item>
</organization>
</organizations>
<resources>
<resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="scorm.html">
${paths.map((path) => `<file href="${path}"/>`).join("")}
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

const [, script, dist, ...lessons] = process.argv;
// Tests import this file, too.
if (script === fileURLToPath(import.meta.url)) {
  try {
    for (const [name, bytes] of Object.entries(packages(dist, lessons))) {
      writeFileSync(join(dist, name), bytes);
      console.log(`${dist}/${name} is a SCORM 1.2 package: ${bytes.length.toLocaleString("en")} bytes`);
    }
  } catch (error) {
    console.error(`Can't create the SCORM package from ${dist}/: ${/** @type {Error} */ (error).message}`);
    process.exit(1);
  }
}
