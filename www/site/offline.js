// The page offline/ (www/site/offline.html): stores the whole copy of the site in the page's language, and removes it.
import { tr } from "../language/tr.js";
import { arrive } from "./arrival.js";
import { ask } from "./protocol.js";
/** @import { Status } from "./protocol.js" */

/** @type {typeof import("./keep.js")} The header loads it, too, so it isn't in this bundle. */
const keep = await import(import.meta.url.replace(/offline(?=\.js(\?|$))/, "keep"));
const { checked, failureText, folder, missed, script, top, version, worker } = keep;

/** A worker that is silent for this long was stopped by the browser. The same question starts it again. */
const SILENCE_MS = 4_000;
/** How long to wait for the first download of the worker. */
const PATIENCE_MS = 12_000;

/** @typedef {"look" | "store" | "remove"} Action */

const by = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const [said, count, storeButton, removeButton] = ["stored", "count", "store", "remove"].map(by);
const bar = /** @type {HTMLProgressElement} */ (by("progress"));

/** @type {Partial<Status>} */
const status = {};
/** @type {{ action: Action, port?: MessagePort, timer?: number } | undefined} */
let latest;
/** Called when the worker has stored the visitor's choice. */
let onWanted = () => {};

const megabytes = (bytes = 0) => (bytes / 1e6).toFixed(1);

/** @param {Action} action */
async function send(action) {
  const active = await worker();
  latest?.port?.close();
  clearTimeout(latest?.timer);
  /** @type {NonNullable<typeof latest>} */
  const own = { action, timer: window.setTimeout(send, SILENCE_MS, action) };
  latest = own;
  Object.assign(status, { failure: undefined, isDone: false });
  own.port = ask(active, { action, folder }, (news) => {
    clearTimeout(own.timer);
    if (!news.isDone) own.timer = window.setTimeout(send, SILENCE_MS, action);
    show(Object.assign(status, news), action);
    if (status.isWanted) onWanted();
  });
}

/** @param {Partial<Status>} status @param {Action} action */
function show({ files = 0, missing = files, size, download, isWanted, failure, isChanged, isDone }, action) {
  const isStoring = action === "store" && !isDone;
  if (!isDone && !isStoring) return;
  const done = files - missing;
  const isWhole = !isStoring && isWanted && missing === 0;
  if (isStoring) say(tr("Storing …"));
  else if (isWhole) say(tr(`The course is available offline. Its files take up ${megabytes(size)} MB.`));
  else if (failure && isChanged) say(CHANGED);
  else if (failure && failure !== "NetworkError") say(failureText(failure));
  else if (isWanted) say(tr(`The download failed after ${done} of ${files} files. Check your connection and try again.`));
  else if (action === "remove") say(tr("The offline copy was removed."));
  else say(tr(`This downloads about ${megabytes(download)} MB, and needs at least ${megabytes(size)} MB of space.`));
  said.classList.toggle("whole", Boolean(isWhole));
  Object.assign(bar, { max: files, value: done });
  count.textContent = tr(`${done} of ${files} files`);
  by("storing").hidden = !isStoring;

  const hadFocus = [storeButton, removeButton].some((button) => button === document.activeElement);
  storeButton.hidden = Boolean(isStoring || isWhole);
  removeButton.hidden = !(isStoring || isWanted);
  removeButton.textContent = isStoring ? tr("Cancel") : tr("Remove the offline copy");
  if (hadFocus) (storeButton.hidden ? removeButton : storeButton).focus();
}

/** A screen reader repeats each change. @param {string} text */
function say(text) {
  if (said.textContent !== text) said.textContent = text;
}

const CHANGED = tr(
  "The download failed because a file was altered in transit. If your network requires it, sign in, then reload this page. If that doesn't help, tell the site's owner.",
);
const UNREACHABLE = tr("Nothing is stored yet, and the site isn't responding. Check your connection and reload this page.");

function sayOff() {
  say(tr("The host of this site has turned off offline use."));
  said.classList.remove("whole");
  storeButton.hidden = removeButton.hidden = true;
}

/** Says why there is no worker. */
async function explain() {
  if (!isSecureContext) return say(tr("Offline use requires a URL that starts with https."));
  const answer = await fetch(script, { cache: "no-store", signal: AbortSignal.timeout(PATIENCE_MS) }).catch(() => undefined);
  const text = (await answer?.text().catch(() => "")) ?? "";
  const isStartPage = text.trim().startsWith("<") && text.includes(version);
  if (isStartPage || [404, 410].includes(answer?.status ?? 0)) sayOff();
  else say(text.includes(version) ? failureText("") : UNREACHABLE);
}

/** Asks again after a change that this page hasn't asked for. */
const refresh = () => send(latest?.action === "store" && !status.isDone ? "store" : "look");

function storeCopy() {
  // Otherwise a browser that needs room may delete the copy.
  navigator.storage?.persist?.();
  return send("store");
}

if (missed) {
  by("missed").hidden = false;
  by("missed").querySelector("a")?.setAttribute("href", missed);
}
const luggage = new URLSearchParams(location.hash.slice(1));
/** Ends when the worker goes on by itself, or if there is none. @returns {Promise<void>} */
const orderCopy = () =>
  new Promise((resolve) => {
    onWanted = resolve;
    storeCopy().catch(() => resolve());
    setTimeout(resolve, PATIENCE_MS);
  });
if (luggage.has("data")) arrive(luggage, { top, version, orderCopy });

storeButton.addEventListener("click", storeCopy);
removeButton.addEventListener("click", () => send("remove"));
navigator.serviceWorker?.addEventListener("controllerchange", refresh);
checked.then((host) => (host === "off" ? sayOff() : host && latest?.action === "look" && refresh()));

const patience = setTimeout(say, PATIENCE_MS, UNREACHABLE);
await send("look").catch(explain);
clearTimeout(patience);
