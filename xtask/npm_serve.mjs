#!/usr/bin/env node
// `npx raft-playground`: serves the playground, which is beside this file, to this computer only.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const USAGE = `Serves Raft Playground on this computer.

  npx raft-playground [--port N]    on port 8080, or on a free one if that is taken`;
const FOLDER = fileURLToPath(new URL(".", import.meta.url));
/** @type {Record<string, string>} */
const CONTENT_TYPES = { ".html": "text/html; charset=utf-8", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(`error: ${message}`);
  process.exit(1);
}

function parseOptions() {
  try {
    return parseArgs({ options: { port: { type: "string" }, help: { type: "boolean", short: "h" } } }).values;
  } catch (error) {
    return fail(`${/** @type {Error} */ (error).message}\n\n${USAGE}`);
  }
}

const { port, help } = parseOptions();
if (help) {
  console.log(USAGE);
  process.exit();
}
if (port !== undefined && !(/^\d+$/.test(port) && Number(port) < 65_536)) fail(`--port takes a number up to 65535, not “${port}”.`);

const server = createServer(async ({ url = "/" }, response) => {
  try {
    // Parsing removes each “..” from the path. No file here has a name that needs decoding.
    const path = new URL(url, "http://localhost").pathname.replace(/\/$/, "/index.html");
    const body = await readFile(join(FOLDER, path));
    response.writeHead(200, { "content-type": CONTENT_TYPES[extname(path)] ?? "text/plain", "cache-control": "no-cache" }).end(body);
  } catch {
    response.writeHead(404, { "content-type": "text/plain" }).end("There is no such page.\n");
  }
});
server.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code === "EADDRINUSE" && port === undefined) server.listen(0, "127.0.0.1");
  else if (error.code === "EADDRINUSE") fail(`port ${port} is taken; choose another one, or leave out --port.`);
  else fail(`cannot serve on port ${port ?? 8080}: ${error.message}.`);
});
server.on("listening", () => {
  const address = /** @type {import("node:net").AddressInfo} */ (server.address());
  console.log(`Raft Playground: http://127.0.0.1:${address.port}/\nCtrl+C stops it.`);
});
server.listen(Number(port ?? 8080), "127.0.0.1");
