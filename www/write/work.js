// The work on one task: its words, its code, the result of the latest run, and the learner's servers.
import { choicesOf } from "./choices.js";
import { button, fill, make, paragraph } from "./dom.js";
import { editorOf } from "./editor.js";
import { explain } from "./explain.js";
import { linkTo } from "./link.js";
import { joined } from "./raft.js";
import { passedResult, proudResult, solutionOf, wrongResult } from "./results.js";
import { WHOLE, checkOf, fileOf, taskOf } from "./tasks.js";

/** A change runs after this pause in typing. */
const PAUSE_MS = 900;
/** With these, the code didn't get as far as a decision. */
const ERRORS = ["Syntax", "Thrown", "Endless", "Misuse", "NoResult", "Broken"];
const UNSAVED = "This browser doesn't keep your code. Copy it before you leave.";

/**
 * @param {string} name the task
 * @param {object} around what view.js has for all tasks. `linked` is code that came with a link: it is never saved, and doesn't
 * run before the visitor has agreed.
 */
export function workOn(name, { store, sandbox, picture, student, linked, page, next, tell, codeFor, solved }) {
  const [task, check] = [taskOf(name), checkOf(name)];
  let text = linked ?? store.text(name) ?? task.start;
  // Homework is checked with our solutions around it.
  const file = () => fileOf(name, text, student || linked !== undefined ? undefined : store.solved);
  let isAgreed = linked === undefined;
  let [runs, pause] = [0, 0];
  /** The file of the latest run. */
  let ran = null;

  const editor = editorOf(file(), { label: name === WHOLE ? "Your Raft" : "Your part of the code", changed, run: () => isAgreed && run() });
  const result = make("div", { className: "result", tabIndex: 0, role: "group", "aria-label": "Result" });
  const progress = make("span", { className: "progress" });
  const spoken = make("p", { className: "unseen", role: "status" });
  const runButton = button("Run", () => (isRunning() ? stop() : run()), { className: "run" });
  const isRunning = () => runButton.textContent === "Stop";
  const watch = button("Watch from the start", picture.watch, { hidden: true });
  const reset = button("Start again", () => editor.set(task.start, true), { title: "Put back the code from the beginning. Ctrl+Z undoes this" });

  function changed(now) {
    text = now;
    if (linked === undefined && !store.save(name, { text })) progress.textContent = UNSAVED;
    clearTimeout(pause);
    if (isAgreed) pause = setTimeout(run, PAUSE_MS);
  }

  function rest(words = "") {
    runButton.textContent = "Run";
    progress.textContent = words;
    result.classList.remove("old");
  }

  function stop() {
    runs += 1;
    sandbox.stop();
    rest("Stopped.");
    report("stopped", "Stopped");
  }

  function report(result, message, more) {
    // A new element is announced even if the text is the same.
    fill(spoken, make("span", {}, [message, more].filter(Boolean).join(". ").replaceAll("`", "")));
    tell("result", { exercise: name, result, message: message.replaceAll("`", ""), code: text });
  }

  function showWrong(wrong, before = text === task.start ? (name === WHOLE ? "With the empty file:" : "Without your part:") : "") {
    const told = explain(wrong, task, ran);
    result.classList.remove("old");
    fill(result, wrongResult(told, before));
    // The lines may have moved since.
    if (joined(file()) === joined(ran)) editor.mark(before ? [] : told.lines);
    return told;
  }

  async function run() {
    const mine = ++runs;
    clearTimeout(pause);
    isAgreed = true;
    runButton.textContent = "Stop";
    runButton.classList.remove("main");
    result.classList.add("old");
    progress.textContent = "Running …";
    const tried = text;
    ran = file();
    sandbox.load(joined(ran));
    const last = await sandbox.do({ check }, (news) => {
      if (mine !== runs) return;
      if (news.film) picture.show(news, 0, true);
      if (news.wrong) showWrong(news.wrong);
      if (news.runs) progress.textContent = news.wrong ? "Looking for a shorter run …" : `${Number(news.runs)} of ${check.runs.toLocaleString("en")} runs`;
    });
    if (mine !== runs || !last) return;
    rest();
    if (last.film || !last.wrong) watch.hidden = false;
    if (!last.wrong) return pass(tried, last.counts);
    const told = showWrong(last.wrong);
    // The playground finds a wrong decision by itself, unless it does no harm.
    picture.show(last, last.wrong.section && !last.wrong.isHarmless ? undefined : last.wrong.at);
    report(ERRORS.includes(last.wrong.sign) ? "error" : "wrong", told.headline, told.reply || told.detail);
  }

  async function pass(tried, counts) {
    editor.mark([]);
    if (linked === undefined) {
      store.save(name, { solved: tried });
      solved();
    }
    const lines = tried.split("\n").filter((line) => !/^\s*(\/\/|$)/.test(line)).length;
    const isMine = linked === undefined;
    const proud = { runs: check.runs, counts, lines, link: page && (() => linkTo(page, name, tried)), codeFor: isMine && !student && ((number) => codeFor(name, number, tried)) };
    fill(result, name === WHOLE ? proudResult(proud) : passedResult(task, check.runs, isMine && next));
    report("passed", result.querySelector("h3").textContent.slice(2));
    if (student) tell("complete", { code: await codeFor(name, student, tried), right: 0, questions: 0, task: "solved" });
  }

  const help = task.hint && make("details", {}, make("summary", {}, "Hint"), paragraph(task.hint), !student && solutionOf(task, "Show our solution"));
  const element = make("div", { className: "work" },
    make("div", { className: "task", tabIndex: -1 },
      make("h2", {}, name !== WHOLE && make("small", {}, `${name} `), task.title),
      paragraph(task.why, "reason"),
      paragraph(task.task),
      task.figure && make("blockquote", {}, make("cite", {}, `Figure 2, ${task.source}`), " ", task.figure),
      help),
    editor.element,
    task.solution && choicesOf(task, () => text, (text) => {
      editor.set(text);
      editor.showOpen();
    }),
    make("div", { className: "acts bar" }, runButton, make("small", { id: "keys" }, "Ctrl+Enter runs it. Tab leaves the code."), progress, watch, reset),
    result,
    spoken);

  return {
    element,
    /** Once it is on the page. */
    begin() {
      editor.showOpen();
      if (isAgreed) return void run();
      runButton.classList.add("main");
      fill(result, make("h3", {}, "This code came with a link"), paragraph("It runs only if you choose Run, in a sandbox without any access to this page or the network. Your own code stays as it is."),
        make("a", { href: `?write=${name}` }, "Go to your own code"));
    },
    focus: () => element.querySelector(".task").focus({ preventScroll: true }),
    /** The run in the picture, after a click. */
    async play(film) {
      const job = { film, isStrict: check.isStrict };
      // After Stop, there is no worker.
      const mine = runs;
      const news = await sandbox.do(job);
      if (news || mine !== runs || !ran) return news ?? null;
      sandbox.load(joined(ran));
      return sandbox.do(job);
    },
    changed(news) {
      if (news?.wrong && !isRunning()) report("wrong", showWrong(news.wrong, "In the run with your clicks:").headline);
    },
    end() {
      runs += 1;
      clearTimeout(pause);
      sandbox.stop();
    },
  };
}
