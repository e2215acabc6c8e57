// Downloads Python for the sandbox, and shows how far that is.
import { make } from "../view/dom.js";
import { fetched } from "../sandbox/sandbox.js";
import { tr } from "../../language/tr.js";
/** @import { Interpreter } from "../types.js" */

/** About the size of the WebAssembly. A server that compresses tells only the size after that. */
export const BYTES = 12_500_000;

/** @param {URL[]} scripts @param {URL} wasm @returns {Interpreter} */
export function interpreterOf(scripts, wasm) {
  /** @type {HTMLProgressElement | undefined} */
  let bar;
  /** @type {HTMLElement | undefined} */
  let words;
  let received = 0;
  /** @type {ReturnType<Interpreter["download"]> | undefined} */
  let files;
  let isThere = false;

  async function download() {
    received = 0;
    const counting = new TransformStream({
      transform(bytes, onward) {
        received += bytes.length;
        if (bar) bar.value = received;
        onward.enqueue(bytes);
      },
    });
    const [bytes, ...texts] = await Promise.all([
      fetched(wasm).then(({ body }) => new Response(body?.pipeThrough(counting)).arrayBuffer()),
      ...scripts.map((script) => fetched(script).then((answer) => answer.text())),
    ]);
    isThere = true;
    bar?.removeAttribute("value");
    words?.replaceChildren(tr("Starting Python …"));
    return { bytes, script: texts.join("\n") };
  }

  return {
    progress() {
      if (isThere) return undefined;
      words = make("p", {}, tr("Downloading Python, about 4 MB, only once. You can begin to write."));
      bar = make("progress", { max: BYTES, value: received, "aria-label": tr("Download of Python") });
      return { words, bar };
    },
    download() {
      files ??= download();
      files.catch(() => (files = undefined));
      return files;
    },
  };
}
