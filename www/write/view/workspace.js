// The workspace of one task: its editor with the texts around it, and its buttons. It runs the code, and shows the result.
import { save } from "../../element/screens.js";
import { choicesOf } from "../editor/choices.js";
import { dividerOf } from "./divider.js";
import { button, fill, icon, make, paragraph, plain, sentences, title } from "./dom.js";
import { Draft } from "../storage/draft.js";
import { Editor } from "../editor/editor.js";
import { ERROR_KINDS, explain, unsupportedIn } from "./explain.js";
import { foreignCodeNote, hintOf, instructionOf, keysOf, needsOf, quotationOf, whyOf } from "./instructions.js";
import { menuOf } from "./menu.js";
import { nextTask } from "../../site/next-task.js";
import { passes } from "../sandbox/grading.js";
import { tr } from "../../language/tr.js";
import { isSameCode, joined } from "../tasks/raft-file.js";
import { passedHeadline, passedResult, failureResult } from "./results.js";
import { Outline } from "../editor/syntax.js";
import { checkOf, exerciseOf, fileOf, listedNameOf, PYTHON, PYTHON_MARK, taskOf, titleOf } from "../tasks/tasks.js";
/** @import { Child } from "./dom.js" */
/** @import { Pane } from "./pane.js" */
/** @import { Picture } from "./picture.js" */
/** @import { Arrangement } from "./arrangement.js" */
/** @import { Sandbox } from "../sandbox/sandbox.js" */
/** @import { Test } from "../tasks/stages.js" */
/** @import { Store } from "../storage/saved-code.js" */
/** @import { Replay, JobUpdate, Piece, Task, Failure } from "../types.js" */
/** @import { FailureKind } from "../kinds.js" */

/** @type {FailureKind[]} With these failures, no run has come to its end. */
const NO_RUN_KINDS = ["Syntax", "Unsupported", "Broken", "Endless", "Silent"];
/** @type {FailureKind[]} The editor shows the headline of these failures at their line. */
const KINDS_WITH_NOTE = ["Syntax", "Unsupported", "Thrown"];

/** The exercises before this one are about elections, so their picture has no logs. */
const FIRST_WITH_LOGS = 6;

/** The code runs after this pause in typing. */
const TYPING_PAUSE_MS = 900;

/**
 * What the view provides to every task.
 *
 * @typedef {object} TaskContext
 * @property {Store} store
 * @property {Sandbox} sandbox
 * @property {Picture} picture
 * @property {Pane} pane
 * @property {Document | ShadowRoot} root
 * @property {string | null} student the student's number, in homework
 * @property {string | null} page the base of links
 * @property {string} language
 * @property {(type: string, detail: object) => void} emit sends an event to the host page
 * @property {(name: string, student: string, text: string) => Promise<string | undefined>} codeFor makes a completion code
 * @property {() => void} onSolved
 * @property {() => void} onResult is called when a check has something to show, or when no code runs
 * @property {Arrangement} arrangement
 * @property {Child} taskList the menu of all tasks, if the page has one
 */

