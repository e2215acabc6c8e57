// A run that shows a playground: it loads the program, mounts it, and passes on its events.
import { nextTask } from "../site/next-task.js";
import { panicScreen } from "./failure-screens.js";
import { withFirstAnswers } from "./first-answers.js";
import { holdEvents } from "./held-events.js";
import { instanceNumber } from "./loader.js";
import { outliveTranslation } from "./machine-translation.js";
import { dispatch, strayScenarioOf } from "./manners.js";
import { actAsOwnPage } from "./own-page.js";
import { followPrinting, prepareLessonForPrint } from "./printed-steps.js";
import { isPrinting } from "./printing.js";
import { createWorker } from "./program/addresses.js";
import { STALLED, stalls, unlessStalled } from "./program/stalls.js";
import { reload } from "./program/version.js";
import { documentParsed, INTERFACE_VERSION, Run, shownSeed } from "./run.js";
import { element, loading, sheetsHiding, showOpening } from "./screens.js";
import { SETTINGS } from "./setting-names.js";
import { watchSight } from "./sight.js";
import { draftHome } from "./storage.js";
import { firstViews } from "./views.js";
/** @import { Playground, Program, RunContext, StartOptions } from "./types.js" */

/** The program sends this event to the window when it panics. */
const PANIC = "raft-playground-panic";
/** The visitor asks to reload the page (src/features/loading.rs). */
const RELOAD = "raft-playground-reload";
/** The program asks for a download. It gets a promise back in the event's array. */
const DOWNLOAD = "raft-playground-download";
/** The visitor saves a picture (src/platform/picture.rs). */
const SAVE_PICTURE = "raft-playground-save-picture";
/** With these events, visitors change something. */
const ACTIONS = ["pointerdown", "click", "keydown", "change", "drop", "paste"];
/** The timeline, a diagram or a drawing, while the pointer is down on it. */
const DRAGGED = ":is(.track, .diagram, svg):active";
/** The status of a download that the visitor is waiting for (src/features/loading.rs). */
const AWAITED = ".coming";
/** A running playground adapts to a change of these settings, and keeps its cluster. */
const ADAPTABLE = ["speed", "panels", "controls"];

/** @param {Event} event */
function savePicture(event) {
  const { detail } = /** @type {CustomEvent} */ (event);
  detail.resolve(unlessStalled(import("../picture/save.js")).then(({ save }) => save(detail)));
}

/**
 * Gives each listener that is added to the container this signal. Yew never removes its own.
 *
 * @param {HTMLElement} container
 * @param {AbortSignal} signal
 */
function removeListenersOnAbort(container, signal) {
  const add = container.addEventListener.bind(container);
  container.addEventListener = (/** @type {string} */ type, /** @type {EventListener} */ listener, /** @type {object} */ options) =>
    add(type, listener, { signal, ...options });
  // Yew also keeps the container, and the signal would keep the whole element in memory with it.
  signal.addEventListener("abort", () => Reflect.deleteProperty(container, "addEventListener"));
}

export class PlaygroundRun extends Run {
  #options;
  /** Whether the element had the focus when the run started. */
  #hadFocus;
  /** @type {Playground | undefined} From the mount until the abort. A program that has panicked must not be called again. */
  #playground;
  /** Whether the playground shows its starting moment. */
  #isReady = false;
  /** @type {ReturnType<typeof holdEvents> | undefined} What the visitor does until then. */
  #held;
  /** @type {[string, unknown][] | undefined} The events from before `ready`, which follow that event. */
  #earlyEvents = [];
  /** @type {CSSStyleSheet[]} They hide the locked controls. */
  #lockSheets = [];

  /** @param {RunContext} context @param {StartOptions} options */
  constructor(context, options) {
    super(context);
    const { root } = context;
    this.#options = options;
    this.#hadFocus = root.activeElement !== null;
    // A picture needs no loading message. The fallback content would be wrong while the program is loading.
    if (root.early?.picture.isConnected) root.querySelector("slot")?.remove();
    else this.#showLoading();
  }

