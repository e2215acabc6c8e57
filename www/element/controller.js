// The controller of the custom element (facade.js). It knows nothing about the program inside: it loads, mounts and removes it,
// forwards calls to it, and reports errors. src/element.rs, src/api and src/features/shared/options.rs define the methods,
// events and settings, so that each is defined once.
//
// Invariants:
// - Text never becomes HTML (textContent), and there are no style attributes: strict security policies forbid both, and links
//   are untrusted input. This holds for all scripts in www/.
// - The element keeps the session before each action of the visitor: after a panic the program must not be called, and
//   visitors still keep their work.
// - An off-screen playground draws no frames, and downloads nothing until the visitor scrolls near it: a page can have many.
// - A playground runs the files of one version. If they are gone, it is handed over to the new version as a whole.
// - Messages from the parent of an iframe have the same rights as the visitor (forOthers): the parent can be any site, so
//   locks apply.

import { holdEvents } from "./held-events.js";
import { controllerOf, defineFacade, forAuthors, forOthers } from "./facade.js";
import { LANGUAGES, languageFor, WRITE_IN } from "../language/languages.js";
import { giveBack, handOnWheel, isSecondClick, keepKey, outliveTranslation } from "./manners.js";
import {
  baseSheet,
  button,
  choices,
  element,
  linkLine,
  loading,
  paragraph,
  poster,
  preformatted,
  save,
  screen,
  translatorFor,
  without,
} from "./screens.js";
import { followRoutes, pathIn } from "../site/navigation.js";
import { watchSight, whenNear } from "./sight.js";
import { isStored, newerVersion, reload, renewPage, successorIn } from "./program/version.js";

const PANIC = "raft-playground-panic";
/** The visitor asks to reload the page (src/features/loading.rs). */
const RELOAD = "raft-playground-reload";
/**
 * The address of the playground's own page. It is next to this file, unless a bundler has moved the file; webpack
 * then reports a path on the author's disk. `cargo xtask dist --url` replaces this with an address.
 */
const PAGE = import.meta.url.match(/^(?!file:).*\/(?=(element|raft-playground)\.js\b)/)?.[0] ?? "";
/** The version of the interface between the page and the element. */
const VERSION = 1;
/** The link for print is updated after this time without changes. */
const STILL_MS = 800;
/** Downloads in advance begin after this time, so that they don't compete with the visitor's first tap. */
const PREFETCH_MS = 1_000;
/** With these events, visitors change something. */
const ACTS = ["pointerdown", "click", "keydown", "change", "drop", "paste"];
/** Keeping the session takes at most this part of the time. It takes half a millisecond, unless the session is very long. */
const KEEPING_PART = 1 / 10;
/** The themes. Changing the theme only changes the style. */
const THEMES = [null, "auto", "light", "dark"];
/** Changing these keeps the cluster. */
const ADAPTABLE = ["speed", "panels", "controls"];
/** A scenario inside the element. */
const TEXT = ':scope > script[type="text/raft"]';
/** The settings that are also properties; `lang` exists on every element. A test compares them with the program. */
export const SETTINGS = [
  "seed",
  "servers",
  "speed",
  "load",
  "paused",
  "scenario",
  "at",
  "for",
  "answers",
  "autoplay",
  "present",
  "panels",
  "controls",
  "theme",
  "start",
  "pin",
  "link",
  "write",
  "plan",
];

/** Defines the element. False if another script has done so. */
export const define = (name, Controller) => defineFacade(name, Controller, [...SETTINGS, "page"]);

/** The number by which an instance of the program names itself in a panic. */
const instanceNumber = (again, language) => again * LANGUAGES.length + LANGUAGES.indexOf(language);

/**
 * The class of the controllers that share a program.
 *
 * @param {object} how
 * @param {(again: number, language: string) => Promise<object>} how.load loads the program; `again` is 0 at first, and higher when it
 * is loaded again after a panic
 * @param {string | URL} how.style the address of the style sheet
 * @param {string | URL} how.panels the address of the style sheet for what the first picture doesn't show
 * @param {string | URL} [how.tools] the address of the style sheet for the parts, unless it comes with them
 * @param {() => Worker} how.createWorker creates a helper for long work (src/app/worker.rs)
 */
