// The features of the page that the benchmark times, and how a visitor uses each of them.
import { EXERCISES } from "../../../www/write/tasks/exercises.js";
import { control, holds, inMenu, look, named, openLesson, openPanel, shows, until } from "../visit.mjs";
import { RAFT, editor, keepResults, replace, result } from "../writing.mjs";
import * as inputs from "./inputs.mjs";

/** The pages that the benchmark adds to the site. Only an embedded lesson prints all its steps. */
export const HOST_PAGES = {
  "/host.html": `<!doctype html><script type="module" src="raft-playground.js"></script>
    <raft-playground scenario="log-figure-8" loading="eager"></raft-playground>`,
};
const FREE_PLAY = "playground/?seed=1&paused&panels=all";

const run = (page, statements) => page.evaluate((text) => document.querySelector("raft-playground").run(text), statements);

/** The most statements that a host page may send at once. */
const MAX_STATEMENTS = 200;

/** Plays a long run, as a host page does. */
async function playLong(page, { text }) {
  const lines = text.trimEnd().split("\n");
  while (lines.length) await run(page, lines.splice(0, MAX_STATEMENTS).join("\n"));
  await holds(page, ({ playing }) => !playing);
}
const LONG_RUN = { usual: 1, unit: "minutes", input: inputs.actions, path: `${FREE_PLAY}&load=250`, prepare: playLong };

/** Opens a tool of Details after a long run. */
const tool = (name, shown = ".drawer") => ({ ...LONG_RUN, prepare: playWithDetails, act: (page) => openPanel(page, name), shown });

async function playWithDetails(page, input) {
  await openPanel(page, "figure-2");
  await playLong(page, input);
}

/** Drops the input's files on the playground. They come from a file field, because sending their bytes would be a long task itself. */
const DROP = {
  path: FREE_PLAY,
  async prepare(page, { files }) {
    await page.evaluate(() =>
      document.body.append(Object.assign(document.createElement("input"), { id: "files", type: "file", multiple: true, hidden: true })),
    );
    await page.locator("body > #files").setInputFiles(files);
  },
  act: (page) =>
    page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      for (const file of document.getElementById("files").files) dataTransfer.items.add(file);
      const app = document.querySelector("raft-playground").shadowRoot.querySelector(".app");
      app.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true, composed: true }));
    }),
};

const TRACE = { usual: 10_000, unit: "events", input: inputs.trace, ...DROP, shown: ".app", says: /[Ee]very decision follows Raft|Can't/ };

/** Pastes a text into a field. Playwright's `fill` would type it, which takes Chromium far longer for many lines. */
const paste = (field, text) =>
  field.evaluate((field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    field.select();
    if (!field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true, composed: true }))) return;
    field.value = text;
    field.dispatchEvent(new InputEvent("input", { bubbles: true, composed: true, inputType: "insertFromPaste" }));
  }, text);

const LESSON = { usual: 10, unit: "steps", input: inputs.lesson, path: FREE_PLAY };

async function openOwnLesson(page, { text }) {
  await openLesson(page, text);
  await holds(page, ({ scenario }) => scenario);
}

const FIGURE = {
  ...LESSON,
  prepare: (page, input) => openOwnLesson(page, input).then(() => page.locator(".app").press("s")),
  act: (page) => page.locator('dialog [data-control="make-figure"]').click(),
  shown: ".figure-steps > li:last-child .still-picture, .figure-editor .error",
};

const SCENARIO = { usual: 10, unit: "minutes", input: inputs.scenario, path: FREE_PLAY };

async function openEditor(page, input) {
  await openPanel(page, "scenario");
  await paste(page.locator(".text textarea"), input?.text ?? "");
}

/** The link that the Share dialog offers. */
async function shareLink(page) {
  await page.locator(".app").press("s");
  await shows(page, (root) => root.querySelector("dialog input")?.value);
  return page.locator("dialog input[readonly]").inputValue();
}

const EXPERIMENT = { ...LONG_RUN, prepare: (page, input) => playLong(page, input).then(() => openPanel(page, "experiments")) };

/** Starts one of the experiments. Its button is replaced while it runs. */
async function experiment(page, name) {
  await control(page, name).click();
  await shows(page, (root, name) => root.querySelector(".drawer progress") || !root.querySelector(`[data-control="${name}"]`), name);
  await shows(page, (root, name) => !root.querySelector(".drawer progress") && root.querySelector(`[data-control="${name}"]`), name);
}

