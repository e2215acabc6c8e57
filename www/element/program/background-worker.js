// Runs long computations off the main thread (src/app/worker.rs).
import { load } from "./load.js";

const program = load();

/**
 * Rethrows an error outside a promise: only then does the page get an `error` event.
 *
 * @param {unknown} error
 */
const report = (error) =>
  setTimeout(() => {
    throw error;
  });
program.catch(report);

addEventListener("message", ({ data }) => program.then(({ work }) => work(data)).then(postMessage, report));
