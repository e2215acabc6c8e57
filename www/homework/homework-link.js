// The link to a homework. Its fragment has a setting `do` for each lesson: the name of a lesson, a task of Write Raft, or the
// compressed text of a lecturer's own scenario.
import { pack, unpack } from "../write/storage/packed.js";

/** Marks a lecturer's own scenario. No name of a lesson begins with it. */
export const OWN_PREFIX = "~";
/** With a second mark, all students get the scenario's own names and run. */
const UNCHANGED_PREFIX = "~~";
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

/** @param {string} text @param {boolean} isRenamed whether each student gets other names and another seed */
export const packScenario = async (text, isRenamed) => (isRenamed ? OWN_PREFIX : UNCHANGED_PREFIX) + (await pack(text));

/** @param {string} packed */
export const isRenamed = (packed) => !packed.startsWith(UNCHANGED_PREFIX);

/** Rejects if the text is damaged, and with a RangeError if it is too long. @param {string} packed */
export const unpackScenario = (packed) => unpack(packed.replace(/^~+/, ""), MAX_TEXT_LENGTH);
