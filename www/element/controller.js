// The controller behind the custom element (facade.js). It starts and aborts runs (run.js), and forwards the element's methods to the
// current one. It knows nothing about Raft: src/element.rs, src/api and src/features/shared/options.rs define the methods, events and
// settings.
//
// Invariants:
// - Text never becomes HTML (textContent), and there are no style attributes: strict security policies forbid both, and links
//   are untrusted input. This holds for all scripts in www/.
// - An off-screen playground draws no frames, and downloads nothing until the visitor scrolls near it: a page can have many.
// - A playground runs the files of one version. If they are gone, it is handed over to the new version as a whole.
// - Messages from the parent of an iframe have the same rights as the visitor (forOthers): the parent can be any site, so
//   locks apply.
import { controllerOf, defineFacade, forAuthors, forOthers } from "./facade.js";
import { Loader } from "./loader.js";
import { isolateEvents, releaseSwallowedContent } from "./manners.js";
import { loadFonts } from "./own-page.js";
import { PlaygroundRun } from "./playground-run.js";
import { PrintLink } from "./print-link.js";
import { prepareLessonForPrint } from "./printed-steps.js";
import { unlessStalled } from "./program/stalls.js";
import { newerVersion, renewPage, successorIn } from "./program/version.js";
import { documentParsed, INTERFACE_VERSION, show, shownSeed } from "./run.js";
import { SavedSessions } from "./saved-sessions.js";
import { poster } from "./screens.js";
import { SETTINGS } from "./setting-names.js";
import { Settings } from "./settings.js";
import { whenNear } from "./sight.js";
import { Announcer } from "./announcer.js";
import { silenceUntilUsed } from "./silence.js";
import { firstViews } from "./views.js";
import { WriteRun } from "./write-run.js";
/** @import { ControllerClass } from "./facade.js" */
/** @import { Run } from "./run.js" */
/** @import { Playground, ProgramFiles, RunContext, StartOptions } from "./types.js" */

/** Defines the element. False if another script has done so. @param {string} name @param {ControllerClass} Class */
export const define = (name, Class) => defineFacade(name, Class, [...SETTINGS, "page"]);

/** The class of the controllers that share a program. @param {ProgramFiles} files @returns {ControllerClass} */
export function controllerClass(files) {
  const loader = new Loader(files);
  return class extends Controller {
    /** @param {HTMLElement} host @param {(Next: ControllerClass) => void} replace */
    constructor(host, replace) {
      super(host, replace, loader);
    }
  };
}

class Controller {
  /** @type {RunContext} */
  #context;
  #replace;
  /** An element that the parser has created, not a script, may contain what follows it on the page. */
  #isFromParser;
  /** @type {AbortController | undefined} Exists while the element is on a page. */
  #connection;
  /** @type {AbortController | undefined} Exists while a lazy element waits to come near the viewport. */
  #waiting;
  /** @type {Run | undefined} After a panic, this is the aborted run. */
  #run;
  #endSilence = () => {};

  /**
   * @param {HTMLElement} host
   * @param {(Next: ControllerClass) => void} replace gives the element the controller of a newer version
   * @param {Loader} loader
   */
  constructor(host, replace, loader) {
    // The page may have put the prerendered picture and its style into a shadow root.
    const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    const settings = new Settings(host);
    this.#context = {
      host,
      root,
      pictureStyle: root.adoptedStyleSheets[0],
      picturePanels: root.adoptedStyleSheets[1],
      settings,
      sessions: new SavedSessions(host, settings),
      announcer: new Announcer(root),
      printLink: new PrintLink(host, settings),
      loader,
      isInWriteRaft: () => Boolean(this.#outer),
      restart: (options) => void this.#start(options),
      upgrade: (run, hasFailed) => this.#upgrade(run, hasFailed),
    };
    this.#replace = replace;
    this.#isFromParser = host.isConnected || document.readyState === "loading";
  }

  // ── The element's properties and methods (raft-playground.d.ts). Each method loads the playground and waits for it. ──

  get version() {
    return INTERFACE_VERSION;
  }

  get state() {
    return this.#run?.signal.aborted ? null : (this.#run?.state ?? null);
  }

  get loading() {
    return this.#context.settings.loading;
  }

