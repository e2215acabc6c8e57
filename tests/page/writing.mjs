// A learner in Write Raft.
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { joined, pieces } from "../../www/write/tasks/raft-file.js";
import { IS_WHOLE } from "../sweep.mjs";
import { elapse, newPage } from "./visit.mjs";

/** All of Raft, as the exercises build it. */
export const RAFT = joined(pieces((exercise) => ({ text: EXERCISES[exercise - 1].solution })));

/** In every page: keeps the results, and when each came. */
export function keepResults() {
  window.results = [];
  addEventListener("result", ({ detail }) => window.results.push({ ...detail, at: performance.now() }));
}

/** In every page: a check makes only its first twelve runs, which have each attack. New seeds stay as they are. */
function sampleRuns() {
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = function (job, ...rest) {
    postMessage.call(
      this,
      job?.check?.runs <= 1_000 ? { ...job, check: { ...job.check, runs: Math.min(job.check.runs, 12) } } : job,
      ...rest,
    );
  };
}

/** Opens an address with the browser's frames, because the sandbox works in real time, and must not be found silent meanwhile. */
export async function learner(browser, address, { hasAllRuns = IS_WHOLE, ...options } = {}) {
  const visit = await newPage(browser, { realFrames: true, ...options });
  await visit.context.addInitScript(keepResults);
  if (!hasAllRuns) await visit.context.addInitScript(sampleRuns);
  if (address) await visit.page.goto(address);
  return visit;
}

/** Waits for the next result that `fits`. `place` is a page or a frame. */
export async function result(place, fits = () => true) {
  for (;;) {
    const next = await place.evaluate(async () => {
      while (!window.results.length) await new Promise((resolve) => setTimeout(resolve, 10));
      return window.results.shift();
    });
    if (fits(next)) return next;
  }
}

/** Lets the pause after typing end, which runs the code. */
export const pauseTyping = (place) => elapse(place, 900);

export const editor = (place) => place.getByRole("textbox", { name: /^Your (Raft|part of the code)$/ });

/** The text in the editor, which draws only the lines in sight. */
export const textIn = (place) =>
  editor(place).evaluate((content) => {
    const send = (type, more) => content.dispatchEvent(new type(more.name, { bubbles: true, cancelable: true, ...more }));
    const clipboardData = new DataTransfer();
    content.focus();
    send(KeyboardEvent, { name: "keydown", key: "a", ctrlKey: true });
    send(ClipboardEvent, { name: "copy", clipboardData });
    return clipboardData.getData("text/plain");
  });

/** Types this instead of the learner's part. Playwright's `fill` would replace only the lines in sight. */
export async function replace(place, code) {
  await editor(place).press("Control+a");
  await editor(place).page().keyboard.insertText(code);
}

/** Types this instead of the learner's part, and runs it. The result has the words below the code, too. */
export async function write(place, code) {
  await (code ? replace(place, code) : editor(place).fill(code));
  await place.evaluate(() => (window.results.length = 0));
  await editor(place).press("Control+Enter");
  return { ...(await result(place, (one) => one.code === code)), words: await place.locator(".result").innerText() };
}

/** The browser also reports the syntax errors of the learner's code, which runs whenever the typing pauses. */
export const ours = (errors) => errors.filter((error) => !error.startsWith("SyntaxError"));

export { plain } from "../../www/write/view/dom.js";

/** In the page: keeps whether the sandbox has got a check, and which of the learner's functions it says that it calls. */
export function keepCalls() {
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = function (job) {
    window.isChecking = Boolean(job?.check);
    this.addEventListener("message", ({ data }) => Object.assign(window, { calling: JSON.parse(data).calling }));
    postMessage.call(this, job);
  };
}
