// The oldest browsers, by MDN's names. tests/page/versions.test.mjs checks our code and our texts against them.

/** Everything works in these. */
export const PROMISED = { chrome: 123, edge: 123, firefox: 125, safari: 17.5, safari_ios: 17.5 };

/** The page runs in these, which are the first with popovers. Older ones get a message (www/site/poster.js). */
export const RUNS_IN = { chrome: 114, edge: 114, firefox: 125, safari: 17, safari_ios: 17 };
