// Replays completion codes. Students and lecturers get their points from here, so both see the same.
import { PAST_LESSONS } from "../element/program/addresses.js";
import { load as loadProgram } from "../element/program/load.js";

/** @type {Promise<[Awaited<ReturnType<typeof loadProgram>>, string]> | null} */
let loading = null;
/** Loads the program and the earlier texts of lessons, only once. If that fails, the next call tries again. */
export function loadChecker() {
  loading ??= Promise.all([loadProgram(), fetchPastLessons()]);
  loading.catch(() => (loading = null));
  return loading;
}

export async function fetchPastLessons() {
  const response = await fetch(PAST_LESSONS);
  if (!response.ok) throw new Error(`past-lessons.txt is missing (${response.status})`);
  return response.text();
}

/** A lecturer's own scenario, in the format of past-lessons.txt. @param {string} text */
export const asPastLesson = (text) => `=== own\n${text}\n`;
