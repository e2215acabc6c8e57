// What the site's pages and its service worker (www/service-worker) agree on. A page can meet the worker of another version.

/**
 * A message of a page. `keep` stores the files that the page has used. `check` asks the host once for each visit, and acts on
 * its answer. `reload` lets the next page come from the host. The others are about the whole copy.
 *
 * @typedef {object} Question
 * @property {"keep" | "check" | "reload" | "look" | "store" | "remove"} action
 * @property {string} [folder] of the page's language. Not with a new action: the first released worker would take that for `remove`
 * @property {string} [version] of the page
 * @property {string[]} [used] addresses
 */

/**
 * What a host does:
 * - `current`: it has the worker's version.
 * - `off`: it has removed the worker (docs/hosting.md).
 * - `moved`: it redirects to this site at another address.
 * - `elsewhere`: it redirects to a place that the worker may not read.
 * - `odd`: it says anything else, such as another version, an error, or "sign in".
 *
 * @typedef {"current" | "off" | "moved" | "elsewhere" | "odd" | "silent"} Host
 */

/**
 * The worker's answer. It sends the fields as it learns them.
 *
 * @typedef {object} Status
 * @property {number} files in the whole copy
 * @property {number} missing
 * @property {number} download in bytes, with gzip
 * @property {number} size in bytes
 * @property {boolean} isWanted
 * @property {Host} host
 * @property {string} failure the name of an error
 * @property {boolean} isChanged whether a `NetworkError` is about wrong bytes. Earlier pages take any other name for a failure of the cache
 * @property {boolean} isDone whether this is the last message
 */

/** What the names of a site's caches begin with. All projects on one origin share their caches. @param {string} top */
export const cachePrefix = (top) => `raft-playground ${top} `;

/**
 * Sends a question, and returns the port on which the answers arrive.
 *
 * @param {ServiceWorker} worker
 * @param {Question} question
 * @param {(status: Partial<Status>) => void} onAnswer
 */
export function ask(worker, question, onAnswer) {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) => {
    if (data.isDone) port1.close();
    onAnswer(data);
  };
  worker.postMessage(question, [port2]);
  return port1;
}
