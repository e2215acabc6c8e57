// A line between two areas, which the pointer and the arrow keys move.
import { make } from "./dom.js";

/** In percent of the room for both areas. */
const [LEAST, MOST, STEP] = [15, 85, 5];

/**
 * @param {string} label
 * @param {string} property the custom property of its parent that gets the size of the area before it
 * @param {{ isVertical: boolean, percent: number }} how
 */
export function dividerOf(label, property, { isVertical, percent }) {
  const limits = { "aria-valuemin": LEAST, "aria-valuemax": MOST, "aria-valuenow": percent };
  const orientation = isVertical ? "vertical" : "horizontal";
  const element = make("div", {
    className: "divider",
    tabIndex: 0,
    role: "separator",
    "aria-label": label,
    "aria-orientation": orientation,
    ...limits,
  });
  const resize = (/** @type {number} */ wanted) => {
    const size = Math.max(LEAST, Math.min(wanted, MOST));
    element.ariaValueNow = String(Math.round(size));
    element.parentElement?.style.setProperty(property, `${size}%`);
  };
  element.onpointerdown = (event) => {
    // Otherwise, dragging selects text.
    event.preventDefault();
    element.setPointerCapture(event.pointerId);
  };
  element.onpointermove = ({ pointerId, clientX, clientY }) => {
    const room = element.hasPointerCapture(pointerId) && element.parentElement?.getBoundingClientRect();
    if (!room) return;
    resize(100 * (isVertical ? (clientX - room.left) / room.width : (clientY - room.top) / room.height));
  };
  element.onkeydown = (event) => {
    const at = (isVertical ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"]).indexOf(event.key);
    if (at < 0) return;
    event.preventDefault();
    // Until it is moved, the style sheet chooses the size.
    const [area, room] = [element.previousElementSibling, element.parentElement].map(
      (box) => box?.[isVertical ? "clientWidth" : "clientHeight"],
    );
    resize((100 * Number(area)) / Number(room) + (at ? STEP : -STEP));
  };
  return element;
}
