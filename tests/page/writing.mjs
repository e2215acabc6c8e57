// Helpers that use Write Raft in a page as a learner would.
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

/** In every page: limits a check to its first twelve runs, which include each attack. Try new seeds stays unlimited. */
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

/** Opens a URL with the browser's own frames. The sandbox works in real time, so a simulated clock would trigger its watchdog. */
export async function learner(browser, address, { hasAllRuns = IS_WHOLE, ...options } = {}) {
  const scripts = hasAllRuns ? [keepResults] : [keepResults, sampleRuns];
  const visit = await newPage(browser, { realFrames: true, scripts, ...options });
  if (address) await visit.page.goto(address);
  return visit;
}

/** Waits for the next result that `fits`. */
export async function result(pageOrFrame, fits = () => true) {
  for (;;) {
    const next = await pageOrFrame.evaluate(async () => {
      while (!window.results.length) await new Promise((resolve) => setTimeout(resolve, 10));
      return window.results.shift();
    });
    if (fits(next)) return next;
  }
}

/** Lets the pause after typing end, which runs the code. */
export const pauseTyping = (pageOrFrame) => elapse(pageOrFrame, 900);

export const editor = (pageOrFrame) => pageOrFrame.getByRole("textbox", { name: /^Your (Raft|part of the code)$/ });

/** The text in the editor, which draws only the lines in sight. */
export const textIn = (pageOrFrame) =>
  editor(pageOrFrame).evaluate((content) => {
    const send = (type, init) => content.dispatchEvent(new type(init.name, { bubbles: true, cancelable: true, ...init }));
    const clipboardData = new DataTransfer();
    content.focus();
    send(KeyboardEvent, { name: "keydown", key: "a", ctrlKey: true });
    send(ClipboardEvent, { name: "copy", clipboardData });
    return clipboardData.getData("text/plain");
  });

/** Types this instead of the learner's part. Playwright's `fill` would replace only the lines in sight. */
export async function replace(pageOrFrame, code) {
  await editor(pageOrFrame).press("ControlOrMeta+a");
  await editor(pageOrFrame).page().keyboard.insertText(code);
}

/** In a narrow frame, leaves the result. */
export async function backToCode(pageOrFrame) {
  const back = pageOrFrame.getByRole("button", { name: "Back to the code" });
  if (await back.isVisible()) await back.click();
}

/** The headline, the reason and the details of the result. */
export const outputOf = async (pageOrFrame) => (await pageOrFrame.locator(".result, .pane .details").allInnerTexts()).reverse().join("\n");

/** Presses Run, and waits for the result. It also has the text that the learner reads, as `output`. */
export async function run(pageOrFrame) {
  await pageOrFrame.evaluate(() => (window.results.length = 0));
  await pageOrFrame.locator(".bar > .run").click();
  return { ...(await result(pageOrFrame)), output: await outputOf(pageOrFrame) };
}

/** Types this instead of the learner's part, and runs it, with the same result as `run`. */
export async function write(pageOrFrame, code) {
  await backToCode(pageOrFrame);
  await (code ? replace(pageOrFrame, code) : editor(pageOrFrame).fill(code));
  await pageOrFrame.evaluate(() => (window.results.length = 0));
  await editor(pageOrFrame).press("Control+Enter");
  return { ...(await result(pageOrFrame, (one) => one.code === code)), output: await outputOf(pageOrFrame) };
}

/** Drops the syntax errors of the learner's code, which the browser reports because the code runs whenever the typing pauses. */
export const withoutSyntaxErrors = (errors) => errors.filter((error) => !error.startsWith("SyntaxError"));

export { plain } from "../../www/write/view/dom.js";
