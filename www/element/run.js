// A run is what an element shows for one set of settings, from the download until it is aborted. The element aborts it when it starts
// another run or leaves the page. playground-run.js and write-run.js are the two kinds.
import { loadFailureScreen } from "./failure-screens.js";
import { dispatch } from "./manners.js";
import { baseSheet, element } from "./screens.js";
/** @import { RaftPlaygroundState } from "./raft-playground.js" */
/** @import { Playground, RunContext } from "./types.js" */

/** The version of the interface between a host page and the element. */
export const INTERFACE_VERSION = 1;

/** @abstract */
export class Run {
  #aborter = new AbortController();
  /** Every listener of the run ends with this, and every step after an `await` checks it. */
  signal = this.#aborter.signal;
  /** The element in which the run draws. */
  container = element("div", { className: "mount", dir: "ltr" });
  /** @type {Promise<unknown> | undefined} The scenario that a method is opening. Later calls wait for it. */
  opening;
  /** @type {Promise<void> | undefined} What the visitor still waits for once the run is ready. */
  firstResult;

  /** @param {RunContext} context */
  constructor(context) {
    this.context = context;
    this.language = context.settings.language;
    // It begins once the subclass has its fields.
    /** @type {Promise<Playground>} The playground that the element's methods act on. */
    this.ready = Promise.resolve().then(() => this.begin());
    // Callers get the error from the promise. Without a caller, it is shown on the page.
    this.ready.catch(() => {});
  }

  /** @abstract @returns {Promise<Playground>} */
  begin() {
    throw new Error("Each kind of run has its own beginning.");
  }

  /** @returns {RaftPlaygroundState | null} null until the run is ready */
  get state() {
    return null;
  }

  /** @param {string} [why] the error for calls that wait for this run, if no other run follows */
  abort(why = "The playground was removed from the page.") {
    this.#aborter.abort(new Error(why));
  }

  /** Cleans up when the run is aborted, or at once if it has been. @param {() => void} cleanUp */
  onAbort(cleanUp) {
    if (this.signal.aborted) cleanUp();
    else this.signal.addEventListener("abort", cleanUp);
  }

  /** Sends an event to the host page. @param {string} type @param {unknown} detail */
  emit(type, detail) {
    if (!this.signal.aborted) dispatch(this.context.host, type, detail);
  }

  /** Replaces what the element shows. @param {Node[]} nodes @param {CSSStyleSheet[]} [sheets] without them, the style stays */
  show(nodes, sheets) {
    show(this.context, nodes, sheets);
  }

  /** Applies the theme, which may also come from the address of the page. */
  applyTheme() {
    const { settings } = this.context;
    const theme = settings.get("theme") ?? "auto";
    this.container.dataset.theme = theme;
    if (settings.site) document.documentElement.style.colorScheme = theme.replace("auto", "");
    return theme;
  }

  /**
   * Says that a download has failed, unless a newer version takes over. The author's fallback content comes first.
   *
   * @param {unknown} error
   * @param {boolean} isWriteRaft
   */
  async showLoadFailure(error, isWriteRaft) {
    const { loader, restart, settings, upgrade } = this.context;
    if (!this.signal.aborted) await upgrade(this, true);
    if (this.signal.aborted) return;
    const message = error instanceof Error ? error.message : String(error);
    const retry = () => {
      loader.discardAll(this.language);
      restart();
    };
    const screen = loadFailureScreen(this.language, { message, isWriteRaft, isNetworkError: error instanceof TypeError, retry });
    this.show(settings.ownsAddress ? [screen] : [element("slot"), screen]);
    this.emit("error", { message });
  }
}

/**
 * Replaces what an element shows.
 *
 * @param {RunContext} context
 * @param {Node[]} nodes
 * @param {CSSStyleSheet[]} [sheets] those after the base sheet; without them, the style stays
 */
export function show({ root, printLink, announcer }, nodes, sheets) {
  if (sheets) root.adoptedStyleSheets = [baseSheet(), ...sheets];
  if (announcer.element.parentNode !== root) root.append(announcer.element);
  while (announcer.element.previousSibling) announcer.element.previousSibling.remove();
  root.prepend(...nodes, printLink.line);
}

/** Waits until the parser has added the content of every element. */
export function documentParsed() {
  if (document.readyState !== "loading") return undefined;
  return new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve, { once: true }));
}

/** The seed of the picture in an element. @param {ShadowRoot} root */
export const shownSeed = (root) => root.querySelector("[data-seed]")?.getAttribute("data-seed") ?? undefined;
