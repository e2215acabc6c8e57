// Write Raft: the view that the element shows instead of a playground if it has the setting `write` (docs/write.md). It is
// JavaScript because it is about JavaScript, and because none of it may add to the page's program.
//
// 1. sandbox.js starts a worker in frame.html, with one script (program.js): the glue code of the program, server.js, runner.js,
//    and then the learner's file. The worker runs the page's own first file with the part `sandbox`, so the simulation and the
//    reader for logs are downloaded once for both.
// 2. server.js makes five guests of that file, and crates/guests runs and judges them. runner.js chooses the runs.
// 3. explain.js words the result. It recognizes a typical mistake (exercises.js) by the call that went wrong.
// 4. picture.js gives the run's log to an inner playground, which replays it (player/src/opening/guests.rs). A click there adds
//    an action, and the whole run is simulated again. Runs are deterministic, so the past stays the same.
import { markSection, shareAddress } from "../site.js";
import { button, fill, make, paragraph } from "./dom.js";
import { style } from "./files.js";
import { codeIn } from "./link.js";
import { pictureOf } from "./picture.js";
import { Sandbox, fetched } from "./sandbox.js";
import { storeOf } from "./store.js";
import { NAMES, WHOLE, passes, taskOf } from "./tasks.js";
import { workOn } from "./work.js";

// For homework.html and check.html.
export { NAMES, Sandbox, passes, taskOf };

/** The view's style sheet. */
export const sheet = async () => new CSSStyleSheet().replace(await (await fetched(style)).text());

/**
 * Shows the view in `place`.
 *
 * @param {object} how
 * @param {string} how.asked the value of the setting: a task, or nothing for the first one that isn't solved
 * @param {boolean} how.ownsAddress whether it is the whole page, with all tasks
 * @returns the playground with the learner's servers, and a function that cleans up
 */
export async function mount(place, { asked, ownsAddress, student, theme, page, tag, programOf, codeFor, tell }) {
  const store = storeOf(student);
  const sandbox = new Sandbox(place);
  const isSolved = (name) => store.solved(name) !== undefined;
  const nav = make("nav", { "aria-label": "Exercises" });
  const notice = make("div", { className: "notice", role: "alert" });
  const left = make("div", { className: "left" });
  let work = null;
  const picture = pictureOf({ tag, theme, programOf, play: (film) => work.play(film), changed: (news) => work.changed(news) });

  function list(here) {
    const link = (name) => {
      const label = `${name === WHOLE ? "" : `${name}. `}${taskOf(name).title}${isSolved(name) ? ", solved" : ""}`;
      const onclick = (event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        go(name);
      };
      const properties = { href: `?write=${name}`, title: label, className: isSolved(name) ? "solved" : "", onclick };
      return make("a", { ...properties, "aria-label": label, "aria-current": name === here ? "page" : undefined }, name === WHOLE ? "★" : name);
    };
    fill(nav, NAMES.map(link));
  }

  function open(name, linked) {
    work?.end();
    const following = NAMES[NAMES.indexOf(name) + 1];
    const next = ownsAddress && following && button(`Next: ${taskOf(following).title}`, () => go(following), { className: "main" });
    work = workOn(name, { store, sandbox, picture, student, linked, page, next, tell, codeFor, solved: () => list(name) });
    list(name);
    if (ownsAddress) document.title = `${taskOf(name).title} · Write Raft · Raft Playground`;
    fill(left, work.element);
    work.begin();
  }

  function go(name) {
    history.pushState(null, "", `?write=${name}`);
    fill(notice);
    open(name);
    work.focus();
    main.scrollTop = 0;
  }

  /** Opens what the setting or the address names. */
  async function arrive(asked) {
    const complain = (message) => {
      fill(notice, paragraph(message));
      tell("error", { message });
    };
    fill(notice);
    if (asked && !NAMES.includes(asked)) complain(`write=${asked.slice(0, 20)}: choose a number from 1 to ${NAMES.length - 1}, or ${WHOLE}.`);
    const linked = await (ownsAddress && codeIn(location.hash).catch(() => void complain("The code in this link is damaged or too long. Ask for the link again.")));
    open(NAMES.includes(asked) ? asked : (NAMES.find((name) => !isSolved(name)) ?? WHOLE), linked === false ? undefined : linked);
  }

  const header = make("header", {}, make("b", {}, "Write Raft"), nav, make("a", { href: `${page}?at=test/`, className: "elsewhere" }, "Test your own Raft"));
  const right = make("div", { className: "right" }, make("p", {}, "Your five servers appear here when your code runs."), picture.element);
  const main = make("div", { className: "halves" }, left, right);
  place.append(make("div", { className: "writing", role: "group", "aria-label": "Write Raft", lang: "en" }, ownsAddress && header, notice, main));
  const listening = new AbortController();
  if (ownsAddress) addEventListener("popstate", () => arrive(new URLSearchParams(location.search).get("write")), { signal: listening.signal });
  if (ownsAddress) {
    markSection("write");
    shareAddress(listening.signal);
  }
  await arrive(asked);

  return {
    servers: picture.element,
    stop() {
      listening.abort();
      work.end();
      picture.stop();
      sandbox.remove();
    },
  };
}
