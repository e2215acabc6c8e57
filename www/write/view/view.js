// The entry of Write Raft: the view that the element shows instead of a playground if it has the setting `write` (docs/write.md).
// It is JavaScript, and not Rust, because it handles JavaScript, and because none of it may add to the main bundle.
//
// These words are used throughout www/write:
//
// * A *task* is an *exercise*, where the learner writes one part of a given file, or a *whole-file task*: All of Raft, or the *store*.
// * A *run* is one simulation of five servers with the learner's code. It has random faults, or follows a script, which is a *scene*.
// * A *check* is the series of runs that a task must pass. The *judge* is all the code that performs it, in the folder judge.
// * A *call* is one call of a learner's function. A *failure* ends a check, and a *remark* is advice about code that passes.
// * A *replay* repeats one run, and records its calls. The *picture* is an inner playground that shows it.
// * A *topic* has the rules and the scenes of a task beyond Figure 2. A *dialect* has what differs for Python.
//
// When the learner's code runs:
//
// 1. sandbox/sandbox.js starts a worker in a sandboxed frame. Its script (sandbox/script.js) has the judge and the learner's file.
//    The worker runs the page's own main bundle with the part `sandbox`, so the simulation is downloaded only once.
// 2. judge/judge.js chooses the runs. judge/server.js makes five servers of the file, and crates/guests simulates and checks them.
//    In a whole-file task, sandbox/suite.js runs the tests of tasks/stages.js, and sandbox/pool.js uses all cores for the random runs.
// 3. view/explain.js words the failure. It recognizes a typical mistake (tasks/exercises.js) by the call that went wrong.
// 4. view/picture.js passes the log of a replay to the inner playground (player/src/opening/guests.rs).
import { unlessStalled } from "../../element/program/load.js";
import { markSection, shareAddress } from "../../site/navigation.js";
import { dividerOf } from "./divider.js";
import { button, fill, make, paragraph } from "./dom.js";
import { frame, style } from "../urls.js";
import { tr } from "../../language/tr.js";
import { codeIn, testIn } from "../storage/link.js";
import { taskListOf } from "./task-list.js";
import { Pane } from "./pane.js";
import { Picture } from "./picture.js";
import { framesIn } from "../sandbox/open-frame.js";
import { fetchAsset, Sandbox } from "../sandbox/sandbox.js";
import { storeOf } from "../storage/saved-code.js";
import { listedNameOf, loadTask, NAMES, PYTHON, titleOf } from "../tasks/tasks.js";
import { transferButtons } from "../storage/transfer.js";
import { Arrangement } from "./arrangement.js";
import { Workspace } from "./workspace.js";
/** @import { PictureOptions } from "./picture.js" */
/** @import { TaskContext } from "./workspace.js" */

/** The code for Python shares these libraries with the view, because CodeMirror works only with one copy of itself. */
export * from "../editor/libraries.js";

/** Loads the view's style sheet. */
export const sheet = async () => new CSSStyleSheet().replace(await (await fetchAsset(style)).text());

/**
 * @typedef {object} MountOptions
 * @property {string | null} requestedTask the value of the setting `write`: a task, or empty for the first unsolved one
 * @property {boolean} ownsAddress whether the element is the whole page. Then the view lists all tasks, and updates the URL
 * @property {(message: string) => void} onLoadError is called if a download fails, perhaps because a new version of the site has replaced the file
 * @property {import("../storage/transfer.js").Transfer} transfer
 */

/**
 * Shows the view in `container`.
 *
 * @param {HTMLElement} container
 * @param {MountOptions & Pick<TaskContext, "student" | "page" | "codeFor" | "emit" | "onResult"> & Pick<PictureOptions, "tag" | "theme" | "language" | "programOf">} options
 * @returns the inner playground with the learner's servers, and a function that cleans up
 */
