// A menu that looks and behaves like those of the playground (src/ui/menu.rs). www/element/manners.js closes it from outside.
import { make } from "./dom.js";
/** @import { Content } from "./dom.js" */

/**
 * The menu closes after a choice, on Escape, and when the focus moves elsewhere. An item with the class `stays` leaves it open.
 *
 * @param {string} className
 * @param {Content} name
 * @param {Content[]} items
 */
export function menuOf(className, name, ...items) {
  const summary = make("summary", {}, name);
  const body = make("div", { className: "menu-body", tabIndex: -1 }, ...items);
  const menu = make("details", { className: `menu of-items ${className}` }, summary, body);
  const close = () => {
    summary.focus();
    menu.open = false;
  };
  // It closes before the item acts, because that may move the focus.
  const onChoice = (/** @type {Event} */ { target }) => /** @type {Element} */ (target).closest(":is(button, a):not(.stays)") && close();
  body.addEventListener("click", onChoice, { capture: true });
  menu.addEventListener("keydown", (event) => {
    if (event.key !== "Escape" || !menu.open) return;
    event.preventDefault();
    close();
  });
  menu.addEventListener("focusout", ({ relatedTarget }) => {
    if (relatedTarget instanceof Node && !menu.contains(relatedTarget)) menu.open = false;
  });
  return menu;
}
