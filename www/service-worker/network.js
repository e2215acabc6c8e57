// What the service worker asks its host. Any answer may be a page for signing in, a part of a file, or another version.
import { SHELL, spareOf } from "./hash.js";
import { isOurs, TOP, VERSION, versionIn } from "./listing.js";

/** A request fails when nothing has arrived for this long. */
const SILENCE_MS = 10_000;
/** Where `cargo xtask serve` can be. Elsewhere, a stored page never waits for the host. */
const LOCAL_TOP = /^http:\/\/(127\.0\.0\.1|([^/]+\.)?localhost)(:\d+)?\/$/;
/** A server on this machine that takes longer is suspended, or the end of a tunnel. */
const LOCAL_SILENCE_MS = 1_000;

/**
 * An answer and its whole body.
 *
 * @param {string} address
 * @param {RequestInit} options
 */
async function get(address, options) {
  const stop = new AbortController();
  const abort = () => stop.abort();
  options.signal?.addEventListener("abort", abort);
  let timer = setTimeout(abort, SILENCE_MS);
  try {
    options.signal?.throwIfAborted();
    const response = await fetch(address, { ...options, signal: stop.signal });
    const reader = response.clone().body?.getReader();
    const chunks = [];
    for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
      chunks.push(chunk.value);
      clearTimeout(timer);
      timer = setTimeout(abort, SILENCE_MS);
    }
    return { response, body: new Blob(chunks) };
  } catch {
    throw failure(address);
  } finally {
    clearTimeout(timer);
    options.signal?.removeEventListener("abort", abort);
  }
}

/** @param {string} address */
const failure = (address) => new DOMException(`${address} could not be downloaded.`, "NetworkError");

/** Whether a download has failed. Any other failure is one of the cache. @param {unknown} error */
export const isOfNetwork = (error) => error instanceof DOMException && error.name === "NetworkError";

/** A copy forgets its address: browsers refuse a redirected page, and a script would miss the version in its query. */
const copyOf = (/** @type {{ response: Response, body: Blob }} */ { response, body }) => new Response(body, response);

/**
 * A file of this build. If the host has other bytes, it rejects with an error that has `isChanged`.
 *
 * @param {string} path
 * @param {AbortSignal} [signal]
 */
export async function download(path, signal) {
  let isChanged = false;
  for (const source of SHELL.test(path) ? [path, spareOf(path)] : [path]) {
    // The browser's own cache may have the wrong bytes, and the second try replaces them.
    for (const cache of /** @type {const} */ (["default", "reload"])) {
      const answer = await get(TOP + source, { cache, signal });
      const { response, body } = answer;
      if (response.status === 200 && (await isOurs(path, body))) {
        if (source !== path)
          return new Response(body, { headers: { ...Object.fromEntries(response.headers), "content-type": "text/html" } });
        // Browsers keep compiled code only for an answer with an address.
        return path.startsWith(VERSION) && !response.redirected ? response : copyOf(answer);
      }
      isChanged = response.status === 200;
    }
  }
  throw Object.assign(failure(path), { isChanged });
}

/**
 * What the host says now, with the version that it names. Undefined if it is silent.
 *
 * @param {string} path
 * @param {RequestInit} [options]
 */
async function ask(path, options) {
  const answer = await get(TOP + path, { cache: "no-store", ...options }).catch(() => undefined);
  const text = answer?.response.ok ? await answer.body.text() : "";
  return answer && { ...answer, text, version: versionIn(text) };
}

/** A page of any version of ours, if the host has it now. @param {string} path */
export async function newestPage(path) {
  const answer = await ask(path, { cache: "reload" });
  return answer?.version ? copyOf(answer) : undefined;
}

/** Whether `cargo xtask serve` now has the port at which this site was stored (xtask/src/serve/http.rs). */
export async function isReplacedByServe() {
  if (!LOCAL_TOP.test(TOP)) return false;
  const answer = await ask("service-worker.js", { method: "HEAD", signal: AbortSignal.timeout(LOCAL_SILENCE_MS) });
  return answer?.response.headers.get("server") === "raft-playground-xtask";
}

/** @returns {Promise<import("../site/protocol.js").Host>} */
export async function askHost() {
  const front = await ask("version.txt", { redirect: "manual" });
  if (!front) return "silent";
  if (front.response.type === "opaqueredirect") {
    const page = await ask("offline/");
    if (page) return page.response.redirected && page.version ? "moved" : "odd";
    // Without CORS, we only learn that the new place answers.
    return (await ask("offline/", { mode: "no-cors" }))?.response.type === "opaque" ? "elsewhere" : "silent";
  }
  // Only a host that has the site, before and after, can mean a 404. Some answer each unknown address with the start page.
  const version = versionFrom(front);
  const script = await ask("service-worker.js", { cache: "no-cache" });
  const isGone = script?.response.status === 404 || (script?.version === version && script?.text.trim().startsWith("<"));
  if (script?.response.status === 410 || (version && isGone && versionFrom(await ask("version.txt")) === version)) return "off";
  return version === VERSION ? "current" : "odd";
}

/** @param {Awaited<ReturnType<typeof ask>>} answer for `version.txt` */
const versionFrom = (answer) => (answer?.version === answer?.text.trim() ? answer?.version : undefined);
