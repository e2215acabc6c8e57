// The service worker of the site (docs/hosting.md). It serves one build from its cache, and stores what visitors use. The
// worker of the next build downloads the same files in the background, and then takes over: an open tab names its
// version in the address of each file, so it still gets its own.
import {
  has,
  missing,
  put,
  remove,
  removeAll,
  store,
  storeAll,
  stored,
  storedOf,
  takeOver,
  tidy,
  want,
  wanted,
  wantedFiles,
} from "./caches.js";
import {
  FIRST_FILE,
  isKnown,
  LANGUAGES,
  languageOf,
  pathOf,
  shellFor,
  TOP,
  VERSION,
  versionIn,
  withHtml,
  withNeeds,
  worker,
} from "./listing.js";
import { askHost, download, isOfNetwork, isReplacedByServe, newestPage } from "./network.js";
/** @import { Question, Status } from "../site/protocol.js" */
/** @typedef {Error & { isChanged?: boolean }} Failure */

/** How often a page that waits for the copy hears how far it is. */
const PROGRESS_MS = 500;

/** Whether a page is about to reload, because it needs a file that only the host's version has. */
let isReloading = false;
/** Whether the host has turned the worker off. It still serves the open tabs. */
let isOff = false;
/** Ends all downloads in advance. */
let cancel = new AbortController();
/** @type {Promise<unknown> | undefined} The download of the wanted copies. */
let filling;

/** The site's open pages. Other projects may share its origin. */
const windows = async () => (await worker.clients.matchAll({ includeUncontrolled: true })).filter(({ url }) => url.startsWith(TOP));

/** www/site/keep.js listens. @param {object} news */
async function tellPages(news) {
  for (const page of await windows()) page.postMessage(news);
}

/** Tells the open pages if this is a failure of the cache. @param {Error} error */
async function report(error, isOfUpdate = false) {
  if (!isOfNetwork(error)) await tellPages({ failure: error.name, isOfUpdate });
}

worker.addEventListener("install", (event) => {
  // If this rejects, the old worker stays with its copy. Without a wanted copy, a cache that fails is no reason for that.
  const excuse = async (/** @type {Failure} */ error) => {
    const isWanted = (await wanted().catch(() => [])).length > 0;
    await report(error, isWanted);
    if (error.isChanged) await tellPages({ isChanged: true });
    if (isWanted || isOfNetwork(error)) throw error;
  };
  event.waitUntil(
    takeOver()
      .catch(excuse)
      .then(() => worker.skipWaiting()),
  );
});

worker.addEventListener("activate", (event) => event.waitUntil(worker.clients.claim()));

worker.addEventListener("fetch", (event) => {
  const { request } = event;
  const path = pathOf(request.url);
  if (path === undefined || request.method !== "GET" || isOff) return;
  const version = versionIn(request.url) ?? VERSION;
  if (request.mode === "navigate") {
    if (isKnown(path)) event.respondWith(page(path, event));
    // The host comes first, because it may have a folder of its own with this name.
    else if (isKnown(withHtml(path))) event.respondWith(fetch(request).catch(() => page(withHtml(path), event)));
    // The host could send a redirect back, so the page corrects its address itself (www/site/address.js).
    else if (isKnown(`${path}/`)) event.respondWith(page(`${path}/`, event));
  } else if (version !== VERSION) event.respondWith(storedOf(path, version).then((response) => response ?? fetch(request)));
  // What isn't ours is passed on, as without a worker.
  else if (isKnown(path)) event.respondWith(file(path, event).catch(() => fetch(request)));
});

/** From the cache, or else into it. @param {string} path @param {FetchEvent} event */
async function file(path, event) {
  const kept = await stored(path);
  if (kept) return kept;
  const response = await download(path);
  event.waitUntil(put(path, response.clone()).catch(report));
  return response;
}

