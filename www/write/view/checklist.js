// The stages of a whole-file task: the instruction of the open one, and the menu of all stages with their tests.
import { button, fill, icon, make, richText } from "./dom.js";
import { menuOf } from "./menu.js";
import { tr } from "../../language/tr.js";
import { NEW_SEEDS, RANDOM } from "../tasks/stages.js";
import { Suite } from "../sandbox/suite.js";
/** @import { Sandbox } from "../sandbox/sandbox.js" */
/** @import { Stage, Test } from "../tasks/stages.js" */
/** @import { TestStatus } from "../sandbox/suite.js" */
/** @import { Check } from "../types.js" */

const STATE_LABELS = { running: tr("running"), passed: tr("passed"), failed: tr("failed") };

/** The style sheet draws the icon. @param {HTMLElement} element @param {string} label @param {TestStatus["state"]} state */
function setStatus(element, label, state) {
  element.dataset.state = state ?? "";
  element.setAttribute("aria-label", state ? tr(`${label}, ${STATE_LABELS[state]}`) : label);
}

export class Checklist {
  #actions;
  #stageButtons;
  #groups;
  /** @type {Map<Test, HTMLButtonElement>} */
  #rows = new Map();
  instruction = make("p", { className: "instruction" });
  #menuName = make("span");
  #bar = make("progress", { "aria-hidden": "true" });
  #announcement = make("p", { className: "unseen", "data-say": "" });
  /** The stage that is shown, and the suite's current stage when this panel was last drawn. */
  #openStage = 0;
  #currentStage = 0;

  /**
   * @param {Stage[]} stages
   * @param {Check} check
   * @param {Sandbox} sandbox
   * @param {{ run: (test: Test) => void, stop: () => void }} actions
   */
  constructor(stages, check, sandbox, actions) {
    this.suite = new Suite(stages, check, sandbox);
    this.suite.onChange = () => this.#draw();
    this.#actions = actions;
    this.#stageButtons = stages.map(({ name }, index) => button(name, () => this.#show(index), { className: "to-stage stays" }));
    this.#groups = stages.map(({ name }) => make("ul", { "aria-label": name }));
    const groups = this.#groups.map((tests, index) => make("div", {}, this.#stageButtons[index], tests));
    const menu = menuOf("", [this.#menuName, icon("down")], groups);
    menu.ontoggle = () => menu.open && groups[this.#openStage].scrollIntoView({ block: "nearest" });
    this.element = make("section", { className: "checklist", "aria-label": tr("Stages and tests") }, menu, this.#announcement);
    this.#show(0);
  }

  /** @param {number} stageIndex */
  #show(stageIndex) {
    const { name, instruction } = this.suite.stages[stageIndex];
    this.#openStage = stageIndex;
    fill(this.instruction, richText(instruction));
    const stage = tr(`Stage ${stageIndex + 1} of ${this.#stageButtons.length}: ${name}`);
    fill(this.#menuName, stage);
    if (this.element.isConnected) fill(this.#announcement, stage, tr(". "), this.instruction.textContent);
    this.#draw();
  }

  /** @returns {void} */
  #draw() {
    const { stages, statuses, currentStage } = this.suite;
    if (currentStage !== this.#currentStage) {
      this.#currentStage = currentStage;
      return this.#show(currentStage);
    }
    for (const [index, { name, tests }] of stages.entries()) {
      const stateOf = (/** @type {Test} */ test) => statuses.get(test)?.state;
      const found = /** @type {const} */ (["failed", "running"]).find((state) => tests.some((test) => stateOf(test) === state));
      setStatus(this.#stageButtons[index], name, found ?? (tests.every((test) => test.isExtra || stateOf(test)) ? "passed" : undefined));
      this.#stageButtons[index].setAttribute("aria-current", index === this.#openStage ? "step" : "false");
      for (const test of tests) this.#drawRow(test, index);
    }
  }

  /** @param {Test} test @param {number} stage */
  #drawRow(test, stage) {
    const { state, runs } = this.suite.statuses.get(test) ?? {};
    const row = this.#rows.get(test) ?? this.#addRow(test, stage);
    const [done, all] = [runs ?? 0, this.suite.check.runs].map((count) => count.toLocaleString("en"));
    const name = test === NEW_SEEDS && state ? tr("Stop trying") : test.name;
    const count = test === RANDOM ? tr(`${done} of ${all}`) : runs ? tr(`${done} passed`) : "";
    // The children are updated in place, because a click on one that is replaced meanwhile would be lost.
    for (const [index, text] of [name, count].entries())
      if (row.children[index].textContent !== text) row.children[index].textContent = text;
    setStatus(row, `${name} ${count}`.trim(), state);
    // Only the open stage is in the tab order. Otherwise, it would take thirty presses of Tab to reach the last stage.
    row.tabIndex = stage === this.#openStage ? 0 : -1;
    if (test === RANDOM) Object.assign(this.#bar, { hidden: state !== "running", max: this.suite.check.runs, value: runs ?? 0 });
  }

  /** @param {Test} test @param {number} stage */
  #addRow(test, stage) {
    const choose = () => (test === NEW_SEEDS && this.suite.statuses.get(test)?.state ? this.#actions.stop() : this.#actions.run(test));
    const row = button(
      [make("span"), make("small")],
      choose,
      test === NEW_SEEDS ? { className: "more-seeds stays" } : { title: tr("Run and watch this test") },
    );
    this.#groups[stage].append(make("li", {}, row, test === RANDOM && this.#bar));
    this.#rows.set(test, row);
    return row;
  }
}
