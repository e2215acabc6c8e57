/*! Workbox: copyright Google LLC, MIT license (https://github.com/GoogleChrome/workbox). */
// The service worker of the site (docs/hosting.md). It serves one version from its cache, and stores what visitors use. The
// worker of the next version downloads the same files in the background, and takes over at once: an open tab names its
// version in the address of each file, so it still gets its own.
import { clientsClaim } from "workbox-core";
import { registerRoute } from "workbox-routing";
import { FIRST_FILE, isKnown, LANGUAGES, languageOf, pathOf, shellFor, TOP, VERSION, versionIn, withNeeds, worker } from "./listing.js";
import { isOfStorage, isWanted, missing, remove, report, serving, store, stored, takeOver, tidy, want } from "./caches.js";
/** @import { Question, Status } from "../site/protocol.js" */

worker.addEventListener("install", (event) => {
  // After a failed download the old version stays, whole. After a failure of the cache it would stay for ever.
  const excuse = (/** @type {unknown} */ error) => (isOfStorage(error) ? report(error) : Promise.reject(error));
  event.waitUntil(
    takeOver(event)
      .catch(excuse)
      .then(() => worker.skipWaiting()),
  );
});
clientsClaim();

/** The version that a file belongs to. A page is asked for without one. @param {Request} request */
const versionOf = ({ url, mode }) => (mode === "navigate" ? undefined : versionIn(url)) ?? VERSION;

registerRoute(
  ({ request }) => pathOf(request.url) !== undefined && versionOf(request) !== VERSION,
  async ({ request }) => (await stored(pathOf(request.url), versionOf(request))) ?? fetch(request),
);
registerRoute(
  ({ request }) => request.mode === "navigate" && isKnown(`${pathOf(request.url)}/`),
  async ({ url }) => Response.redirect(`${url.origin}${url.pathname}/${url.search}`),
);
registerRoute(
  ({ request }) => isKnown(pathOf(request.url)),
  async ({ request, event }) => {
    const path = pathOf(request.url) ?? "";
    // With the program at hand, a first picture and a text would only delay it.
    const shell = request.mode === "navigate" && (await stored(FIRST_FILE)) && (await stored(shellFor(path)));
    // The program asks for its lesson only when it has started.
    const lesson = shell && path.match(/(?<=learn\/)[\w-]+/)?.[0];
    if (lesson) event.waitUntil(serving.handle({ request: `${VERSION}/lessons/${lesson}.raft`, event }).catch(() => {}));
    return shell || serving.handle({ request, event }).catch(() => instead(request));
  },
);

/** A page that isn't stored and can't be downloaded leads to the page that explains this. @param {Request} request */
async function instead({ url, mode }) {
  for (const folder of mode === "navigate" ? [languageOf(pathOf(url) ?? ""), ...Object.keys(LANGUAGES)] : []) {
    if (await stored(`${folder}offline/`)) return Response.redirect(`${TOP}${folder}offline/?${new URLSearchParams({ missed: url })}`);
  }
  return Response.error();
}

/** Counts the requests to store or remove a copy, so that a later one stops an earlier one. */
let turn = 0;
/** @type {Promise<unknown>} */
let storing = Promise.resolve();

/**
 * Stores all of a language, and tells how far it is.
 *
 * @param {string} folder
 * @param {ExtendableEvent} event
 * @param {(status: Partial<Status>) => void} tell
 */
async function storeAll(folder, event, tell) {
  const own = turn;
  const paths = await missing(LANGUAGES[folder].whole);
  let left = paths.length;
  await want(folder);
  await store(paths, event, () => {
    left -= 1;
    tell({ missing: left });
    return own === turn;
  });
}

/** @type {(question: Question, event: ExtendableEvent, tell: (status: Partial<Status>) => void) => Promise<void>} */
async function answer({ action, folder, version, used = [] }, event, tell) {
  if (action === "keep") {
    if (version !== VERSION) return;
    await store(await missing(withNeeds(used.flatMap((address) => pathOf(address) ?? []))), event);
    return tidy();
  }
  const { whole, size, download } = LANGUAGES[folder];
  tell({ files: whole.length, size, download });
  if (action !== "look") {
    turn += 1;
    storing = storing.catch(() => {}).then(() => (action === "store" ? storeAll(folder, event, tell) : remove(folder)));
    // A full disk gets its room back. After a failed download, the next try goes on from here.
    await storing.catch(async (error) => {
      if (isOfStorage(error)) await remove(folder);
      throw error;
    });
  }
  tell({ isWanted: await isWanted(folder), missing: (await missing(whole)).length });
}

worker.addEventListener("message", (event) => {
  const [port] = event.ports;
  const tell = (/** @type {Partial<Status>} */ status) => port?.postMessage(status);
  const fail = (/** @type {Error} */ error) => (port ? tell({ failure: isOfStorage(error) ? error.name : "NetworkError" }) : report(error));
  event.waitUntil(
    answer(event.data, event, tell)
      .catch(fail)
      .then(() => tell({ isDone: true })),
  );
});
