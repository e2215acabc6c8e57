// Write Raft: the view that the element shows instead of a playground if it has the setting `write` (docs/write.md). It is
// JavaScript because it is about JavaScript, and because none of it may add to the page's program. python.js has what differs for
// a file in Python, which judge/python runs.
//
// 1. sandbox.js starts a worker in frame.html, with one script (program.js): the glue code of the program, the folder judge, and
//    then the learner's file. The worker runs the page's own first file with the part `sandbox`, so the simulation and the
//    reader for logs are downloaded once for both.
// 2. judge/server.js makes five guests of that file, and crates/guests runs and judges them. judge/check.js chooses the runs.
//    The folders beyond and judge/beyond have what goes beyond Figure 2, and only those tasks download them. In the two summits,
//    suite.js runs the tests of stages.js, and pool.js shares the random runs among the cores.
// 3. explain.js words the result. It recognizes a typical mistake (exercises.js) by the call that went wrong.
// 4. picture.js gives the run's log to an inner playground, which replays it (player/src/opening/guests.rs). A click there adds
//    an action, and the whole run is simulated again. Runs are deterministic, so the past stays the same.
import { markSection, shareAddress } from "../../site/navigation.js";
import { dividerOf } from "./divider.js";
import { button, fill, make, paragraph } from "./dom.js";
import { frame, style } from "../urls.js";
import { tr } from "../../language/tr.js";
import { codeIn } from "../storage/link.js";
import { listOf } from "./task-list.js";
import { Pane } from "./pane.js";
import { Picture } from "./picture.js";
import { fetched, Sandbox } from "../sandbox/sandbox.js";
import { storeOf } from "../storage/saved-code.js";
import { listedAs, loadTask, NAMES, PYTHON, titleOf } from "../tasks/tasks.js";
import { transferButtons } from "../storage/transfer.js";
import { Work } from "./work.js";
/** @import { PictureOptions } from "./picture.js" */
/** @import { Surroundings } from "./work.js" */

/** When the site is packed, python.js takes them from here (xtask/pack.mjs). */
export * from "../editor/libraries.js";

/** The view's style sheet. */
export const sheet = async () => new CSSStyleSheet().replace(await (await fetched(style)).text());

/**
 * @typedef {object} Place
 * @property {string | null} asked the value of the setting: a task, or nothing for the first one that isn't solved
 * @property {boolean} ownsAddress whether it is the whole page, with all tasks
 * @property {() => void} missed hears of a failed download, whose file may be gone with its version
 * @property {import("../storage/transfer.js").Transfer} transfer
 */

/**
 * Shows the view in `place`.
 *
 * @param {HTMLElement} place
 * @param {Place & Pick<Surroundings, "student" | "page" | "codeFor" | "tell"> & Pick<PictureOptions, "tag" | "theme" | "language" | "programOf">} how
 * @returns the playground with the learner's servers, and a function that cleans up
 */
