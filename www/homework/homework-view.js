// What the lecturer's and the student's side of homework.html both show.
import { element } from "../element/screens.js";
import { byId } from "./by-id.js";
import { WRITE_PREFIX } from "./homework-link.js";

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

/**
 * A playground with a student's variant of a lesson.
 *
 * @param {string | null} number the student's
 * @param {{ name?: string, text?: string }} lesson the name of a lesson or task, or the text of a lecturer's own scenario
 * @param {string} [answers] those that the student has already given in it
 */
export function playgroundFor(number, { name, text }, answers) {
  const playground = document.createElement("raft-playground");
  const task = name?.startsWith(WRITE_PREFIX)
    ? { write: name.slice(WRITE_PREFIX.length) }
    : { scenario: name, answers, controls: LOCKED_CONTROLS };
  for (const [setting, value] of Object.entries({ ...task, for: number })) {
    if (value) playground.setAttribute(setting, value);
  }
  if (text) playground.append(element("script", { type: "text/raft" }, [text]));
  return playground;
}
