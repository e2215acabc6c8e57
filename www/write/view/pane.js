// The tabs beside the code: the result, the console, and the variables.
import { Debugger } from "./debugger.js";
import { button, fill, make } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { Content } from "./dom.js" */
/** @import { Picture } from "./picture.js" */

const [RESULT, CONSOLE, VARIABLES] = [0, 1, 2];

export class Pane {
  result = make("div", { className: "result", tabIndex: 0, role: "group", "aria-label": tr("Result") });
  /** Repeats the headline of the result while that is out of sight, and leads to it. */
  shortcut = button("", () => this.#visit(), { hidden: true });
  #sight = new IntersectionObserver((all) => this.#repeat(all.at(-1)?.isIntersecting ? undefined : all[0].target), { threshold: 0.9 });
  #debugger;
  #notes = [make("small"), make("small"), undefined];
  #tabs = [tr("Result"), tr("Console"), tr("Variables")].map((name, at) =>
    button([name, this.#notes[at]], () => this.#open(at), { role: "tab", id: `tab-${at}`, "aria-controls": `panel-${at}` }),
  );
  #panels;
  #at = RESULT;
  /** Whether the details of a result are open. They stay so from run to run. */
  #isUnfolded = false;

  /** @param {Picture} picture */
  constructor(picture) {
    this.#debugger = new Debugger(picture);
    this.#panels = [this.result, this.#debugger.console, this.#debugger.variables].map((content, at) =>
      make("div", { role: "tabpanel", id: `panel-${at}`, "aria-labelledby": `tab-${at}` }, content),
    );
    const onkeydown = (/** @type {KeyboardEvent} */ { key }) => {
      const by = { ArrowLeft: this.#tabs.length - 1, ArrowRight: 1 }[key];
      if (!by) return;
      this.#open((this.#at + by) % this.#tabs.length);
      this.#tabs[this.#at].focus();
    };
    this.element = make(
      "div",
      { className: "pane" },
      make("div", { role: "tablist", "aria-label": tr("The latest run"), onkeydown }, this.#tabs),
      this.#panels,
    );
    this.#open(RESULT);
    picture.onMove = () => this.#debugger.draw();
    picture.onOpen = (moments) => {
      const lines = this.#debugger.open(moments);
      this.#note(CONSOLE, lines ? lines.toLocaleString("en") : "");
    };
    picture.onServer = (server, isClicked) => {
      if (isClicked) this.#open(VARIABLES);
      this.#debugger.choose(server);
    };
  }

  /**
   * Shows a result. The console stays open, because whoever prints is waiting for that.
   *
   * @param {string} sign
   * @param {Content} content
   * @param {number} [server] the one that it is about
   */
  show(sign, content, server) {
    const fold = () => /** @type {HTMLDetailsElement | null} */ (this.result.querySelector(".unfold"));
    this.#isUnfolded = fold()?.open ?? this.#isUnfolded;
    fill(this.result, content).classList.remove("old");
    fold()?.toggleAttribute("open", this.#isUnfolded);
    this.result.scrollTop = 0;
    this.#note(RESULT, sign);
    const headline = this.result.querySelector("h3");
    this.#repeat();
    this.#sight.disconnect();
    if (headline) this.#sight.observe(headline);
    if (this.#at !== CONSOLE) this.#open(RESULT);
    if (server) this.#debugger.choose(server);
  }

  /** Another task begins, whose code prints with this function. */
  reset(print = "console.log") {
    this.#debugger.print = print;
    this.#open(RESULT);
    this.show("", []);
    this.#isUnfolded = false;
  }

  /** @param {Element} [headline] that is out of sight */
  #repeat(headline) {
    Object.assign(this.shortcut, {
      hidden: !headline,
      className: `to-result ${headline?.className}`,
      textContent: headline?.textContent ?? "",
    });
  }

  #visit() {
    this.#open(RESULT);
    this.element.scrollIntoView({ block: "nearest" });
    this.result.focus({ preventScroll: true });
  }

  /** @param {number} at @param {string} note */
  #note(at, note) {
    Object.assign(this.#notes[at] ?? {}, { textContent: note && ` ${note}` });
  }

  /** @param {number} open */
  #open(open) {
    this.#at = open;
    for (const [at, tab] of this.#tabs.entries()) {
      Object.assign(tab, { ariaSelected: String(at === open), tabIndex: at === open ? 0 : -1 });
      this.#panels[at].hidden = at !== open;
    }
    this.#debugger.draw();
  }
}
