// The learner's servers in a playground. It replays a run from the sandbox. A click there adds an action to that run, which is
// simulated again: everything before the action stays the same, so the picture goes on from the same moment.
import { tr } from "../../language/tr.js";
/** @import { RaftPlaygroundElement } from "../../element/raft-playground.js" */
/** @import { Chart, Film, News } from "../types.js" */

/** What the sandbox can do to a cluster, and all that only moves through time. */
const CONTROLS = `play pause next-event previous-event beginning end speed faster slower scrub choose-server enter-card open-logs
  crash restart pause-server resume-server request cut-off reconnect send choose part cut heal-all turn-forth turn-back`;
const SECOND = 1_000_000;
/** How far a run is simulated ahead, when that is done again, and where it ends. */
const [AHEAD, NEAR, LONGEST] = [8 * SECOND, 2 * SECOND, 60 * SECOND];
const WATCH_MS = 300;
/** By then, the run that is shown during a check has had its requests. */
const DEMO_END = 3 * SECOND;

/** @param {Film | undefined} film from the sandbox @returns {film is Film} */
const isFilm = (film) =>
  Number.isInteger(film?.seed) &&
  Number.isFinite(film?.end) &&
  Array.isArray(film?.acts) &&
  film.acts.every((act) => typeof act === "string");

/**
 * @typedef {object} PictureOptions
 * @property {string} tag of the playground's element
 * @property {string} theme
 * @property {string} language
 * @property {(element: HTMLElement) => Promise<{ show_guests: Function }>} programOf
 * @property {(film: Film) => Promise<News | null>} play simulates a run
 * @property {(news: News | null) => void} changed hears of the run after a click
 */

export class Picture {
  /** Hears of each run that is shown. */
  onOpen = (/** @type {unknown} */ _moments) => {};
  /** Hears that another moment may be shown. */
  onMove = () => {};
  /** Hears of a server that gets a click or the focus. */
  onServer = (/** @type {number} */ _server, /** @type {boolean} */ _isClicked) => {};

  /** Stands above it, and has the task's chart. */
  above = document.createElement("div");

  #options;
  /** @type {Chart | undefined} */
  #chart;
  /** @type {(Film & { isOver?: boolean }) | null} The run that is shown. */
  #film = null;
  /** @type {Film | null} The run that plays during a check, until it has been paused once. */
  #demo = null;
  #isComing = false;
  #watching = setInterval(() => this.#goOn(), WATCH_MS);

  /** @param {PictureOptions} options */
  constructor(options) {
    this.#options = options;
    this.element = /** @type {RaftPlaygroundElement} */ (document.createElement(options.tag));
    const panels = "caption card logs transport tape";
    const settings = {
      class: "servers",
      loading: "eager",
      panels,
      controls: CONTROLS.replace(/\s+/g, " "),
      speed: "1/5",
      autoplay: "false",
      theme: options.theme,
      lang: options.language,
    };
    for (const [name, value] of Object.entries(settings)) this.element.setAttribute(name, value);
    this.element.addEventListener("change", () => this.#move());
    const touch = (/** @type {Event} */ event) => {
      const [target] = event.composedPath();
      const server = target instanceof Element && target.closest("[data-server]")?.getAttribute("data-server");
      if (server) this.onServer(Number(server), event.type === "click");
    };
    for (const type of ["click", "keyup"]) this.element.addEventListener(type, touch, true);
  }

  /** In microseconds. */
  get now() {
    return (this.#film && this.element.state?.now_us) ?? -1;
  }

  /** @param {number} server */
  isRunning(server) {
    return this.element.state?.servers[server - 1]?.running ?? true;
  }

  /** @param {number} at in microseconds */
  seek(at) {
    return this.element.seek(`${at / 1_000}ms`).catch(() => {});
  }

  async watch() {
    await this.element.seek("start");
    await this.element.play();
  }

  /**
   * @param {News | null} news
   * @param {number} [at] without it, the picture stops at the first wrong decision
   * @param {string} [sentence] the logs show the entries that it names
   */
  async show(news, at, plays = false, sentence = "") {
    if (!isFilm(news?.film) || typeof news?.log !== "string") return;
    const shown = { ...news.film, isOver: news.isOver };
    this.#film = shown;
    const playground = await this.#options.programOf(this.element).catch(() => null);
    if (shown !== this.#film) return;
    if (!playground) {
      // The element says that its download has failed, and offers to try again.
      this.element.addEventListener("ready", () => shown === this.#film && this.show(news, at, plays, sentence), { once: true });
      return this.element.classList.add("there");
    }
    const showing = playground.show_guests(
      news.log,
      // The playground looks for the English word.
      sentence.replaceAll(tr("entry"), " entry "),
      Number.isFinite(at) ? Math.max(Number(at), 0) : undefined,
      plays,
      this.#act.bind(this),
    );
    const isThere = await showing.then(
      () => true,
      () => false,
    );
    this.element.classList.toggle("there", isThere);
    this.onOpen(news.moments);
    this.#chart?.open(news);
    this.#move();
  }

  /** Plays the beginning of a run while the check goes on. @param {News} news */
  showDemo(news) {
    this.show(news, 0, true);
    this.#demo = this.#film;
  }

  /** Playing on would slow the check down. */
  pauseDemo() {
    if (this.#demo !== this.#film || this.now < DEMO_END) return;
    this.#demo = null;
    this.element.pause();
  }

  /** Hides the run of other code. */
  clear() {
    this.#film = null;
    this.element.classList.remove("there");
    this.onOpen([]);
  }

  /** @param {Chart | undefined} chart */
  setChart(chart) {
    this.#chart = chart;
    this.above.replaceChildren(chart?.element ?? "");
  }

  #move() {
    this.#chart?.draw(this.now);
    this.onMove();
  }

  stop() {
    clearInterval(this.#watching);
  }

  /**
   * What came later belonged to another future.
   *
   * @param {number} now
   * @param {string} statements
   * @param {boolean} plays
   */
  async #act(now, statements, plays) {
    if (!this.#film) return;
    const at = now + 1;
    const acts = [
      ...this.#film.acts.filter((act) => parseInt(act, 10) < at),
      ...statements.split("\n").map((statement) => `${at} ${statement}`),
    ];
    this.#film = { ...this.#film, acts, end: at + AHEAD };
    const news = await this.#options.play(this.#film);
    await this.show(news, at, plays);
    this.#options.changed(news);
  }

  async #goOn() {
    const film = this.#film;
    const state = film && !this.#isComing ? this.element.state : null;
    if (!film || !state?.playing) return;
    this.#move();
    if (state.now_us + NEAR < film.end) return;
    if (film.isOver || LONGEST < film.end) return film.end <= state.now_us && this.element.pause();
    this.#isComing = true;
    const news = await this.#options.play({ ...film, end: state.now_us + AHEAD }).finally(() => (this.#isComing = false));
    if (film === this.#film) await (news ? this.show(news, this.now, this.element.state?.playing) : this.element.pause());
  }
}