  get link() {
    return this.#call((playground) => playground.link());
  }

  play() {
    return this.#use((playground) => playground.play());
  }

  pause() {
    return this.#call((playground) => playground.pause());
  }

  step() {
    return this.#use((playground) => playground.step());
  }

  /** @param {unknown} moment */
  seek(moment) {
    return this.#use((playground) => playground.seek(String(moment)));
  }

  /** @param {unknown} statements */
  run(statements) {
    this.#playgroundRun?.saveCheckpoint();
    return this.#use((playground) => playground.run(String(statements)));
  }

  /** @param {unknown} scenario */
  open(scenario) {
    this.#playgroundRun?.saveCheckpoint();
    return this.#open(String(scenario), false);
  }

  /** @param {unknown} condition */
  holds(condition) {
    return this.#call((playground) => playground.holds(String(condition)));
  }

  /** @param {unknown} name */
  value(name) {
    return this.#call((playground) => playground.value(String(name)));
  }

  /** Checks statements and moments without running anything. */
  get [forAuthors]() {
    return {
      check: (/** @type {string} */ statements) => this.#call((playground) => playground.check(statements)),
      checkMoment: (/** @type {string} */ moment) => this.#call((playground) => playground.check_moment(moment)),
    };
  }

  /** The methods for other pages: locked controls stay locked. @returns {Record<string, (argument: unknown) => unknown>} */
  get [forOthers]() {
    return {
      play: () => this.#call((playground) => playground.play(true)),
      pause: () => this.#call((playground) => playground.pause(true)),
      step: () => this.#call((playground) => playground.step(true)),
      seek: (moment) => this.#call((playground) => playground.seek(String(moment), true)),
      run: (statements) => this.#call((playground) => playground.run(String(statements), true)),
      open: (scenario) => this.#open(String(scenario), true),
      link: () => this.#call((playground) => playground.link(true)),
      // Reading changes nothing.
      holds: (condition) => this.holds(condition),
      value: (name) => this.value(name),
      state: () => this.state,
    };
  }

  // ── The life cycle, which facade.js drives ──

