// The picture: an inner playground that shows a replay of the learner's servers. When the learner acts in it, the action is added to the
// replay, and the sandbox simulates the whole run again. Runs are deterministic, so the picture continues from the same moment.
import { nextTask } from "../../site/next-task.js";
import { withFailedCall } from "../judge/run-log.js";
/** @import { RaftPlaygroundElement } from "../../element/raft-playground.js" */
/** @import { Chart, Failure, Replay, JobUpdate } from "../types.js" */

/** The controls that the picture offers: the actions that the sandbox can simulate, and those that only move through time. */
const CONTROLS = `play pause next-event previous-event beginning end speed faster slower scrub choose-server enter-card open-logs
  crash restart pause-server resume-server request cut-off reconnect send choose part cut heal-all turn-forth turn-back`;
const PANELS = "caption card transport tape";
const SECOND = 1_000_000;
/** How far ahead a run is simulated, how near to its end the simulation is extended, and the longest run. */
const [LOOKAHEAD_US, EXTEND_WITHIN_US, MAX_RUN_US] = [8 * SECOND, 2 * SECOND, 60 * SECOND];
const POLL_MS = 300;
/** By this time, the demo has had its requests. */
const DEMO_END_US = 3 * SECOND;

/** Validates untrusted data from the sandbox. @param {Replay | undefined} replay @returns {replay is Replay} */
const isReplay = (replay) =>
  Number.isInteger(replay?.seed) &&
  Number.isFinite(replay?.end) &&
  Array.isArray(replay?.actions) &&
  replay.actions.every((action) => typeof action === "string");

/** Validates an untrusted list from the sandbox. @param {unknown} list */
const integersIn = (list) => (Array.isArray(list) ? list.filter(Number.isInteger) : []);

/**
 * @typedef {object} PictureOptions
 * @property {string} tag the tag name of the playground's element
 * @property {string} theme
 * @property {string} language
 * @property {(element: HTMLElement) => Promise<{ show_guests: Function }>} programOf
 * @property {(replay: Replay) => Promise<JobUpdate | null>} play simulates a run in the sandbox
 * @property {(update: JobUpdate | null) => void} onAction is called with the new run after the learner has acted
 */

export class Picture {
  /** Called with the calls of each run that is shown. */
  onOpen = (/** @type {unknown} */ _moments) => {};
  /** Called when the current time may have changed. */
  onMove = () => {};
  /** Called when a server is clicked or gets the focus. */
  onServer = (/** @type {number} */ _server, /** @type {boolean} */ _isClicked) => {};

  /** Holds the task's chart, above the picture. */
  chartContainer = document.createElement("div");

  #options;
  /** @type {Chart | undefined} */
  #chart;
  /** @type {(Replay & { isAborted?: boolean }) | null} The run that is shown. */
  #replay = null;
  /** @type {Replay | null} The demo, which is the run that plays during a check. It is null once `pauseDemo` has paused it. */
  #demo = null;
  #isExtending = false;
  #hasLogs = false;
  #hasFigure = false;
  #pollTimer = setInterval(() => this.#extendRun(), POLL_MS);

