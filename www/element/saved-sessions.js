// Saves a playground's session, so that the visitor loses nothing to a reload, an update, a panic, or a host page that removes the
// element for a while.
import { isReturn } from "./storage.js";
/** @import { Settings } from "./settings.js" */
/** @import { Playground, StartOptions } from "./types.js" */

/** Checkpoints take at most this share of the time. One takes half a millisecond, unless the session is very long. */
const MAX_CHECKPOINT_SHARE = 1 / 10;

/** @typedef {{ session: string | undefined, fingerprint: string }} Saved a session, and the settings that it belongs to */

export class SavedSessions {
  #host;
  #settings;
  /** @type {Saved | undefined} From when the element was removed from the page. */
  #atRemoval;
  /** @type {Saved | undefined} From before the visitor's latest action. After a panic, the program can't be asked. */
  #checkpoint;
  #nextCheckpointAt = 0;

  /** @param {HTMLElement} host @param {Settings} settings */
  constructor(host, settings) {
    this.#host = host;
    this.#settings = settings;
  }

  /** The session from when the element was removed, unless the settings have changed since. */
  get atRemoval() {
    return this.#ifCurrent(this.#atRemoval);
  }

  /** The session from before the visitor's latest action, unless the settings have changed since. */
  get checkpoint() {
    return this.#ifCurrent(this.#checkpoint);
  }

  /** @param {string | undefined} session */
  saveAtRemoval(session) {
    this.#atRemoval = this.#withSettings(session);
  }

  /** @param {Playground} playground */
  saveCheckpoint(playground) {
    const start = performance.now();
    if (start < this.#nextCheckpointAt) return;
    this.#checkpoint = this.#withSettings(playground.session());
    const end = performance.now();
    this.#nextCheckpointAt = end + (end - start) / MAX_CHECKPOINT_SHARE;
  }

  /** For the playground's own page. @param {string} session */
  saveForReload(session) {
    inStorage((storage) => storage.setItem(reloadKey(), session));
  }

  forgetForReload() {
    inStorage((storage) => storage.removeItem(reloadKey()));
  }

  /** For an embedded playground, whose host page is about to reload because the site was updated. @param {string} session */
  saveForUpdate(session) {
    inStorage((storage) => storage.setItem(this.#updateKey, session));
  }

  /**
   * How a new run restores the saved session, or opens the link in the address; undefined if there is neither.
   *
   * @returns {StartOptions["restore"]}
   */
  restorer() {
    const interrupted = this.atRemoval ?? inStorage((storage) => take(storage, this.#updateKey));
    if (interrupted) return (playground) => playground.reopen(interrupted, true);
    if (!this.#settings.ownsAddress) return undefined;
    // A reload for a newer version must not find the session of an earlier visit.
    if (!isReturn()) this.forgetForReload();
    const reloaded = inStorage((storage) => storage.getItem(reloadKey()));
    if (!reloaded) return location.hash ? (playground) => playground.open(location.hash) : undefined;
    this.#checkpoint = this.#withSettings(reloaded);
    return (playground) => playground.reopen(reloaded, false);
  }

  get #updateKey() {
    const index = [...document.querySelectorAll(this.#host.localName)].indexOf(this.#host);
    return `${reloadKey()} ${index} ${this.#settings.fingerprint}`;
  }

  /** @param {string | undefined} session */
  #withSettings(session) {
    return { session, fingerprint: this.#settings.fingerprint };
  }

  /** @param {Saved | undefined} saved */
  #ifCurrent(saved) {
    return saved?.fingerprint === this.#settings.fingerprint ? saved.session : undefined;
  }
}

const reloadKey = () => `raft-playground ${location.pathname}${location.search}`;

/** Reads and removes an item. @param {Storage} storage @param {string} key */
function take(storage, key) {
  const value = storage.getItem(key);
  storage.removeItem(key);
  return value;
}

/**
 * Uses the session storage; null if the browser blocks it or it is full.
 *
 * @template T
 * @param {(storage: Storage) => T} use
 */
function inStorage(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
}
