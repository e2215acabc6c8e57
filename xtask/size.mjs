// Prints the size of what a visitor downloads, raw and compressed: the page with its first picture, the styles, the wasm
// and the JavaScript. It also prints what has changed since the last build.
//
//     node xtask/size.mjs DIRECTORY FILE
//
// FILE keeps the sizes for the next time.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { unversioned } from "./version.mjs";

const [directory, last] = process.argv.slice(2);

function filesBelow(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesBelow(path) : [path];
  });
}

function measure(path) {
  const bytes = readFileSync(path);
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY,
    [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
  };
  return {
    // The name of the folder changes with its content.
    name: unversioned(relative(directory, path)),
    raw: bytes.length,
    gzip: gzipSync(bytes, { level: 9 }).length,
    brotli: brotliCompressSync(bytes, { params }).length,
  };
}

function row(name, ...cells) {
  const text = (cell) => (typeof cell === "number" ? cell.toLocaleString("en") : cell);
  console.log(name.padEnd(36) + cells.map((cell) => text(cell).padStart(12)).join(""));
}

const measured = filesBelow(directory)
  // The package for npm holds the same once more.
  .filter((path) => !relative(directory, path).startsWith("npm/"))
  .filter((path) => /\.(wasm|m?js)$|^index\.html$|\bpanels\.css$/.test(relative(directory, path)))
  // These are for the pages of others.
  .filter((path) => !/^(frame|host|prose)\.js$/.test(relative(directory, path)))
  .map(measure)
  .sort((a, b) => b.brotli - a.brotli);
// Only Write Raft loads these.
const [shipped, writing] = [false, true].map((isOfIt) => measured.filter(({ name }) => /^write[\\/]/.test(name) === isOfIt));
if (!shipped.some((file) => file.name.endsWith(".wasm"))) {
  console.error(`${directory} has no .wasm file: run cargo xtask dist first.`);
  process.exit(1);
}

const sum = (key, files = shipped) => files.reduce((total, file) => total + file[key], 0);
const sizes = Object.fromEntries([...shipped, { name: "together", brotli: sum("brotli") }].map(({ name, brotli }) => [name, brotli]));
const before = existsSync(last) ? JSON.parse(readFileSync(last, "utf8")) : sizes;
writeFileSync(last, JSON.stringify(sizes));
const change = (name) => (sizes[name] - (before[name] ?? 0)).toLocaleString("en", { signDisplay: "exceptZero" });

row("bytes", "raw", "gzip", "brotli", "change");
for (const file of shipped) row(file.name, file.raw, file.gzip, file.brotli, change(file.name));
row("together", sum("raw"), sum("gzip"), sum("brotli"), change("together"));
row("and for Write Raft", ...["raw", "gzip", "brotli"].map((key) => sum(key, writing)));