/** Waits until the planner has finished improving its estimates. */
const isSharp = (page) => shows(page, (root) => root.querySelector(".plan progress")?.value === 100);

/** Runs code in Write Raft, with the input added to it. */
const writing = (task, code) => ({
  usual: 40,
  unit: "more lines",
  input: inputs.helperFunctions,
  path: `?write=${task}`,
  script: keepResults,
  prepare: (page) => result(page),
  async act(page, { text }) {
    await replace(page, text + code);
    await editor(page).press("Control+Enter");
    await result(page, (one) => one.code === text + code);
  },
  shown: ".result",
});

/**
 * Each feature has these fields:
 *
 * - `usual` and `unit`: the usual size of its input.
 * - `input(dice, size, openPage)`: makes a text, or several texts by file name. `prepare` and `act` get it as `text` and as `files`.
 * - `path`: the page, in which `script` runs first.
 * - `prepare(page, input)`: everything that isn't timed. Its result is the third argument of `act`.
 * - `act(page, input)`: what the visitor does.
 * - `shown`: a selector for the result or the refusal. With `says`, the element's text also has to match that pattern.
 * - `mayBlock` and `isExhaustive`: the feature is exempt from the limit on tasks, or from the limit on growth.
 */
export const PAGE_FEATURES = {
  homework: {
    usual: 300,
    unit: "students",
    input: inputs.classTable,
    path: "check.html",
    // Checking an empty table loads the program.
    async prepare(page) {
      await page.locator("#file").setInputFiles({ name: "empty.csv", mimeType: "text/csv", buffer: Buffer.from("\n") });
      await page.getByText("There are no codes").waitFor();
    },
    act: (page, { files }) => page.locator("#file").setInputFiles(files),
    shown: "#state",
    says: /[\d,]+ codes|Can't/,
  },
  figure: FIGURE,
  // The large input is the longest figure that is allowed.
  "figure-longest": { ...FIGURE, usual: 2.6, input: (dice, steps) => inputs.lesson(dice, Math.round(steps)) },
  "figure-of-run": { ...FIGURE, ...LONG_RUN, prepare: (page, input) => playLong(page, input).then(() => shareLink(page)) },
  "figure-edit": {
    ...LONG_RUN,
    async prepare(page, input) {
      await playLong(page, input);
      await shareLink(page);
      await FIGURE.act(page);
      await control(page, "figure-remove").first().waitFor();
    },
    act: (page) => page.locator('[data-control="figure-remove"]').nth(1).click(),
    shown: '[data-control="figure-undo"]',
  },
  print: {
    ...LESSON,
    path: "host.html",
    async prepare(page, input) {
      await openOwnLesson(page, input);
      // The code that draws the steps for print arrives in the background.
      await page.waitForTimeout(3_000);
      await look(page, (root) => addEventListener("beforeprint", () => (window.hasSteps = root.querySelector(".printed-steps") !== null)));
    },
    async act(page) {
      await page.pdf();
      if (!(await page.evaluate(() => window.hasSteps))) throw new Error("the lesson was printed without its steps");
    },
    shown: "#sentence",
    mayBlock: true,
  },
  "lesson-file": { ...LESSON, ...DROP, shown: ".app", says: /\d+ steps/ },
  "scenario-file": { ...SCENARIO, ...DROP, shown: ".app", says: /A long run/ },
  "editor-paste": {
    ...SCENARIO,
    prepare: (page) => openEditor(page),
    act: (page, { text }) => paste(page.locator(".text textarea"), text),
    shown: ".drawn",
    says: /A long run/,
  },
  "editor-key": {
    ...SCENARIO,
    prepare: (page, input) => openEditor(page, input).then(() => page.locator(".text textarea").focus()),
    act: (page) => page.keyboard.press("q"),
    shown: ".errors",
  },
  "editor-run": {
    ...SCENARIO,
    prepare: (page, input) => openEditor(page, input).then(() => control(page, "run-text").focus()),
    act: (page) => page.keyboard.press("Enter").then(() => holds(page, ({ scenario }) => scenario?.title === "A long run")),
    shown: ".app",
  },
  "host-run": { ...LONG_RUN, prepare: undefined, act: playLong, shown: '[data-show="now"]' },
  "share-link": { ...LONG_RUN, act: shareLink, shown: "dialog" },
  "open-link": {
    ...LONG_RUN,
    // A run of 40 minutes would be too long for a link.
    usual: 2,
    async prepare(page, input) {
      await playLong(page, input);
      const { hash } = new URL(await shareLink(page));
      await page.goto(new URL("../?paused", page.url()).href);
      await holds(page, () => true);
      return hash;
    },
    act: (page, _, hash) => page.evaluate((hash) => location.assign(hash), hash),
    shown: ".notice",
    says: /shared moment|Can't/,
  },
  rewind: {
    ...LONG_RUN,
    act: (page) =>
      page
        .locator(".app")
        .press("Home")
        .then(() => page.keyboard.press("End")),
    shown: '[data-show="now"]',
  },
  why: tool("why"),
  messages: tool("space-time", "[data-strip]"),
  "messages-zoom": {
    ...LONG_RUN,
    prepare: (page, input) => playLong(page, input).then(() => openPanel(page, "space-time")),
    async act(page) {
      for (let zoom = 0; zoom < 8; zoom += 1) await page.keyboard.press("{");
    },
    shown: ".strip-words",
    says: /messages shown as/,
  },
  clients: tool("clients"),
  cluster: tool("cluster"),
  roles: tool("roles"),
  "why-not": tool("why-not"),
  compare: tool("compare"),
  "my-actions": tool("scenario"),
  measure: { ...EXPERIMENT, act: (page) => experiment(page, "measure"), shown: ".values" },
  "find-moment": { ...EXPERIMENT, act: (page) => experiment(page, "decide"), shown: ".track .chances" },
  "every-order": {
    ...EXPERIMENT,
    // The search refuses a cluster with a snapshot, so this run has no requests.
    path: `${FREE_PLAY}&load=0`,
    input: (dice, minutes) => `until a leader\nwait ${60 * minutes + dice.number(0, 5)}s`,
    act: (page) => experiment(page, "explore"),
    shown: "section:last-child .acts ~ p + p",
    isExhaustive: true,
  },
  trace: TRACE,
  "trace-files": { ...TRACE, input: inputs.traceFiles },
  incident: { usual: 5, unit: "MB", input: inputs.incidentLogs, ...DROP, shown: "h1, h2, .notice", says: /No leader|Can't/ },
  plan: {
    usual: 1_000,
    unit: "pings",
    input: inputs.ping,
    path: "?plan=members:5",
    prepare: isSharp,
    async act(page, { text }) {
      await paste(page.getByLabel("ping output"), text);
      await shows(page, (root) => root.querySelector(".plan progress").value < 100);
      await isSharp(page);
    },
    shown: ".plan",
  },
  catch: {
    usual: 5,
    unit: "tests",
    input: inputs.catchTests,
    path: FREE_PLAY,
    async prepare(page, { text }) {
      await openPanel(page, "catch");
      await named(page, "One text for all").click();
      await paste(page.getByRole("textbox", { name: "Your test" }), text);
      await named(page, "Check all").focus();
    },
    act: (page) => page.keyboard.press("Enter"),
    shown: ".catch",
    says: /[1-9]\d* of \d+ caught/,
  },
  "own-logs": {
    usual: 8,
    unit: "entries",
    input: inputs.examLogs,
    path: "?logs=1,1/1,2/1,3/2,1",
    act: (page, { text }) => paste(page.getByLabel("Or paste the logs"), text),
    shown: ".exam-verdict, .exam .error",
    says: /^(?!No, these)/,
    isExhaustive: true,
  },
  search: {
    usual: 4,
    unit: "words",
    input: inputs.query,
    path: "search/",
    async act(page, { text }) {
      await paste(page.locator(".searching input"), text);
      await until(page, () => performance.getEntriesByType("resource").some(({ name }) => name.includes("sections.txt")));
    },
    shown: ".lessons, .library",
  },
  progress: {
    usual: 300,
    unit: "lines",
    input: inputs.progress,
    path: "learn/",
    async prepare(page) {
      const button = inMenu(page.getByRole("button", { name: "Load progress", includeHidden: true }).first());
      const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button.click()]);
      return chooser;
    },
    act: (_, { files }, chooser) => chooser.setFiles(files),
    shown: ".notice, [role=status]",
    says: /from the file|progress file/,
  },
  "write-exercise": writing(1, EXERCISES[0].solution),
  "write-all": writing("all", RAFT),
};
