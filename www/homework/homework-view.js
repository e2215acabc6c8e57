// What the lecturer's and the student's side of homework.html both show.
import { element } from "../element/screens.js";
import { byId } from "./by-id.js";
import { WRITE_PREFIX } from "./homework-link.js";
import { RENAMED_MARK } from "./saved-answers.js";
/** @import { SetLesson } from "./types.js" */

/** The controls that lead away from the homework, and the one that copies the code of a single lesson, which isn't handed in. */
const LOCKED_CONTROLS = "-play-lesson -show-library -free-play -copy-code";

/** @param {string} id */
export const show = (id, isVisible = true) => (byId(id).hidden = !isVisible);

/** Replaces the content of an element with an error message. @param {string} id @param {string} text */
export const showError = (id, text) => byId(id).replaceChildren(element("span", { className: "error" }, [text]));

/** Such as “1 lesson” or “2 lessons”. @param {number} count @param {string} noun */
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** The form in a section of the page. @param {string} id */
export const formIn = (id) => /** @type {HTMLFormElement} */ (byId(id).querySelector("form"));

/** The answers to open a lesson with. Their mark chooses the variant. @param {SetLesson} lesson @param {string} [answers] */
export const answersIn = ({ isRenamed }, answers) => answers || (isRenamed ? RENAMED_MARK : "");

/**
 * A playground with a student's variant of a lesson.
 *
 * @param {string | null} number the student's
 * @param {SetLesson} lesson
 * @param {string} [answers] those that the student has already given in it
 */
export function playgroundFor(number, lesson, answers) {
  const { name, text } = lesson;
  const playground = document.createElement("raft-playground");
  const task = name?.startsWith(WRITE_PREFIX)
    ? { write: name.slice(WRITE_PREFIX.length) }
    : { scenario: name, answers: answersIn(lesson, answers), controls: LOCKED_CONTROLS };
  for (const [setting, value] of Object.entries({ ...task, for: number })) {
    if (value) playground.setAttribute(setting, value);
  }
  if (text) playground.append(element("script", { type: "text/raft" }, [text]));
  return playground;
}
