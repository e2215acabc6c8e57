// Presents the lessons of a homework in a lecture, one after another.
import { load as loadProgram } from "../element/program/load.js";
import { element } from "../element/screens.js";
import { linkWith, OWN_PREFIX, unpackScenario, WRITE_PREFIX } from "./homework-link.js";

/**
 * A reload continues the lecture: the setting `present` has the number of the lesson, counted from 1, and the playground
 * restores the moment.
 *
 * @param {URLSearchParams} settings
 */
export async function presentLessons(settings) {
  const lessons = settings.getAll("do").filter((lesson) => !lesson.startsWith(WRITE_PREFIX));
  const playground = document.createElement("raft-playground");
  for (const [name, value] of Object.entries({ address: "", page: "./", present: "", controls: "-play-lesson" })) {
    playground.setAttribute(name, value);
  }
  const agenda = element("nav", { className: "agenda", ariaLabel: "Lessons of this lecture" });
  const currentNumber = () => Number(settings.get("present"));
  /** @param {number} number */
  const openLesson = async (number) => {
    const lesson = lessons[number - 1];
    if (!lesson) return;
    settings.set("present", `${number}`);
    history.replaceState(null, "", linkWith(settings));
    for (const [index, button] of [...agenda.children].entries()) button.ariaCurrent = index === number - 1 ? "step" : null;
    await playground.open(lesson.startsWith(OWN_PREFIX) ? await unpackScenario(lesson) : lesson);
  };
  const focusPlayground = () => /** @type {HTMLElement | null} */ (playground.shadowRoot?.querySelector(".app"))?.focus();

  // The topic, the name and the title of each lesson, in turn.
  const catalog = (await loadProgram()).lessons();
  for (const [index, lesson] of lessons.entries()) {
    const title = lesson.startsWith(OWN_PREFIX) ? "Your own scenario" : (catalog[catalog.indexOf(lesson) + 1] ?? lesson);
    const onclick = () => openLesson(index + 1).then(focusPlayground);
    const ariaCurrent = index + 1 === currentNumber() ? "step" : null;
    agenda.append(element("button", { type: "button", ariaCurrent, onclick }, [`${index + 1}. ${title}`]));
  }
  document.title = "Lecture · Raft Playground";
  playground.addEventListener("next", () => openLesson(currentNumber() + 1));
  playground.addEventListener("ready", () => playground.state?.scenario ?? openLesson(currentNumber()), { once: true });
  document.body.className = "present";
  document.querySelector("main")?.replaceChildren(element("h1", {}, ["Lecture"]), agenda, playground);
}
