// What is in sight. A wide frame has the code beside the result, and a narrow one only one of them. write.css arranges that by the
// attributes that this file sets.
import { button } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { Picture } from "./picture.js" */

/** @typedef {"code" | "result" | "call" | "figure"} View Figure 2 takes the place of the picture. So does the call, in a narrow frame. */
/** @typedef {"hint" | "choices" | ""} Aid What takes the place of the pane below the code. */

export class Arrangement {
  #columns;
  #picture;
  #result;
  toResult = button(tr("Result"), () => this.show("result"), { className: "to-result" });
  toCode = button(tr("Back to the code"), () => this.show("code"), { className: "to-code" });
  toCall = button(tr("Details, console and variables"), () => this.#toggle("call"), { className: "to-call" });
  toFigure = button(tr("Figure 2"), () => this.#toggle("figure"), { className: "to-figure" });
  aids = {
    hint: button(tr("Hint"), () => this.#toggleAid("hint")),
    choices: button(tr("Pick lines"), () => this.#toggleAid("choices"), { className: "to-choices" }),
  };

  /** @param {HTMLElement} columns @param {Picture} picture @param {HTMLElement} result */
  constructor(columns, picture, result) {
    this.#columns = columns;
    this.#picture = picture;
    this.#result = result;
    this.reset();
  }

  /** Shows the code of a task that has just been opened. */
  reset() {
    this.show("code");
    this.#showAid("");
  }

  /** Shows the result of a run that the learner has asked for. Figure 2 stays, if it is beside the code. */
  showRun() {
    if (this.#columns.dataset.view !== "figure") this.show("result");
    if (this.#columns.dataset.aid === "hint") this.#showAid("");
  }

  /** @param {View} view */
  show(view) {
    const focused = this.#columns.querySelector(":focus");
    this.#columns.dataset.view = view;
    this.toFigure.ariaPressed = String(view === "figure");
    this.toCall.ariaExpanded = String(view === "call");
    this.#picture.showFigure(view === "figure");
    // In a narrow frame, the focus follows to the other view. The editor doesn't get it, because that would open a phone's keyboard.
    const isNarrow = [this.#result, this.#columns.querySelector(".editor")].some((part) => !part?.getClientRects().length);
    if (!focused || !isNarrow || (focused.getClientRects().length && !focused.matches(".run"))) return;
    const next = view === "code" ? this.#columns.querySelector(".run") : this.#result;
    /** @type {HTMLElement | null} */ (next)?.focus({ preventScroll: true });
    this.#columns.scrollTop = 0;
    // In a tiny window, as at 400 % zoom, the page itself scrolls.
    next?.scrollIntoView({ block: "nearest" });
  }

  /** @param {Aid} aid */
  #showAid(aid) {
    this.#columns.dataset.aid = aid;
    for (const [name, toggle] of Object.entries(this.aids)) toggle.ariaExpanded = String(name === aid);
  }

  /** @param {View} view */
  #toggle(view) {
    this.show(this.#columns.dataset.view === view ? "result" : view);
  }

  /** @param {Aid} aid */
  #toggleAid(aid) {
    const isOpen = this.#columns.dataset.aid === aid && this.#columns.dataset.view === "code";
    this.show("code");
    this.#showAid(isOpen ? "" : aid);
    this.#columns.querySelector(`.${aid}`)?.scrollIntoView({ block: "nearest" });
  }
}
