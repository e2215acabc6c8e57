// Prints the download of each part of the built page, with Brotli.
//
//     node xtask/size.mjs DIRECTORY PARTS
//
// PARTS has the output of xtask/split.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";
import { TRANSLATED } from "./language/po.mjs";
import { versionOf } from "./version.mjs";

const [dist, split] = process.argv.slice(2);
const app = join(dist, versionOf(dist));
const compress = promisify(brotliCompress);

/** @type {Record<string, string[]>} */
const parts = JSON.parse(readFileSync(join(split, "parts.json"), "utf8"));
/** @type {[string, string[]][]} */
const rows = [
  ["first file", [join(app, "playground_bg.wasm")]],
  [
    "page, scripts, styles",
    [join(dist, "index.html"), join(dist, "raft-playground.js"), join(app, "playground.js"), join(app, "panels.css")],
  ],
  ["+ styles of the parts", [join(app, "playground-tools.css")]],
  ...Object.entries(parts).map(
    ([part, stems]) => /** @type {[string, string[]]} */ ([`+ ${part}`, stems.map((stem) => join(split, `${stem}.wasm`))]),
  ),
  [
    "scripts of Write Raft",
    [join(app, "playground-sandbox.js"), ...["view.js", "judge.js", "frame.html", "write.css"].map((name) => join(dist, "write", name))],
  ],
  ["+ its later tasks", ["later.js", "judge-beyond.js"].map((name) => join(dist, "write", name))],
  ...TRANSLATED.map((tag) => /** @type {[string, string[]]} */ ([`+ ${tag}`, [join(app, `playground-${tag}.txt`)]])),
];
const paths = [...new Set(rows.flatMap(([, files]) => files))];
const sizes = new Map(
  await Promise.all(paths.map(async (path) => /** @type {const} */ ([path, (await compress(readFileSync(path))).length]))),
);

console.log("With Brotli. A part counts with all that it shares with other parts.");
for (const [name, files] of [...rows, /** @type {const} */ (["everything", paths])]) {
  const kilobytes = Math.round(files.reduce((sum, path) => sum + (sizes.get(path) ?? 0), 0) / 1000);
  console.log(`${name.padEnd(22)}${String(kilobytes).padStart(6)} KB in ${files.length} ${files.length === 1 ? "file" : "files"}`);
}
