// The caches of the service worker: one for each version of the program.
import { copyResponse } from "workbox-core";
import { CacheFirst, NetworkFirst } from "workbox-strategies";
import { cachePrefix } from "../site/protocol.js";
import { LANGUAGES, pathOf, successorsOf, TOP, VERSION, versionIn, withNeeds, worker } from "./listing.js";
/** @import { WorkboxPlugin } from "workbox-core" */

/** As many as a browser opens connections to an old server. */
const PARALLEL = 6;
/** An entry with this address and a language's folder says that the visitor wants all of that language. */
const WANTED = `${TOP}wanted?`;

/** @param {string} version */
const cacheOf = (version) => cachePrefix(TOP) + version;
const CACHE = cacheOf(VERSION);

/** Whether the cache has failed, and not the download that it was reading. @param {unknown} error */
export const isOfStorage = (error) => error instanceof DOMException && !["NetworkError", "AbortError"].includes(error.name);

/** The site's open pages. Other projects may share its origin. */
const windows = async () => (await worker.clients.matchAll({ includeUncontrolled: true })).filter(({ url }) => url.startsWith(TOP));

/** Tells the open pages if this is a failure of the cache (www/site/keep.js). @param {unknown} error */
export async function report(error) {
  if (isOfStorage(error)) for (const page of await windows()) page.postMessage({ failure: /** @type {Error} */ (error).name });
}

/**
 * Whether an answer is a file of this version. After a deployment, the server has the next one at the same address.
 *
 * @param {Request} request
 * @param {Response} response
 */
async function isOurs(request, response) {
  if (response.status !== 200) return false;
  const isText = /html|javascript/.test(response.headers.get("content-type") ?? "");
  const named = isText && versionIn(await response.clone().text());
  // Some hosts redirect to the address without `.html`, and others to a page for signing in.
  return named ? named === VERSION : !response.redirected || `${pathOf(response.url)}.html` === pathOf(request.url);
}

/** Whether a file is in the folder of the version, where it never changes. @param {Request} request */
const isOfVersion = ({ url }) => url.startsWith(TOP + VERSION);

/** @type {WorkboxPlugin} */
const rules = {
  cacheKeyWillBeUsed: async ({ request }) => TOP + pathOf(request.url),
  // Outside the folder of a version, the browser's own cache may have the file of the version before.
  requestWillFetch: async ({ request }) => (isOfVersion(request) ? request : new Request(request, { cache: "no-cache" })),
  async cacheWillUpdate({ request, response }) {
    if (!(await isOurs(request, response))) return null;
    // A copy forgets its address. Browsers refuse a redirected answer for a navigation, and a script would see the address
    // of the answer, which may lack the version.
    return isOfVersion(request) ? response : copyResponse(response);
  },
};

const matchOptions = { ignoreVary: true };

/** Answers a page. Without a cache that works, it asks the server. */
export const serving = new CacheFirst({
  cacheName: CACHE,
  matchOptions,
  plugins: [
    rules,
    {
      handlerDidError: async ({ request, error }) => (isOfStorage(error) ? fetch(request) : undefined),
      handlerDidComplete: ({ error }) => report(error),
    },
  ],
});

/** Undefined if it isn't stored, or the cache fails. @param {string | undefined} path */
export const stored = async (path, version = VERSION) =>
  path === undefined ? undefined : caches.match(TOP + path, { cacheName: cacheOf(version), ...matchOptions }).catch(() => undefined);

/** The addresses in a cache. @param {string} name */
const addressesIn = async (name) => (await (await caches.open(name)).keys()).map(({ url }) => url);

/** The names of the site's caches. */
const ourCaches = async () => (await caches.keys()).filter((name) => name.startsWith(cachePrefix(TOP)));

/** Those of these files that aren't stored. @param {string[]} paths */
export async function missing(paths) {
  const addresses = new Set(await addressesIn(CACHE));
  return paths.filter((path) => !addresses.has(TOP + path));
}

/**
 * Downloads and stores files, and rejects at the first that fails.
 *
 * @param {string[]} paths
 * @param {ExtendableEvent} event
 * @param {() => boolean | void} [onStored] stops the work by returning false
 */
export async function store(paths, event, onStored) {
  const left = [...paths];
  const work = async () => {
    for (let path = left.shift(); path !== undefined; path = left.shift()) {
      /** @type {object[]} */
      const updates = [];
      const plugins = [rules, { cacheDidUpdate: async (/** @type {object} */ update) => void updates.push(update) }];
      await Promise.all(new NetworkFirst({ cacheName: CACHE, plugins }).handleAll({ request: TOP + path, event }));
      if (updates.length === 0) throw new Error(`${path} could not be downloaded.`);
      if (onStored?.() === false) left.length = 0;
    }
  };
  const stop = (/** @type {unknown} */ error) => {
    left.length = 0;
    throw error;
  };
  const ends = await Promise.allSettled(Array.from({ length: PARALLEL }, () => work().catch(stop)));
  for (const end of ends) if (end.status === "rejected") throw end.reason;
}

/** Whether the visitor wants all of a language. @param {string} folder */
export const isWanted = async (folder) => (await addressesIn(CACHE)).includes(WANTED + folder);

/** @param {string} folder */
export const want = async (folder) => (await caches.open(CACHE)).put(WANTED + folder, new Response());

/** Deletes the files of a language, except those that each visit stores or that another wanted language needs. @param {string} folder */
export async function remove(folder) {
  const cache = await caches.open(CACHE);
  await Promise.all([cache.delete(WANTED + folder), deleteEarlier()]);
  const kept = new Set(LANGUAGES[folder].base);
  for (const [other, { whole }] of Object.entries(LANGUAGES)) if (await isWanted(other)) for (const path of whole) kept.add(path);
  await Promise.all(LANGUAGES[folder].whole.filter((path) => !kept.has(path)).map((path) => cache.delete(TOP + path)));
}

/** Stores this version of all that is stored of earlier ones. @param {ExtendableEvent} event */
export async function takeOver(event) {
  const addresses = (await Promise.all((await ourCaches()).map(addressesIn))).flat();
  const wanted = Object.keys(LANGUAGES).filter((folder) => addresses.includes(WANTED + folder));
  const paths = withNeeds([
    ...successorsOf(addresses.flatMap((address) => pathOf(address) ?? [])),
    ...wanted.flatMap((folder) => LANGUAGES[folder].whole),
  ]);
  // If only a page has changed, the program's files are here already.
  const absent = new Set(await missing(paths));
  await store(
    paths.filter((path) => absent.has(path) || !versionIn(path)),
    event,
  );
  await Promise.all(wanted.map(want));
}

/** Deletes the earlier versions, if the only open page is one of this version. Other tabs may still need their parts. */
export async function tidy() {
  const { installing, waiting } = worker.registration;
  if (!installing && !waiting && (await windows()).length <= 1) await deleteEarlier();
}

async function deleteEarlier() {
  // The names are in the order of their creation.
  const names = await ourCaches();
  await Promise.all(names.slice(0, Math.max(0, names.indexOf(CACHE))).map((name) => caches.delete(name)));
}