export async function mount(
  container,
  { requestedTask, ownsAddress, onLoadError, student, theme, page, tag, language, programOf, codeFor, transfer, emit, onResult },
) {
  const store = storeOf(student);
  const sandbox = new Sandbox(framesIn(container), language, onLoadError);
  const isSolved = (/** @type {string} */ name) =>
    (store.solved(name) ?? (name === "all" ? store.solved(PYTHON) : undefined)) !== undefined;
  const hasPython = !String(frame).startsWith("data:");
  /** All of Raft opens in the programming language that the learner has used last. @param {string} name */
  const inLastUsedLanguage = (name) => (name === "all" && hasPython && store.savedAt(name) < store.savedAt(PYTHON) ? PYTHON : name);
  /** @type {Workspace | undefined} */
  let workspace;
  /** The task that was requested last. A download that finishes after another request is ignored. */
  let latestRequest = "";
  const picture = new Picture({
    tag,
    theme,
    language,
    programOf,
    play: async (replay) => (await workspace?.play(replay)) ?? null,
    onAction: (update) => workspace?.onAction(update),
  });
  const main = make("div", { className: "columns" });
  const pane = new Pane(main, picture);
  const arrangement = new Arrangement(main, picture, pane.result);
  const root = /** @type {Document | ShadowRoot} */ (container.getRootNode());

  const notice = make("div", { className: "notice", role: "alert" });
  const ownRaftLink = make("a", { href: `${page}?at=test/` }, tr("Test your own Raft"));
  const fileButtons = window === parent && transferButtons(store, transfer, notice, () => openRequested(latestRequest));
  const taskList = taskListOf(isSolved, (name) => navigateTo(inLastUsedLanguage(name)), [...(fileButtons || []), ownRaftLink]);
  const left = make("div", { className: "left" });
  const stage = make(
    "div",
    { className: "shown" },
    make("p", {}, tr("Your five servers appear here when your code runs.")),
    picture.element,
  );
  const right = make("div", { className: "right" }, pane.result, picture.chartContainer, stage, arrangement.toCall);
  fill(main, left, dividerOf(tr("Width of the code"), "--left", { isVertical: true, percent: 52 }), right);

  /** @param {string} message */
  function showError(message) {
    fill(notice, paragraph(message));
    emit("error", { message });
    return undefined;
  }

  /** @param {string} name @param {string} [linkedCode] */
  async function open(name, linkedCode) {
    if (name === PYTHON && !hasPython) {
      showError(tr("This copy of Raft Playground is a single file, and leaves out Python, which is about 5 MB. The website has it."));
      return void (workspace ?? (await open("all")));
    }
    latestRequest = name;
    const isLoaded = await unlessStalled(loadTask(name)).then(
      () => true,
      ({ message }) => {
        showError(tr(`“${titleOf(name)}” could not be loaded. Check your connection, and reload the page.`));
        onLoadError(message);
      },
    );
    if (!isLoaded || name !== latestRequest || signal.aborted) return;
    workspace?.destroy();
    arrangement.reset();
    const following = NAMES[NAMES.indexOf(listedNameOf(name)) + 1];
    const next =
      ownsAddress &&
      following &&
      button(tr(`Next: ${titleOf(following)}`), () => navigateTo(inLastUsedLanguage(following)), { className: "next" });
    workspace = new Workspace(
      name,
      {
        store,
        sandbox,
        picture,
        pane,
        root,
        student,
        page,
        language,
        emit,
        codeFor,
        onResult,
        arrangement,
        taskList: ownsAddress && taskList.element,
        onSolved: () => taskList.draw(listedNameOf(name)),
      },
      {
        linkedCode,
        linkedTest: linkedCode && testIn(location.hash),
        next,
        languages: listedNameOf(name) === "all" && languageSwitch(name),
      },
    );
    taskList.draw(listedNameOf(name));
    if (ownsAddress) document.title = `${titleOf(name)} · ${tr("Write Raft")} · Raft Playground`;
    fill(left, workspace.parts);
    workspace.start();
  }

  /** @param {string} openTask */
  function languageSwitch(openTask) {
    const choose = async (/** @type {string} */ name) => {
      if (name !== openTask) await navigateTo(name);
      /** @type {HTMLElement | null} */ (left.querySelector(".languages [aria-pressed=true]"))?.focus();
    };
    const choices = Object.entries({ all: "JavaScript", [PYTHON]: "Python" }).map(([name, label]) =>
      button(label, () => choose(name), { "aria-pressed": name === openTask }),
    );
    return make("div", { className: "languages", role: "group", "aria-label": tr("Programming language") }, choices);
  }

  /** @param {string} name */
  async function navigateTo(name) {
    // Keeps `lang`, which selects the language on a page that isn't in that language's folder.
    const address = `?write=${name}${location.search.match(/[?&]lang=[\w-]+/)?.[0].replace("?", "&") ?? ""}`;
    if (ownsAddress && (name !== PYTHON || hasPython)) history.pushState(null, "", address);
    fill(notice);
    await open(name);
    workspace?.heading.focus({ preventScroll: true });
    main.scrollTop = 0;
  }

  /** Opens the task that the setting or the URL names, with the code from the link, if any. @param {string | null} requestedTask */
  async function openRequested(requestedTask) {
    fill(notice);
    const isKnown = requestedTask && NAMES.includes(listedNameOf(requestedTask));
    if (requestedTask && !isKnown)
      showError(
        tr(`write=${requestedTask.slice(0, 20)}: choose a number from 1 to ${NAMES.filter(Number).length}, all, all-python, or store.`),
      );
    const linkedCode = ownsAddress
      ? await codeIn(location.hash).catch(() => showError(tr("The code in this link is damaged or too long. Ask for the link again.")))
      : undefined;
    const name = isKnown ? requestedTask : (NAMES.find((name) => !isSolved(name)) ?? "store");
    // Homework names the task, but leaves the programming language to the student.
    await open(student || (!isKnown && linkedCode === undefined) ? inLastUsedLanguage(name) : name, linkedCode);
  }

  container.append(make("div", { className: "writing", role: "group", "aria-label": tr("Write Raft"), lang: language }, notice, main));
  const listening = new AbortController();
  const { signal } = listening;
  // A phone freezes hidden tabs, so they miss `storage` events.
  for (const type of ["storage", "visibilitychange"]) addEventListener(type, () => workspace?.syncWithStorage(), { signal });
  /** The editor takes a program's text. Any other file is most likely a log, for which there is another page. @param {DragEvent} event */
  const onFile = (event) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    const name = event.dataTransfer.files[0]?.name;
    if (/\.(js|py)$/i.test(name ?? "") && /** @type {Element} */ (event.target).closest(".cm-editor")) return;
    event.preventDefault();
    event.stopPropagation();
    if (!name) return;
    const message = tr(`This page can't open ${name}. To check a log, go to`);
    fill(
      notice,
      make("p", {}, message, " ", ownRaftLink.cloneNode(true)),
      button("✕", () => fill(notice), { "aria-label": tr("Dismiss") }),
    );
  };
  for (const type of /** @type {const} */ (["dragover", "drop"])) container.addEventListener(type, onFile, { capture: true, signal });
  if (ownsAddress) {
    addEventListener("popstate", () => openRequested(new URLSearchParams(location.search).get("write")), { signal });
    markSection("write");
    shareAddress(signal);
    const skipLink = document.querySelector("#site .skip a");
    skipLink?.replaceChildren(tr("Skip to the editor"));
    const skip = (/** @type {Event} */ event) => {
      event.preventDefault();
      arrangement.show("code");
      /** @type {HTMLElement | null} */ (left.querySelector(".cm-content"))?.focus();
    };
    skipLink?.addEventListener("click", skip, { signal });
  }
  await openRequested(requestedTask);

  return {
    servers: picture.element,
    stop() {
      listening.abort();
      workspace?.destroy();
      picture.stop();
      sandbox.remove();
    },
  };
}
