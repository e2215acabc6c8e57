// Serves dist/ and opens pages of it in Chromium: for the tests and for measure.mjs.
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { readFile } from "node:fs/promises";
import { extname, join, posix, resolve } from "node:path";
import { setTimeout as timer } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { brotliCompressSync, constants } from "node:zlib";
import { versionOf } from "../../xtask/version.mjs";

/** The folder with the built page: dist/, unless `cargo xtask test` passes that of a debug build. */
export const DIST = `${resolve(fileURLToPath(new URL("../../", import.meta.url)), process.env.BUILT_PAGE ?? "dist")}/`;
/** The address of the program, relative to the page. */
export const PROGRAM = `./${versionOf(DIST)}/playground.js`;
/** The address of the script that loads the program, relative to the page. */
export const FILES = `./${versionOf(DIST)}/files.js`;
export const TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".css": "text/css",
  ".png": "image/png",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};
// Without these, Chromium makes network requests of its own.
const QUIET = ["--disable-background-networking", "--disable-component-update", "--disable-sync"];

/**
 * Serves dist/ on a free port of this machine, optionally with more headers or compressed with brotli. A test can add
 * pages of its own: `pages` holds the text of each path. With `slowNet`, answers take their time.
 */
export const serveDist = (options) => serveFolder(DIST, options);

/** Serves any folder in the same way, such as a site that embeds a playground. */
export async function serveFolder(folder, { brotli = false, headers = {} } = {}) {
  const bodies = new Map();
  const pages = new Map();
  /** The body of a response. Each file is compressed only once. */
  const body = async (path) => {
    if (pages.has(path)) return brotli ? compressed(Buffer.from(pages.get(path))) : pages.get(path);
    if (!brotli) return readFile(join(folder, path));
    if (!bodies.has(path)) bodies.set(path, compressed(await readFile(join(folder, path))));
    return bodies.get(path);
  };
  const server = createServer(async (request, response) => {
    const path = posix.normalize(new URL(request.url, "http://localhost").pathname).replace(/\/$/, "/index.html");
    try {
      const bytes = await body(path);
      if (site.slowNet) await timer(site.slowNet.latency + (1_000 * bytes.length) / site.slowNet.downloadThroughput);
      const encoding = brotli ? { "content-encoding": "br" } : {};
      response.writeHead(200, { "content-type": TYPES[extname(path)] ?? "application/octet-stream", ...encoding, ...headers });
      response.end(bytes);
    } catch {
      response.writeHead(404).end("not found");
    }
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  // A failed test may leave the server open, but its process must still end.
  server.unref().on("connection", (socket) => socket.unref());
  const { port } = server.address();
  const site = { url: `http://127.0.0.1:${port}/`, pages, close: () => server.close() };
  return site;
}

function compressed(bytes) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY };
  return brotliCompressSync(bytes, { params });
}

/** Starts Chromium. With `isBrief`, for visits as short as those of tests, it optimizes only very hot wasm. */
export function launch({ isBrief = true } = {}) {
  // Only when it is needed, and not with `import`, which takes twice as long for such a large file.
  const { chromium } = createRequire(import.meta.url)("playwright-core");
  const tiering = isBrief ? ["--js-flags=--wasm-tiering-budget=130000000"] : [];
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: ["--disable-gpu", "--disable-dev-shm-usage", ...QUIET, ...tiering],
  });
}
