// The menu of all tasks: their chapters with the progress, and then what concerns all tasks.
import { fill, icon, make } from "./dom.js";
import { menuOf } from "./menu.js";
import { tr } from "../../language/tr.js";
import { GROUPS, NAMES, titleOf } from "../tasks/tasks.js";
/** @import { Content } from "./dom.js" */

const EXERCISE_COUNT = NAMES.filter(Number).length;

/**
 * @param {(name: string) => boolean} isSolved
 * @param {(name: string) => void} navigateTo
 * @param {Content} lastItems
 */
export function taskListOf(isSolved, navigateTo, lastItems) {
  const label = make("span");
  const chapters = make("div", { className: "chapters" });
  const menu = menuOf("", [label, icon("down")], chapters, make("div", {}, lastItems));
  const tick = () => make("span", { className: "safe", role: "img", "aria-label": tr("solved") }, "✓");

  /** @param {string} name @param {boolean} isOpen */
  function link(name, isOpen) {
    const onclick = (/** @type {MouseEvent} */ event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      navigateTo(name);
    };
    const number = make("small", {}, Number(name) ? name : "★");
    const properties = { href: `?write=${name}`, onclick, "aria-current": isOpen ? "page" : undefined };
    return make("a", properties, number, " ", make("span", {}, titleOf(name)), isSolved(name) && tick());
  }

  /** @param {string} openTask */
  function draw(openTask) {
    const place = Number(openTask) ? tr(`Exercise ${openTask} of ${EXERCISE_COUNT}`) : tr("All tasks");
    fill(label, isSolved(openTask) && [tick(), " "], place);
    fill(
      chapters,
      GROUPS.map(({ group, titles }) => {
        const names = Object.keys(titles);
        // The chapters add up to the number in the menu's name, so the tasks with a star don't count.
        const exercises = names.filter(Number);
        const progress = make("small", {}, tr(`${exercises.filter(isSolved).length} of ${exercises.length}`));
        const links = names.map((name) => link(name, name === openTask));
        return make("details", { name: "chapter", open: openTask in titles }, make("summary", {}, group, " ", progress), links);
      }),
    );
  }

  return { element: make("nav", { "aria-label": tr("Exercises") }, menu), draw };
}