export function controllerClass({ load, style, panels: panelStyle, tools: toolStyle, createWorker }) {
  /** Once a program has loaded, other playgrounds on the page share it for as long as their files are there. */
  let hasLoaded = false;
  const programs = LANGUAGES.map((language) =>
    once(async (again) => {
      const loaded = await load(again, language);
      loaded.number_instance(instanceNumber(again, language));
      hasLoaded = true;
      return loaded;
    }),
  );
  const [sheet, panels, tools] = [style, panelStyle, toolStyle].map((address) =>
    once(() => (address ? fetchSheet(address) : new CSSStyleSheet())),
  );

  return class {
    /** The element, and the function that gives it another controller. */
    #host;
    #replace;
    /** The page may have put the first picture and its style in here, until the program has loaded. */
    #root;
    #style;
    #playground = null;
    /** The loaded program, and the style sheets that hide locked controls. */
    #program = null;
    #locks = [];
    /** An element that was created by the parser, not by a script, may contain what follows it on the page. */
    #isParsed;
    /** Whether the playground shows its starting moment. */
    #isReady = false;
    /** A promise of the playground, once it was requested. */
    #coming = null;
    /** A promise that is fulfilled when a scenario has been downloaded and opened. Later calls wait for it. */
    #opening = null;
    /** Increases with each run, so that late results of an older run can be ignored. */
    #run = 0;
    #instance = -1;
    /** Removes the event listeners when the element leaves the page. */
    #gone = null;
    #observer = null;
    #stopWaiting = null;
    #stopWatching = null;
    #stopTranslating = null;
    #stopFollowing = null;
    /** The top folder of the site in the page's language, if each place has a folder in it (xtask/site/places.mjs). */
    #folder;
    /** The language of this run. */
    #language = "en";
    /** The settings in the address when the playground started. The address changes with the place. */
    #search = "";
    /** Write Raft, if that is what the element shows: see write/view.js. */
    #writing = null;
    /** The session and the settings when the element was removed from the page. */
    #left = null;
    /** The session before the visitor's latest action, and the settings: after a panic, the program can't be asked. */
    #before = null;
    #keepsAgainAt = 0;
    /** The scenario text that the playground was created with. */
    #text;
    /** Events from before the playground was ready, which are sent afterwards. */
    #untold = null;
    /** What the visitor does before the playground is ready (early.js). */
    #held = null;
    /** The line with the link, for print. */
    #printed = linkLine();
    #printing = 0;

    constructor(host, replace) {
      this.#host = host;
      this.#replace = replace;
      this.#root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
      this.#style = this.#root.adoptedStyleSheets[0];
      this.#isParsed = host.isConnected || document.readyState === "loading";
    }

    // ── Public interface ──

    get version() {
      return VERSION;
    }

    /** The state as an object; null until the program has loaded. */
    get state() {
      if (this.#writing) return this.#writing.servers.state;
      const json = this.#isReady && this.#playground.state();
      return json ? JSON.parse(json) : null;
    }

    // The following methods wait for the playground, and load it if it is not loaded yet.

    play() {
      return this.#ask((playground) => playground.play());
    }

    pause() {
      return this.#ask((playground) => playground.pause());
    }

    step() {
      return this.#ask((playground) => playground.step());
    }

    /** Goes to a moment: "2.4s", "start", "end", "line 12". */
    seek(moment) {
      return this.#ask((playground) => playground.seek(String(moment)));
    }

    /** Runs a statement of the scenario language and returns the results as sentences. */
    run(statement) {
      this.#keepBefore();
      return this.#ask((playground) => playground.run(String(statement)));
    }

    /** Checks statements and moments without running anything. */
    get [forAuthors]() {
      const check = (statements) => this.#ask((playground) => playground.check(statements));
      const checkMoment = (moment) => this.#ask((playground) => playground.check_moment(moment));
      return { check, checkMoment };
    }

    /** The methods for other pages: locked controls stay locked. */
    get [forOthers]() {
      const verb =
        (name) =>
        (...words) =>
          this.#ask((playground) => playground[name](...words.map(String), true));
      return {
        play: verb("play"),
        pause: verb("pause"),
        step: verb("step"),
        seek: verb("seek"),
        run: verb("run"),
        open: (scenario) => this.#open(String(scenario), true),
        link: verb("link"),
        // Reading changes nothing.
        holds: (condition) => this.holds(condition),
        value: (name) => this.value(name),
        state: () => this.state,
      };
    }

    /** Opens a lesson by name, or runs a scenario text. */
    open(scenario) {
      this.#keepBefore();
      return this.#open(String(scenario), false);
    }

    #open(scenario, byMessage) {
      const open = async (playground) => {
        await playground.prepare_scenario(scenario, byMessage);
        playground.open_scenario(scenario, byMessage);
        await playground.when_loaded();
      };
      return this.#ask((playground) => {
        const opening = open(playground);
        this.#opening = opening.catch(() => {}).then(() => (this.#opening = null));
        return opening;
      });
    }

    /** Whether a condition of the scenario language is true now. */
    holds(condition) {
      return this.#ask((playground) => playground.holds(String(condition)));
    }

    /** A named value, such as "leader", as text. */
    value(name) {
      return this.#ask((playground) => playground.value(String(name)));
    }

    /** A promise of a link to the current moment. As an attribute, the link to open first. */
    get link() {
      return this.#ask((playground) => playground.link());
    }

    /** When the program is loaded: "eager" at once, "lazy" near the viewport, "click" when the visitor starts it. */
    get loading() {
      const said = this.#host.getAttribute("loading")?.toLowerCase();
      if (["eager", "lazy", "click"].includes(said)) return said;
      return this.#ownsAddress ? "eager" : "lazy";
    }

    // ── Life cycle ──

    connect() {
      // An element that is only moved keeps its playground.
      if (this.#gone) return;
      this.#folder ??= this.#host.dataset.root && new URL(this.#host.dataset.root, location.href).href;
      this.#readAddress();
      this.#listen();
      if (this.#isParsed) Promise.resolve(parsed()).then(() => giveBack(this.#host));
      this.#wait();
    }

    disconnect() {
      queueMicrotask(() => {
        if (this.#host.isConnected) return;
        // Tabs and frameworks remove an element and put it back later. The visitor then continues at the same moment.
        if (this.#isReady) this.#left = { session: this.#playground.session(), settings: this.#described };
        this.#leave();
      });
    }

    #leave() {
      this.#gone?.abort();
      this.#gone = null;
      this.#stop();
      this.#root.replaceChildren();
    }

    loadingChanged() {
      if (this.#gone && !this.#coming) this.#wait();
    }

    /** Shows a picture until the playground is needed. */
    #wait() {
      this.#stopWaiting?.();
      if (this.loading === "eager") return void this.wake();
      this.#showBefore(poster(this.#askedLanguage, this.#title, () => this.wake()));
      this.#leadTo(true);
      const comes = this.loading === "lazy" || this.#leftSession;
      this.#stopWaiting = comes ? whenNear(this.#host, () => this.wake()) : null;
    }

    /** Loads the playground, unless it is loaded or loading. */
    wake() {
      if (!this.#gone) return Promise.reject(new Error("The playground is not on a page. Add the element to the document first."));
      // The program continues with the seed of the first picture.
      return this.#coming ?? this.#start(this.#shownSeed(), this.#toReopen());
    }

    async #ask(act) {
      const playground = await this.wake();
      while (this.#opening) await this.#opening;
      try {
        return await act(playground);
      } catch (why) {
        throw why instanceof Error ? why : new Error(String(why));
      }
    }

    #listen() {
      this.#gone = new AbortController();
      const { signal } = this.#gone;
      addEventListener(PANIC, (event) => this.#onPanic(event.detail), { signal });
      // On the playground's own page, shortcuts also work while nothing has the focus.
      document.addEventListener("keydown", (event) => this.#onPageKey(event), { signal });
      for (const type of ACTS) this.#root.addEventListener(type, () => this.#keepBefore(), { signal, capture: true });
      this.#root.addEventListener(RELOAD, () => this.#reload(), { signal, capture: true });
      this.#root.addEventListener("keydown", keepKey, { signal });
      this.#root.addEventListener("click", (event) => isSecondClick(event) && swallow(event), { signal, capture: true });
      // Typing in here must not change a form on the host page.
      this.#root.addEventListener("input", stop, { signal });
      if (!this.#ownsAddress) {
        // Not on the root, because Chromium does not wait for listeners there.
        this.#host.addEventListener("wheel", (event) => handOnWheel(event, this.#host), { signal, passive: false });
      }
      addEventListener("hashchange", () => this.#ownsAddress && this.#ask((playground) => playground.open(location.hash)).catch(() => {}), {
        signal,
      });
      // Print doesn't wait for a download, but a program that is here can draw a picture at once.
      addEventListener("beforeprint", () => this.wake(), { signal });
      // A hidden page may never be shown again, without any further event.
      addEventListener("pagehide", () => this.#keep(), { signal });
      document.addEventListener("visibilitychange", () => document.hidden && this.#keep(), { signal });
    }

    /** Starts again when a setting or the text changes, unless it can be changed in a running playground. */
    #observe(settings) {
      const observer = new MutationObserver((changes) => {
        const isChanged = ({ type, target, attributeName: name, oldValue }) =>
          type === "attributes" &&
          target === this.#host &&
          this.#host.getAttribute(name) !== oldValue &&
          !(name === "theme" && THEMES.includes(this.#host.theme));
        const changed = changes.filter(isChanged).map(({ attributeName }) => attributeName);
        // Another language continues the run.
        const session = this.#isReady && String(changed) === "lang" && this.#readText() === this.#text && this.#playground.session();
        if (session) return void this.#start(undefined, (playground) => playground.reopen(session, true));
        if (!changed.every((name) => !this.#writing && ADAPTABLE.includes(name)) || this.#readText() !== this.#text)
          return void this.#start();
        this.#wear();
        if (changed.length > 0) this.#adapt(changed, settings);
      });
      const attributeFilter = [...settings, "address", "page"];
      const text = { childList: true, characterData: true, subtree: true };
      observer.observe(this.#host, { ...text, attributeFilter, attributeOldValue: true });
      this.#observer = observer;
    }

    /** Applies changed settings to the running playground. */
    async #adapt(changed, settings) {
      const run = this.#run;
      // If it fails, this is another run.
      await this.#coming.catch(() => {});
      if (run !== this.#run) return;
      const query = this.#query(settings);
      this.#lock(query);
      for (const name of new Set(changed)) this.#playground.adapt(name, query);
    }

    /** Hides the buttons of locked controls. */
    #lock(query) {
      const sheets = this.#root.adoptedStyleSheets.filter((sheet) => !this.#locks.includes(sheet));
      this.#locks = without(this.#program.locked(query));
      this.#root.adoptedStyleSheets = [...sheets, ...this.#locks];
    }

    /** `open` opens what was there before, or what a link leads to. */
    #start(seed, open) {
      this.#stop();
      this.#readAddress();
      const task = this.#task;
      this.#language = this.#askedLanguage;
      const coming = task === null ? this.#begin(seed, open) : this.#beginWriting(task);
      this.#coming = coming;
      // Callers get the error from the promise. Without a caller, it is shown on the page.
      coming.catch(() => {});
      return coming;
    }

    get #askedLanguage() {
      return languageFor(new URLSearchParams(this.#query(["lang"])).get("lang"));
    }

    /** The task of Write Raft; null for a playground. */
    get #task() {
      return new URLSearchParams(this.#query(["write"])).get("write");
    }

    /** Loads the instance of the program that speaks the language of this run. */
    get #loader() {
      return programs[LANGUAGES.indexOf(this.#language)];
    }

    async #begin(seed, open) {
      const run = ++this.#run;
      const hadFocus = this.#root.activeElement !== null;
      // A picture needs no loading message. The fallback content would be wrong while the program is loading.
      const { early } = this.#root;
      if (early?.picture.isConnected) this.#root.querySelector("slot")?.remove();
      else this.#showBefore(loading(this.#language, this.#title));
      const again = this.#loader.attempt;
      let held;
      try {
        if (!globalThis.WebAssembly) throw new Error("This browser does not support WebAssembly.");
        await parsed();
        await early?.painted;
        if (!hasLoaded) await this.#renew(run);
        const style = this.#style ?? sheet();
        const [loaded, ...styles] = await Promise.all([this.#load(), style, panels()]);
        styles.push(loaded.toolSheet?.() ?? (await tools()));
        if (run !== this.#run) return this.#instead();
        this.#root.adoptedStyleSheets = [baseSheet(), ...styles];
        const focused = this.#root.activeElement;
        const picture = early?.picture.isConnected ? early : null;
        const place = this.#mount(loaded, again, seed);
        if (picture?.size) this.#playground.keep_shape(...picture.size);
        await this.#arrived(open?.(this.#playground), place);
        await this.#drawn(run, place);
        if (run !== this.#run) return this.#instead();
        held = this.#held;
        if (picture) held.keepEarlier(picture, focused);
        else if (hadFocus) this.#root.querySelector(".app")?.focus({ preventScroll: true });
      } catch (error) {
        if (run === this.#run && this.#instance !== again) await this.#fail(run, error);
        throw error;
      }
      // A panel that the settings name. If it fails, the playground says so in its place.
      await this.#playground.when_loaded().catch(() => {});
      if (run !== this.#run) return this.#instead();
      this.#isReady = true;
      this.#held = null;
      this.#followRoutes();
      await held.repeat();
      const untold = this.#untold;
      this.#untold = null;
      this.#leadTo(this.state.playing);
      this.#tell("ready", { version: VERSION });
      for (const news of untold) this.#tell(...news);
      this.#prefetch();
      return this.#playground;
    }

    /** Shows Write Raft, which has another element for the learner's servers. Methods are about those. */
    async #beginWriting(asked) {
      const run = ++this.#run;
      const tr = translatorFor(this.#language);
      this.#showBefore(loading(this.#language, tr("Write Raft")));
      const place = element("div", { className: "mount", dir: "ltr" });
      try {
        await this.#renew(run);
        const view = await WRITE_IN[this.#language]();
        const styles = await Promise.all([this.#style ?? sheet(), view.sheet(), parsed()]);
        if (run !== this.#run) return this.#instead();
        // Nothing has observed the attribute so far.
        if (asked !== this.#task) return this.#start();
        this.#root.adoptedStyleSheets = [baseSheet(), ...styles.slice(0, 2)];
        this.#show(place);
        this.#wear();
        this.#text = this.#readText();
        this.#observe([...SETTINGS, "lang"]);
        const settings = new URLSearchParams(this.#query(SETTINGS));
        const writing = await view.mount(place, {
          requestedTask: asked,
          ownsAddress: this.#ownsAddress,
          student: settings.get("for"),
          theme: place.dataset.theme,
          page: this.#page,
          tag: this.#host.localName,
          language: this.#language,
          programOf: (servers) => servers[controllerOf].wake(),
          codeFor: async (...what) => (await this.#loader()).written_code(...what),
          onLoadError: () => this.#renew(run, true).catch(() => {}),
          transfer: async (file) => (await this.#loader()).transfer_progress(file),
          emit: (type, detail) => run === this.#run && this.#tell(type, detail),
        });
        if (run !== this.#run) {
          writing.stop();
          return this.#instead();
        }
        this.#writing = writing;
      } catch (error) {
        if (run === this.#run) await this.#fail(run, error);
        throw error;
      }
      this.#tell("ready", { version: VERSION });
      return this.#writing?.servers[controllerOf].wake();
    }

    #readAddress() {
      const query = new URLSearchParams(location.search);
      const path = pathIn(this.#folder);
      if (path) query.set("at", path);
      this.#search = String(query);
    }

    /** What comes before the path of a place in a link. Only the playground's own page in a window of its own is the site. */
    get #site() {
      if (!this.#ownsAddress || !this.#host.hasAttribute("welcome") || window !== parent) return undefined;
      return this.#folder || `${this.#page}?at=`;
    }

    #followRoutes() {
      if (!this.#site) return;
      this.#stopFollowing = followRoutes(this.#root.querySelector(".app"), {
        root: this.#folder,
        now: () => this.#playground.session(),
        before: () => this.#before?.session,
        reopen: (session) => this.#playground.reopen(session, true),
        go: (path) => {
          this.#keepBefore();
          this.#playground.go(path);
        },
        share: () => this.#playground.share(),
      });
    }

    /** Loads the program, and what it needs for the first rendering: the text of the lesson, or the reader for logs. */
    async #load() {
      const loaded = await this.#loader();
      await loaded.prepare(this.#query(SETTINGS), this.#readText(), Boolean(this.#writer));
      return loaded;
    }

    /** The controller of Write Raft, if this playground shows its servers. */
    get #writer() {
      return this.#host.classList.contains("servers") ? this.#host.getRootNode().host?.[controllerOf] : undefined;
    }

    /**
     * Goes on in the server's version, if that is another one: the site reloads, and an embedded playground gets a new
     * controller. In that case it rejects.
     */
    async #renew(run, hasFailed) {
      if (this.#writer) return hasFailed && this.#writer.#renew(this.#writer.#run, true);
      const newer = await newerVersion(hasFailed);
      if (this.#site) await renewPage(newer);
      const successor = await successorIn(newer).catch(() => undefined);
      if (!successor || run !== this.#run) return;
      this.#leave();
      this.#root.adoptedStyleSheets = [];
      this.#replace(successor.Controller);
      throw new Error("The playground goes on in a newer version.");
    }

    /** The playground's own page has time and reason to download more than it needs. */
    #prefetch() {
      if (!this.#ownsAddress || window !== parent || navigator.connection?.saveData) return;
      const playground = this.#playground;
      const begin = () => playground === this.#playground && playground.prefetch();
      // Safari has no requestIdleCallback.
      setTimeout(() => (globalThis.requestIdleCallback ?? setTimeout)(begin), PREFETCH_MS);
    }

    /** After an update of the site, the parts of this version are gone. The run continues in the new one. */
    async #reload() {
      const session = this.#playground.session();
      if (session && !this.#ownsAddress) storage((store) => store.setItem(this.#keptForUpdate, session));
      await reload();
    }

    get #keptForUpdate() {
      return `${keptAs()} ${[...document.querySelectorAll(this.#host.localName)].indexOf(this.#host)} ${this.#described}`;
    }

    /** The result of the run that has replaced this one. */
    #instead() {
      if (!this.#coming) throw new Error("The playground was removed from the page.");
      return this.#coming;
    }

    #mount(loaded, again, seed) {
      const place = element("div", { className: "mount", dir: "ltr" });
      this.#show(place);
      this.#wear();
      this.#stopTranslating = outliveTranslation(place);
      this.#instance = again;
      loaded.set_worker(createWorker);
      const settings = loaded.settings();
      this.#text = this.#readText();
      this.#observe(settings);
      const run = this.#run;
      const untold = [];
      this.#untold = untold;
      const tell = (type, json) => {
        if (run !== this.#run) return;
        const detail = JSON.parse(json);
        if (type === "change") this.#leadTo(detail.playing);
        if (this.#untold) untold.push([type, detail]);
        else this.#tell(type, detail);
      };
      const query = this.#query(settings, seed);
      this.#held = holdEvents(this.#root, place);
      this.#program = loaded;
      this.#lock(query);
      this.#playground = loaded.mount(place, query, this.#text, this.#page, this.#ownsAddress, this.#site, this.#welcomes, tell);
      this.#stopWatching = watchSight(this.#host, place, (isSeen) => this.#playground?.show(isSeen));
      return place;
    }

    /** Hides the playground until a link or a reload has opened its session. */
    async #arrived(arrival, place) {
      if (!arrival) return;
      const waiting = loading(this.#language, this.#title);
      place.hidden = true;
      place.before(waiting);
      // If it was canceled, there is nothing to wait for.
      await arrival.catch(() => {});
      waiting.remove();
      place.hidden = false;
    }

    /** Whether beginners are welcomed, because nothing else was asked for. */
    get #welcomes() {
      // Platforms append parameters of their own.
      const asksForMore = [...SETTINGS, "lang"].some((name) => new URLSearchParams(this.#search).has(name)) || /^#r\d/.test(location.hash);
      return this.#host.hasAttribute("welcome") && window === parent && !(this.#ownsAddress && asksForMore);
    }

    /** Waits for the first rendering. */
    async #drawn(run, place) {
      while (run === this.#run && !place.querySelector(".app")) await nextTask();
    }

    /** Removes the playground. After a panic its program must not be called again. */
    #stop({ dead = false } = {}) {
      this.#run += 1;
      this.#coming = this.#opening = null;
      this.#stopWaiting?.();
      this.#stopWatching?.();
      this.#stopTranslating?.();
      this.#stopFollowing?.();
      this.#held?.forget();
      this.#writing?.stop();
      clearTimeout(this.#printing);
      this.#observer?.disconnect();
      this.#stopWaiting =
        this.#stopWatching =
        this.#stopTranslating =
        this.#stopFollowing =
        this.#observer =
        this.#held =
        this.#writing =
          null;
      if (!dead) this.#playground?.destroy();
      this.#playground = null;
      this.#isReady = false;
      this.#instance = -1;
    }

    /** Dispatches an event, which bubbles so that a listener can serve all playgrounds. */
    #tell(type, detail) {
      // The preview in the Embed dialog is not a playground of the host page.
      const composed = this.#host.getRootNode().host?.localName !== this.#host.localName;
      // In a form, "change" means that a field has changed; on a window, "error" means that a script failed.
      const bubbles = type !== "change" || !isInForm(this.#host);
      if (type === "error") document.addEventListener(type, stop);
      this.#host.dispatchEvent(new CustomEvent(type, { detail, bubbles, composed }));
      document.removeEventListener("error", stop);
    }

    get #ownsAddress() {
      return this.#host.hasAttribute("address");
    }

    get #title() {
      return this.#host.title || (!textIn(this.#host.getAttribute("scenario")) && this.#host.getAttribute("scenario")) || "Raft Playground";
    }

    /** Applies the theme, which may also come from the address of the page. */
    #wear() {
      const place = this.#root.querySelector(".mount");
      if (place) place.dataset.theme = new URLSearchParams(this.#query(["theme"])).get("theme") ?? "auto";
      if (place && this.#site) document.documentElement.style.colorScheme = place.dataset.theme.replace("auto", "");
      if (place) this.#writing?.servers.setAttribute("theme", place.dataset.theme);
    }

    /** Everything that decides what is shown. */
    get #described() {
      return `${this.#query(SETTINGS)}\n${this.#readText() ?? ""}`;
    }

    /** The session to continue, unless the settings have changed. */
    get #leftSession() {
      return this.#left?.settings === this.#described ? this.#left.session : undefined;
    }

    #readText() {
      return this.#host.querySelector(TEXT)?.textContent ?? textIn(this.#host.getAttribute("scenario"));
    }

    /** The page that links lead to: the author's choice, or this page if it opens links; empty if unknown. */
    get #page() {
      // Links are the same in all languages.
      const top = this.#folder && new URL(this.#host.dataset.top ?? "", this.#folder).href;
      const page = this.#host.page ? element("a", { href: this.#host.page }).href : this.#ownsAddress ? top || location.href : PAGE;
      return page.split(/[?#]/, 1)[0];
    }

    /**
     * How to restore the session from before the element was removed or the page was reloaded, or to open the link in the
     * address; null if there is nothing to open.
     */
    #toReopen() {
      const left = this.#leftSession ?? storage((store) => take(store, this.#keptForUpdate));
      if (left) return (playground) => playground.reopen(left, true);
      if (!this.#ownsAddress) return null;
      const [navigation] = performance.getEntriesByType("navigation");
      const isAgain = ["reload", "back_forward"].includes(navigation?.type);
      // A reload for a newer version must not find the run of an earlier visit.
      if (!isAgain) forgetKept();
      const kept = isAgain && storage((store) => store.getItem(keptAs()));
      if (kept) {
        this.#before = { session: kept, settings: this.#described };
        return (playground) => playground.reopen(kept, false);
      }
      return location.hash ? (playground) => playground.open(location.hash) : null;
    }

    #keep() {
      const session = this.#ownsAddress && this.#isReady && this.#playground.session();
      if (session) storage((store) => store.setItem(keptAs(), session));
    }

    /** Keeps the session before an action of the visitor. */
    #keepBefore() {
      const begun = performance.now();
      if (!this.#isReady || begun < this.#keepsAgainAt) return;
      this.#before = { session: this.#playground.session(), settings: this.#described };
      const end = performance.now();
      this.#keepsAgainAt = end + (end - begun) / KEEPING_PART;
    }

    #show(...nodes) {
      this.#root.replaceChildren(...nodes, this.#printed.line);
    }

    /** Updates the link for print: to the settings, and while paused to the exact moment. */
    #leadTo(isPlaying) {
      const seed = ["scenario", "link"].some((name) => this.#host.hasAttribute(name)) ? undefined : this.#shownSeed();
      const query = this.#query([...SETTINGS, "lang"], seed);
      // A scenario inside the element only exists on this page.
      const isOwn = this.#readText() !== undefined;
      const settings = isOwn ? location.href : this.#page && this.#page + (query && `?${query.replace(/=(?=&|$)/g, "")}`);
      if (!settings) return;
      this.#printed.lead(settings, settings);
      clearTimeout(this.#printing);
      if (isPlaying || !this.#isReady) return;
      const playground = this.#playground;
      const isSame = () => playground !== null && playground === this.#playground;
      // The link to a moment is the same in all languages.
      const inLanguage = this.#language === "en" ? "#" : `?lang=${this.#language}#`;
      const lead = (link) => isSame() && this.#printed.lead(settings, link.replace("#", inLanguage));
      // Waits a moment, because the visitor may step several times.
      this.#printing = setTimeout(() => isSame() && playground.link().then(lead, () => {}), STILL_MS);
    }

    /** Shows content that needs no other style sheet. */
    #showBefore(node) {
      this.#root.adoptedStyleSheets = [baseSheet()];
      this.#show(node);
    }

    #shownSeed() {
      return this.#root.querySelector("[data-seed]")?.dataset.seed;
    }

    /** The attributes, and the settings in the address of the page, which take precedence. */
    #query(settings, seed) {
      const query = new URLSearchParams(this.#ownsAddress ? this.#search : "");
      // The allowed origins are not a setting of the playground: see frame.js.
      query.delete("origin");
      for (const name of settings) {
        const value = this.#host.getAttribute(name);
        if (value !== null && !query.has(name) && !(name === "scenario" && textIn(value))) query.append(name, value);
      }
      if (seed !== undefined) query.set("seed", seed);
      return query.toString();
    }

    #onPageKey(event) {
      const isForUs = this.#ownsAddress && event.target === document.body;
      if (!isForUs || event.altKey) return;
      this.#keepBefore();
      if (this.#held) this.#held.keep(event);
      else if (this.#playground?.key(event)) event.preventDefault();
    }

    #onPanic({ message, instance }) {
      if (instanceNumber(this.#instance, this.#language) !== instance) return;
      this.#loader.forget(this.#instance);
      const seed = this.#shownSeed();
      const hadFocus = this.#root.activeElement !== null;
      const session = this.#before?.settings === this.#described ? this.#before.session : undefined;
      // What was just being opened would only lead to the same panic.
      const wasReady = this.#isReady;
      const earlier = wasReady ? session : undefined;
      this.#stop({ dead: true });
      this.#left = null;
      if (earlier && this.#ownsAddress) storage((store) => store.setItem(keptAs(), earlier));
      else forgetKept();
      const goBack = async (playground) => {
        await playground.reopen(earlier, true);
        // Time alone could lead to the same panic.
        playground.pause();
      };
      const startAgain = () => {
        forgetKept();
        this.#start(seed, wasReady ? this.#toReopen() : null);
      };
      const tr = translatorFor(this.#language);
      const aboutSeed = seed === undefined ? "" : tr(" The seed of this run is #.").replace("#", seed);
      const way = earlier
        ? tr("You can go back to before your last action, or save your work as a file.")
        : tr("You can save your work as a file.");
      this.#show(
        screen(this.#language, tr("The playground has stopped"), [
          paragraph(tr("This is a bug in Raft Playground, not your mistake.") + aboutSeed),
          ...(session ? [paragraph(way)] : []),
          choices(
            ...(earlier ? [button(tr("Go back"), () => this.#start(seed, goBack))] : []),
            ...(session ? [button(tr("Save file"), () => save("raft-playground.raft-session", session))] : []),
            button(tr("Start again"), startAgain),
          ),
          preformatted(message),
        ]),
      );
      if (hadFocus) this.#root.querySelector("button").focus();
      this.#coming = Promise.reject(new Error("The playground has stopped because of a bug."));
      this.#coming.catch(() => {});
      this.#tell("error", { message });
    }

    /** Reports that the program did not load. The author's fallback content comes first. */
    async #fail(run, error) {
      await this.#renew(run, true).catch(() => {});
      if (run !== this.#run) return;
      const message = String(error?.message ?? error);
      const tr = translatorFor(this.#language);
      const again = button(tr("Try again"), () => {
        this.#loader.forget(this.#loader.attempt);
        for (const style of [sheet, panels, tools]) style.forget(style.attempt);
        this.#start();
      });
      const isUnstored = isStored() && error instanceof TypeError;
      const title = this.#task === null ? tr("The playground could not be loaded") : tr("Write Raft could not be loaded");
      const why = isUnstored
        ? tr(
            "It isn't stored on this device, and there is no connection. When you have one, reload the page. The page “Offline” in the menu can store the whole course.",
          )
        : tr(
            "The download failed, or this browser is too old. Check your connection and try again. If that doesn't help, reload the page.",
          );
      const said = screen(this.#language, title, [paragraph(why), ...(isUnstored ? [] : [preformatted(message)]), again]);
      this.#show(...(this.#ownsAddress ? [] : [element("slot")]), said);
      this.#tell("error", { message });
    }
  };
}

/** The key of the stored session, which depends on the address. */
const keptAs = () => `raft-playground ${location.pathname}${location.search}`;

const forgetKept = () => storage((store) => store.removeItem(keptAs()));

/** Reads an item only once. */
function take(store, key) {
  const value = store.getItem(key);
  store.removeItem(key);
  return value;
}

/** Uses the session storage; null if the browser blocks it or it is full. */
function storage(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
}

/** Waits until the content of the element is complete. */
function parsed() {
  if (document.readyState !== "loading") return;
  return new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve, { once: true }));
}

/** The scenario in an attribute, unless it is the name of a lesson. Some systems join all lines, so a semicolon ends one, too. */
function textIn(value) {
  const text = value?.trim() ?? "";
  if (!/[\s;]/.test(text)) return undefined;
  return text.includes("\n") ? text : text.replace(/\s*;\s*/g, "\n");
}

const stop = (event) => event.stopPropagation();

function swallow(event) {
  event.stopImmediatePropagation();
  event.preventDefault();
}

/** Whether the element is in a form, even across shadow roots. */
function isInForm(element) {
  for (let at = element; at; at = at.getRootNode().host) if (at.closest("form")) return true;
  return false;
}

const nextTask = () => new Promise((resolve) => setTimeout(resolve));

/** A function that does its work once for all callers, until it is told to forget the result. */
function once(work) {
  let promise = null;
  const call = () => (promise ??= Promise.resolve().then(() => work(call.attempt)));
  call.attempt = 0;
  call.forget = (attempt) => {
    if (attempt !== call.attempt) return;
    call.attempt += 1;
    promise = null;
  };
  return call;
}

async function fetchSheet(address) {
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`${address}: ${answer.status} ${answer.statusText}`);
  return parseSheet(await answer.text());
}

const parseSheet = (text) => new CSSStyleSheet().replace(text);
