// Prints the download of each part of the built page, with Brotli, and how it differs from the table in docs/size.md.
// `RENEW=1` updates that table.
//
//     node xtask/size.mjs DIRECTORY PARTS
//
// PARTS has the output of xtask/split.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";
import { unzipSync } from "fflate";
import { KIT } from "./kit.mjs";
import { TRANSLATED } from "./language/po.mjs";
import { versionOf } from "./version.mjs";

const MANUAL = "docs/size.md";

const [dist, split] = process.argv.slice(2);
const app = join(dist, versionOf(dist));
const compress = promisify(brotliCompress);

/** @type {Record<string, string[]>} */
const parts = JSON.parse(readFileSync(join(split, "parts.json"), "utf8"));
/** @type {[string, string[]][]} */
const rows = [
  ["main bundle", [join(app, "playground_bg.wasm")]],
  [
    "page, scripts, styles",
    [join(dist, "index.html"), join(dist, "raft-playground.js"), join(app, "playground.js"), join(app, "panels.css")],
  ],
  ["styles of the parts", [join(app, "playground-tools.css")]],
  ...Object.entries(parts).map(
    ([part, stems]) => /** @type {[string, string[]]} */ ([part, stems.map((stem) => join(split, `${stem}.wasm`))]),
  ),
  [
    "scripts of Write Raft",
    [
      join(dist, "write/frame.html"),
      ...["playground-sandbox.js", "write/view.js", "write/judge.js", "write/write.css"].map((name) => join(app, name)),
    ],
  ],
  ["its later tasks", ["later.js", "judge-beyond.js"].map((name) => join(app, "write", name))],
  ...TRANSLATED.map((tag) => /** @type {[string, string[]]} */ ([`texts in ${tag}`, [join(app, `playground-${tag}.txt`)]])),
];
const paths = [...new Set(rows.flatMap(([, files]) => files))];
const sizes = new Map(
  await Promise.all(paths.map(async (path) => /** @type {const} */ ([path, (await compress(readFileSync(path))).length]))),
);

let manual = readFileSync(MANUAL, "utf8");
console.log(`With Brotli, and the change against ${MANUAL}. A part counts with all that it shares with other parts.`);
for (const [name, files] of [...rows, /** @type {const} */ (["everything", paths])]) {
  const kilobytes = Math.round(files.reduce((sum, path) => sum + (sizes.get(path) ?? 0), 0) / 1000);
  const figure = new RegExp(`(?<=^\\| \`?${name}\`? \\| )\\d+`, "m");
  const change = kilobytes - Number(manual.match(figure)?.[0]);
  const signed = Number.isNaN(change) ? "new" : change.toLocaleString("en", { signDisplay: "exceptZero" });
  const count = `${files.length} ${files.length === 1 ? "file" : "files"}`;
  console.log(`${name.padEnd(22)}${String(kilobytes).padStart(6)} KB ${signed.padStart(4)}  in ${count}`);
  manual = manual.replace(figure, String(kilobytes));
}
const kit = readFileSync(join(dist, KIT));
console.log(`${join(dist, KIT)} is the kit: ${Object.keys(unzipSync(kit)).length} files, ${kit.length.toLocaleString("en")} bytes`);
if (process.env.RENEW) writeFileSync(MANUAL, manual);
