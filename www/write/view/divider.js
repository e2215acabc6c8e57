// A draggable separator between two areas. The arrow keys move it, too, and so does a click.
import { make } from "./dom.js";

/** Percentages of the space that both areas share. */
const [MIN_PERCENT, MAX_PERCENT, STEP_PERCENT] = [15, 85, 5];
/** Each click goes to the next of these sizes. */
const CLICK_PERCENTS = [35, 50, 70];
/** A pointer that has moved less than this many pixels counts as a click. */
const DRAG_THRESHOLD = 4;

/**
 * @param {string} label
 * @param {string} property the CSS custom property, on the parent, that gets the size of the first area
 * @param {{ isVertical: boolean, percent: number }} options
 */
export function dividerOf(label, property, { isVertical, percent }) {
  const limits = { "aria-valuemin": MIN_PERCENT, "aria-valuemax": MAX_PERCENT, "aria-valuenow": percent };
  const orientation = isVertical ? "vertical" : "horizontal";
  const element = make("div", {
    className: "divider",
    tabIndex: 0,
    role: "separator",
    "aria-label": label,
    "aria-orientation": orientation,
    ...limits,
  });
  const resize = (/** @type {number} */ requested) => {
    const size = Math.max(MIN_PERCENT, Math.min(requested, MAX_PERCENT));
    element.ariaValueNow = String(Math.round(size));
    element.parentElement?.style.setProperty(property, `${size}%`);
  };
  // The size is measured, because the style sheet chooses it until the divider is first moved.
  const currentPercent = () => {
    const [area, total] = [element.previousElementSibling, element.parentElement].map(
      (box) => box?.[isVertical ? "clientWidth" : "clientHeight"],
    );
    return (100 * Number(area)) / Number(total);
  };
  /** @type {number | undefined} Where the pointer went down, until it has moved. */
  let pressedAt;
  element.onpointerup = () => {
    if (pressedAt !== undefined) resize(CLICK_PERCENTS.find((size) => currentPercent() + STEP_PERCENT < size) ?? CLICK_PERCENTS[0]);
    pressedAt = undefined;
  };
  element.onpointerdown = (event) => {
    pressedAt = isVertical ? event.clientX : event.clientY;
    // Otherwise, dragging selects text.
    event.preventDefault();
    element.setPointerCapture(event.pointerId);
  };
  element.onpointermove = ({ pointerId, clientX, clientY }) => {
    const parentBox = element.hasPointerCapture(pointerId) && element.parentElement?.getBoundingClientRect();
    // The first area doesn't always begin at the edge of the parent.
    const areaBox = element.previousElementSibling?.getBoundingClientRect();
    if (!parentBox || !areaBox) return;
    if (pressedAt !== undefined && Math.abs((isVertical ? clientX : clientY) - pressedAt) < DRAG_THRESHOLD) return;
    pressedAt = undefined;
    resize(100 * (isVertical ? (clientX - areaBox.left) / parentBox.width : (clientY - areaBox.top) / parentBox.height));
  };
  element.onkeydown = (event) => {
    const direction = (isVertical ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"]).indexOf(event.key);
    if (direction < 0) return;
    event.preventDefault();
    resize(currentPercent() + (direction ? STEP_PERCENT : -STEP_PERCENT));
  };
  return element;
}
