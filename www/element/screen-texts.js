// The translations of the screens while loading and after a failure. They are part of the script, because no other download may
// succeed. xtask/write.mjs generates this module from po/.

/** @type {Record<string, Record<string, string>>} By the language, and then by the English text. */
export const SCREEN_TEXTS = {};
