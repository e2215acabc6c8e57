// The page for homework (docs/homework.md). Lecturers choose lessons and get a link; students who open it do one lesson
// after another. Everything stays in their browser until they hand in the code.
import { load as loadProgram } from "../element/program/load.js";
import { element } from "../element/screens.js";
import { newerVersion, renewPage } from "../element/program/version.js";
import { pack, unpack } from "../write/storage/packed.js";
import { storeOf } from "../write/storage/saved-code.js";

/** The controls that lead away from the homework. The code of a single lesson isn't handed in. */
const LOCKED = "-play-lesson -show-library -free-play -copy-code";
/** Marks the compressed text of an own scenario in a link. No name of a lesson begins with it. */
const OWN = "~";
/** As `Scenario::MAX_BYTES`. */
const LONGEST_SCENARIO = 2 ** 20;
/** Marks a task of Write Raft, as in its code. */
const WRITE = "write-";
/** What the setting `for` takes. */
const TAKES = "A number has letters from A to Z, digits and - . _ @, but no spaces";
const isNumber = (text) => /^[\w.@-]+$/.test(text);
/** The students as whom a lecturer can see an own scenario. */
const EXAMPLES = ["4711", "4712", "4713"];

const by = (id) => document.getElementById(id);
const show = (id, isThere = true) => (by(id).hidden = !isThere);
const refuse = (id, text) => by(id).replaceChildren(element("span", { className: "error" }, [text]));
/** A number as it was meant: without spaces around it, and with the digits of a Japanese keyboard as plain ones. */
const typedIn = (id) => by(id).value.normalize("NFKC").trim();
const link = (settings) => `${location.href.split("#")[0]}#${new URLSearchParams(settings)}`;

const packed = async (text) => OWN + (await pack(text));
const unpacked = (text) => unpack(text.slice(OWN.length), LONGEST_SCENARIO);

/** A playground with a student's variant of a lesson, or of the text of an own scenario. */
function playgroundFor(number, { name, text }, answers) {
  const playground = document.createElement("raft-playground");
  const task = name?.startsWith(WRITE) ? { write: name.slice(WRITE.length) } : { scenario: name, answers, controls: LOCKED };
  for (const [setting, value] of Object.entries({ ...task, for: number })) {
    if (value) playground.setAttribute(setting, value);
  }
  if (text) playground.append(element("script", { type: "text/raft" }, [text]));
  return playground;
}

async function copy(text, button) {
  const before = button.textContent;
  try {
    await navigator.clipboard.writeText(text);
    button.textContent = "Copied";
  } catch {
    prompt("Copy this:", text);
  }
  setTimeout(() => (button.textContent = before), 2_000);
}

// ── For lecturers ──

async function choose() {
  show("choose");
  const [{ lessons, review }, { NAMES, titleOf }] = await Promise.all([loadProgram(), import("../write/tasks/tasks.js")]);
  const all = [...lessons(), ...NAMES.flatMap((name) => ["Write Raft", WRITE + name, titleOf(name)])];
  for (let at = 0; at < all.length; at += 3) {
    const [topic, name, title] = all.slice(at, at + 3);
    let group = by("lessons").lastElementChild;
    if (group?.dataset.topic !== topic) {
      // Otherwise the Tab key would have to pass all lessons. The open group is the first with questions to grade.
      group = element("details", { open: name.startsWith("basics-") }, [element("summary", {}, [topic])]);
      group.dataset.topic = topic;
      by("lessons").append(group);
    }
    group.append(element("label", {}, [element("input", { type: "checkbox", name: "do", value: name }), title]));
  }
  let reviewed = Promise.resolve([]);
  by("own").addEventListener("change", () => {
    by("made").replaceChildren();
    by("preview").replaceChildren();
    const read = async (file) => {
      const text = await file.text();
      const [mistakes, doubts] = JSON.parse(await review(text));
      return { file: file.name, text, mistakes, doubts };
    };
    reviewed = Promise.all([...by("own").files].map(read));
    reviewed.then((all) => by("reviews").replaceChildren(...all.flatMap(told)));
  });
  // The browser keeps the files after a reload.
  by("own").dispatchEvent(new Event("change"));
  by("choose")
    .querySelector("form")
    .addEventListener("submit", async (event) => {
      event.preventDefault();
      const [chosen, own, like] = [new FormData(event.target).getAll("do"), await reviewed, typedIn("like")];
      const broken = own.find(({ mistakes }) => mistakes.length);
      if (broken) return refuse("made", `Fix ${broken.file} first, and choose it again.`);
      const settings = [...chosen, ...(await Promise.all(own.map(({ text }) => packed(text))))].map((lesson) => ["do", lesson]);
      if (settings.length === 0) return refuse("made", "Choose at least one lesson.");
      if (like && !isNumber(like)) return refuse("made", `No student can have the number “${like}”. ${TAKES}.`);
      const lead = (text, settings) => element("a", { href: link(settings), target: "_blank" }, [text]);
      const students = lead(
        settings.length === 1 ? "1 lesson" : `${settings.length} lessons`,
        like ? [...settings, ["like", like]] : settings,
      );
      const button = element("button", { type: "button", className: "dark", onclick: () => copy(students.href, button) }, ["Copy link"]);
      const projector = lead("present them", [...settings, ["present", 1]]);
      by("made").replaceChildren(
        element("span", {}, ["For your students: ", students]),
        button,
        element("span", {}, ["For the projector: ", projector]),
      );
      by("made").scrollIntoView({ block: "nearest" });
    });
  // After a change, the next step is a new link.
  by("choose").addEventListener("input", () => by("made").querySelector("button")?.classList.remove("dark"));
}

