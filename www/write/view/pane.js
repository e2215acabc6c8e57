// The tabs beside the code: Result, Console and Variables.
import { Debugger } from "./debugger.js";
import { button, fill, make } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { Content } from "./dom.js" */
/** @import { Picture } from "./picture.js" */

const [RESULT, CONSOLE, VARIABLES] = [0, 1, 2];

export class Pane {
  result = make("div", { className: "result", tabIndex: 0, role: "group", "aria-label": tr("Result") });
  /** A button that repeats the result's headline while that is out of sight, and scrolls to it. */
  shortcut = button("", () => this.#goToResult(), { hidden: true });
  #headlineObserver = new IntersectionObserver(
    (entries) => this.#updateShortcut(entries.at(-1)?.isIntersecting ? undefined : entries[0].target),
    { threshold: 0.9 },
  );
  #debugger;
  #badges = [make("small"), make("small"), undefined];
  #tabs = [tr("Result"), tr("Console"), tr("Variables")].map((name, index) =>
    button([name, this.#badges[index]], () => this.#open(index), { role: "tab", id: `tab-${index}`, "aria-controls": `panel-${index}` }),
  );
  #panels;
  #openTab = RESULT;
  /** Whether the details of a result are expanded. This carries over to the next result. */
  #areDetailsOpen = false;

  /** @param {Picture} picture */
  constructor(picture) {
    this.#debugger = new Debugger(picture);
    this.#panels = [this.result, this.#debugger.console, this.#debugger.variables].map((content, index) =>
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
    this.#open(RESULT);
    picture.onMove = () => this.#debugger.draw();
    picture.onOpen = (moments) => {
      const lines = this.#debugger.open(moments);
      this.#setBadge(CONSOLE, lines ? lines.toLocaleString("en") : "");
    };
    picture.onServer = (server, isClicked) => {
      if (isClicked) this.#open(VARIABLES);
      this.#debugger.choose(server);
    };
  }

  /**
   * Shows a result. If the tab Console is open, it stays open, because the learner is waiting for printed lines.
   *
   * @param {string} icon
   * @param {Content} content
   * @param {number} [server] the server to select in the tab Variables
   */
  show(icon, content, server) {
    const details = () => /** @type {HTMLDetailsElement | null} */ (this.result.querySelector(".unfold"));
    this.#areDetailsOpen = details()?.open ?? this.#areDetailsOpen;
    fill(this.result, content).classList.remove("stale");
    details()?.toggleAttribute("open", this.#areDetailsOpen);
    this.result.scrollTop = 0;
    this.#setBadge(RESULT, icon);
    const headline = this.result.querySelector("h3");
    this.#updateShortcut();
    this.#headlineObserver.disconnect();
    if (headline) this.#headlineObserver.observe(headline);
    if (this.#openTab !== CONSOLE) this.#open(RESULT);
    if (server) this.#debugger.choose(server);
  }

  /** Clears the pane for another task. `print` names the function that prints in its language. */
  reset(print = "console.log") {
    this.#debugger.print = print;
    this.#open(RESULT);
    this.show("", []);
    this.#areDetailsOpen = false;
  }

  /** @param {Element} [headline] the headline, if it is out of sight */
  #updateShortcut(headline) {
    Object.assign(this.shortcut, {
      hidden: !headline,
      className: `to-result ${headline?.className}`,
      textContent: headline?.textContent ?? "",
    });
  }

  #goToResult() {
    this.#open(RESULT);
    this.element.scrollIntoView({ block: "nearest" });
    this.result.focus({ preventScroll: true });
  }

  /** @param {number} index @param {string} badge */
  #setBadge(index, badge) {
    Object.assign(this.#badges[index] ?? {}, { textContent: badge && ` ${badge}` });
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
