// The run in the picture from within: what the code has printed, and each server's variables at the picture's moment.
import { button, factList, fill, make, paragraph, sentences } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { Fact, Moment } from "../types.js" */
/** @import { Picture } from "./picture.js" */

const SERVERS = [1, 2, 3, 4, 5];

const seconds = (/** @type {number} */ at) => `${(Math.floor(at / 1_000) / 1_000).toFixed(3)} s`;

/**
 * The moments of a film, whatever the sandbox has sent.
 *
 * @param {unknown} sent
 * @returns {Moment[]}
 */
function momentsIn(sent) {
  const list = (/** @type {unknown} */ value) => (Array.isArray(value) ? value : []);
  /** @type {(value: unknown) => Fact[]} */
  const facts = (value) => list(value).map((fact) => [String(fact?.[0]), String(fact?.[1])]);
  return list(sent).map((moment) => ({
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
  /** @type {Moment | undefined} The call that was gone to. Several can have the same time. */
  #chosen;
  /** @type {{ moment: Moment, element: HTMLElement }[]} */
  #lines = [];
  /** @type {HTMLElement | undefined} The last line up to the picture's moment. */
  #current;
  /** What `#values` shows, so that a selection in it lasts. */
  #drawn = "";

  /** The learner's function that prints. */
  print = "console.log";

  #list = make("div", {
    className: "prints",
    role: "listbox",
    tabIndex: 0,
    "aria-label": tr("What your code has printed. Choose a line to go to its moment"),
  });
  #values = make("div", { className: "values" });
  #servers = SERVERS.map((server) => button(`S${server}`, () => this.choose(server)));
  #steps = [button(tr("‹ Previous call"), () => this.#step(-1)), button(tr("Next call ›"), () => this.#step(1))];
  console = make("div");
  variables = make("div", {}, make("div", { className: "acts" }, this.#servers, this.#steps), this.#values);

  /** @param {Picture} picture */
  constructor(picture) {
    this.#picture = picture;
    this.#list.onkeydown = (event) => {
      const at = this.#lines.findIndex(({ element }) => element === this.#current);
      const next = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: this.#lines.length - 1 }[event.key];
      if (next === undefined) return;
      event.preventDefault();
      this.#lines[next]?.element.click();
    };
    this.open([]);
  }

  /** Returns how many lines were printed. @param {unknown} moments */
  open(moments) {
    this.#moments = momentsIn(moments);
    this.#drawn = "";
    this.#lines = this.#moments.flatMap((moment) => moment.printed.map((text) => ({ moment, element: this.#line(moment, text) })));
    for (const [at, { element }] of this.#lines.entries()) element.id = `printed-${at}`;
    fill(
      this.#list,
      this.#lines.map(({ element }) => element),
    );
    fill(
      this.console,
      this.#lines.length
        ? this.#list
        : paragraph(
            tr(`What your code prints with \`${this.print}\` in the picture's run appears here, with its server and its time.`),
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

  /** Follows the picture. */
  draw() {
    if (this.variables.offsetParent) this.#drawVariables();
    if (!this.console.offsetParent) return;
    const { now } = this.#picture;
    const isChosen =
      this.#chosen?.at === now && this.#lines.some(({ moment, element }) => element === this.#current && moment === this.#chosen);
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
    if (line === this.#current) return;
    if (this.#current) this.#current.ariaSelected = "false";
    this.#current = line;
    if (!line) return this.#list.removeAttribute("aria-activedescendant");
    line.ariaSelected = "true";
    this.#list.setAttribute("aria-activedescendant", line.id);
    // Only the list scrolls, and never the page.
    const [own, room] = [line.getBoundingClientRect(), this.#list.getBoundingClientRect()];
    this.#list.scrollTop += Math.min(own.top - room.top, Math.max(own.bottom - room.bottom, 0));
  }

  /** @param {Moment} moment */
  #goTo(moment) {
    this.#chosen = moment;
    this.#server = moment.server;
    this.#picture.seek(moment.at).then(() => this.draw());
  }

  /** The chosen server's calls, and the position of the one that has just run. */
  #calls() {
    const { now } = this.#picture;
    const calls = this.#moments.filter(({ server }) => server === this.#server);
    const chosen = this.#chosen?.at === now ? calls.indexOf(this.#chosen) : -1;
    return { calls, at: chosen < 0 ? calls.findLastIndex(({ at }) => at <= now) : chosen };
  }

  /** @param {number} by */
  #step(by) {
    const { calls, at } = this.#calls();
    if (calls[at + by]) this.#goTo(calls[at + by]);
  }

  #drawVariables() {
    const { calls, at } = this.#calls();
    const [call, server] = [calls[at], this.#server];
    const isDown = !this.#picture.isRunning(server);
    if (this.#drawn === `${server} ${at} ${isDown}`) return;
    this.#drawn = `${server} ${at} ${isDown}`;
    for (const [index, element] of this.#servers.entries()) element.ariaPressed = String(index + 1 === server);
    for (const [index, element] of this.#steps.entries()) element.ariaDisabled = calls[at + 2 * index - 1] ? null : "true";
    if (!call) return void fill(this.#values, paragraph(tr("When your code runs, each server shows its variables here."), "where"));
    const variables = [...new Map(calls.slice(0, at + 1).flatMap(({ changes }) => changes))];
    // The log and the constants would push the others out of sight.
    const isFirst = (/** @type {Fact} */ [name]) => name !== "log" && /^[a-z]/.test(name);
    const time = seconds(call.at);
    const what = call.name === "start" ? tr(`At ${time}, S${server} has started.`) : tr(`At ${time}, S${server} has run \`${call.name}\`.`);
    const isNew = (/** @type {string} */ name) => call.name !== "start" && call.changes.some(([changed]) => changed === name);
    fill(
      this.#values,
      paragraph(sentences([what, isDown ? tr("Since then, it has crashed.") : ""]), "where"),
      factList(variables.filter(isFirst), isNew),
      factList([...call.facts, ...call.printed.map((line) => [this.print, line])]),
      factList(
        variables.filter((variable) => !isFirst(variable)),
        isNew,
      ),
    );
  }
}
