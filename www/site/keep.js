// Registers the service worker, and has it store what this page has used. www/site/navigation.js loads this when the page has all it needs.
import { tr } from "../language/tr.js";
import { cachePrefix } from "./protocol.js";
/** @import { Question } from "./protocol.js" */

const link = /** @type {HTMLAnchorElement} */ (document.querySelector('#site [data-control="offline"]'));
/** The folder of the page's language; empty for English. */
export const folder = link.dataset.language ?? "";
export const top = link.href.slice(0, -`${folder}offline/`.length);
const script = `${top}service-worker.js`;
const version = new URL(import.meta.url).searchParams.get("v") ?? "";

const REPORTED = "raft-playground cache reported";

/** Resolves to whether the site has a service worker, once that runs. It rejects if the browser has none, or the download fails. */
export const registered = (async () => {
  const { serviceWorker } = navigator;
  serviceWorker.addEventListener("message", ({ data }) => data.failure && report(data.failure));
  const hadOne = Boolean(serviceWorker.controller);
  try {
    const registration = await serviceWorker.register(script);
    // Offline, this fails, too.
    if (hadOne) registration.update().catch(removeIfGone);
  } catch (error) {
    if (await removeIfGone()) return false;
    throw error;
  }
  keepUsed();
  return true;
})();
registered.catch(() => {});

/** The site's worker, once it controls this page. That of another project may do so before. */
export async function worker() {
  const registration = await navigator.serviceWorker.getRegistration(top);
  const coming = registration?.active ?? registration?.waiting ?? registration?.installing;
  while (coming && !["activated", "redundant"].includes(coming.state)) {
    await new Promise((resolve) => coming.addEventListener("statechange", resolve, { once: true }));
  }
  return registration?.active;
}

/** The worker doesn't see what a page has downloaded before it took control. */
function keepUsed() {
  const used = new Set([performance.getEntriesByType("navigation")[0]?.name, location.href]);
  const send = async () =>
    (await worker())?.postMessage(/** @type {Question} */ ({ action: "keep", folder, version, used: [...used].filter(Boolean) }));
  let isFirst = true;
  new PerformanceObserver((list) => {
    const entries = /** @type {PerformanceResourceTiming[]} */ (list.getEntries());
    for (const { name } of entries) used.add(name);
    if (isFirst || entries.some(({ workerStart }) => !workerStart)) send();
    isFirst = false;
  }).observe({ type: "resource", buffered: true });
  navigator.serviceWorker.addEventListener("controllerchange", send);
}

/** A host removes the worker by deleting its file (docs/hosting.md). Browsers alone would keep it for ever. */
async function removeIfGone() {
  const answer = await fetch(script, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
  // Some servers answer each unknown address with the start page.
  const isGone = answer && (answer.ok ? answer.headers.get("content-type")?.includes("html") : [404, 410].includes(answer.status));
  if (!isGone) return false;
  const registration = await navigator.serviceWorker.getRegistration(top);
  if (registration?.scope === top) await registration.unregister();
  for (const name of await caches.keys()) if (name.startsWith(cachePrefix(top))) await caches.delete(name);
  return true;
}

/** The sentence for a failure of the cache. @param {string} name of the error */
export const failureText = (name) =>
  name === "QuotaExceededError"
    ? tr("This device has no room to store Raft Playground. It works only with a network until you free some.")
    : tr("This browser can't store Raft Playground, so it works only with a network.");

/** Says it once in a tab. @param {string} name of the error */
function report(name) {
  try {
    if (sessionStorage.getItem(REPORTED)) return;
    sessionStorage.setItem(REPORTED, name);
  } catch {
    if (document.getElementById("unstored")) return;
  }
  const notice = Object.assign(document.createElement("p"), { id: "unstored", role: "status", popover: "manual" });
  const close = Object.assign(document.createElement("button"), {
    type: "button",
    textContent: tr("Close"),
    onclick: () => notice.remove(),
  });
  link.closest("header")?.after(notice);
  notice.showPopover();
  notice.append(failureText(name), close);
}
