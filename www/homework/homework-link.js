// The link to a homework. Its fragment has a setting `do` for each lesson: the name of a lesson, a task of Write Raft, or the
// compressed text of a lecturer's own scenario.
import { pack, unpack } from "../write/storage/packed.js";

/** Marks a lecturer's own scenario. No name of a lesson begins with it. */
export const OWN_PREFIX = "~";
/** Marks a task of Write Raft, as in its completion code. */
export const WRITE_PREFIX = "write-";
/** The most characters that a compressed text in the link may expand to. It equals `Scenario::MAX_BYTES`. */
export const MAX_TEXT_LENGTH = 2 ** 20;

/** The address of this page with these settings. @param {URLSearchParams | string[][]} settings */
export const linkWith = (settings) => `${location.href.split("#")[0]}#${new URLSearchParams(settings)}`;

/** The link that sets these lessons. @param {string[]} lessons */
export const linkTo = (lessons) => linkWith(lessons.map((lesson) => ["do", lesson]));

/** Whether a link leads to the computer that it is opened on, so that it works for nobody else. @param {string} link */
export function isLocal(link) {
  const { protocol, hostname } = new URL(link);
  return protocol === "file:" || /^(127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|(.+\.)?localhost\.?)$/.test(hostname);
}

/** @param {string} text */
export const packScenario = async (text) => OWN_PREFIX + (await pack(text));

/** Rejects if the text is damaged, and with a RangeError if it is too long. @param {string} packed */
export const unpackScenario = (packed) => unpack(packed.slice(OWN_PREFIX.length), MAX_TEXT_LENGTH);
