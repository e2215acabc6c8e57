// Where a result appears: its headline and reason above the picture, and its details in tabs below the code, with Console and Variables.
import { Debugger } from "./debugger.js";
import { button, fill, make, paragraph } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { Content } from "./dom.js" */
/** @import { Picture } from "./picture.js" */
/** @import { Result } from "./results.js" */

const [DETAILS, CONSOLE, VARIABLES] = [0, 1, 2];

export class Pane {
  result = make("div", { className: "result", tabIndex: -1, role: "group", "aria-label": tr("Result") });
  #details = make("div", { className: "details", tabIndex: 0, role: "group", "aria-labelledby": `tab-${DETAILS}` });
  #columns;
  #debugger;
  #detailsName = make("span");
  #printedCount = make("small");
  #tabs = [this.#detailsName, [tr("Console"), this.#printedCount], tr("Variables")].map((name, index) =>
    button(name, () => this.#open(index), { role: "tab", id: `tab-${index}`, "aria-controls": `panel-${index}` }),
  );
  #panels;
  #openTab = DETAILS;

  /** @param {HTMLElement} columns gets the attribute `data-result` once there is one @param {Picture} picture */
  constructor(columns, picture) {
    this.#columns = columns;
    this.#debugger = new Debugger(picture);
    this.#panels = [this.#details, this.#debugger.console, this.#debugger.variables].map((content, index) =>
      make("div", { role: "tabpanel", id: `panel-${index}`, "aria-labelledby": `tab-${index}` }, content),
    );
    const onkeydown = (/** @type {KeyboardEvent} */ { key }) => {
      const offset = { ArrowLeft: this.#tabs.length - 1, ArrowRight: 1 }[key];
      if (!offset) return;
      this.#open((this.#openTab + offset) % this.#tabs.length);
      this.#tabs[this.#openTab].focus();
    };
    this.element = make(
      "div",
      { className: "pane" },
      make("div", { role: "tablist", "aria-label": tr("The latest run"), onkeydown }, this.#tabs),
      this.#panels,
    );
    picture.onMove = () => this.#debugger.draw();
    picture.onOpen = (moments) => {
      const lines = this.#debugger.open(moments);
      this.#printedCount.textContent = lines ? ` ${lines.toLocaleString("en")}` : "";
    };
    picture.onServer = (server, isClicked) => {
      if (isClicked) this.#open(VARIABLES);
      this.#debugger.choose(server);
    };
  }

  /**
   * Shows a result. If the tab Console is open, it stays open, because the learner is waiting for printed lines.
   *
   * @param {Result} result
   * @param {number} [server] the server to select in the tab Variables
   */
  show({ kind, summary, detailsName, details }, server) {
    this.#columns.dataset.result = kind;
    fill(this.result, summary).classList.remove("stale");
    this.#detailsName.textContent = detailsName ?? tr("Details");
    const hasDetails = [details].flat().some(Boolean);
    fill(this.#details, hasDetails ? details : paragraph(tr("This run has no further details."), "where"));
    this.result.scrollTop = this.#details.scrollTop = 0;
    if (this.#openTab !== CONSOLE) this.#open(DETAILS);
    if (server) this.#debugger.choose(server);
  }

  /** Shows an introduction until the first result of a task. @param {Content} introduction @param {string} print the function that prints */
  reset(introduction, print = "console.log") {
    delete this.#columns.dataset.result;
    this.#debugger.print = print;
    this.#open(DETAILS);
    fill(this.result, introduction).classList.remove("stale");
  }

  /** @param {number} selected */
  #open(selected) {
    this.#openTab = selected;
    for (const [index, tab] of this.#tabs.entries()) {
      Object.assign(tab, { ariaSelected: String(index === selected), tabIndex: index === selected ? 0 : -1 });
      this.#panels[index].hidden = index !== selected;
    }
    this.#debugger.draw();
  }
}
