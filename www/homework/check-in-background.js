// Checks a class's codes in a worker, because a large class takes many seconds.
import { createWorker } from "../element/program/addresses.js";
/** @import { CheckedCodes } from "./types.js" */

/** @type {Worker | null} It stays between two checks, so that the program is loaded only once. */
let idleWorker = null;

/**
 * Rejects with a string if the table or the link can't be read.
 *
 * @param {[Uint8Array, string, Uint8Array, string, string]} input the arguments of `check_codes`
 * @param {(done: number, all: number) => void} onProgress gets numbers of rows
 * @param {AbortSignal} signal
 * @returns {Promise<CheckedCodes>}
 */
export function checkInBackground(input, onProgress, signal) {
  signal.throwIfAborted();
  const worker = idleWorker ?? createWorker();
  idleWorker = null;
  return new Promise((resolve, reject) => {
    /** @param {unknown} reason */
    const fail = (reason) => {
      worker.terminate();
      reject(reason);
    };
    const cancel = () => fail(signal.reason);
    signal.addEventListener("abort", cancel);
    worker.onerror = ({ message }) => fail(new Error(message ?? "the checker couldn't be downloaded"));
    worker.onmessage = ({ data }) => {
      if ("done" in data) return onProgress(data.done, data.all);
      signal.removeEventListener("abort", cancel);
      idleWorker = worker;
      if ("refusal" in data) reject(data.refusal);
      else resolve(JSON.parse(data.result));
    };
    worker.postMessage(input);
  });
}
