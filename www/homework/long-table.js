// A table that draws only its first rows, because the browser takes seconds to lay out the codes of a large class.
import { counted } from "./homework-view.js";

export class LongTable {
  #table;
  #rowsAtOnce;
  #more = Object.assign(document.createElement("button"), { type: "button", hidden: true });
  /** @type {string[][]} The rows that aren't drawn yet. */
  #rest = [];

  /** @param {HTMLElement} table inside an element that takes the focus @param {number} rowsAtOnce */
  constructor(table, rowsAtOnce) {
    this.#table = table;
    this.#rowsAtOnce = rowsAtOnce;
    table.parentElement?.after(this.#more);
    this.#more.addEventListener("click", () => {
      this.#draw(rowsAtOnce);
      if (this.#more.hidden) table.parentElement?.focus({ preventScroll: true });
    });
    addEventListener("beforeprint", () => this.#draw(Infinity));
  }

  /** @param {string[][]} rows the first one has the names of the columns */
  fill([names, ...rows]) {
    this.#table.replaceChildren(rowOf(names, "th"));
    this.#rest = rows;
    this.#draw(this.#rowsAtOnce);
  }

  /** @param {number} count */
  #draw(count) {
    for (const cells of this.#rest.splice(0, count)) this.#table.append(rowOf(cells, "td"));
    this.#more.hidden = this.#rest.length === 0;
    this.#more.textContent = `Show more (${counted(this.#rest.length, "row")} left)`;
  }
}

/** @param {string[]} cells @param {"th" | "td"} tag */
function rowOf(cells, tag) {
  const row = document.createElement("tr");
  for (const text of cells) row.appendChild(document.createElement(tag)).textContent = text;
  return row;
}
