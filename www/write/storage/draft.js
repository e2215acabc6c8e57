// The text of one task in this tab. Other tabs may change it, and no version of it is lost.
import { button, copying, make } from "../view/dom.js";
import { tr } from "../../language/tr.js";
import { MAX_CODE, linkTo } from "./link.js";
import { isSameCode } from "../tasks/raft-file.js";
/** @import { Store } from "./saved-code.js" */

/**
 * @typedef {object} DraftOptions
 * @property {Store} store
 * @property {string} start the text of a task that isn't begun
 * @property {string} [ours] another one, if `start` builds on the learner's own Raft
 * @property {string} [linked] code that came with a link. It is saved only if the visitor asks for that
 * @property {string | null} page where links lead
 * @property {(text: string, isOwnWish: boolean) => void} replaced hears of a text that the editor doesn't have yet
 * @property {(words: string) => void} warn
 */

export class Draft {
  #name;
  #options;
  /** The stored text as this tab has last read or written it. */
  #known;
  #startAgain = button(tr("Start again"), () => this.#replace(this.#options.start), {
    title: tr("Put back the code from the beginning. You can undo this"),
  });
  #switch = button("", () => this.#takeOther());
  #takeOurs = button(tr("Start with our Raft"), () => this.#replace(this.#options.ours ?? this.text));
  #adopt = button(tr("Keep as my code"), () => this.#replace(this.text), { title: tr("Your own code is kept as another version") });

  /** @param {string} name the task @param {DraftOptions} options */
  constructor(name, options) {
    const { store, start, linked, page } = options;
    this.#name = name;
    this.#options = options;
    this.#known = store.text(name);
    this.text = linked ?? this.#known ?? start;
    /** Whether the text belongs to a link. */
    this.isLinked = linked !== undefined;
    const link =
      page &&
      copying(tr("Copy link"), () => linkTo(page, name, this.text), {
        title: tr("A link with this code, for another computer or another person"),
      });
    this.element = make("span", { className: "versions" }, this.#adopt, link, this.#switch, this.#takeOurs, this.#startAgain);
    this.#draw();
  }

  /** The learner has typed. @param {string} text */
  change(text) {
    const { store, warn } = this.#options;
    this.text = text;
    if (this.#isStale) {
      store.keep(this.#name, text);
      this.follow();
      return warn(tr("Another tab has a newer version, which is now here. What you had in this tab is kept: choose Earlier version."));
    }
    this.#save();
  }

  /** Takes over what another tab has written, if any has. */
  follow() {
    if (!this.#isStale) return;
    this.#known = this.#options.store.text(this.#name);
    this.text = this.#known ?? this.text;
    this.#options.replaced(this.text, false);
    this.#draw();
  }

  /** @param {number} length */
  refuse(length) {
    const [wanted, most] = [length, MAX_CODE].map((count) => count.toLocaleString("en"));
    this.#options.warn(
      tr(
        `That wasn't inserted: your code would have ${wanted} characters, and it can have ${most}. Leave out comments or functions that you don't need.`,
      ),
    );
  }

  get #isStale() {
    const stored = this.#options.store.text(this.#name);
    return !this.isLinked && stored !== undefined && stored !== this.#known;
  }

  /** @param {string} text */
  #replace(text) {
    const { store, start, replaced } = this.#options;
    const old = store.text(this.#name);
    if (old !== text && old !== start) store.keep(this.#name, old);
    // A reload would bring the link's code back.
    if (this.isLinked) history.replaceState(null, "", location.href.split("#")[0]);
    Object.assign(this, { text, isLinked: false });
    this.#save();
    replaced(text, true);
    // The button that was used may be gone.
    (this.#switch.hidden ? this.#startAgain : this.#switch).focus();
  }

  /** The text of now goes to the end of the others, so that each comes up in turn. */
  #takeOther() {
    const { store, start } = this.#options;
    const [next, ...rest] = this.#others;
    store.save(this.#name, { text: next, others: this.text === start ? rest : [...rest, this.text] });
    this.#replace(next);
  }

  get #others() {
    return this.#options.store.others(this.#name).filter((text) => text !== this.text);
  }

  #save() {
    const { store, warn } = this.#options;
    if (!this.isLinked) {
      this.#known = this.text;
      if (!store.save(this.#name, { text: this.text })) warn(tr("This browser doesn't keep your code. Copy it before you leave."));
    }
    this.#draw();
  }

  #draw() {
    // With the comments of another language, Start again has something to do.
    const isStart = this.text === this.#options.start;
    this.#takeOurs.hidden = this.isLinked || !isSameCode(this.text, this.#options.start) || !this.#options.ours;
    this.#adopt.hidden = !this.isLinked;
    this.#switch.hidden = this.isLinked || !this.#others.length;
    this.#switch.textContent = isStart ? tr("Undo Start again") : tr("Earlier version");
    this.#switch.title = tr("Bring back the code that was replaced. This code is kept, too");
    this.#startAgain.hidden = this.isLinked || (isStart && !this.#switch.hidden);
  }
}
