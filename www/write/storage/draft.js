// The code of one task in this tab, and the menu items for its versions. It follows changes from other tabs, and keeps replaced text.
import { save } from "../../element/screens.js";
import { isForgotten } from "../../element/storage.js";
import { button, copyButton } from "../view/dom.js";
import { tr } from "../../language/tr.js";
import { MAX_CODE, linkTo } from "./link.js";
import { isSameCode } from "../tasks/raft-file.js";
/** @import { Store } from "./saved-code.js" */

/**
 * @typedef {object} DraftOptions
 * @property {Store} store
 * @property {string} start the task's initial text
 * @property {string} [defaultStart] the initial text with our Raft, if `start` builds on the learner's own
 * @property {string} [linkedCode] code that came with a link. It is saved only if the visitor asks for that
 * @property {string | null} pageUrl the base of copied links; null to offer none
 * @property {(text: string, isByLearner: boolean) => void} onReplace is called with a text that the editor must show
 * @property {(...content: (string | Node)[]) => void} warn
 */

export class Draft {
  #name;
  #options;
  /** The stored text as this tab has last read or written it. */
  #lastStoredText;
  #startAgainButton = button(tr("Start again"), () => this.#replace(this.#options.start), {
    title: tr("Restore the starting code. You can undo this"),
  });
  #restoreButton = button("", () => this.#restoreNextVersion());
  #useOurRaftButton = button(tr("Start with our Raft"), () => this.#replace(this.#options.defaultStart ?? this.text));
  #adoptButton = button(tr("Keep as my code"), () => this.#replace(this.text), { title: tr("Your own code is kept as another version") });

  /** @param {string} name the task @param {DraftOptions} options */
  constructor(name, options) {
    const { store, start, linkedCode } = options;
    this.#name = name;
    this.#options = options;
    this.#lastStoredText = store.text(name);
    this.text = linkedCode ?? this.#lastStoredText ?? start;
    /** Whether the text came with a link, and so isn't saved. */
    this.isLinked = linkedCode !== undefined;
    this.items = [this.#adoptButton, this.#linkButton(), this.#startAgainButton, this.#restoreButton, this.#useOurRaftButton];
    this.#draw();
  }

  /** Saves what the learner has typed, unless another tab has saved something newer. @param {string} text */
  change(text) {
    const { store, warn } = this.#options;
    this.text = text;
    if (this.#isStale) {
      store.keepVersion(this.#name, text);
      this.syncWithStorage();
      return warn(tr("Loaded a newer version from another tab. To get this tab's code back, choose Earlier version."));
    }
    this.#save();
  }

  /** Takes over the text that another tab has saved, if there is one. */
  syncWithStorage() {
    if (!this.#isStale) return;
    this.#lastStoredText = this.#options.store.text(this.#name);
    this.text = this.#lastStoredText ?? this.text;
    this.#options.onReplace(this.text, false);
    this.#draw();
  }

  /** @param {number} length */
  warnTooLong(length) {
    const [wanted, most] = [length, MAX_CODE].map((count) => count.toLocaleString("en"));
    this.#options.warn(
      tr(
        `That wasn't inserted: your code would have ${wanted} characters, and the limit is ${most}. Leave out comments or functions that you don't need.`,
      ),
    );
  }

  #linkButton() {
    const { pageUrl } = this.#options;
    const properties = { title: tr("Copy a link to this code, to share or open elsewhere"), className: "stays" };
    return pageUrl && copyButton(tr("Copy link"), () => linkTo(pageUrl, this.#name, this.text), properties);
  }

  /** Says why the code won't last, and offers a link or a file instead. @param {string} risk */
  #warnOfLoss(risk) {
    const rescue = this.#linkButton() || button(tr("Save as a file"), () => save(`raft-${this.#name}.txt`, this.text));
    this.#options.warn(risk, " ", rescue);
  }

  get #isStale() {
    const stored = this.#options.store.text(this.#name);
    return !this.isLinked && stored !== undefined && stored !== this.#lastStoredText;
  }

  /** @param {string} text */
  #replace(text) {
    const { store, start, onReplace } = this.#options;
    const old = store.text(this.#name);
    if (old !== text && old !== start) store.keepVersion(this.#name, old);
    // Otherwise, a reload would bring the link's code back.
    if (this.isLinked) history.replaceState(null, "", location.href.split("#")[0]);
    Object.assign(this, { text, isLinked: false });
    this.#save();
    onReplace(text, true);
  }

  /** The current text goes to the end of the list, so that repeated clicks cycle through all versions. */
  #restoreNextVersion() {
    const { store, start } = this.#options;
    const [next, ...rest] = this.#otherVersions;
    store.save(this.#name, { text: next, others: this.text === start ? rest : [...rest, this.text] });
    this.#replace(next);
  }

  get #otherVersions() {
    return this.#options.store.others(this.#name).filter((text) => text !== this.text);
  }

  #save() {
    if (!this.isLinked) {
      this.#lastStoredText = this.text;
      if (!this.#options.store.save(this.#name, { text: this.text })) {
        this.#warnOfLoss(tr("Your work isn't saved, because this browser's storage is full or blocked."));
      } else if (isForgotten()) {
        this.#warnOfLoss(tr("This browser deletes your work on this page when you quit the browser."));
      }
    }
    this.#draw();
  }

  #draw() {
    // The comparison is exact: if only the language of the comments differs, Start again still changes the text.
    const isStart = this.text === this.#options.start;
    this.#useOurRaftButton.hidden = this.isLinked || !isSameCode(this.text, this.#options.start) || !this.#options.defaultStart;
    this.#adoptButton.hidden = !this.isLinked;
    this.#restoreButton.hidden = this.isLinked || !this.#otherVersions.length;
    this.#restoreButton.textContent = isStart ? tr("Undo Start again") : tr("Earlier version");
    this.#restoreButton.title = tr("Bring back the code that was replaced. This code is kept, too");
    this.#startAgainButton.hidden = this.isLinked || (isStart && !this.#restoreButton.hidden);
  }
}
