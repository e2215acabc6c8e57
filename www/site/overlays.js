// A card, and Details on a phone, look like pages of their own. So the browser's Back closes them, and the site's header gives way to Details.
//
// The first overlay at a place adds a twin of the place's entry to the history. A page can't remove an entry, so the twin stays
// when a button closes the overlay. The next overlay uses it again, and otherwise Back and Forward skip it. In a new tab there
// is nothing to skip to, and Back would seem to do nothing. So there, the page leaves the twin itself.

/** Details is a sheet in a window of this size (www/styles/tools/drawer.css). */
const NARROW = "(max-width: 35em)";

/**
 * Follows the overlays of a playground. Returns what to call when the browser has moved between an entry and its twin.
 *
 * @param {HTMLElement} app
 * @param {() => object} entry the state of the current place's entry
 * @param {() => void} dismiss
 */
export function followOverlays(app, entry, dismiss) {
  const isOpen = () => "inspecting" in app.dataset || ("sheet" in app.dataset && matchMedia(NARROW).matches);
  const showHeader = () => {
    const classes = document.getElementById("site")?.classList;
    classes?.toggle("under-sheet", "sheet" in app.dataset);
    classes?.toggle("shares-menu", "hasMenu" in app.dataset);
  };
  let path = app.dataset.path;
  let isLeavingTwin = false;
  const follow = () => {
    showHeader();
    // A place that opens with its sheet is left as a whole.
    const isSamePlace = path === app.dataset.path || path === "playground/";
    path = app.dataset.path;
    if (!isOpen() && history.state?.isTwin && history.length === 2 && !isLeavingTwin) {
      isLeavingTwin = true;
      history.back();
    }
    if (!isOpen() || !isSamePlace || history.state?.isTwin) return;
    history.replaceState({ ...history.state, ...entry() }, "");
    history.pushState({ ...history.state, isTwin: true }, "");
  };
  new MutationObserver(follow).observe(app, { attributeFilter: ["data-inspecting", "data-sheet", "data-has-menu", "data-path"] });
  showHeader();
  return () => {
    if (isLeavingTwin) {
      isLeavingTwin = false;
      // Another overlay may have opened meanwhile.
      follow();
    } else if (history.state.isTwin) history.forward();
    else if (isOpen()) dismiss();
    else history.back();
  };
}