  /** @param {PictureOptions} options */
  constructor(options) {
    this.#options = options;
    this.element = /** @type {RaftPlaygroundElement} */ (document.createElement(options.tag));
    const settings = {
      class: "servers",
      loading: "eager",
      panels: PANELS,
      controls: CONTROLS.replace(/\s+/g, " "),
      speed: "1/5",
      autoplay: "false",
      theme: options.theme,
      lang: options.language,
    };
    for (const [name, value] of Object.entries(settings)) this.element.setAttribute(name, value);
    this.element.addEventListener("change", () => this.#notifyMove());
    const selectServer = (/** @type {Event} */ event) => {
      const [target] = event.composedPath();
      const server = target instanceof Element && target.closest("[data-server]")?.getAttribute("data-server");
      if (server) this.onServer(Number(server), event.type === "click");
    };
    for (const type of ["click", "keyup"]) this.element.addEventListener(type, selectServer, true);
    // src/layout/more.rs draws these items of the menu More.
    const chooseItem = (/** @type {Event} */ event) => {
      const [target] = event.composedPath();
      const item = target instanceof Element && target.getAttribute("data-for-picture");
      if (item === "replay") this.#playFromStart();
      if (item === "logs") this.showLogs(!this.#hasLogs);
    };
    this.element.addEventListener("click", chooseItem);
  }

  /** The current time in microseconds, or -1 without a run. */
  get now() {
    return (this.#replay && this.element.state?.now_us) ?? -1;
  }

  /** @param {number} server */
  isRunning(server) {
    return this.element.state?.servers[server - 1]?.running ?? true;
  }

  /** @param {number} at in microseconds */
  seek(at) {
    return this.element.seek(`${at / 1_000}ms`).catch(() => {});
  }

  async #playFromStart() {
    await this.element.seek("start");
    await this.element.play();
  }

  /**
   * @param {JobUpdate | null} update
   * @param {number} [at] the time to show. The default is the first wrong decision
   * @param {Pick<Failure, "servers" | "entries" | "call">} [failure] the logs highlight its entries
   */
  async show(update, at, shouldPlay = false, failure = {}) {
    if (!isReplay(update?.replay) || typeof update?.log !== "string") return;
    const shown = { ...update.replay, isAborted: update.isAborted };
    this.#replay = shown;
    const playground = await this.#options.programOf(this.element).catch(() => null);
    // Together with showing the verdict, the replay would block the page for too long.
    await nextTask();
    if (shown !== this.#replay) return;
    if (!playground) {
      // The element reports its failed download itself, and offers to try again.
      this.element.addEventListener("ready", () => shown === this.#replay && this.show(update, at, shouldPlay, failure), { once: true });
      return this.element.classList.add("loaded");
    }
    const { log, at: shownAt } = withFailedCall(update.log, failure.call) ?? { log: update.log, at };
    const showing = playground.show_guests(
      log,
      integersIn(failure.servers),
      integersIn(failure.entries),
      Number.isFinite(shownAt) ? Math.max(Number(shownAt), 0) : undefined,
      shouldPlay,
      this.#addActions.bind(this),
    );
    const isShown = await showing.then(
      () => true,
      () => false,
    );
    this.element.classList.toggle("loaded", isShown);
    this.onOpen(update.moments);
    this.#chart?.open(update);
    this.#notifyMove();
  }

  /** Shows the moment before a failure, and marks nothing. @param {JobUpdate} update @param {Failure} failure */
  showBefore(update, { at = 0 }) {
    this.show(update, at - 1);
  }

  /** Plays a run without faults while the check continues. @param {JobUpdate} update */
  showDemo(update) {
    this.show(update, 0, true);
    this.#demo = this.#replay;
  }

  /** Pauses the demo once it has had its requests, because playing slows the check down. */
  pauseDemo() {
    if (this.#demo !== this.#replay || this.now < DEMO_END_US) return;
    this.#demo = null;
    this.element.pause();
  }

  /** Shows Figure 2 in place of the run, or the run again. @param {boolean} isShown */
  showFigure(isShown) {
    this.#hasFigure = isShown;
    this.#setPanels();
  }

  /** @param {boolean} areShown */
  showLogs(areShown) {
    this.#hasLogs = areShown;
    this.#setPanels();
  }

  #setPanels() {
    const panels = this.#hasFigure ? "figure-2" : PANELS + (this.#hasLogs ? " logs" : "");
    if (this.element.getAttribute("panels") !== panels) this.element.setAttribute("panels", panels);
  }

  /** Hides the run, because it belongs to other code. */
  clear() {
    this.#replay = null;
    this.element.classList.remove("loaded");
    this.onOpen([]);
  }

  /** @param {Chart | undefined} chart */
  setChart(chart) {
    this.#chart = chart;
    this.chartContainer.replaceChildren(chart?.element ?? "");
  }

  #notifyMove() {
    this.#chart?.draw(this.now);
    this.onMove();
  }

  stop() {
    clearInterval(this.#pollTimer);
  }

  /**
   * Adds the learner's actions at the current time, drops all later ones, and simulates the run again.
   *
   * @param {number} now
   * @param {string} statements
   * @param {boolean} shouldPlay
   */
  async #addActions(now, statements, shouldPlay) {
    if (!this.#replay) return;
    const at = now + 1;
    const actions = [
      ...this.#replay.actions.filter((action) => parseInt(action, 10) < at),
      ...statements.split("\n").map((statement) => `${at} ${statement}`),
    ];
    this.#replay = { ...this.#replay, actions, end: at + LOOKAHEAD_US };
    const update = await this.#options.play(this.#replay);
    await this.show(update, at, shouldPlay);
    this.#options.onAction(update);
  }

  /** While the picture plays, simulates more of the run before playback reaches its end. */
  async #extendRun() {
    const replay = this.#replay;
    const state = replay && !this.#isExtending ? this.element.state : null;
    if (!replay || !state?.playing) return;
    this.#notifyMove();
    if (state.now_us + EXTEND_WITHIN_US < replay.end) return;
    if (replay.isAborted || MAX_RUN_US < replay.end) return replay.end <= state.now_us && this.element.pause();
    this.#isExtending = true;
    const update = await this.#options.play({ ...replay, end: state.now_us + LOOKAHEAD_US }).finally(() => (this.#isExtending = false));
    if (replay === this.#replay) await (update ? this.show(update, this.now, this.element.state?.playing) : this.element.pause());
  }
}
