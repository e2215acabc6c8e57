// The buttons for the file with all of a learner's work. The program writes and merges it (player/src/progress/file.rs).
import { save } from "../../element/screens.js";
import { button, fill, make, paragraph } from "../view/dom.js";
import { tr } from "../../language/tr.js";
/** @import { Store } from "./saved-code.js" */

/** @typedef {(file?: string) => Promise<string>} Transfer `transfer_progress` in src/element.rs */

/** As much as Learn reads of a file. */
const MAX_BYTES = 4e6;

/**
 * @param {Store} store
 * @param {Transfer} transfer
 * @param {HTMLElement} notice
 * @param {() => Promise<void>} reopen shows the open task as it is stored
 */
export function transferButtons(store, transfer, notice, reopen) {
  const dismiss = () => {
    fill(notice);
    load.focus();
  };
  const say = (/** @type {string} */ words) => fill(notice, paragraph(words), button("✕", dismiss, { "aria-label": tr("Dismiss") }));
  /** @param {unknown} why */
  const fail = (why) => say(typeof why === "string" ? why : tr("That didn't work. Check your connection, and try again."));
  const saveFile = async () => {
    const unsaved = store.flush();
    save("raft-progress.txt", (await transfer()) + unsaved);
  };
  const loadFile = async () => {
    const [file] = input.files ?? [];
    // So that the same file can be chosen again.
    input.value = "";
    if (!file) return;
    store.flush();
    const news = await transfer(await file.slice(0, MAX_BYTES).text());
    await reopen();
    say(news);
  };
  // iPhones only tell an input on the page which file was chosen.
  const input = make("input", { type: "file", hidden: true, onchange: () => loadFile().catch(fail) });
  const load = button(tr("Load progress"), () => input.click(), { title: tr("Add the progress and code in a file to yours") });
  const title = tr("Save your progress and your code as a file");
  return [button(tr("Save progress"), () => saveFile().catch(fail), { title }), load, input];
}
