// The navigation of Write Raft: the groups of tasks with their progress, and the tasks of the open group.
import { make } from "./dom.js";
import { tr } from "../../language/tr.js";
import { GROUPS, titleOf } from "../tasks/tasks.js";
/** @import { Content } from "./dom.js" */

/**
 * @param {string} openTask
 * @param {(name: string) => boolean} isSolved
 * @param {(name: string) => void} navigateTo
 */
export function taskListOf(openTask, isSolved, navigateTo) {
  /** @type {(name: string, properties: object, ...content: Content[]) => HTMLElement} */
  const link = (name, properties, ...content) => {
    const onclick = (/** @type {MouseEvent} */ event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      navigateTo(name);
    };
    return make("a", { href: `?write=${name}`, onclick, ...properties }, ...content);
  };
  const task = (/** @type {string} */ name) => {
    const title = `${Number(name) ? `${name}. ` : ""}${titleOf(name)}`;
    const label = isSolved(name) ? tr(`${title}, solved`) : title;
    const properties = { title: label, "aria-label": label, "aria-current": name === openTask ? "page" : undefined };
    return link(
      name,
      { ...properties, className: `${isSolved(name) ? "solved" : ""} ${Number(name) ? "" : "whole-file"}` },
      Number(name) ? name : `★ ${titleOf(name)}`,
    );
  };
  const groups = GROUPS.map(({ group, titles }) => {
    const [names, isOpen] = [Object.keys(titles), openTask in titles];
    const solved = names.filter(isSolved).length;
    const first = isOpen ? openTask : (names.find((name) => !isSolved(name)) ?? names[0]);
    const element = link(first, { "aria-current": isOpen || undefined }, group, " ", make("small", {}, tr(`${solved} of ${names.length}`)));
    element.style.setProperty("--done", `${(100 * solved) / names.length}%`);
    return element;
  });
  const open = GROUPS.flatMap(({ titles }) => (openTask in titles ? Object.keys(titles) : []));
  return [make("div", { className: "groups" }, groups), make("div", { className: "tasks" }, open.map(task))];
}
