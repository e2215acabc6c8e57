// Downloads the Python interpreter for the sandbox, and shows the progress.
import { make } from "../view/dom.js";
import { fetchAsset } from "../sandbox/sandbox.js";
import { tr } from "../../language/tr.js";
/** @import { Interpreter } from "../types.js" */

/** The approximate size of the WebAssembly. `Content-Length` can't be used, because it is the compressed size. */
export const BYTES = 12_500_000;

/** @param {URL[]} scripts @param {URL} wasm @returns {Interpreter} */
export function interpreterOf(scripts, wasm) {
  /** @type {HTMLProgressElement | undefined} */
  let bar;
  /** @type {HTMLElement | undefined} */
  let message;
  let received = 0;
  /** @type {ReturnType<Interpreter["download"]> | undefined} */
  let files;
  let isDownloaded = false;

  async function download() {
    received = 0;
    const counting = new TransformStream({
      transform(bytes, controller) {
        received += bytes.length;
        if (bar) bar.value = received;
        controller.enqueue(bytes);
      },
    });
    const [bytes, ...texts] = await Promise.all([
      fetchAsset(wasm).then(({ body }) => new Response(body?.pipeThrough(counting)).arrayBuffer()),
      ...scripts.map((script) => fetchAsset(script).then((response) => response.text())),
    ]);
    isDownloaded = true;
    bar?.removeAttribute("value");
    message?.replaceChildren(tr("Starting Python …"));
    return { bytes, script: texts.join("\n") };
  }

  return {
    progress() {
      if (isDownloaded) return undefined;
      message = make("p", {}, tr("Downloading Python, about 5 MB, only once. You can start writing."));
      bar = make("progress", { max: BYTES, value: received, "aria-label": tr("Download of Python") });
      return { message, bar };
    },
    download() {
      files ??= download();
      files.catch(() => (files = undefined));
      return files;
    },
  };
}
