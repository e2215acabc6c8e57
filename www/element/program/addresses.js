// Where the files of the program are. The build generates this module for each script (xtask/scripts/bundles.mjs); this file describes
// its exports, and stands in for it in tests.

/** @type {Record<string, URL>} The wasm files, the glue code, the style sheets and the translations, by their names. */
export const ADDRESSES = {};

/** @type {string[]} The wasm files for the sandbox of Write Raft: the main bundle, and then those of its part. */
export const SANDBOX = [];

/** @type {string} The folder of this version, if there is one. */
export const VERSION = "";

/** @type {boolean} Whether all of dist/ is there. Only that has the kit, and a file for each lesson next to the program. */
export const HAS_SITE = false;

/** @type {string} The address of the site, if `cargo xtask dist --url` has named it. */
export const PUBLISHED_AT = "";

/** @type {URL | string} The earlier texts of the lessons, which old completion codes need. */
export const PAST_LESSONS = "";

/** @type {Record<string, string>} The main script of Write Raft in each language, as a path in the folder of the version. */
export const WRITE_SCRIPTS = {};

/** Starts background-worker.js. */
export const createWorker = () => new Worker("worker.js", { type: "module" });
