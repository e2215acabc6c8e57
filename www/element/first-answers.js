// Keeps a student's first answers in the site's own tab, so that a reload gives no second try. In an embed, the host page keeps them.
import { mergeAnswers } from "../homework/saved-answers.js";
/** @import { Settings } from "./settings.js" */

/** Undefined unless a student does a lesson in the site's own tab. @param {Settings} settings @param {string | undefined} lesson */
function keyOf(settings, lesson) {
  const student = settings.site && settings.get("for");
  return student && lesson ? `raft-playground answers ${lesson} ${student.toLowerCase()}` : undefined;
}

/** @param {string | undefined} key */
function read(key) {
  try {
    return (key && localStorage.getItem(key)) || "";
  } catch {
    // The storage is blocked.
    return "";
  }
}

/** Adds the stored answers to the settings of a playground. @param {string} query @param {Settings} settings */
export function withFirstAnswers(query, settings) {
  const stored = read(keyOf(settings, settings.lesson));
  if (!stored) return query;
  const all = new URLSearchParams(query);
  all.set("answers", mergeAnswers(stored, all.get("answers") ?? ""));
  return String(all);
}

/**
 * Stores each answer, and loads the page again when another tab has stored one.
 *
 * @param {HTMLElement} host
 * @param {Settings} settings
 * @param {() => string | undefined} lesson returns the name of the open one
 * @param {AbortSignal} signal
 */
export function keepFirstAnswers(host, settings, lesson, signal) {
  const store = (/** @type {Event} */ event) => {
    const key = keyOf(settings, lesson());
    try {
      if (key) localStorage.setItem(key, mergeAnswers(read(key), /** @type {CustomEvent} */ (event).detail.answers));
    } catch {
      // The answers then last until the page is closed.
    }
  };
  host.addEventListener("answer", store, { signal });
  addEventListener(
    "storage",
    ({ key }) => key?.startsWith("raft-playground answers") && key === keyOf(settings, lesson()) && location.reload(),
    { signal },
  );
}
