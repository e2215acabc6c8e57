// What depends on the translations in po/. The build generates this module (xtask/scripts/generated.mjs); this file describes its
// exports, and stands in for it in tests.

/** The tags of the languages. English is the first. */
export const LANGUAGES = ["en"];

/**
 * The translations of the element's screens, by the language and then by the English text. They are part of the script, because
 * those screens appear when no other download succeeds.
 *
 * @type {Record<string, Record<string, string>>}
 */
export const SCREEN_TEXTS = {};

/** @type {Record<string, () => Promise<typeof import("../write/view/view.js")>>} Loads Write Raft in a language, if this copy has it. */
export const WRITE_IN = {};
