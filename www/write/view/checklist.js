// The stages of a summit above its code: the instruction of one, and the list of all tests.
import { button, fill, make, worded } from "./dom.js";
import { tr } from "../../language/tr.js";
import { NEW_SEEDS, RANDOM } from "../tasks/stages.js";
import { Suite } from "../sandbox/suite.js";
/** @import { Sandbox } from "../sandbox/sandbox.js" */
/** @import { Stage, Test } from "../tasks/stages.js" */
/** @import { Mark } from "../sandbox/suite.js" */
/** @import { Check } from "../types.js" */

const STATES = { running: tr("running"), passed: tr("passed"), failed: tr("failed") };

/** The style sheet draws the sign. @param {HTMLElement} element @param {string} words @param {Mark["state"]} state */
function mark(element, words, state) {
  element.dataset.state = state ?? "";
  element.setAttribute("aria-label", state ? tr(`${words}, ${STATES[state]}`) : words);
}

export class Checklist {
  #actions;
  #steps;
  #groups;
  #list;
  /** @type {Map<Test, HTMLButtonElement>} */
  #rows = new Map();
  #instruction = make("p", { className: "instruction" });
  #bar = make("progress", { "aria-hidden": "true" });
  #spoken = make("p", { className: "unseen", role: "status" });
  /** The stage that is open, and the one that was left to do at the last look. */
  #open = 0;
  #at = 0;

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
    this.#steps = stages.map(({ name }, at) => button(name, () => this.#show(at)));
    this.#groups = stages.map(({ name }, at) => make("ul", { "aria-label": name, "data-name": `${at + 1}. ${name}` }));
    this.#list = make("div", { className: "tests" }, this.#groups);
    this.element = make(
      "section",
      { className: "checklist", "aria-label": tr("Stages and tests") },
      make("div", { className: "stages" }, this.#steps),
      this.#instruction,
      this.#list,
      this.#spoken,
    );
    this.#show(0);
  }

  /** @param {number} open */
  #show(open) {
    const { name, instruction } = this.suite.stages[open];
    this.#open = open;
    fill(this.#instruction, worded(instruction));
    const stage = tr(`Stage ${open + 1} of ${this.#steps.length}: ${name}.`);
    if (this.#list.isConnected) fill(this.#spoken, stage, " ", this.#instruction.textContent);
    this.#draw();
    const step = this.#steps[open];
    step.parentElement?.scrollTo(step.offsetLeft - step.offsetWidth, 0);
    this.#scroll();
  }

  /** The open stage ends where the list does, below the tests that have passed before it. A long one shows its start, or `isEnd`. */
  #scroll(isEnd = false) {
    const { offsetTop, offsetHeight } = this.#groups[this.#open];
    const rest = offsetHeight - this.#list.clientHeight;
    this.#list.scrollTop = offsetTop + (isEnd ? rest : Math.min(rest, 0));
  }

  /** @returns {void} */
  #draw() {
    const { stages, marks, at } = this.suite;
    if (at !== this.#at) {
      this.#at = at;
      return this.#show(at);
    }
    const rows = this.#rows.size;
    for (const [at, { name, tests }] of stages.entries()) {
      const stateOf = (/** @type {Test} */ test) => marks.get(test)?.state;
      const found = /** @type {const} */ (["failed", "running"]).find((state) => tests.some((test) => stateOf(test) === state));
      mark(this.#steps[at], name, found ?? (tests.every((test) => test.isExtra || stateOf(test)) ? "passed" : undefined));
      this.#steps[at].setAttribute("aria-current", at === this.#open ? "step" : "false");
      for (const test of tests) this.#drawRow(test, at);
    }
    if (rows !== this.#rows.size) this.#scroll(true);
  }

  /** @param {Test} test @param {number} stage */
  #drawRow(test, stage) {
    const { state, runs } = this.suite.marks.get(test) ?? {};
    const row = this.#rows.get(test) ?? this.#addRow(test, stage);
    const [done, all] = [runs ?? 0, this.suite.check.runs].map((count) => count.toLocaleString("en"));
    const name = test === NEW_SEEDS && state ? tr("Stop trying") : test.name;
    const count = test === RANDOM ? tr(`${done} of ${all}`) : runs ? tr(`${done} passed`) : "";
    // A click would miss children that are replaced meanwhile.
    for (const [at, text] of [name, count].entries()) if (row.children[at].textContent !== text) row.children[at].textContent = text;
    mark(row, `${name} ${count}`.trim(), state);
    // The Tab key would otherwise need thirty stops on its way to the code.
    row.tabIndex = stage === this.#open ? 0 : -1;
    if (test === RANDOM) Object.assign(this.#bar, { hidden: state !== "running", max: this.suite.check.runs, value: runs ?? 0 });
  }

  /** @param {Test} test @param {number} stage */
  #addRow(test, stage) {
    const choose = () => (test === NEW_SEEDS && this.suite.marks.get(test)?.state ? this.#actions.stop() : this.#actions.run(test));
    const row = button(
      [make("span"), make("small")],
      choose,
      test === NEW_SEEDS ? { className: "more-seeds" } : { title: tr("Run and watch this test") },
    );
    this.#groups[stage].append(make("li", {}, row, test === RANDOM && this.#bar));
    this.#rows.set(test, row);
    return row;
  }
}
