// The work on one task: its words, its code, and the runs of that code.
import { choicesOf } from "../editor/choices.js";
import { button, fill, make, paragraph, plain, sentences, title, worded } from "./dom.js";
import { Draft } from "../storage/draft.js";
import { Editor } from "../editor/editor.js";
import { ERRORS, explain, unsupportedIn } from "./explain.js";
import { passes } from "../sandbox/grading.js";
import { tr } from "../../language/tr.js";
import { isSameCode, joined } from "../tasks/raft-file.js";
import { followed, passedResult, solutionOf, wrongResult } from "./results.js";
import { Outline } from "../editor/syntax.js";
import { checkOf, exerciseOf, fileOf, listedAs, PYTHON, PYTHON_MARK, taskOf, titleOf } from "../tasks/tasks.js";
/** @import { Part } from "./dom.js" */
/** @import { Pane } from "./pane.js" */
/** @import { Picture } from "./picture.js" */
/** @import { Sandbox } from "../sandbox/sandbox.js" */
/** @import { Test } from "../tasks/stages.js" */
/** @import { Store } from "../storage/saved-code.js" */
/** @import { Film, News, Piece, Task, Wrong } from "../types.js" */

/** A change runs after this pause in typing. */
const PAUSE_MS = 900;

/**
 * What all tasks share.
 *
 * @typedef {object} Surroundings
 * @property {Store} store
 * @property {Sandbox} sandbox
 * @property {Picture} picture
 * @property {Pane} pane
 * @property {Document | ShadowRoot} root
 * @property {string | null} student the number, in homework
 * @property {string | null} page where links lead
 * @property {string} language
 * @property {(type: string, detail: object) => void} tell sends an event to the host page
 * @property {(name: string, student: string, text: string) => Promise<string | undefined>} codeFor makes a completion code
 * @property {() => void} solved
 */