/** What is wrong with an own scenario, and buttons that show it as students will see it. */
function told({ file, text, mistakes, doubts }) {
  const list = (lines) =>
    element(
      "ul",
      {},
      lines.map((line) => element("li", {}, [line])),
    );
  if (mistakes.length) return [element("p", { className: "error" }, [element("b", {}, [`Students couldn't do ${file}:`])]), list(mistakes)];
  const see = (number) => {
    by("preview").replaceChildren(element("p", {}, [element("b", {}, [`${file} for student ${number}`])]), playgroundFor(number, { text }));
    by("preview").scrollIntoView();
  };
  const buttons = EXAMPLES.map((number) => element("button", { type: "button", onclick: () => see(number) }, [`Student ${number}`]));
  const verdict = doubts.length ? [element("p", {}, [element("b", {}, [`${file} may not be true for every student:`])]), list(doubts)] : [];
  return [
    ...verdict,
    element("p", {}, [doubts.length ? "See it as" : `${file} works. See it as`]),
    element("p", { className: "row" }, buttons),
  ];
}

// ── For the projector ──

/** Presents one lesson after another. The address has the number of the lesson, and the playground keeps the moment. */
async function present(settings) {
  const lessons = settings.getAll("do").filter((lesson) => !lesson.startsWith(WRITE));
  const playground = document.createElement("raft-playground");
  for (const [name, value] of Object.entries({ address: "", page: "./", present: "", controls: "-play-lesson" }))
    playground.setAttribute(name, value);
  const open = async (number) => {
    const lesson = lessons[number - 1];
    if (!lesson) return;
    settings.set("present", number);
    history.replaceState(null, "", link(settings));
    for (const [at, button] of [...agenda.children].entries()) button.ariaCurrent = at === number - 1 ? "step" : null;
    await playground.open(lesson.startsWith(OWN) ? await unpacked(lesson) : lesson);
  };
  const agenda = element("nav", { className: "agenda", ariaLabel: "Lessons of this lecture" });
  const all = (await loadProgram()).lessons();
  for (const [at, lesson] of lessons.entries()) {
    const title = lesson.startsWith(OWN) ? "Your own scenario" : (all[all.indexOf(lesson) + 1] ?? lesson);
    const onclick = () => open(at + 1).then(() => playground.shadowRoot.querySelector(".app").focus());
    const ariaCurrent = at + 1 === Number(settings.get("present")) ? "step" : null;
    agenda.append(element("button", { type: "button", ariaCurrent, onclick }, [`${at + 1}. ${title}`]));
  }
  document.title = "Lecture · Raft Playground";
  playground.addEventListener("next", () => open(Number(settings.get("present")) + 1));
  playground.addEventListener("ready", () => playground.state.scenario ?? open(Number(settings.get("present"))), { once: true });
  document.body.className = "present";
  document.querySelector("main").replaceChildren(element("h1", {}, ["Lecture"]), agenda, playground);
}

// ── For students ──

const NOTHING = { codes: [], answers: "" };

