// Registers the service worker, and has it store what this page has used. www/site/navigation.js loads this when the page has all it needs.
import { tr } from "../language/tr.js";
import { leave } from "./moving.js";
import { ask } from "./protocol.js";
/** @import { Question, Status } from "./protocol.js" */

const link = /** @type {HTMLAnchorElement} */ (document.querySelector('#site [data-control="offline"]'));
/** The folder of the page's language; empty for English. */
export const folder = link.dataset.language ?? "";
export const top = link.href.slice(0, -`${folder}offline/`.length);
export const script = `${top}service-worker.js`;
export const version = new URL(import.meta.url).searchParams.get("v") ?? "";
/** On the page offline/, the page that the worker couldn't get. */
export const missed = [new URLSearchParams(location.search).get("missed")].find((address) => address?.startsWith(top));

const REPORTED = "raft-playground cache reported";
const CHANGED = tr(
  "You're seeing an older version because the update's files were altered during download. If this keeps happening, tell the site's owner.",
);

/** It rejects if the browser has no service workers, or the first download fails. A stored worker needs no network. */
const registered = (async () => {
  const { serviceWorker } = navigator;
  serviceWorker.addEventListener("message", ({ data }) => {
    if (data.isChanged) report(CHANGED);
    else if (data.failure) report(failureText(data.failure, data.isOfUpdate));
  });
  const known = await serviceWorker.getRegistration(top);
  // Another project may have a worker for a folder above.
  if (known?.scope !== top || !known.active) return serviceWorker.register(script);
  known.update().catch(() => {});
  return known;
})();

/** The site's worker, once it runs. */
export async function worker() {
  const registration = await registered;
  const coming = registration.active ?? registration.waiting ?? registration.installing;
  while (coming && !["activated", "redundant"].includes(coming.state)) {
    await new Promise((resolve) => coming.addEventListener("statechange", resolve, { once: true }));
  }
  if (!registration.active) throw new DOMException("The service worker could not be installed.", "NetworkError");
  return registration.active;
}

/** Resolves to what the host does, once the worker has acted on that. @type {Promise<Status["host"] | undefined>} */
export const checked = worker().then(
  (active) => {
    keepUsed();
    /** @type {Partial<Status>} */
    const all = {};
    return new Promise((resolve) =>
      ask(active, { action: "check" }, (status) => {
        Object.assign(all, status);
        if (status.host === "moved" || status.host === "elsewhere") follow(status);
        if (status.isDone) resolve(all.host);
      }),
    );
  },
  () => undefined,
);

/** The worker doesn't see what a page has downloaded before it took control. */
function keepUsed() {
  const used = new Set([performance.getEntriesByType("navigation")[0]?.name, location.href]);
  const send = async () =>
    (await worker()).postMessage(/** @type {Question} */ ({ action: "keep", folder, version, used: [...used].filter(Boolean) }));
  let isFirst = true;
  new PerformanceObserver((list) => {
    const entries = /** @type {PerformanceResourceTiming[]} */ (list.getEntries());
    for (const { name } of entries) used.add(name);
    if (isFirst || entries.some(({ workerStart }) => !workerStart)) send().catch(() => {});
    isFirst = false;
  }).observe({ type: "resource", buffered: true });
  navigator.serviceWorker.addEventListener("controllerchange", () => send().catch(() => {}));
}

/** Goes where the host redirects. A guess takes nobody away from an offline copy, and its page stays, to remove it. @param {Partial<Status>} status */
function follow({ host, isWanted = false }) {
  const go = () => leave(top, folder, missed ?? location.href, isWanted);
  const isKept = isWanted && !missed && (host === "elsewhere" || link.ariaCurrent);
  if (!isKept) return go();
  return notify(
    tr("This URL now redirects to another one. If the site has moved, you can take your work with you."),
    button(tr("Go there"), go),
  );
}

/** The sentence for a failure of the cache. @param {string} name of the error */
export function failureText(name, isOfUpdate = false) {
  if (isOfUpdate)
    return tr("You're seeing an older version because this device can't store the update. Free up some space or remove the offline copy.");
  return name === "QuotaExceededError"
    ? tr("This device doesn't have enough space for all of Raft Playground. Until you free some up, parts of it won't work offline.")
    : tr("This browser can't store Raft Playground, so it won't work offline.");
}

/** Says it once in a tab. @param {string} text */
function report(text) {
  try {
    if (sessionStorage.getItem(REPORTED) === text) return;
    sessionStorage.setItem(REPORTED, text);
  } catch {
    if (document.getElementById("unstored")) return;
  }
  notify(text);
}

/** @param {string} textContent @param {() => void} onclick */
const button = (textContent, onclick) => Object.assign(document.createElement("button"), { type: "button", textContent, onclick });

/** @param {string} text @param {HTMLElement[]} buttons */
function notify(text, ...buttons) {
  document.getElementById("unstored")?.remove();
  const notice = Object.assign(document.createElement("p"), { id: "unstored", role: "status", popover: "manual" });
  const row = document.createElement("span");
  row.append(
    ...buttons,
    button(tr("Close"), () => notice.remove()),
  );
  link.closest("header")?.after(notice);
  notice.showPopover();
  notice.append(text, row);
}