export async function mount(
  place,
  { asked, ownsAddress, missed, student, theme, page, tag, language, programOf, codeFor, transfer, tell },
) {
  const store = storeOf(student);
  const sandbox = new Sandbox(place, language, missed);
  const isSolved = (/** @type {string} */ name) =>
    (store.solved(name) ?? (name === "all" ? store.solved(PYTHON) : undefined)) !== undefined;
  const hasPython = !String(frame).startsWith("data:");
  /** A task in the language in which the learner has written it last. @param {string} name */
  const latest = (name) => (name === "all" && hasPython && store.savedAt(name) < store.savedAt(PYTHON) ? PYTHON : name);
  /** @type {Work | undefined} */
  let work;
  /** The task that was asked for last. */
  let wanted = "";
  const picture = new Picture({
    tag,
    theme,
    language,
    programOf,
    play: async (film) => (await work?.play(film)) ?? null,
    changed: (news) => work?.changed(news),
  });
  const pane = new Pane(picture);
  const root = /** @type {Document | ShadowRoot} */ (place.getRootNode());

  const nav = make("nav", { "aria-label": tr("Exercises") });
  const notice = make("div", { className: "notice", role: "alert" });
  const elsewhere = make("a", { href: `${page}?at=test/`, className: "elsewhere" }, tr("Test your own Raft"));
  const files = window === parent && transferButtons(store, transfer, notice, () => arrive(wanted));
  const links = ownsAddress && make("div", { className: "links" }, files || [], elsewhere);
  const parts = make("div", { className: "work" });
  const left = make("div", { className: "left" }, ownsAddress && make("header", {}, make("b", {}, tr("Write Raft")), nav), parts);
  const stage = make(
    "div",
    { className: "shown" },
    make("p", {}, tr("Your five servers appear here when your code runs.")),
    picture.element,
  );
  const divider = dividerOf(tr("Height of the result"), "--pane", { isVertical: false, percent: 33 });
  const right = make("div", { className: "right" }, links, pane.element, divider, picture.above, stage);
  const main = make(
    "div",
    { className: "halves" },
    left,
    dividerOf(tr("Width of the code"), "--left", { isVertical: true, percent: 52 }),
    right,
  );

  /** @param {string} here */
  function list(here) {
    fill(
      nav,
      listOf(listedAs(here), isSolved, (name) => go(latest(name))),
    );
    // On a phone, the list scrolls.
    const [tasks, current] = /** @type {HTMLElement[]} */ (
      [".tasks", "[aria-current=page]"].map((selector) => nav.querySelector(selector))
    );
    tasks.scrollLeft = current.offsetLeft - tasks.offsetLeft - (tasks.clientWidth - current.offsetWidth) / 2;
  }

  /** @param {string} message */
  function complain(message) {
    fill(notice, paragraph(message));
    tell("error", { message });
    return undefined;
  }

  /** @param {string} name @param {string} [linked] */
  async function open(name, linked) {
    if (name === PYTHON && !hasPython) {
      complain(tr("This copy of Raft Playground is a single file, and leaves out Python, which has 4 MB. The website has it."));
      return void (work ?? (await open("all")));
    }
    wanted = name;
    const isThere = await loadTask(name).then(
      () => true,
      () => complain(tr(`“${titleOf(name)}” could not be loaded. Check your connection, and reload the page.`)),
    );
    if (!isThere) missed();
    if (!isThere || name !== wanted || signal.aborted) return;
    work?.end();
    const following = NAMES[NAMES.indexOf(listedAs(name)) + 1];
    const next = ownsAddress && following && button(tr(`Next: ${titleOf(following)}`), () => go(latest(following)), { className: "main" });
    work = new Work(
      name,
      { store, sandbox, picture, pane, root, student, page, language, tell, codeFor, solved: () => list(name) },
      { linked, next, languages: listedAs(name) === "all" && languagesOf(name) },
    );
    list(name);
    if (ownsAddress) document.title = `${titleOf(name)} · ${tr("Write Raft")} · Raft Playground`;
    fill(parts, work.parts);
    work.begin();
  }

  /** @param {string} here */
  function languagesOf(here) {
    const choose = async (/** @type {string} */ name) => {
      if (name !== here) await go(name);
      /** @type {HTMLElement | null} */ (parts.querySelector(".languages [aria-pressed=true]"))?.focus();
    };
    const choices = Object.entries({ all: "JavaScript", [PYTHON]: "Python" }).map(([name, words]) =>
      button(words, () => choose(name), { "aria-pressed": name === here }),
    );
    return make("div", { className: "languages", role: "group", "aria-label": tr("Programming language") }, choices);
  }

  /** @param {string} name */
  async function go(name) {
    // A page without a folder for the language names it in its address.
    const address = `?write=${name}${location.search.match(/[?&]lang=[\w-]+/)?.[0].replace("?", "&") ?? ""}`;
    if (ownsAddress && (name !== PYTHON || hasPython)) history.pushState(null, "", address);
    fill(notice);
    await open(name);
    work?.heading.focus({ preventScroll: true });
    main.scrollTop = 0;
  }

  /** Opens what the setting or the address names. @param {string | null} asked */
  async function arrive(asked) {
    fill(notice);
    const isKnown = asked && NAMES.includes(listedAs(asked));
    if (asked && !isKnown)
      complain(tr(`write=${asked.slice(0, 20)}: choose a number from 1 to ${NAMES.filter(Number).length}, all, all-python, or store.`));
    const linked = ownsAddress
      ? await codeIn(location.hash).catch(() => complain(tr("The code in this link is damaged or too long. Ask for the link again.")))
      : undefined;
    const name = isKnown ? asked : (NAMES.find((name) => !isSolved(name)) ?? "store");
    // Homework names only the task.
    await open(student || (!isKnown && linked === undefined) ? latest(name) : name, linked);
  }

  place.append(make("div", { className: "writing", role: "group", "aria-label": tr("Write Raft"), lang: language }, notice, main));
  const listening = new AbortController();
  const { signal } = listening;
  // A phone freezes hidden tabs, so they miss what happens in the storage.
  for (const type of ["storage", "visibilitychange"]) addEventListener(type, () => work?.follow(), { signal });
  if (ownsAddress) {
    addEventListener("popstate", () => arrive(new URLSearchParams(location.search).get("write")), { signal });
    markSection("write");
    shareAddress(signal);
  }
  await arrive(asked);

  return {
    servers: picture.element,
    stop() {
      listening.abort();
      work?.end();
      picture.stop();
      sandbox.remove();
    },
  };
}