/** The codes and answers of both. Where they differ, the first one counts. */
function merged(first, later) {
  const codes = [...first.codes, ...later.codes.slice(first.codes.length)];
  const [one, other] = [first, later].map((work) => (work.codes.length === codes.length ? work.answers.split(";") : []));
  return { codes, answers: (one.length < other.length ? other : one).map((_, at) => one[at] || other[at]).join(";") };
}

/** The work of the students at this browser. Other tabs write it, too, so it is read again before each use. */
class Homework {
  /** The student who was here last, and all whom this browser knows: their codes, and the answers in the open lesson. */
  #state = { here: null, students: [] };
  /** Whether the last write has failed. Then the storage is out of date. */
  #isUnsaved = false;
  /** The student's work as this tab knows it. Another tab that writes at the same moment may not have seen it. */
  #seen = NOTHING;

  constructor(settings) {
    this.lessons = settings.getAll("do");
    this.like = settings.get("like");
    this.key = `raft-playground homework ${this.lessons.join(" ")}`;
    /** The student in this tab, if any. */
    this.number = this.#read().here;
    if (settings.get("number")) {
      this.begin(settings.get("number"));
      this.add({ codes: settings.getAll("code"), answers: settings.get("answers") ?? "" });
    }
  }

  /** What the student has done, in any tab. */
  get work() {
    return this.add(NOTHING);
  }

  /** A student comes; null if one leaves. */
  begin(number) {
    this.number = number;
    this.#seen = NOTHING;
    this.#write({ ...this.#read(), here: number });
  }

  /** Adds what the student has done here or elsewhere, and returns all of it. */
  add(more) {
    const { number } = this;
    const state = this.#read();
    const stored = state.students.find((student) => student.number === number) ?? NOTHING;
    const work = [stored, this.#seen, more].reduce(merged);
    this.#seen = work;
    if (work.codes.length !== stored.codes.length || work.answers !== stored.answers) {
      this.#write({ ...state, students: [...state.students.filter((student) => student !== stored), { number, ...work }] });
    }
    return work;
  }

  /** A link with everything that the student has done. */
  async link() {
    const { codes, answers } = this.work;
    const unfinished = this.lessons.slice(codes.length).flatMap((lesson) => (lesson.startsWith(WRITE) ? [lesson.slice(WRITE.length)] : []));
    const written = storeOf(this.number).export(unfinished.flatMap((task) => (task === "all" ? [task, "all-python"] : task)));
    const settings = [...this.lessons.map((lesson) => ["do", lesson]), ["number", this.number], ...codes.map((code) => ["code", code])];
    const more = Object.entries({ like: this.like, answers, written: written && (await pack(written)) });
    return link([...settings, ...more.filter(([, value]) => value)]);
  }

  #read() {
    try {
      const stored = JSON.parse(localStorage.getItem(this.key));
      if (!this.#isUnsaved && Array.isArray(stored?.students)) this.#state = stored;
    } catch {
      // The browser blocks the storage, or something else has written there.
    }
    return this.#state;
  }

  #write(state) {
    this.#state = state;
    try {
      localStorage.setItem(this.key, JSON.stringify(state));
      this.#isUnsaved = false;
    } catch {
      // Then it lasts until the page is closed.
      this.#isUnsaved = true;
    }
  }
}

/** What the example of a number looks like: letters, digits and other characters at the same places. */
const form = (number) => number.replace(/[A-Za-z]/g, "a").replace(/\d/g, "0");

function ask({ like }) {
  open = null;
  by("place").replaceChildren();
  show("work", false);
  show("who");
  by("number").value = "";
  by("takes").textContent = `${like ? `It looks like ${like}` : TAKES}. Check it: your questions and your code depend on it.`;
  by("number").focus();
}

/** A lesson of the link: its name, its text, or what is wrong with it. */
async function lessonIn(item) {
  if (!item.startsWith(OWN)) return { name: item };
  try {
    return { text: await unpacked(item) };
  } catch (error) {
    const isTooLong = error instanceof RangeError;
    return { problem: isTooLong ? "a scenario in it has more than 1 MB" : "a part is missing" };
  }
}

/** The lesson in this tab, until it is done: how many were done before it, and its first answers at its start and now. */
let open = null;

