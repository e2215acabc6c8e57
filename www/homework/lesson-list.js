// The paths and the lessons that a lecturer chooses from.
import { element } from "../element/screens.js";
import { byId } from "./by-id.js";
import { counted } from "./homework-view.js";
/** @import { Course } from "./types.js" */

/** @typedef {{ topic: string, name: string, title: string, points: number, minutes: number, path: number | null, box: HTMLInputElement }} Choice */

/**
 * Shows a button for each path, and a checkbox for each lesson.
 *
 * @param {Course} course
 * @param {{ onPath: () => void, onPreview: (name: string) => void }} listeners
 */
export function listLessons(course, { onPath, onPreview }) {
  /** @type {Choice[]} */
  const choices = course.map(([topic, name, title, points, minutes, path]) => {
    const box = element("input", { type: "checkbox", name: "do", value: name });
    return { topic, name, title, points, minutes, path, box };
  });
  const topics = [...new Set(choices.map(({ topic }) => topic))].map((topic, index) => {
    const lessons = choices.filter((choice) => choice.topic === topic);
    const count = element("small", {});
    const summary = element("summary", {}, [element("span", {}, [topic]), " ", count]);
    // Every path begins with the first topic. The others are closed, or the Tab key would have to pass all lessons.
    const group = element("details", { open: index === 0 }, [summary, ...lessons.map((choice) => row(choice, onPreview))]);
    group.dataset.topic = topic;
    byId("lessons").append(group);
    return { lessons, count };
  });
  const lengths = [...new Set(choices.flatMap(({ path }) => path ?? []))].sort((one, other) => one - other);
  const paths = lengths.map((minutes) => {
    const lessons = choices.filter(({ path }) => path && path <= minutes);
    const onclick = () => {
      for (const choice of choices) choice.box.checked = lessons.includes(choice);
      showChosen();
      onPath();
    };
    const words = [element("b", {}, [`${minutes}-minute path`]), " ", element("small", {}, [counted(lessons.length, "lesson")])];
    return { lessons, button: byId("paths").appendChild(element("button", { type: "button", onclick }, words)) };
  });

  function showChosen() {
    for (const { lessons, count } of topics) {
      const chosen = lessons.filter(({ box }) => box.checked).length;
      const kind = lessons.some(({ path }) => path) ? "" : "optional";
      count.textContent = chosen ? `${chosen} of ${lessons.length} chosen` : kind;
    }
    for (const { lessons, button } of paths) {
      button.setAttribute("aria-pressed", `${choices.every((choice) => choice.box.checked === lessons.includes(choice))}`);
    }
  }
  byId("lessons").addEventListener("change", showChosen);
  showChosen();
}

/** @param {Choice} choice @param {(name: string) => void} onPreview */
function row({ name, title, points, minutes, path, box }, onPreview) {
  const facts = [path ? `${path}-minute path` : "optional", minutes && `${minutes} min`, counted(points, "point")];
  const words = element("span", {}, [title, " ", element("small", {}, [facts.filter(Boolean).join(" · ")])]);
  const label = ["Preview", element("span", { className: "unseen" }, [`: ${title}`])];
  const preview = element("button", { type: "button", onclick: () => onPreview(name) }, label);
  return element("div", { className: "choice" }, [element("label", {}, [box, words]), preview]);
}
