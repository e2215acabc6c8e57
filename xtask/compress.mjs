// Writes a `.gz` and a `.br` file beside each file of the site, for hosts that don't compress by themselves.
//
//     node xtask/compress.mjs DIRECTORY
import { readdir, readFile, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

/** Pictures and archives are compressed already, and the npm package isn't served. */
const SERVED = /^(?!npm[/\\]).*\.(html|js|css|wasm|txt|raft|json|xml)$/;
/** The best quality would take minutes for the many pages, and save 2 KB of each. */
const QUALITY_OF_PAGES = 9;

const dist = process.argv[2];
const files = (await readdir(dist, { recursive: true })).filter((file) => SERVED.test(file));
const count = files.length;

async function work() {
  for (let file = files.pop(); file; file = files.pop()) {
    const path = join(dist, file);
    const bytes = await readFile(path);
    const params = { [constants.BROTLI_PARAM_QUALITY]: file.endsWith(".html") ? QUALITY_OF_PAGES : constants.BROTLI_MAX_QUALITY };
    await writeFile(`${path}.gz`, await promisify(gzip)(bytes, { level: 9 }));
    await writeFile(`${path}.br`, await promisify(brotliCompress)(bytes, { params }));
  }
}

await Promise.all(Array.from({ length: availableParallelism() }, work));
console.log(`${count} files in ${dist}/ have a .gz and a .br file beside them.`);
