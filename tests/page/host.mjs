// A host like GitHub Pages: the site is in a folder, browsers may keep each file for ten minutes, and a deployment removes the
// files of the version before. Each deployment is the built page with another name for its version.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { versionOf } from "../../xtask/version.mjs";
import { EDITS, pageAt } from "../node/worker-hosts.mjs";
import { DIST, TYPES } from "./serve.mjs";

const BUILT = versionOf(DIST);
const fileOf = (path) => path.replace(/(?<=^|\/)$/, "index.html");

/**
 * Serves the site in each folder at the top, such as /raft/. A test can set `isDown`, `hasCors`, `isCached`, `redirects` and `files`, where
 * null removes one. `intercept` answers instead of the host if it returns true. `asked` has the paths of all requests.
 * `edit` and `addressOf` make it another host of tests/node/worker-hosts.mjs. Without `hasFolders`, the site is the top itself.
 */
export async function startHost({ hasFolders = true } = {}) {
  let deployments = 0;
  const host = {
    version: BUILT,
    isDown: false,
    hasCors: true,
    isCached: (_path) => true,
    redirects: new Map(),
    files: new Map(),
    intercept: (_path, _response, _request) => false,
    edit: EDITS.nothing,
    addressOf: undefined,
    asked: [],
    deploy() {
      deployments += 1;
      host.version = `app-${String(deployments).padStart(12, "0")}`;
    },
  };

  async function contentOf(path) {
    if (host.files.has(path)) return host.files.get(path);
    if (path.startsWith("app-") && !path.startsWith(host.version)) return null;
    const bytes = await readFile(join(DIST, path.replace(host.version, BUILT))).catch(() => null);
    if (!bytes || !/\.(html|js|css)$|^version|shell-/.test(path)) return bytes;
    return String(bytes).replaceAll(BUILT, host.version);
  }

  const server = createServer(async (request, response) => {
    if (host.isDown) return request.socket.destroy();
    const { pathname, search } = new URL(hasFolders ? request.url : `/raft${request.url}`, "http://host");
    const [, folder, name] = pathname.match(/^\/([^/]*)\/?(.*)/);
    if (folder.endsWith(".js")) return response.writeHead(404).end();
    const page = host.addressOf && pageAt(name, (path) => existsSync(join(DIST, fileOf(path))));
    const at = page ? host.addressOf(page, name) : name;
    if (at !== name) return response.writeHead(307, { location: `/${folder}/${at}${search}` }).end();
    const path = fileOf(page ?? name);
    host.asked.push(path);
    if (host.intercept(path, response, request)) return;
    if (host.redirects.has(path)) return response.writeHead(308, { location: `/${folder}/${host.redirects.get(path)}` }).end();
    const content = await contentOf(path);
    if (content === null) return response.writeHead(404).end();
    const etag = `"${deployments}"`;
    const headers = {
      etag,
      "content-type": TYPES[extname(path) || ".html"] ?? "text/plain",
      "cache-control": host.isCached(path) ? "max-age=600" : "no-store",
      ...(host.hasCors && { "access-control-allow-origin": "*" }),
    };
    if (request.headers["if-none-match"] === etag) response.writeHead(304, headers).end();
    else
      response.writeHead(200, headers).end(path.endsWith(".html") ? host.edit(String(content), `http://host/${folder}/${path}`) : content);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  server.unref().on("connection", (socket) => socket.unref());
  return Object.assign(host, { url: `http://127.0.0.1:${server.address().port}/${hasFolders ? "raft/" : ""}` });
}

/** In the page: the versions whose files it has run. A file that the page only names for a download in advance doesn't count. */
export function versionsRun() {
  const entries = performance.getEntriesByType("resource").filter(({ initiatorType }) => ["script", "fetch"].includes(initiatorType));
  const arrived = entries.filter(({ responseStatus }) => responseStatus !== 404);
  return [...new Set(arrived.flatMap(({ name }) => name.match(/(?<=\/)app-\w+/) ?? []))];
}
