// The tabs Console and Variables: what the code has printed in the picture's run, and each server's variables at the current time.
import { button, factList, fill, make, paragraph, sentences } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { Fact, Moment } from "../types.js" */
/** @import { Picture } from "./picture.js" */

const SERVERS = [1, 2, 3, 4, 5];

const seconds = (/** @type {number} */ at) => `${(Math.floor(at / 1_000) / 1_000).toFixed(3)} s`;

/**
 * Converts untrusted data from the sandbox to well-formed moments.
 *
 * @param {unknown} untrusted
 * @returns {Moment[]}
 */
function momentsIn(untrusted) {
  const list = (/** @type {unknown} */ value) => (Array.isArray(value) ? value : []);
  /** @type {(value: unknown) => Fact[]} */
  const facts = (value) => list(value).map((fact) => [String(fact?.[0]), String(fact?.[1])]);
  return list(untrusted).map((moment) => ({
    at: Number(moment?.at) || 0,
    server: Number(moment?.server),
    name: String(moment?.name),
    facts: facts(moment?.facts),
    changes: facts(moment?.changes),
    printed: list(moment?.printed).map(String),
  }));
}

export class Debugger {
  #picture;
  /** @type {Moment[]} */
  #moments = [];
  #server = 1;
  /** @type {Moment | undefined} The call that the learner has selected. The time alone doesn't identify it. */
  #selectedCall;
  /** @type {{ moment: Moment, element: HTMLElement }[]} */
  #lines = [];
  /** @type {HTMLElement | undefined} The last printed line up to the picture's current time. */
  #selectedLine;
  /** Identifies what `#values` shows. A needless redraw would clear the learner's text selection. */
  #drawnKey = "";

  /** The name of the function that prints, in the language of the task. */
  print = "console.log";

  #list = make("div", {
    className: "prints",
    role: "listbox",
    tabIndex: 0,
    "aria-label": tr("What your code has printed. Choose a line to go to its moment"),
  });
  #values = make("div", { className: "values" });
  #serverButtons = SERVERS.map((server) => button(`S${server}`, () => this.choose(server)));
  #stepButtons = [button(tr("‹ Previous call"), () => this.#step(-1)), button(tr("Next call ›"), () => this.#step(1))];
  console = make("div");
  variables = make("div", {}, make("div", { className: "acts" }, this.#serverButtons, this.#stepButtons), this.#values);

  /** @param {Picture} picture */
  constructor(picture) {
    this.#picture = picture;
    this.#list.onkeydown = (event) => {
      const index = this.#lines.findIndex(({ element }) => element === this.#selectedLine);
      const next = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: this.#lines.length - 1 }[event.key];
      if (next === undefined) return;
      event.preventDefault();
      this.#lines[next]?.element.click();
    };
    this.open([]);
  }

  /** Shows the calls of another run, and returns how many lines they have printed. @param {unknown} moments */
  open(moments) {
    this.#moments = momentsIn(moments);
    this.#drawnKey = "";
    this.#lines = this.#moments.flatMap((moment) => moment.printed.map((text) => ({ moment, element: this.#line(moment, text) })));
    for (const [index, { element }] of this.#lines.entries()) element.id = `printed-${index}`;
    fill(
      this.#list,
      this.#lines.map(({ element }) => element),
    );
    fill(
      this.console,
      this.#lines.length
        ? this.#list
        : paragraph(
            tr(`What your code prints with \`${this.print}\` during the displayed run appears here, with the server and time.`),
            "where",
          ),
    );
    return this.#lines.length;
  }

  /** @param {number} server */
  choose(server) {
    if (SERVERS.includes(server)) this.#server = server;
    this.draw();
  }

  /** Updates the visible tab to the picture's current time. */
  draw() {
    if (this.variables.offsetParent) this.#drawVariables();
    if (!this.console.offsetParent) return;
    const { now } = this.#picture;
    const isChosen =
      this.#selectedCall?.at === now &&
      this.#lines.some(({ moment, element }) => element === this.#selectedLine && moment === this.#selectedCall);
    if (!isChosen) this.#select(this.#lines.findLast(({ moment }) => moment.at <= now)?.element);
  }

  /** @param {Moment} moment @param {string} text */
  #line(moment, text) {
    const onclick = () => {
      this.#select(element);
      this.#goTo(moment);
    };
    const element = make(
      "div",
      { role: "option", "aria-selected": false, onclick },
      make("small", {}, seconds(moment.at)),
      make("b", {}, ` S${moment.server} `),
      make("span", {}, text),
    );
    return element;
  }

  /** @param {HTMLElement} [line] */
  #select(line) {
    if (line === this.#selectedLine) return;
    if (this.#selectedLine) this.#selectedLine.ariaSelected = "false";
    this.#selectedLine = line;
    if (!line) return this.#list.removeAttribute("aria-activedescendant");
    line.ariaSelected = "true";
    this.#list.setAttribute("aria-activedescendant", line.id);
    // `scrollIntoView` would also scroll the page.
    const [lineBox, listBox] = [line.getBoundingClientRect(), this.#list.getBoundingClientRect()];
    this.#list.scrollTop += Math.min(lineBox.top - listBox.top, Math.max(lineBox.bottom - listBox.bottom, 0));
  }

  /** @param {Moment} moment */
  #goTo(moment) {
    this.#selectedCall = moment;
    this.#server = moment.server;
    this.#picture.seek(moment.at).then(() => this.draw());
  }

  /** Returns the selected server's calls, and the index of the one that has run last. */
  #calls() {
    const { now } = this.#picture;
    const calls = this.#moments.filter(({ server }) => server === this.#server);
    const chosen = this.#selectedCall?.at === now ? calls.indexOf(this.#selectedCall) : -1;
    return { calls, current: chosen < 0 ? calls.findLastIndex(({ at }) => at <= now) : chosen };
  }

  /** @param {number} offset */
  #step(offset) {
    const { calls, current } = this.#calls();
    if (calls[current + offset]) this.#goTo(calls[current + offset]);
  }

  #drawVariables() {
    const { calls, current } = this.#calls();
    const [call, server] = [calls[current], this.#server];
    const isDown = !this.#picture.isRunning(server);
    if (this.#drawnKey === `${server} ${current} ${isDown}`) return;
    this.#drawnKey = `${server} ${current} ${isDown}`;
    for (const [index, element] of this.#serverButtons.entries()) element.ariaPressed = String(index + 1 === server);
    for (const [index, element] of this.#stepButtons.entries()) element.ariaDisabled = calls[current + 2 * index - 1] ? null : "true";
    if (!call) return void fill(this.#values, paragraph(tr("When your code runs, each server shows its variables here."), "where"));
    const variables = [...new Map(calls.slice(0, current + 1).flatMap(({ changes }) => changes))];
    // The log and the constants come last, because they would push the other variables out of sight.
    const isListedFirst = (/** @type {Fact} */ [name]) => name !== "log" && /^[a-z]/.test(name);
    const time = seconds(call.at);
    const heading =
      call.name === "start" ? tr(`At ${time}, S${server} has started.`) : tr(`At ${time}, S${server} has run \`${call.name}\`.`);
    const hasChanged = (/** @type {string} */ name) => call.name !== "start" && call.changes.some(([changed]) => changed === name);
    fill(
      this.#values,
      paragraph(sentences([heading, isDown ? tr("Since then, it has crashed.") : ""]), "where"),
      factList(variables.filter(isListedFirst), hasChanged),
      factList([...call.facts, ...call.printed.map((line) => [this.print, line])]),
      factList(
        variables.filter((variable) => !isListedFirst(variable)),
        hasChanged,
      ),
    );
  }
}