async function work(homework, news = "") {
  const { number, lessons } = homework;
  const { codes, answers } = homework.work;
  const isOver = lessons.length <= codes.length;
  const place = `Number ${number}: lesson ${codes.length + 1} of ${lessons.length}`;
  const mine = isOver ? null : { done: codes.length, earlier: answers, answers };
  open = mine;
  show("who", false);
  show("work");
  show("next", false);
  show("done", isOver);
  show("early", !isOver);
  by("code").value = codes.join("+");
  by("state").textContent = isOver ? `Number ${number}: all lessons are done.` : place + news;
  by("place").replaceChildren();
  if (isOver) return;
  const lesson = await lessonIn(lessons[codes.length]);
  if (open !== mine) return;
  if (lesson.problem) return refuse("state", `This link is damaged: ${lesson.problem}. Ask for it again.`);
  const playground = playgroundFor(number, lesson, answers);
  playground.addEventListener("answer", ({ detail }) => {
    if (open !== mine) return;
    mine.answers = detail.answers;
    homework.add({ codes, answers: detail.answers });
    show("done", false);
    follow(homework);
  });
  playground.addEventListener("complete", ({ detail }) => {
    follow(homework);
    if (open !== mine) return;
    open = null;
    homework.add({ codes: [...codes, detail.code], answers: "" });
    by("state").textContent = `${place} is done.`;
    by("next").textContent = codes.length + 1 < lessons.length ? "Next lesson" : "Show my code";
    show("next");
    show("done", false);
    by("next").scrollIntoView({ block: "nearest" });
  });
  by("place").replaceChildren(playground);
}

/** Goes on from where another tab is, if that one has answered or finished something. */
function follow(homework) {
  const { codes, answers } = homework.work;
  const isOther = (answer, at) => answer && [open.earlier, open.answers].every((known) => known.split(";")[at] !== answer);
  if (open && (open.done < codes.length || answers.split(";").some(isOther))) work(homework, ", with your answers from another tab");
}

/** Shows a code for the finished lessons, and for the answers in the open one. */
async function handInEarly(homework) {
  const { codes, answers } = homework.work;
  const next = homework.lessons[codes.length];
  if (!next) return work(homework);
  const [{ unfinished_code }, { name, text }] = await Promise.all([loadProgram(), lessonIn(next)]);
  // An exercise that isn't solved has nothing to hand in.
  const begun = name?.startsWith(WRITE) ? [] : [await unfinished_code(name ?? text, homework.number, answers)];
  if (codes.length + begun.length === 0) return refuse("state", "There is nothing to hand in yet: solve this exercise first.");
  by("code").value = [...codes, ...begun].join("+");
  show("done");
  by("code").focus();
}

async function study(homework, written) {
  let news = "";
  try {
    if (written && homework.number) storeOf(homework.number).import(await unpack(written, LONGEST_SCENARIO));
  } catch {
    news = ". Your unfinished code didn't come along, because the link is damaged. Copy it again on the other computer";
  }
  by("who")
    .querySelector("form")
    .addEventListener("submit", (event) => {
      event.preventDefault();
      const number = typedIn("number");
      if (homework.like && form(number) !== form(homework.like)) {
        refuse("takes", `${number} doesn't look like ${homework.like}. Check your number.`);
      } else if (!isNumber(number)) {
        refuse("takes", `“${number}” isn't a student number. ${TAKES}.`);
      } else {
        homework.begin(number);
        work(homework);
      }
    });
  by("next").addEventListener("click", () => {
    work(homework);
    by("state").focus();
  });
  by("early").addEventListener("click", () => {
    handInEarly(homework).catch(({ message }) => refuse("state", `Can't make the code: ${message}. Reload the page.`));
  });
  by("copy").addEventListener("click", ({ target }) => copy(by("code").value, target));
  by("elsewhere").addEventListener("click", async ({ target }) => copy(await homework.link(), target));
  by("another").addEventListener("click", () => {
    homework.begin(null);
    ask(homework);
  });
  // A phone freezes hidden tabs, so they miss what happens in the storage.
  for (const type of ["storage", "visibilitychange"]) addEventListener(type, () => follow(homework));
  if (homework.number) work(homework, news);
  else ask(homework);
}

addEventListener("hashchange", () => location.reload());
await renewPage(await newerVersion());
const settings = new URLSearchParams(location.hash.slice(1));
if (settings.has("present")) present(settings);
else if (settings.has("do")) study(new Homework(settings), settings.get("written"));
else choose().catch(({ message }) => refuse("made", `Can't load the lessons: ${message}. Reload the page.`));
