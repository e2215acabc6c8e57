// A run that shows Write Raft (www/write/view/view.js). That has a second element with the learner's servers, on which the methods of
// the outer element act.
import { WRITE_IN } from "../language/translated.js";
import { controllerOf } from "./facade.js";
import { withoutWriteRaftScreen } from "./failure-screens.js";
import { ADDRESSES, WRITE_SCRIPTS } from "./program/addresses.js";
import { unlessScriptStalled, unlessStalled } from "./program/stalls.js";
import { documentParsed, INTERFACE_VERSION, Run } from "./run.js";
import { loading, translatorFor } from "./screens.js";
import { SETTINGS_WITH_LANG } from "./setting-names.js";
/** @import { RaftPlaygroundElement } from "./raft-playground.js" */
/** @import { Playground, RunContext } from "./types.js" */

/** @param {HTMLElement} servers @returns {Promise<Playground>} */
const playgroundOf = (servers) => Reflect.get(servers, controllerOf).wake();

export class WriteRun extends Run {
  #task;
  /** @type {RaftPlaygroundElement | undefined} */
  #servers;
  #onResult = () => {};
  /** @type {Promise<void>} */
  firstResult = new Promise((resolve) => {
    this.#onResult = resolve;
  });

  /** @param {RunContext} context @param {string} task the value of the setting `write` */
  constructor(context, task) {
    super(context);
    this.#task = task;
    const tr = translatorFor(this.language);
    this.show([loading(this.language, tr("Write Raft"))], []);
  }

  get state() {
    return this.#servers?.state ?? null;
  }

  async begin() {
    if (!(this.language in WRITE_IN)) {
      const message = "Write Raft isn't part of this copy. Copy all of dist/ to use it.";
      this.show([withoutWriteRaftScreen(this.language)]);
      this.emit("error", { message });
      throw new Error(message);
    }
    try {
      this.#servers = await this.#mount();
    } catch (error) {
      await this.showLoadFailure(error, true);
      throw error;
    }
    this.emit("ready", { version: INTERFACE_VERSION });
    return playgroundOf(this.#servers);
  }

  async #mount() {
    const { host, loader, pictureStyle, restart, settings, upgrade } = this.context;
    const { language, signal } = this;
    await upgrade(this, false);
    signal.throwIfAborted();
    const view = await unlessScriptStalled(WRITE_IN[language](), () => new URL(WRITE_SCRIPTS[language], ADDRESSES["playground.js"]));
    // The element with the learner's servers needs the same style, and would otherwise download it again.
    if (pictureStyle) loader.style.provide(pictureStyle);
    const [style, ownStyle] = await Promise.all([loader.style.get(), unlessStalled(view.sheet()), documentParsed()]);
    // Nothing has observed the attribute so far.
    if (!signal.aborted && this.#task !== settings.get("write")) restart();
    signal.throwIfAborted();
    this.show([this.container], [style, ownStyle]);
    settings.observe(SETTINGS_WITH_LANG, (attributes, hasNewScenario) => this.#onChange(attributes, hasNewScenario), signal);
    const program = loader.programs[language];
    const { servers, stop } = await view.mount(this.container, {
      requestedTask: this.#task,
      ownsAddress: settings.ownsAddress,
      student: settings.get("for"),
      theme: this.applyTheme(),
      page: settings.page,
      tag: host.localName,
      language,
      programOf: playgroundOf,
      codeFor: async (task, number, text) => (await program.get()).written_code(task, number, text),
      onResult: this.#onResult,
      onLoadError: async (message) => {
        await upgrade(this, true);
        if (!signal.aborted) this.emit("error", { message });
      },
      transfer: async (file) => (await program.get()).transfer_progress(file, settings.get("for") ?? undefined),
      emit: (type, detail) => this.emit(type, detail),
    });
    this.onAbort(stop);
    signal.throwIfAborted();
    return servers;
  }

  /** @param {string[]} attributes @param {boolean} hasNewScenario */
  #onChange(attributes, hasNewScenario) {
    if (attributes.length > 0 || hasNewScenario) return this.context.restart();
    const theme = this.applyTheme();
    this.#servers?.setAttribute("theme", theme);
  }
}
