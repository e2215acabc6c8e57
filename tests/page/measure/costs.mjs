// Measures what one use of a feature costs, in the page or in raft-lab.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { text } from "node:stream/consumers";
import { drawn, until } from "../visit.mjs";

/** How long a feature may take with one input, including its preparation. */
const TIMEOUT_MS = 240_000;
/** How long a page gets to finish its work, before the action and after the result. */
const CALMING_MS = 300;
/** The events in Chromium's trace for the browser's own part of a task. */
const RENDERING = ["UpdateLayoutTree", "Layout", "PrePaint", "Paint"];
const GNU_TIME = "/usr/bin/time";

/**
 * Uses a feature in a page that has just opened, and closes that page. The processor time includes the page's workers and its sandbox,
 * but the memory doesn't. `weigh` returns the sizes of the JavaScript heap and of the wasm memory.
 */
export async function costInPage(page, weigh, feature, input) {
  const context = page.context();
  const browser = context.browser();
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    context.close();
  }, TIMEOUT_MS);
  page.setDefaultTimeout(TIMEOUT_MS);
  try {
    const cdp = await context.newCDPSession(page);
    const prepared = await feature.prepare?.(page, input);
    await page.waitForTimeout(CALMING_MS);
    const before = await weigh(page, cdp);
    // A trace that belongs to the page couldn't be stopped after the timeout has closed that page.
    await browser.startTracing(undefined, { categories: ["devtools.timeline", "toplevel"] });
    await page.evaluate(() => console.timeStamp("main thread"));
    const start = performance.now();
    await feature.act(page, input, prepared);
    await until(page, noteResult, [feature.shown, feature.says?.source ?? ""], { limitMs: TIMEOUT_MS });
    await drawn(page);
    const ms = performance.now() - start;
    await page.waitForTimeout(CALMING_MS);
    const tasks = tasksIn(JSON.parse(await browser.stopTracing()).traceEvents);
    const after = await weigh(page, cdp);
    const { nodes } = await cdp.send("Memory.getDOMCounters");
    const bytes = after.heap + after.wasm - before.heap - before.wasm;
    return { ms, ...tasks, bytes, nodes, result: await page.evaluate(() => window.shownResult) };
  } catch (error) {
    await browser.stopTracing().catch(() => {});
    throw isLate ? new Error(`no result after ${TIMEOUT_MS / 1_000} s`) : error;
  } finally {
    clearTimeout(timer);
    await context.close();
  }
}

/** In the page: whether the result is there, and notes its text. Playwright's own search would be a long task in a large page. */
function noteResult([selector, pattern]) {
  const root = document.querySelector("raft-playground")?.shadowRoot ?? document;
  if (root.querySelector(".coming")) return false;
  const says = new RegExp(pattern);
  const text = [...root.querySelectorAll(selector)].map((element) => element.textContent).find((text) => says.test(text));
  window.shownResult = text?.slice(text.search(says)).slice(0, 200);
  return text !== undefined;
}

/** The processor time of all threads with scripts, that of the longest task on the main thread, and how much of that task is rendering. */
function tasksIn(events) {
  const main = events.find(({ name, args }) => name === "TimeStamp" && args.data.message === "main thread");
  const threadOf = ({ pid, tid }) => `${pid} ${tid}`;
  const runsScripts = ({ name, args }) => name === "thread_name" && /CrRendererMain|DedicatedWorker/.test(args.name);
  const threads = new Set(events.filter(runsScripts).map(threadOf));
  // Tasks that were cut off when tracing began or ended have no duration.
  const timed = events.filter((event) => event.tdur !== undefined && threads.has(threadOf(event)));
  // The task that handles a click has no event of its own, so every outermost event counts as a task.
  const tasks = [...threads].flatMap((thread) => outermost(timed.filter((event) => threadOf(event) === thread)));
  const isOnMain = (event) => threadOf(event) === threadOf(main);
  const longest = tasks.filter(isOnMain).reduce((one, other) => (one.tdur < other.tdur ? other : one));
  const isInLongest = (event) => isOnMain(event) && longest.ts <= event.ts && event.ts < longest.ts + longest.dur;
  const rendering = timed.filter((event) => RENDERING.includes(event.name) && isInLongest(event));
  const totalMs = (events) => events.reduce((sum, { tdur }) => sum + tdur, 0) / 1_000;
  return { processorMs: totalMs(tasks), taskMs: totalMs([longest]), renderingMs: totalMs(outermost(rendering)) };
}

/** The events of one thread that aren't part of another of these events. */
function outermost(events) {
  const found = [];
  let end = 0;
  for (const event of events.toSorted((one, other) => one.ts - other.ts || other.dur - one.dur)) {
    if (event.ts < end) continue;
    found.push(event);
    end = event.ts + event.dur;
  }
  return found;
}

/** Runs raft-lab in a folder. Its processor time and its peak memory are known only where GNU time is installed. */
export async function costInLab(program, folder, words) {
  const hasTime = process.platform === "linux" && existsSync(GNU_TIME);
  const [command, ...rest] = [...(hasTime ? [GNU_TIME, "--format=cost %U %S %M"] : []), program, ...words];
  const start = performance.now();
  // With `time`, the program gets a process group, so that the timeout can end both.
  const child = spawn(command, rest, { cwd: folder, stdio: ["ignore", "pipe", "pipe"], detached: hasTime });
  const timer = setTimeout(() => process.kill(hasTime ? -child.pid : child.pid), TIMEOUT_MS);
  const ended = once(child, "close").finally(() => clearTimeout(timer));
  const [output, errors, [status]] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
  const ms = performance.now() - start;
  if (status === null) throw new Error(`no result after ${(ms / 1_000).toFixed(0)} s`);
  if (status !== 0) throw new Error(`exit status ${status}: ${errors.startsWith("Command exited") ? output : errors}`);
  const result = output.trimEnd().split("\n").at(-1);
  if (!hasTime) return { ms, result };
  const [user, system, kilobytes] = errors.trimEnd().split(" ").slice(-3).map(Number);
  return { ms, processorMs: 1_000 * (user + system), bytes: 1_024 * kilobytes, result };
}