  connect() {
    // An element that is only moved keeps its run.
    if (this.#connection) return;
    const { host, root, settings } = this.#context;
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    settings.readAddress();
    isolateEvents(host, root, !settings.ownsAddress, signal);
    const isEmbedded = (!settings.ownsAddress || window !== parent) && !this.#outer;
    this.#endSilence = silenceUntilUsed(this.#context, isEmbedded, signal);
    const openLink = () => this.#call((playground) => playground.open(location.hash)).catch(() => {});
    addEventListener("hashchange", () => settings.ownsAddress && openLink(), { signal });
    // Print doesn't wait for a download, but a program that is here can draw a picture at once.
    addEventListener("beforeprint", () => this.#ensureRun(), { signal });
    if (this.#isFromParser) Promise.resolve(documentParsed()).then(() => releaseSwallowedContent(host));
    this.#waitUntilNeeded();
  }

  disconnect() {
    queueMicrotask(() => {
      if (this.#context.host.isConnected) return;
      // Tabs and frameworks remove an element and put it back later. The visitor then continues at the same moment.
      const playground = this.#playgroundRun?.playground;
      if (playground) this.#context.sessions.saveAtRemoval(playground.session());
      this.#leave();
    });
  }

  loadingChanged() {
    if (this.#connection && !this.#run) this.#waitUntilNeeded();
  }

  /** Loads the playground, unless it is loaded or loading. */
  wake() {
    return this.#call((playground) => playground);
  }

  #leave() {
    for (const part of [this.#connection, this.#waiting, this.#run]) part?.abort();
    this.#connection = this.#waiting = this.#run = undefined;
    this.#context.root.replaceChildren();
  }

  /** Shows a button that starts the playground, and starts it as the setting `loading` says. */
  #waitUntilNeeded() {
    const { host, printLink, sessions, settings } = this.#context;
    const start = () => void this.#ensureRun();
    this.#waiting?.abort();
    if (settings.loading === "eager") return start();
    show(this.#context, [poster(settings.language, settings.title, start)], []);
    printLink.update(undefined);
    this.#waiting = new AbortController();
    if (settings.loading === "lazy" || sessions.atRemoval) whenNear(host, start, this.#waiting.signal);
    // If this fails, the start tries again.
    this.#prepareForPrint(this.#waiting.signal).catch(() => {});
  }

  /** Print doesn't wait for views, so they are downloaded once another playground has the program. @param {AbortSignal} signal */
  async #prepareForPrint(signal) {
    const { loader, settings } = this.#context;
    const program = await loader.whenLoaded(settings.language);
    if (signal.aborted) return;
    prepareLessonForPrint(program, settings, signal);
    const isFigure = /^\s*at\s+\S+\s+event\s/m.test(settings.scenarioText ?? "");
    await Promise.all([...firstViews(settings).map(program.prepare_views), isFigure && program.prepare_print()]);
  }

  // ── Runs ──

  #ensureRun() {
    // The program continues with the seed of the prerendered picture.
    return this.#run ?? this.#start({ seed: shownSeed(this.#context.root), restore: this.#context.sessions.restorer() });
  }

  /** @param {StartOptions} [options] */
  #start(options = {}) {
    const context = this.#context;
    this.#waiting?.abort();
    this.#run?.abort();
    context.settings.readAddress();
    const task = context.settings.get("write");
    this.#run = task === null ? new PlaygroundRun(context, options) : new WriteRun(context, task);
    loadFonts(this.#run);
    return this.#run;
  }

  get #playgroundRun() {
    return this.#run instanceof PlaygroundRun ? this.#run : undefined;
  }

  /**
   * Acts on the playground when it is ready. If another run replaces the current one meanwhile, the call goes to that.
   *
   * @template T
   * @param {(playground: Playground, run: Run) => T} act
   * @returns {Promise<Awaited<T>>}
   */
  async #call(act) {
    if (!this.#connection) throw new Error("The playground is not on a page. Add the element to the document first.");
    const run = this.#ensureRun();
    let playground;
    try {
      playground = await run.ready;
      while (run.opening) await run.opening;
      run.signal.throwIfAborted();
    } catch (error) {
      if (this.#run && this.#run !== run) return this.#call(act);
      throw run.signal.aborted ? run.signal.reason : error;
    }
    try {
      return await act(playground, run);
    } catch (why) {
      throw why instanceof Error ? why : new Error(String(why));
    }
  }

  /**
   * A call that changes the run. After a click on a button of the host page, the visitor wants to hear the result.
   *
   * @template T
   * @param {(playground: Playground) => T} act
   */
  #use(act) {
    if (navigator.userActivation?.isActive) this.#endSilence();
    return this.#call(act);
  }

  /** @param {string} scenario @param {boolean} byMessage */
  #open(scenario, byMessage) {
    const open = async (/** @type {Playground} */ playground) => {
      await playground.prepare_scenario(scenario, byMessage);
      playground.open_scenario(scenario, byMessage);
      await playground.when_loaded();
    };
    return this.#call((playground, run) => {
      const opening = open(playground);
      run.opening = opening.catch(() => {}).then(() => (run.opening = undefined));
      return opening;
    });
  }

  /** @returns {Controller | undefined} the controller of Write Raft, if this playground shows its servers */
  get #outer() {
    const { host } = this.#context;
    const root = host.getRootNode();
    return host.classList.contains("servers") && root instanceof ShadowRoot ? Reflect.get(root.host, controllerOf) : undefined;
  }

  /**
   * Goes on in the server's version, if that is another one: the site reloads, and an embedded playground gets a new controller.
   *
   * @param {Run | undefined} run
   * @param {boolean} hasFailed whether a download has failed
   * @returns {Promise<void>}
   */
  async #upgrade(run, hasFailed) {
    const outer = this.#outer;
    if (outer) return hasFailed && #run in outer ? outer.#upgrade(outer.#run, true) : undefined;
    const newer = await newerVersion(hasFailed);
    if (this.#context.settings.site) await renewPage(newer);
    const successor = await unlessStalled(successorIn(newer)).catch(() => undefined);
    if (!successor || !run || run.signal.aborted) return;
    this.#leave();
    this.#context.root.adoptedStyleSheets = [];
    this.#replace(successor.Controller);
  }
}
