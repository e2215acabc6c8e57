// The learner's servers in a playground. It replays a run from the sandbox. A click there adds an action to that run, which is
// simulated again: everything before the action stays the same, so the picture goes on from the same moment.
import { make } from "./dom.js";

/** What the sandbox can do to a cluster, and all that only moves through time. */
const CONTROLS = `play pause next-event previous-event beginning end speed faster slower scrub choose-server enter-card open-logs
  crash restart pause-server resume-server request cut-off reconnect send choose part cut heal-all turn-forth turn-back`;
const SECOND = 1_000_000;
/** How far a run is simulated ahead, when that is done again, and where it ends. */
const [AHEAD, NEAR, LONGEST] = [8 * SECOND, 2 * SECOND, 60 * SECOND];

const isFilm = (film) => Number.isInteger(film?.seed) && Number.isFinite(film.end) && Array.isArray(film.acts) && film.acts.every((act) => typeof act === "string");

/**
 * @param {object} how
 * @param {(film: object) => Promise<object | null>} how.play simulates a run
 * @param {(news: object) => void} how.changed hears of the run after a click
 */
export function pictureOf({ tag, theme, programOf, play, changed }) {
  const element = make(tag, { className: "servers" });
  const settings = { loading: "eager", panels: "caption card logs transport tape", controls: CONTROLS.replace(/\s+/g, " "), speed: "1/5", autoplay: "false", theme };
  for (const [name, value] of Object.entries(settings)) element.setAttribute(name, value);
  /** The run that is shown: its seed, its actions, and its end. */
  let film = null;
  let isComing = false;

  /** Without a time, it stops at the first wrong decision. */
  async function show(news, at, plays = false) {
    if (!isFilm(news?.film) || typeof news.log !== "string") return;
    const shown = { ...news.film, isOver: news.isOver };
    film = shown;
    const playground = await programOf(element).catch(() => null);
    if (shown !== film) return;
    if (!playground) {
      // The element says that its download has failed, and offers to try again.
      element.addEventListener("ready", () => shown === film && show(news, at, plays), { once: true });
      return element.classList.add("there");
    }
    const isThere = await playground.show_guests(news.log, Number.isFinite(at) ? Math.max(at, 0) : undefined, plays, act).then(() => true, () => false);
    element.classList.toggle("there", isThere);
  }

  /** What came later belonged to another future. */
  async function act(now, statements, plays) {
    if (!film) return;
    const at = now + 1;
    const acts = [...film.acts.filter((act) => parseInt(act, 10) < at), ...statements.split("\n").map((statement) => `${at} ${statement}`)];
    film = { ...film, acts, end: at + AHEAD };
    const news = await play(film);
    await show(news, at, plays);
    changed(news);
  }

  async function goOn() {
    const { playing, now_us: now } = (film && !isComing && element.state) || {};
    if (!playing || now + NEAR < film.end) return;
    if (film.isOver || LONGEST < film.end) return film.end <= now && element.pause();
    isComing = true;
    const before = film;
    const news = await play({ ...film, end: now + AHEAD }).finally(() => (isComing = false));
    if (film === before) await (news ? show(news, element.state.now_us, element.state.playing) : element.pause());
  }
  const watching = setInterval(goOn, 300);

  return { element, show, stop: () => clearInterval(watching), watch: () => element.seek("start").then(() => element.play()) };
}
