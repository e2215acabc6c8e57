// The page offline/ (www/site/offline.html): stores the whole copy of the site in the page's language, and removes it.
import { tr } from "../language/tr.js";
/** @import { Question, Status } from "./protocol.js" */

/** @type {typeof import("./keep.js")} The header loads it, too, so it isn't in this bundle. */
const { failureText, folder, registered, top, worker } = await import(import.meta.url.replace(/offline(?=\.js(\?|$))/, "keep"));

const by = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const [said, count, storeButton, removeButton] = ["stored", "count", "store", "remove"].map(by);
const bar = /** @type {HTMLProgressElement} */ (by("progress"));

/** @type {Partial<Status>} */
const status = {};
/** @type {MessagePort | undefined} That of the latest question. */
let latest;

const megabytes = (bytes = 0) => (bytes / 1e6).toFixed(1);

/** @param {Question["action"]} action */
async function ask(action) {
  const { port1, port2 } = new MessageChannel();
  latest?.close();
  latest = port1;
  Object.assign(status, { failure: undefined, isDone: false });
  port1.onmessage = ({ data }) => show(Object.assign(status, data), action);
  const active = await worker();
  if (active) active.postMessage(/** @type {Question} */ ({ action, folder }), [port2]);
  else say(failureText(""));
}

/** @param {Partial<Status>} status @param {Question["action"]} action */
function show({ files = 0, missing = files, size, download, isWanted, failure, isDone }, action) {
  const isStoring = action === "store" && !isDone;
  if (!isDone && !isStoring) return;
  const done = files - missing;
  const isInterrupted = failure ? failure === "NetworkError" : isWanted && missing > 0;
  const isWhole = !isStoring && !failure && isWanted && missing === 0;
  if (isStoring) say(tr("Storing …"));
  else if (isInterrupted)
    say(tr(`The download has failed, and ${done} of ${files} files are stored. Check your connection, and try again.`));
  else if (failure) say(failureText(failure));
  else if (isWhole) say(tr(`The course is available offline. Its files take up ${megabytes(size)} MB.`));
  else if (action === "remove") say(tr("The offline copy was removed."));
  else say(tr(`This downloads about ${megabytes(download)} MB, and needs at least ${megabytes(size)} MB of space.`));
  said.classList.toggle("whole", Boolean(isWhole));
  Object.assign(bar, { max: files, value: done });
  count.textContent = tr(`${done} of ${files} files`);
  by("storing").hidden = !isStoring;

  const hadFocus = [storeButton, removeButton].some((button) => button === document.activeElement);
  storeButton.hidden = Boolean(isStoring || isWhole);
  removeButton.hidden = !(isStoring || isWhole || isInterrupted);
  removeButton.textContent = isStoring ? tr("Cancel") : tr("Remove the offline copy");
  if (hadFocus) (storeButton.hidden ? removeButton : storeButton).focus();
}

/** A screen reader repeats each change. @param {string} text */
function say(text) {
  if (said.textContent !== text) said.textContent = text;
}

// The worker leads here from a page that it can't get.
const missed = new URLSearchParams(location.search).get("missed");
if (missed?.startsWith(top)) {
  by("missed").hidden = false;
  by("missed").querySelector("a")?.setAttribute("href", missed);
}

storeButton.addEventListener("click", () => {
  // Otherwise a browser that needs room may delete the copy.
  navigator.storage?.persist?.();
  ask("store");
});
removeButton.addEventListener("click", () => ask("remove"));

await registered.then(
  (exists) => (exists ? ask("look") : say(tr("The host of this site has turned off offline use."))),
  () => say(isSecureContext ? failureText("") : tr("Browsers store a site only if its address begins with https.")),
);