export class Work {
  #name;
  /** @type {Task} */
  #task;
  #around;
  #next;
  #draft;
  #editor;
  #checklist;
  /** Code from a link or a file doesn't run before the visitor has agreed. */
  #isAgreed;
  /** The learner's parts of earlier exercises. Homework is checked with our solutions around it. */
  #solved;
  /** @type {(string | undefined)[]} The learner's texts of other tasks that this one builds on. */
  #builtOn;
  /** @type {{ text: string, file: Piece[], only?: Test } | undefined} The latest run. */
  #ran;
  #isRunning = false;
  #pause = 0;
  #runButton = button(tr("Run"), () => (this.#isRunning ? this.#stop() : this.#run()), { className: "run" });
  #watch = button(tr("Replay"), () => this.#around.picture.watch(), {
    hidden: true,
    title: tr("Watch the run in the picture from its start"),
  });
  #progress = make("span", { className: "progress" });
  #warning = make("p", { className: "warning", role: "alert" });
  #spoken = make("p", { className: "unseen", role: "status" });

  /**
   * @param {string} name the task
   * @param {Surroundings} around
   * @param {{ linked?: string, next: Part, languages: Part }} how `next` leads to the next task, and `languages` to this one in another
   */
  constructor(name, around, { linked, next, languages }) {
    const { store, student, page, language, root } = around;
    const [{ start, startWith }, exercise, raft] = [taskOf(name), exerciseOf(name), store.solved("all")];
    const own = raft && startWith?.(raft, (word) => Boolean(new Outline(raft).find(word)));
    this.#task = { ...taskOf(name), start: own || start };
    this.#name = name;
    this.#around = around;
    this.#next = next;
    // The editor shows them as they are now.
    const solved = new Map(Array.from({ length: Number(name) }, (_, at) => [String(at), store.solved(String(at))]));
    this.#solved = student || linked !== undefined ? undefined : (/** @type {string} */ name) => solved.get(name);
    const draft = new Draft(name, {
      store,
      start: this.#task.start,
      ours: own && start,
      linked,
      // Homework has a link of its own.
      page: student ? null : page,
      replaced: (text, isOwnWish) => this.#replace(text, isOwnWish),
      warn: (words) => fill(this.#warning, words),
    });
    this.#draft = draft;
    this.#builtOn = [...(this.#solved ? solved.values() : []), own && raft];
    this.#isAgreed = linked === undefined && !store.isFromLink(name) && !store.isFromFile([draft.text, ...this.#builtOn]);
    this.#editor = new Editor(this.#file(), {
      label: exercise ? tr("Your part of the code") : tr("Your Raft"),
      root,
      changed: (text) => this.#type(text),
      refused: (length) => draft.refuse(length),
      run: () => void (this.#isAgreed && this.#run()),
    });
    const choose = (/** @type {string} */ text) => {
      this.#editor.set(text);
      this.#editor.showOpen();
      this.#type(text);
    };
    const inLanguage = language === "en" ? "" : `lang=${language}&`;
    const heading = make("h2", {}, exercise && make("small", {}, `${name} `), titleOf(name));
    this.heading = make(
      "div",
      { className: exercise ? "task" : "task whole", tabIndex: -1 },
      heading,
      exercise && wordsOf(exercise, !student, page && `${page}?${inLanguage}scenario=${exercise.lesson}`),
    );
    this.#checklist = this.#task.checklist?.(checkOf(name), around.sandbox, {
      run: (test) => (this.#isAgreed ? this.#run(test) : this.#runButton.focus()),
      stop: () => this.#stop(),
    });
    if (languages) this.#checklist?.element.prepend(languages);
    const keys = make("small", { id: "keys" }, tr("Ctrl+Enter runs. Esc, then Tab, leaves."));
    const runner = make("div", { className: "runner" }, this.#runButton, keys, this.#progress, around.pane.shortcut);
    this.parts = [
      this.heading,
      this.#checklist?.element,
      this.#editor.element,
      exercise && choicesOf(exercise, () => draft.text, choose),
      this.#warning,
      make(
        "div",
        { className: "acts bar" },
        runner,
        this.#watch,
        this.#task.dialect?.saving(() => draft.text),
        draft.element,
      ),
      this.#spoken,
    ];
  }

  /** Once it is on the page. */
  begin() {
    const { pane, picture } = this.#around;
    this.#editor.showOpen();
    picture.setChart(this.#task.chart?.((at) => picture.seek(at)));
    pane.reset(this.#task.dialect?.print);
    if (this.#isAgreed) return void this.#run();
    picture.clear();
    const { isLinked, text } = this.#draft;
    const isFromFile = !isLinked && this.#around.store.isFromFile([text, ...this.#builtOn]);
    pane.show("", [
      make("h3", {}, isFromFile ? tr("Some of this code came from a file") : tr("This code came with a link")),
      paragraph(
        sentences([
          tr("It runs only if you choose Run, in a sandbox without any access to this page or the network."),
          isLinked ? tr("Your own code stays as it is.") : "",
        ]),
      ),
      isLinked && make("a", { href: `?write=${this.#name}` }, tr("Go to your own code")),
    ]);
  }

  /** Another tab may have changed the code. */
  follow() {
    this.#draft.follow();
  }

  /** Simulates the run in the picture, after a click. @param {Film} film */
  async play(film) {
    const [{ sandbox }, ran] = [this.#around, this.#ran];
    const job = { film, isStrict: checkOf(this.#name).isStrict };
    const news = await sandbox.do(job);
    if (news || !ran || ran !== this.#ran) return news;
    // After Stop, there is no worker.
    sandbox.load(ran.file);
    return sandbox.do(job);
  }

  /** Hears of the run after a click. @param {News | null} news */
  changed(news) {
    if (news?.wrong && !this.#isRunning) this.#report("wrong", this.#showWrong(news.wrong, tr("In the run with your clicks:")).headline);
  }

  end() {
    this.#ran = undefined;
    clearTimeout(this.#pause);
    this.#around.sandbox.stop();
    this.#editor.destroy();
  }

  #file() {
    return fileOf(this.#name, this.#draft.text, { solved: this.#solved });
  }

  /** @param {string} text */
  #type(text) {
    fill(this.#warning);
    // The draft may answer with another text, which the editor can take only after this change.
    queueMicrotask(() => this.#draft.change(text));
    clearTimeout(this.#pause);
    if (this.#isAgreed) this.#pause = setTimeout(() => this.#run(), PAUSE_MS);
  }

  /** @param {string} text @param {boolean} isOwnWish */
  #replace(text, isOwnWish) {
    this.#editor.set(text);
    // On a phone, the buttons are far below.
    if (isOwnWish) this.#editor.element.scrollIntoView({ block: "nearest" });
    fill(this.#warning);
    if (this.#around.store.isFromFile([text])) {
      this.#isAgreed = false;
      clearTimeout(this.#pause);
      if (this.#isRunning) this.#stop();
      return this.begin();
    }
    if (isOwnWish && this.#isAgreed) return void this.#run();
    // The other tab runs it.
    if (!isOwnWish && !this.#isRunning) this.#progress.textContent = tr("Changed in another tab.");
  }

  /** @param {boolean} isRunning @param {string} words */
  #setRunning(isRunning, words) {
    this.#isRunning = isRunning;
    this.#runButton.textContent = isRunning ? tr("Stop") : tr("Run");
    this.#progress.textContent = words;
    this.#around.pane.result.classList.toggle("old", isRunning);
  }

  #stop() {
    this.#ran &&= { ...this.#ran };
    this.#around.sandbox.stop();
    this.#setRunning(false, tr("Stopped."));
    this.#report("stopped", tr("Stopped"));
  }

  /** @param {Test} [only] a test of a summit */
  async #run(only) {
    const { sandbox, picture, pane, store } = this.#around;
    const check = checkOf(this.#name);
    const ran = { text: this.#draft.text, file: this.#file(), only };
    this.#ran = ran;
    clearTimeout(this.#pause);
    // Code from a link or a file gets an interpreter that no other code has changed.
    const isEdit = this.#isAgreed;
    if (!this.#isAgreed && !this.#draft.isLinked) store.agree(this.#name, [ran.text, ...this.#builtOn]);
    this.#isAgreed = true;
    this.#setRunning(true, tr("Running …"));
    const hear = (/** @type {News} */ news) => {
      if (ran !== this.#ran) return;
      if (news.film) {
        picture.showDemo(news);
        pane.show(
          "",
          paragraph(
            tr(
              `So far, so good: your servers elect a leader and commit entries. Now they get ${check.runs.toLocaleString("en")} runs with faults …`,
            ),
          ),
        );
      }
      if (news.runs) picture.pauseDemo();
      if (news.wrong) this.#showWrong(news.wrong);
      if (news.wrong || news.runs)
        this.#progress.textContent = news.wrong
          ? tr("Looking for a shorter run …")
          : tr(`${Number(news.runs)} of ${check.runs.toLocaleString("en")} runs`);
    };
    const suite = this.#checklist?.suite;
    suite?.take(ran.text);
    const unsupported = unsupportedIn(ran.file);
    const download = !unsupported && this.#task.dialect?.interpreter.progress();
    if (download) {
      pane.show("", download.words);
      fill(this.#progress, download.bar);
    }
    if (unsupported) sandbox.stop();
    else sandbox.load(ran.file, isEdit);
    const last = unsupported ? { wrong: unsupported } : await (suite?.run(hear, only) ?? sandbox.do({ check }, hear));
    if (ran !== this.#ran || !last) return;
    if (last.film || !last.wrong) this.#watch.hidden = false;
    if (!last.wrong) return only ? this.#passTest(only, last) : this.#pass(ran.text, last);
    const { wrong } = last;
    const told = this.#showWrong(wrong);
    // It has no picture, and the one from the meantime would look like it.
    if (wrong.sign === "Storm") picture.clear();
    picture.show(last, wrong.isInLog ? undefined : wrong.at, false, `${told.headline}. ${wrong.detail ?? ""}`);
    const isInOtherPart = await this.#passesAlone(wrong, ran);
    if (ran !== this.#ran) return;
    if (isInOtherPart)
      return this.#pass(ran.text, {
        remarks: [
          tr(
            `Your part is right, but not together with your parts of earlier exercises: ${told.headline}. The picture shows that run. Run those exercises again.`,
          ),
        ],
      });
    this.#setRunning(false, "");
    this.#report(ERRORS.includes(wrong.sign) ? "error" : "wrong", told.headline, told.reply || told.detail);
  }

  /**
   * Whether a part that fails among the learner's earlier ones passes among ours.
   *
   * @param {Wrong} wrong
   * @param {{ text: string, file: Piece[] }} ran
   */
  async #passesAlone({ sign }, { text, file }) {
    const isOurs = joined(file) === joined(fileOf(this.#name, text));
    if (isOurs || isSameCode(text, this.#task.start) || ["Syntax", "Unsupported", "Broken", "Endless"].includes(sign)) return false;
    const { sandbox } = this.#around;
    const ran = this.#ran;
    const doesPass = await passes(sandbox, this.#name, text).catch(() => false);
    // The picture needs the worker with the whole file.
    if (ran === this.#ran) sandbox.load(file);
    return doesPass;
  }

  /** @param {Wrong} wrong @param {string} [about] the run, if it isn't one of the check */
  #showWrong(wrong, about) {
    const [task, { store, pane }] = [this.#task, this.#around];
    const { text, file } = this.#ran ?? { text: this.#draft.text, file: this.#file() };
    const told = explain(wrong, task, file);
    const isStart = isSameCode(text, task.start);
    const hasPassed = text === store.solved(this.#name) && !wrong.isUnavailable && !this.#ran?.only;
    const first = exerciseOf(this.#name) ? tr("Without your part:") : task.task;
    const where = this.#checklist?.suite.where ?? "";
    const before = about ?? (isStart ? first : hasPassed ? tr("This code has passed before, but today's check is stricter:") : where);
    pane.show(
      "✕",
      wrongResult(told, before, (line) => this.#editor.goTo(line)),
      Number(wrong.call?.server),
    );
    const hasNote = ["Syntax", "Unsupported", "Thrown"].includes(wrong.sign);
    const note = hasNote ? plain(told.note ?? told.headline) : undefined;
    const slipped = told.aside?.match(/(?<=⟦\D*)\d+/)?.map(Number) ?? [];
    // The lines may have moved since.
    if (text === this.#draft.text) this.#editor.mark(isStart || about ? [] : [...told.lines, ...slipped], note);
    return told;
  }

  /** @param {string} text @param {News} news */
  async #pass(text, { counts, remarks: sent }) {
    const { store, pane, student, page, tell, solved } = this.#around;
    const { dialect } = this.#task;
    const [name, exercise, { runs }] = [this.#name, exerciseOf(this.#name), checkOf(this.#name)];
    const isMine = !this.#draft.isLinked;
    const remarks = Array.isArray(sent)
      ? sent.slice(0, 5).map((remark) => (dialect?.reworded ?? String)(String(remark).slice(0, 500)))
      : [];
    const codeFor = (/** @type {string} */ number) =>
      this.#around.codeFor(listedAs(name), number, (name === PYTHON ? PYTHON_MARK : "") + text);
    this.#setRunning(false, "");
    this.#editor.mark([]);
    if (isMine) {
      store.save(name, { solved: text });
      solved();
    }
    const next = isMine && this.#next;
    const count = runs.toLocaleString("en");
    const survived = listedAs(name) === "all" ? tr(`My Raft survived ${count} runs`) : tr(`My store survived ${count} runs`);
    const proud = {
      survived,
      next,
      page,
      runs,
      counts,
      remarks,
      text,
      dialect,
      codeFor: isMine && !student && codeFor,
    };
    pane.show("✓", exercise ? passedResult(exercise, runs, remarks, next) : this.#task.proudResult?.(proud));
    this.#report("passed", exercise ? followed(runs) : survived, sentences(remarks));
    if (student) tell("complete", { code: await codeFor(student), right: 0, questions: 0, task: "solved" });
  }

  /** One test doesn't solve the task, so the host page hears nothing. @param {Test} test @param {News} news */
  #passTest({ name }, news) {
    const { pane, picture } = this.#around;
    const headline = tr(`“${name}” passes`);
    this.#setRunning(false, "");
    this.#editor.mark([]);
    pane.show("", [title("✓", headline, "safe"), paragraph(tr("The picture shows one of its runs. Choose Run to try all tests."))]);
    picture.show(news, 0, true);
    fill(this.#spoken, make("span", {}, headline));
  }

  /** @param {string} result @param {string} message @param {string} [more] */
  #report(result, message, more) {
    // A new element is announced even if the text is the same.
    fill(this.#spoken, make("span", {}, plain([message, more].filter(Boolean).join(tr(". ")))));
    this.#around.tell("result", { exercise: this.#name, result, message: plain(message), code: this.#ran?.text });
  }
}

/** @param {import("../types.js").Exercise} exercise */
const quoted = ({ source, figure: { original, translation } }) =>
  make("blockquote", {}, make("cite", {}, source), " ", translation ? [translation, make("small", { lang: "en" }, original)] : original);

/** @param {import("../types.js").Exercise} exercise @param {boolean} hasSolution @param {string | null} lesson its address */
const wordsOf = (exercise, hasSolution, lesson) => [
  make(
    "p",
    { className: "reason" },
    worded(exercise.why),
    " ",
    lesson && make("a", { href: lesson, target: "_blank" }, tr("See the lesson")),
  ),
  paragraph(exercise.task),
  quoted(exercise),
  make(
    "details",
    {},
    make("summary", {}, tr("Hint")),
    paragraph(exercise.hint),
    hasSolution && solutionOf(exercise, tr("Show our solution")),
  ),
];
