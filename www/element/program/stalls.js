// Ends downloads that have stalled. Browsers wait for minutes, or for ever.
//
// All downloads share one timer. On a slow connection, a request can wait for a long time behind others, so it has only stalled if
// none of them receives any data.
import { isStored } from "./version.js";

const SILENCE_MS = 20_000;
/** Our service worker checks a whole file before it passes any of it on, so the page can't see the progress of a slow download. */
const SILENCE_WITH_WORKER_MS = 120_000;

export const STALLED = "The download has stalled.";
/** Fires `error` just before the stalled downloads fail. */
export const stalls = new EventTarget();

/** @type {Set<(error: Error) => void>} For each download that is under way, the function that makes it fail. */
const pending = new Set();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

function restartTimer() {
  clearTimeout(timer);
  if (pending.size > 0) timer = setTimeout(giveUp, isStored() ? SILENCE_WITH_WORKER_MS : SILENCE_MS);
}

function giveUp() {
  stalls.dispatchEvent(new Event("error"));
  for (const fail of pending) fail(new Error(STALLED));
  pending.clear();
}

/**
 * The result of a download, or an error if it stalls. The download's own progress doesn't count, so this suits small scripts.
 *
 * @template T
 * @param {Promise<T>} download
 * @returns {Promise<T>}
 */
export const unlessStalled = (download) =>
  new Promise((resolve, reject) => {
    pending.add(reject);
    restartTimer();
    download.then(resolve, reject).then(() => {
      pending.delete(reject);
      restartTimer();
    });
  });

/**
 * Like `fetch`, but the request or its body fails if it stalls.
 *
 * @param {string | URL} address
 * @param {RequestInit} [options]
 */
export function fetchUnlessStalled(address, options) {
  const aborter = new AbortController();
  const response = fetch(address, { ...options, signal: aborter.signal });
  // The caller gets the original response, because browsers cache compiled WebAssembly only for that.
  const received = response.then((original) => {
    restartTimer();
    return original.clone().body?.pipeTo(new WritableStream({ write: restartTimer }));
  });
  unlessStalled(received).catch((error) => aborter.abort(error));
  return response;
}

/**
 * `unlessStalled` for a large script. `import()` reports no progress, so a script that takes long is also fetched, to see whether data
 * arrives. If the script can be cached, the two requests usually share one download.
 *
 * @template T
 * @param {Promise<T>} imported
 * @param {() => URL} addressOf
 */
export function unlessScriptStalled(imported, addressOf) {
  const probe = setTimeout(() => fetchUnlessStalled(addressOf()).catch(() => {}), SILENCE_MS / 2);
  return unlessStalled(imported).finally(() => clearTimeout(probe));
}
