// The layout check: it goes through the page as a visitor does, and measures each screen. Its parts are in layout/.
import { numberFaults } from "./layout/numbers.mjs";
import { pageOf } from "./layout/page.mjs";
import { rulesOf } from "./layout/rules.mjs";
import { sightOf } from "./layout/sight.mjs";
import { toursOf } from "./layout/tours.mjs";

/**
 * For `page.evaluate`, which takes the text of one function: sets `window.layoutCheck`. Its argument has the smallest `letters` and the
 * smallest `target` in pixels, and whether the page `presents`.
 */
export const installLayoutCheck = new Function(
  "screen",
  `const page = (${pageOf})(document.querySelector("raft-playground"));
  const rules = (${rulesOf})(page, ${sightOf}, ${numberFaults}, screen);
  window.layoutCheck = { ...page, ...rules, tours: (${toursOf})(page, rules) };`,
);