export class Workspace {
  #name;
  /** @type {Task} */
  #task;
  #context;
  #draft;
  #editor;
  #checklist;
  /** Code from a link or a file doesn't run before the visitor has agreed. */
  #mayRun;
  /** Returns the learner's solution of an earlier exercise. Homework and links lack it, and run with our solutions. */
  #solvedTextOf;
  /** @type {(string | undefined)[]} The learner's texts from other tasks that are part of this task's file. */
  #inheritedTexts;
  /** @type {{ text: string, file: Piece[], onlyTest?: Test } | undefined} The latest run. */
  #latestRun;
  /** @type {Test | undefined} The test that a link names. Run begins with it. */
  #linkedTest;
  #isRunning = false;
  #typingTimer = 0;
  /** A failure is only shown once the learner has asked for a result, so that nothing is red before a first attempt. */
  #showsFailures = false;
  #runButton = button(tr("Run"), () => (this.#isRunning && this.#showsFailures ? this.#stop() : this.#runOnRequest()), {
    className: "run",
    "data-keys": "Ctrl+Enter",
  });
  #note = make("div", { className: "foreign-code" });
  #progress = make("span", { className: "progress" });
  #warning = make("p", { className: "warning", role: "alert" });
  #announcement = make("i", { hidden: true, "data-say": "" });

  /**
   * @param {string} name the task
   * @param {TaskContext} context
   * @param {{ linkedCode?: string, linkedTest?: string, next: Child, languages: Child }} options
   *   `next` is the button for the next task, and `languages` switches the programming language
   */
  constructor(name, context, { linkedCode, linkedTest, next, languages }) {
    const { store, student, page, root } = context;
    const [{ start, startWith }, exercise, raft] = [taskOf(name), exerciseOf(name), store.solved("all")];
    const ownStart = raft && startWith?.(raft, (word) => Boolean(new Outline(raft).find(word)));
    this.#task = { ...taskOf(name), start: ownStart || start };
    this.#name = name;
    this.#context = context;
    // The solutions are read once, so that the code that runs is the code that the editor shows.
    const solved = new Map(Array.from({ length: Number(name) }, (_, index) => [String(index), store.solved(String(index))]));
    this.#solvedTextOf = student || linkedCode !== undefined ? undefined : (/** @type {string} */ name) => solved.get(name);
    const draft = new Draft(name, {
      store,
      start: this.#task.start,
      defaultStart: ownStart && start,
      linkedCode,
      // Homework has a link of its own.
      pageUrl: student ? null : page,
      onReplace: (text, isByLearner) => this.#replace(text, isByLearner),
      warn: (...content) => fill(this.#warning, ...content),
    });
    this.#draft = draft;
    this.#inheritedTexts = [...(this.#solvedTextOf ? solved.values() : []), ownStart && raft];
    this.#mayRun = linkedCode === undefined && !store.isFromLink(name) && !store.isFromFile([draft.text, ...this.#inheritedTexts]);
    this.#editor = new Editor(this.#file(), {
      label: exercise ? tr("Your part of the code") : tr("Your Raft"),
      root,
      onChange: (text) => this.#onType(text),
      onTooLong: (length) => draft.warnTooLong(length),
      run: () => void (this.#mayRun && this.#runOnRequest()),
    });
    this.heading = make("h2", { tabIndex: -1 }, titleOf(name));
    this.#checklist = this.#task.checklist?.(checkOf(name), context.sandbox, {
      run: (test) => (this.#mayRun ? this.#runOnRequest(test) : this.#runButton.focus()),
      stop: () => this.#stop(),
    });
    if (linkedTest) this.#linkedTest = this.#checklist?.suite.find(linkedTest);
    this.parts = [
      make("header", {}, this.heading, context.taskList),
      exercise ? instructionOf(exercise) : this.#checklist?.instruction,
      this.#note,
      this.#card(languages),
      this.#warning,
      this.#bar(next),
      this.#announcement,
    ];
  }

  /** The editor, with the rule or the stages above it, and the pane or an aid below it. @param {Child} languages */
  #card(languages) {
    const exercise = exerciseOf(this.#name);
    const { pane, student } = this.#context;
    const choose = (/** @type {string} */ text) => {
      this.#editor.set(text);
      this.#editor.showOpen();
      this.#editor.showEnd();
      this.#onType(text);
    };
    const name = [icon("dots"), make("span", { className: "unseen" }, tr("More for your code"))];
    const menu = menuOf("of-code", name, make("div", {}, this.#draft.items, this.#saveButton()), keysOf());
    return make(
      "div",
      { className: "code-card" },
      make("div", { className: "above-code" }, exercise ? quotationOf(exercise) : this.#checklist?.element, languages, menu),
      this.#editor.element,
      dividerOf(tr("Height of the code"), "--code", { isVertical: false, percent: 50 }),
      pane.element,
      exercise && [needsOf(exercise), hintOf(exercise, !student, this.#lessonLink()), choicesOf(exercise, () => this.#draft.text, choose)],
    );
  }

  /** @param {Child} next */
  #bar(next) {
    const { aids, toFigure, toResult, toCode } = this.#context.arrangement;
    const helps = exerciseOf(this.#name) ? [aids.hint, aids.choices, this.#lessonLink()] : toFigure;
    return make("div", { className: "bar" }, this.#runButton, helps, this.#progress, toResult, toCode, next);
  }

  #lessonLink() {
    const { page, language } = this.#context;
    const href = `${page}?${language === "en" ? "" : `lang=${language}&`}scenario=${exerciseOf(this.#name)?.lesson}`;
    return page && make("a", { href, target: "_blank", className: "to-lesson" }, tr("See the lesson"));
  }

  #saveButton() {
    const { fileName, nextSteps } = this.#task;
    if (!fileName) return undefined;
    const saveFile = () => {
      save(fileName, this.#draft.text);
      if (this.#isRunning) return;
      const summary = [make("h3", {}, tr(`Saved as ${fileName}`))];
      this.#context.pane.show({ kind: "other", summary, detailsName: tr("What next"), details: [nextSteps?.(fileName)] });
    };
    return button(tr("Save file"), saveFile, { title: tr("Save this code as a file, for your own editor") });
  }

  /** Runs the code, or asks for permission first. Call it once the elements are in the document. */
  start() {
    const { pane, picture } = this.#context;
    picture.setChart(this.#task.chart?.((at) => picture.seek(at)));
    picture.showLogs(!exerciseOf(this.#name) || FIRST_WITH_LOGS <= Number(this.#name));
    pane.reset(whyOf(this.#task), this.#task.dialect?.print);
    if (this.#mayRun) return void this.#run();
    this.#context.onResult();
    picture.clear();
    const { isLinked, text } = this.#draft;
    const isFromFile = !isLinked && this.#context.store.isFromFile([text, ...this.#inheritedTexts]);
    fill(this.#note, foreignCodeNote(this.#name, { isLinked, isFromFile }));
  }

  /** Takes over changes from another tab. */
  syncWithStorage() {
    this.#draft.syncWithStorage();
  }

  /** Simulates a replay for the picture, which has extended it or added an action. @param {Replay} replay */
  async play(replay) {
    const [{ sandbox }, run] = [this.#context, this.#latestRun];
    const job = { replay, isStrict: checkOf(this.#name).isStrict };
    const update = await sandbox.runJob(job);
    if (update || !run || run !== this.#latestRun) return update;
    // Stop has ended the worker, so a new one is needed.
    sandbox.load(run.file);
    return sandbox.runJob(job);
  }

  /** Shows the failure, if any, that the learner's action in the picture has caused. @param {JobUpdate | null} update */
  onAction(update) {
    if (!update?.failure || this.#isRunning) return;
    this.#showsFailures = true;
    this.#report("wrong", this.#showFailure(update.failure, tr("In the run with your clicks:")).headline);
  }

  destroy() {
    this.#latestRun = undefined;
    clearTimeout(this.#typingTimer);
    this.#context.sandbox.stop();
    this.#editor.destroy();
  }

  #file() {
    return fileOf(this.#name, this.#draft.text, { solved: this.#solvedTextOf });
  }

  /** @param {string} text */
  #onType(text) {
    fill(this.#warning);
    // The draft may respond by replacing the text, which CodeMirror doesn't allow during an update.
    queueMicrotask(() => this.#draft.change(text));
    if (this.#mayRun) this.#runAfterPause();
  }

  /** While the learner chooses a completion, the word is unfinished, and would be an error. */
  #runAfterPause() {
    clearTimeout(this.#typingTimer);
    this.#typingTimer = setTimeout(() => (this.#editor.isCompleting ? this.#runAfterPause() : this.#run()), TYPING_PAUSE_MS);
  }

  /** @param {string} text @param {boolean} isByLearner */
  #replace(text, isByLearner) {
    this.#editor.set(text);
    fill(this.#warning);
    if (this.#context.store.isFromFile([text])) {
      this.#mayRun = false;
      clearTimeout(this.#typingTimer);
      if (this.#isRunning) this.#stop();
      return this.start();
    }
    if (isByLearner && this.#mayRun) return void this.#run();
    // The other tab runs the code, so this one doesn't.
    if (!isByLearner && !this.#isRunning) this.#progress.textContent = tr("Changed in another tab.");
  }

  /** @param {boolean} isRunning @param {string} message */
  #setRunning(isRunning, message) {
    this.#isRunning = isRunning;
    if (!isRunning) this.#context.onResult();
    const isWatched = isRunning && this.#showsFailures;
    this.#runButton.textContent = isWatched ? tr("Stop") : tr("Run");
    this.#runButton.classList.toggle("stops", isWatched);
    this.#progress.textContent = message;
    this.#context.pane.result.classList.toggle("stale", isWatched);
  }

  #stop() {
    this.#latestRun &&= { ...this.#latestRun };
    this.#context.sandbox.stop();
    this.#setRunning(false, tr("Stopped."));
    this.#report("stopped", tr("Stopped"));
  }

  /** Runs the code because the learner has asked for that. @param {Test} [onlyTest] */
  #runOnRequest(onlyTest) {
    this.#showsFailures = true;
    this.#announce(tr("Running …"));
    this.#run(onlyTest);
    this.#context.arrangement.showRun();
  }

  /** @param {Test} [onlyTest] a single test of a whole-file task */
  async #run(onlyTest = this.#linkedTest) {
    this.#linkedTest = undefined;
    const { sandbox, picture, pane, store } = this.#context;
    const check = checkOf(this.#name);
    const run = { text: this.#draft.text, file: this.#file(), onlyTest };
    this.#latestRun = run;
    clearTimeout(this.#typingTimer);
    fill(this.#note);
    this.#setRunning(true, tr("Running …"));
    const onUpdate = (/** @type {JobUpdate} */ update) => {
      if (run !== this.#latestRun) return;
      fill(this.#note);
      if (update.replay || update.failure) this.#context.onResult();
      if (update.replay) picture.showDemo(update);
      if (update.replay && this.#showsFailures) {
        const runs = check.runs.toLocaleString("en");
        const reason = tr(`Your servers elect a leader and commit entries. Now testing them in ${runs} runs with faults …`);
        pane.show({ kind: "other", summary: [make("h3", {}, tr("So far, so good")), paragraph(reason, "reason")] });
      }
      if (update.runs) picture.pauseDemo();
      if (update.failure) this.#showFailure(update.failure);
      if (update.failure ? this.#showsFailures : update.runs)
        this.#progress.textContent = update.failure
          ? tr("Looking for a shorter run …")
          : tr(`${Number(update.runs)} of ${check.runs.toLocaleString("en")} runs`);
    };
    const suite = this.#checklist?.suite;
    suite?.setText(run.text);
    const unsupported = unsupportedIn(run.file);
    const download = !unsupported && this.#task.dialect?.interpreter.progress();
    if (download) {
      fill(this.#note, download.message);
      fill(this.#progress, download.bar);
    }
    // The sandbox parses the code again, and long code would block the page for too long.
    await nextTask();
    if (run !== this.#latestRun) return;
    // Code from a link or a file gets an interpreter that no other code has changed.
    const hasSameAuthor = this.#mayRun;
    if (!this.#mayRun && !this.#draft.isLinked) store.allowToRun(this.#name, [run.text, ...this.#inheritedTexts]);
    this.#mayRun = true;
    if (unsupported) sandbox.stop();
    else sandbox.load(run.file, hasSameAuthor);
    const lastUpdate = unsupported
      ? { failure: unsupported }
      : await (suite?.run(onUpdate, onlyTest) ?? sandbox.runJob({ check }, onUpdate));
    if (run !== this.#latestRun || !lastUpdate) return;
    fill(this.#note);
    if (!lastUpdate.failure) return onlyTest ? this.#passTest(onlyTest, lastUpdate) : this.#pass(run.text, lastUpdate);
    const { failure } = lastUpdate;
    const explanation = this.#showFailure(failure);
    // These have no replay, and the demo would be mistaken for one.
    if (["Storm", "Endless"].includes(failure.kind)) picture.clear();
    if (this.#showsFailures) picture.show(lastUpdate, failure.isInLog ? undefined : failure.at, false, failure);
    else picture.showBefore(lastUpdate, failure);
    const failsOnlyWithEarlierParts = await this.#passesAlone(failure, run);
    if (run !== this.#latestRun) return;
    if (failsOnlyWithEarlierParts)
      return this.#pass(run.text, {
        remarks: [
          tr(
            `Your part is correct, but fails with your code from earlier exercises: ${explanation.headline}. The picture shows that run. Run those exercises again.`,
          ),
        ],
      });
    this.#setRunning(false, "");
    this.#report(ERROR_KINDS.includes(failure.kind) ? "error" : "wrong", explanation.headline, explanation.reply || explanation.detail);
  }

  /**
   * Whether a part that fails with the learner's solutions of earlier exercises passes with our solutions.
   *
   * @param {Failure} failure
   * @param {{ text: string, file: Piece[] }} run
   */
  async #passesAlone({ kind }, { text, file }) {
    const isOurs = joined(file) === joined(fileOf(this.#name, text));
    if (isOurs || isSameCode(text, this.#task.start) || NO_RUN_KINDS.includes(kind)) return false;
    const { sandbox } = this.#context;
    const run = this.#latestRun;
    const doesPass = await passes(sandbox, this.#name, text).catch(() => false);
    // Actions in the picture need the learner's own file again.
    if (run === this.#latestRun) sandbox.load(file);
    return doesPass;
  }

  /** @param {Failure} failure @param {string} [runLabel] names the run, if it isn't part of the check */
  #showFailure(failure, runLabel) {
    const [task, { store, pane }] = [this.#task, this.#context];
    const { text, file } = this.#latestRun ?? { text: this.#draft.text, file: this.#file() };
    const explanation = explain(failure, task, file);
    // If the sandbox can't start, no attempt will help.
    this.#showsFailures ||= Boolean(failure.isUnavailable);
    if (!this.#showsFailures) return explanation;
    const isStart = isSameCode(text, task.start);
    const hasPassed = text === store.solved(this.#name) && !failure.isUnavailable && !this.#latestRun?.onlyTest;
    const testLabel = this.#checklist?.suite.failedTestLabel ?? "";
    const context = runLabel ?? (hasPassed ? tr("This code has passed before, but today's check is stricter:") : testLabel);
    const goTo = (/** @type {number} */ line) => {
      this.#context.arrangement.show("code");
      this.#editor.goTo(line);
    };
    pane.show(failureResult(explanation, context, goTo), Number((failure.call ?? failure.lead?.call)?.server));
    const hasNote = KINDS_WITH_NOTE.includes(failure.kind);
    const note = hasNote ? plain(explanation.note ?? explanation.headline) : undefined;
    const pitfallLines = explanation.pitfallLine ? [explanation.pitfallLine] : [];
    // If the learner has typed since, the line numbers may be wrong.
    if (text === this.#draft.text) this.#editor.mark(isStart || runLabel ? [] : [...explanation.lines, ...pitfallLines], note);
    return explanation;
  }

  /** @param {string} text @param {JobUpdate} update */
  async #pass(text, { counts, remarks: untrustedRemarks }) {
    const { store, pane, student, emit, onSolved } = this.#context;
    const { dialect, fileName = "" } = this.#task;
    const [name, exercise, { runs }] = [this.#name, exerciseOf(this.#name), checkOf(this.#name)];
    const isOwnCode = !this.#draft.isLinked;
    const remarks = Array.isArray(untrustedRemarks) ? untrustedRemarks.slice(0, 5).map((remark) => String(remark).slice(0, 500)) : [];
    const codeFor = (/** @type {string} */ number) =>
      this.#context.codeFor(listedNameOf(name), number, (name === PYTHON ? PYTHON_MARK : "") + text);
    this.#setRunning(false, "");
    this.#editor.mark([]);
    if (isOwnCode) {
      store.save(name, { solved: text });
      onSolved();
    }
    const count = runs.toLocaleString("en");
    const survived = listedNameOf(name) === "all" ? tr(`My Raft survived ${count} runs`) : tr(`My store survived ${count} runs`);
    const success = {
      survived,
      fileName,
      runs,
      counts,
      remarks,
      text,
      dialect,
      codeFor: isOwnCode && !student && codeFor,
    };
    const result = exercise ? passedResult(exercise, runs, remarks) : this.#task.successResult?.(success);
    // Code from a link solves nothing, so Next doesn't appear.
    if (result) pane.show(isOwnCode ? result : { ...result, kind: "other" });
    this.#showsFailures = true;
    this.#report("passed", exercise ? passedHeadline(runs) : survived, sentences(remarks));
    if (student) emit("complete", { code: await codeFor(student), right: 0, questions: 0, task: "solved" });
  }

  /** A single test doesn't solve the task, so the host page gets no event. @param {Test} test @param {JobUpdate} update */
  #passTest({ name }, update) {
    const { pane, picture } = this.#context;
    const headline = tr(`“${name}” passes`);
    this.#setRunning(false, "");
    this.#editor.mark([]);
    const reason = tr("The picture shows one of its runs. Choose Run to try all tests.");
    pane.show({ kind: "other", summary: [title("✓", headline, "safe"), paragraph(reason, "reason")] });
    picture.show(update, 0, true);
    this.#announce(headline);
  }

  /** Has the announcer say something, even if it has just said the same. @param {string} words */
  #announce(words) {
    const { dataset } = this.#announcement;
    dataset.spoken = words.replaceAll("§", tr("section "));
    dataset.again = String(Number(dataset.again ?? 0) + 1);
  }

  /** @param {string} result @param {string} message @param {string} [detail] */
  #report(result, message, detail) {
    if (this.#showsFailures) this.#announce(plain([message, detail].filter(Boolean).join(tr(". "))));
    this.#context.emit("result", { exercise: this.#name, result, message: plain(message), code: this.#latestRun?.text });
  }
}