/** @param {string} path @param {FetchEvent} event */
async function page(path, event) {
  const { request } = event;
  if (await isReplacedByServe()) {
    event.waitUntil(turnOff());
    // The browser's own cache may have the old page, too.
    return fetch(request.url, { cache: "reload", redirect: "manual" });
  }
  const fromHost = () => fetch(request).catch(() => undefined);
  // www/site/moving.js follows the host's redirect.
  const isMoving = new URL(request.url).searchParams.has("moved");
  const newest = isMoving ? fromHost() : isReloading ? newestPage(path) : undefined;
  isReloading = false;
  const answer = (await newest) ?? (await shell(path, event)) ?? (await file(path, event).catch(() => undefined));
  if (answer) return answer;
  // The page offline/ explains that there is no connection, or takes the visitor's work along to a new address.
  const isThere = ["current", "odd", "off"].includes(await askHost());
  return (isThere && (await fromHost())) || (await offlinePage(path, request.url)) || fetch(request);
}

/** With the program at hand, a prerendered picture and a text would only delay it. @param {string} path @param {FetchEvent} event */
async function shell(path, event) {
  const name = shellFor(path);
  const response = name && (await has(FIRST_FILE)) ? await stored(name) : undefined;
  // The program asks for its lesson only when it has started.
  const lesson = response && path.match(/(?<=learn\/)[\w-]+/)?.[0];
  if (lesson) event.waitUntil(file(`${VERSION}/lessons/${lesson}.raft`, event).catch(() => {}));
  return response;
}

/** @param {string} path @param {string} missed the address that was asked for */
async function offlinePage(path, missed) {
  for (const folder of [languageOf(path), ...Object.keys(LANGUAGES)]) {
    if (await stored(`${folder}offline/`)) return Response.redirect(`${TOP}${folder}offline/?${new URLSearchParams({ missed })}`);
  }
  return undefined;
}

/** Removes the worker and its caches. */
function turnOff() {
  isOff = true;
  cancel.abort();
  return worker.registration.unregister().then(removeAll);
}

/** Stores what the wanted copies lack. All who ask for it share one download. */
function fill() {
  filling ??= storeAll(wantedFiles, cancel.signal).finally(() => {
    filling = undefined;
  });
  return filling;
}

/** @type {Record<Question["action"], (question: Question, tell: (status: Partial<Status>) => void) => Promise<unknown>>} */
const ACTIONS = {
  async keep({ version, used = [] }) {
    if (version === VERSION && !isOff) await store(await missing(withNeeds(used.flatMap((url) => pathOf(url) ?? []))), cancel.signal);
  },
  async check(_, tell) {
    const host = await askHost();
    tell({ host, isWanted: (await wanted().catch(() => [])).length > 0 });
    if (host === "off") return turnOff();
    isOff = false;
    // Other tabs may still need the parts of their versions.
    const { installing, waiting } = worker.registration;
    if (!installing && !waiting && (await windows()).length <= 1) await tidy(host === "current");
    if (host === "current" && (await missing(await wantedFiles())).length > 0) await fill();
  },
  async reload() {
    isReloading = true;
  },
  look: async () => {},
  async store({ folder = "" }, tell) {
    await want(folder);
    const progress = () => statusOf(folder).then(tell, () => {});
    await progress();
    const timer = setInterval(progress, PROGRESS_MS);
    await fill().finally(() => clearInterval(timer));
  },
  async remove({ folder = "" }) {
    cancel.abort();
    await filling?.catch(() => {});
    await remove(folder).finally(() => {
      cancel = new AbortController();
    });
  },
};

/** @param {string} folder */
async function statusOf(folder) {
  const { whole, size, download } = LANGUAGES[folder];
  return { files: whole.length, size, download, isWanted: (await wanted()).includes(folder), missing: (await missing(whole)).length };
}

worker.addEventListener("message", (event) => {
  const [port] = event.ports;
  const { action, folder } = /** @type {Question} */ (event.data);
  const tell = (/** @type {Partial<Status>} */ status) => port?.postMessage(status);
  const fail = (/** @type {Failure} */ error) => (port ? tell({ failure: error.name, isChanged: error.isChanged }) : report(error));
  const answer = async () => {
    await ACTIONS[action]?.(event.data, tell).catch(fail);
    if (port && folder !== undefined) await statusOf(folder).then(tell, fail);
    tell({ isDone: true });
  };
  event.waitUntil(answer());
});