  /** Shows that the program is loading. If the run begins at a lesson's first step, the visitor can read that step meanwhile. */
  async #showLoading() {
    const { loader, settings } = this.context;
    const screen = loading(this.language, settings.title);
    this.show([screen], []);
    const beginsElsewhere = this.#options.restore || ["for", "start", "link"].some((name) => settings.get(name));
    // The site's own pages have prerendered pictures instead.
    if (!settings.lesson || beginsElsewhere || settings.site) return;
    const opening = await loader.files.fetchOpening?.(settings.lesson, this.language, this.signal);
    if (opening) showOpening(screen, opening);
  }

  /** The playground, while the run is ready. */
  get playground() {
    return this.#isReady ? this.#playground : undefined;
  }

  get state() {
    const state = this.playground?.state();
    if (!state) return null;
    // The headline depends on the layout, so it is read from the page, which is drawn after every change.
    const headline = this.context.root.querySelector("[data-caption]")?.textContent ?? null;
    return { ...JSON.parse(state), headline };
  }

  /** Saves the session before an action, in case that leads to a panic. */
  saveCheckpoint() {
    if (this.playground) this.context.sessions.saveCheckpoint(this.playground);
  }

  async begin() {
    const { root } = this.context;
    const cached = this.context.loader.programs[this.language];
    const { attempt } = cached;
    /** @type {Error | undefined} The browser and the program each replace this error with a vaguer one. */
    let stall;
    const onStall = () => {
      stall = new Error(STALLED);
      // A running program offers to try again, but doesn't tell the host page. Downloads in advance have no status, and aren't reported.
      if (root.querySelector(AWAITED)) this.#report("error", { message: STALLED });
    };
    stalls.addEventListener("error", onStall, { signal: this.signal });
    const { program, sheets } = await this.#download().catch(async (failure) => {
      const error = stall ?? failure;
      await this.showLoadFailure(error, false);
      throw error;
    });
    this.signal.throwIfAborted();
    const [focused, picture] = [root.activeElement, root.early?.picture.isConnected ? root.early : undefined];
    this.show([this.container], sheets);
    const held = holdEvents(root, this.container, this.signal);
    this.#held = held;
    const playground = this.#mount(program, attempt);
    if (picture?.size) playground.keep_shape(picture.size[0], picture.size[1], picture.size[2] === 1);
    await this.#hideUntil(this.#options.restore?.(playground));
    const app = await this.#firstRendering();
    this.#label(app);
    if (picture) held.addFromPicture(picture, focused);
    else if (this.#hadFocus) app.focus({ preventScroll: true });
    // A panel that the settings name. If it fails, the playground says so in its place.
    await playground.when_loaded().catch(() => {});
    this.signal.throwIfAborted();
    this.#isReady = true;
    this.#held = undefined;
    if (this.context.settings.ownsAddress) actAsOwnPage(this, playground, app);
    prepareLessonForPrint(program, this.context.settings, this.signal);
    await held.replay();
    this.signal.throwIfAborted();
    this.#announce();
    return playground;
  }

  /** Downloads the program, its styles, and what it needs for the first rendering, such as its views and the text of the lesson. */
  async #download() {
    const { isInWriteRaft, loader, picturePanels, pictureStyle, root, settings, upgrade } = this.context;
    if (!globalThis.WebAssembly) throw new Error("This browser does not support WebAssembly.");
    await documentParsed();
    await root.early?.painted;
    if (!loader.hasLoaded) await upgrade(this, false);
    this.signal.throwIfAborted();
    const views = firstViews(settings);
    const prepared = loader.programs[this.language].get().then(async (program) => {
      const others = program.prepare(settings.query(SETTINGS), settings.scenarioText, isInWriteRaft());
      await Promise.all([others, ...views.map(program.prepare_views)]);
      // What the visitor has done after that tap is meant for free play, so the tap must not wait for it.
      const wantsToPlay = root.early?.events.some(({ target }) => target.closest("[data-control=let-me-play]"));
      if (wantsToPlay) await program.prepare_views("playing");
      return program;
    });
    // The program could only ask for them once it has arrived itself.
    if (!loader.hasLoaded) loader.files.preload?.(views, settings.lesson, this.language);
    const [program, style, panels] = await Promise.all([
      prepared,
      pictureStyle ?? loader.style.get(),
      picturePanels ?? loader.panels.get(),
    ]);
    return { program, sheets: [style, panels, program.toolSheet?.() ?? (await loader.tools.get())] };
  }

  /** @param {Program} program @param {number} attempt the one that has loaded it */
  #mount(program, attempt) {
    const { host, settings } = this.context;
    const { container, signal } = this;
    this.applyTheme();
    removeListenersOnAbort(container, signal);
    this.#listen(attempt);
    outliveTranslation(container, signal);
    settings.observe(program.settings(), (attributes, hasNewScenario) => this.#onChange(program, attributes, hasNewScenario), signal);
    program.set_worker(createWorker);
    const query = withFirstAnswers(settings.query(program.settings(), this.#options.seed), settings);
    this.#hideLocked(program, query);
    const { scenarioText, page, ownsAddress, site, welcomes } = settings;
    const home = draftHome(host, settings);
    const playground = program.mount(container, query, scenarioText, page, ownsAddress, site, welcomes, home, this.#onEvent);
    this.#playground = playground;
    followPrinting(host, container, () => playground.set_printing(isPrinting(), ownsAddress && window !== parent), signal);
    watchSight(host, container, (isVisible) => playground.show(isVisible), signal);
    this.onAbort(() => {
      this.#playground?.destroy();
      this.#playground = undefined;
      // Yew never lets go of its container, which would otherwise keep the whole element in memory.
      container.remove();
    });
    return playground;
  }

  /** @param {number} attempt */
  #listen(attempt) {
    const { root } = this.context;
    const { signal } = this;
    const onPanic = (/** @type {Event} */ event) => {
      const { instance, message } = /** @type {CustomEvent<{ instance: number, message: string }>} */ (event).detail;
      if (instance === instanceNumber(attempt, this.language)) this.#onPanic(message, attempt);
    };
    addEventListener(PANIC, onPanic, { signal });
    document.addEventListener("keydown", (event) => this.#onPageKey(event), { signal });
    for (const type of ACTIONS) root.addEventListener(type, () => this.saveCheckpoint(), { signal, capture: true });
    // WebKit selects the text that a drag strays over, although what is dragged has `user-select: none`.
    const keepDragging = (/** @type {Event} */ event) => root.querySelector(DRAGGED) && event.preventDefault();
    for (const target of [root, document]) target.addEventListener("selectstart", keepDragging, { signal });
    const onDownload = (/** @type {Event} */ event) => {
      const { detail } = /** @type {CustomEvent} */ (event);
      detail.push(unlessStalled(import("./downloads.js")).then(({ download }) => download(detail[0], detail[1])));
    };
    root.addEventListener(DOWNLOAD, onDownload, { signal, capture: true });
    root.addEventListener(SAVE_PICTURE, savePicture, { signal, capture: true });
    root.addEventListener(RELOAD, () => this.#reloadForUpdate(), { signal, capture: true });
  }

  /** Hides the playground until a link or a saved session is open. @param {Promise<unknown> | undefined} restored */
  async #hideUntil(restored) {
    if (!restored) return;
    const waiting = loading(this.language, this.context.settings.title);
    this.container.hidden = true;
    this.container.before(waiting);
    // If it was canceled, there is nothing to wait for.
    await restored.catch(() => {});
    waiting.remove();
    this.container.hidden = false;
  }

  /** Waits for the root element of the program's view. */
  async #firstRendering() {
    for (;;) {
      this.signal.throwIfAborted();
      const app = this.container.querySelector(".app");
      if (app instanceof HTMLElement) return app;
      await nextTask();
    }
  }

  /** The program names a playground after its scenario, but the author's name comes first. @param {HTMLElement} app */
  #label(app) {
    const { label } = this.context.settings;
    if (!label) return;
    this.container.after(element("span", { id: "host-label", hidden: true }, [label]));
    app.setAttribute("aria-labelledby", "host-label");
  }

  #announce() {
    const events = this.#earlyEvents ?? [];
    this.#earlyEvents = undefined;
    this.#updatePrintLink(this.state.playing);
    this.emit("ready", { version: INTERFACE_VERSION });
    for (const [type, detail] of events) this.emit(type, detail);
    this.#reportStrayScenario();
  }

  /** Without this, the author would only see a cluster that isn't theirs. */
  #reportStrayScenario() {
    const { host, settings } = this.context;
    const script = settings.scenarioText === undefined && !settings.get("scenario") && !settings.get("link") && strayScenarioOf(host);
    if (!script) return;
    const message = `This playground's scenario is ignored, because its text/raft script is outside the element. Markdown can cause this. To fix it, put <div> and </div> around <${host.localName}>, without empty lines.`;
    console.error(message, script);
    this.container.before(element("p", { className: "mistake", lang: "en" }, [message]));
    this.emit("error", { message });
  }

  /** Gets each event of the program. @param {string} type @param {string} json */
  #onEvent = (type, json) => {
    if (this.signal.aborted) return;
    const detail = JSON.parse(json);
    if (type === "change") this.#updatePrintLink(detail.playing);
    this.#report(type, detail);
  };

  /** Sends an event to the host page, but not before `ready`. @param {string} type @param {unknown} detail */
  #report(type, detail) {
    if (this.#earlyEvents) this.#earlyEvents.push([type, detail]);
    else this.emit(type, detail);
  }

  /** @param {boolean} isPlaying */
  #updatePrintLink(isPlaying) {
    const { playground, language, signal } = this;
    const moment = playground && !isPlaying ? { link: () => playground.link(), language, signal } : undefined;
    this.context.printLink.update(shownSeed(this.context.root), moment);
  }

  /**
   * Starts another run, unless this one can adapt to the new settings.
   *
   * @param {Program} program
   * @param {string[]} attributes
   * @param {boolean} hasNewScenario
   */
  async #onChange(program, attributes, hasNewScenario) {
    const { restart, settings } = this.context;
    // Another language continues the session.
    const session = !hasNewScenario && String(attributes) === "lang" && this.playground?.session();
    if (session) return restart({ restore: (playground) => playground.reopen(session, true) });
    if (hasNewScenario || !attributes.every((name) => ADAPTABLE.includes(name))) return restart();
    this.applyTheme();
    await this.ready.catch(() => {});
    if (attributes.length === 0 || this.signal.aborted) return;
    const query = settings.query(program.settings());
    this.#hideLocked(program, query);
    for (const name of new Set(attributes)) this.#playground?.adapt(name, query);
  }

  /** @param {Program} program @param {string} query */
  #hideLocked(program, query) {
    const { root } = this.context;
    const others = root.adoptedStyleSheets.filter((sheet) => !this.#lockSheets.includes(sheet));
    this.#lockSheets = sheetsHiding(program.locked(query));
    root.adoptedStyleSheets = [...others, ...this.#lockSheets];
  }

  /** On the playground's own page, shortcuts also work while nothing has the focus. @param {KeyboardEvent} event */
  #onPageKey(event) {
    if (!this.context.settings.ownsAddress || event.target !== document.body || event.altKey) return;
    this.saveCheckpoint();
    if (this.#held) this.#held.add(event);
    else if (this.#playground?.key(event)) event.preventDefault();
  }

  /** After an update of the site, the parts of this version are gone. The session continues in the new one. */
  async #reloadForUpdate() {
    const { sessions, settings } = this.context;
    const session = this.#playground?.session();
    if (session && !settings.ownsAddress) sessions.saveForUpdate(session);
    await reload();
  }

  /** @param {string} message @param {number} attempt */
  #onPanic(message, attempt) {
    const { host, loader, restart, root, sessions, settings } = this.context;
    const [seed, hadFocus, wasReady] = [shownSeed(root), root.activeElement !== null, this.#isReady];
    const session = sessions.checkpoint;
    // A session that was just being opened would only lead to the same panic.
    const safe = wasReady ? session : undefined;
    loader.programs[this.language].discard(attempt);
    this.#playground = undefined;
    this.abort("The playground has stopped because of a bug.");
    sessions.saveAtRemoval(undefined);
    if (safe && settings.ownsAddress) sessions.saveForReload(safe);
    else sessions.forgetForReload();
    const goBack = safe ? () => restart({ seed, restore: (playground) => reopenPaused(playground, safe) }) : undefined;
    const startAgain = () => {
      sessions.forgetForReload();
      restart({ seed, restore: wasReady ? sessions.restorer() : undefined });
    };
    this.show([panicScreen(this.language, { message, seed, session, goBack, startAgain })]);
    if (hadFocus) root.querySelector("button")?.focus();
    dispatch(host, "error", { message });
  }
}

/** Time alone could lead to the same panic. @param {Playground} playground @param {string} session */
async function reopenPaused(playground, session) {
  await playground.reopen(session, true);
  playground.pause();
}
