// Runs long computations off the main thread (src/app/worker.rs and www/homework/check-in-background.js).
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

/**
 * Checks a class's codes. It posts the progress, and returns the result or the reason why the input can't be read.
 *
 * @param {[Uint8Array, string, Uint8Array, string, string]} input the arguments of `check_codes`
 */
async function checkCodes(input) {
  const { check_codes } = await program;
  return check_codes(...input, (done, all) => postMessage({ done, all })).then(
    (result) => ({ result }),
    (refusal) => (typeof refusal === "string" ? { refusal } : Promise.reject(refusal)),
  );
}

addEventListener("message", ({ data }) =>
  (typeof data === "string" ? program.then(({ work }) => work(data)) : checkCodes(data)).then(postMessage, report),
);
