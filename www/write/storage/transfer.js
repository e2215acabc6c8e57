// The menu items Save progress and Load progress. Rust writes and merges their file (player/src/progress/file.rs).
import { save } from "../../element/screens.js";
import { button, fill, make, paragraph } from "../view/dom.js";
import { tr } from "../../language/tr.js";
/** @import { Store } from "./saved-code.js" */

/** @typedef {(file?: string) => Promise<string>} Transfer `transfer_progress` in src/element.rs */

/** Only this much of a file is read, as on the page Learn. */
const MAX_BYTES = 4e6;

/**
 * @param {Store} store
 * @param {Transfer} transfer
 * @param {HTMLElement} notice
 * @param {() => Promise<void>} reopen reloads the open task from the storage
 */
export function transferButtons(store, transfer, notice, reopen) {
  const dismiss = () => {
    fill(notice);
    load.closest("details")?.querySelector("summary")?.focus();
  };
  const showNotice = (/** @type {string} */ message) =>
    fill(notice, paragraph(message), button("✕", dismiss, { "aria-label": tr("Dismiss") }));
  /** @param {unknown} error */
  const fail = (error) => showNotice(typeof error === "string" ? error : tr("That didn't work. Check your connection, and try again."));
  const saveFile = async () => {
    const unsaved = store.flush();
    save("raft-progress.txt", (await transfer()) + unsaved);
  };
  const loadFile = async () => {
    const [file] = input.files ?? [];
    // Otherwise, choosing the same file again would fire no event.
    input.value = "";
    if (!file) return;
    store.flush();
    const summary = await transfer(await file.slice(0, MAX_BYTES).text());
    await reopen();
    showNotice(summary);
  };
  // On an iPhone, a file input only works while it is in the document.
  const input = make("input", { type: "file", hidden: true, onchange: () => loadFile().catch(fail) });
  const load = button(tr("Load progress"), () => input.click(), {
    title: tr("Load progress, code and homework from a file, and keep what you already have"),
  });
  const title = tr("Save your progress, code and homework as a file");
  return [button(tr("Save progress"), () => saveFile().catch(fail), { title }), load, input];
}
