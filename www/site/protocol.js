// What the site's pages and its service worker (www/service-worker) agree on. A page can meet the worker of another version.

/**
 * A message of a page.
 *
 * @typedef {object} Question
 * @property {"keep" | "look" | "store" | "remove"} action `keep` is about the files that the page has used, the others about the whole copy
 * @property {string} folder of the page's language
 * @property {string} [version] of the page
 * @property {string[]} [used] addresses
 */

/**
 * The state of the whole copy. The worker sends its fields as it learns them.
 *
 * @typedef {object} Status
 * @property {number} files
 * @property {number} missing
 * @property {number} download in bytes, with gzip
 * @property {number} size in bytes
 * @property {boolean} isWanted
 * @property {string} failure the name of an error
 * @property {boolean} isDone whether this is the last message
 */

/** What the names of a site's caches begin with. All projects on one origin share their caches. @param {string} top */
export const cachePrefix = (top) => `raft-playground ${top} `;
