// The form in which a lecturer chooses lessons, adds scenarios of their own, and gets the links.
import { load as loadProgram } from "../element/program/load.js";
import { element } from "../element/screens.js";
import { byId } from "./by-id.js";
import { linkWith, packScenario, WRITE_PREFIX } from "./homework-link.js";
import { copy, formIn, playgroundFor, show, showError } from "./homework-view.js";
import { isStudentNumber, NUMBER_RULE, numberIn } from "./student-number.js";

/**
 * A lecturer's own scenario, after the program has reviewed it.
 *
 * @typedef {object} OwnScenario
 * @property {string} file its name
 * @property {string} text
 * @property {string[]} mistakes why students couldn't do it
 * @property {string[]} doubts what may not be true in every student's variant
 */

/** A lecturer can preview the variants of these students. */
const SAMPLE_NUMBERS = ["4711", "4712", "4713"];

export async function showLecturerForm() {
  show("choose");
  const [{ lessons, review }, { NAMES, titleOf }] = await Promise.all([loadProgram(), import("../write/tasks/tasks.js")]);
  listLessons([...lessons(), ...NAMES.flatMap((name) => ["Write Raft", WRITE_PREFIX + name, titleOf(name)])]);

  /** @type {(file: File) => Promise<OwnScenario>} */
  const reviewFile = async (file) => {
    const text = await file.text();
    const [mistakes, doubts] = JSON.parse(await review(text));
    return { file: file.name, text, mistakes, doubts };
  };
  /** @type {Promise<OwnScenario[]>} */
  let ownScenarios = Promise.resolve([]);
  byId("own").addEventListener("change", () => {
    byId("made").replaceChildren();
    byId("preview").replaceChildren();
    ownScenarios = Promise.all([...(byId("own").files ?? [])].map(reviewFile));
    ownScenarios.then((all) => byId("reviews").replaceChildren(...all.flatMap(renderReview)));
  });
  // The browser keeps the files after a reload.
  byId("own").dispatchEvent(new Event("change"));

  const form = formIn("choose");
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    showLinks(/** @type {string[]} */ (new FormData(form).getAll("do")), await ownScenarios, numberIn(byId("like")));
  });
  // After a change the link is out of date, so copying it isn't the main action.
  byId("choose").addEventListener("input", () => byId("made").querySelector("button")?.classList.remove("dark"));
}

/** Adds a checkbox for each lesson, grouped by topic. @param {string[]} lessons the topic, the name and the title of each, in turn */
function listLessons(lessons) {
  for (let index = 0; index < lessons.length; index += 3) {
    const [topic, name, title] = lessons.slice(index, index + 3);
    let group = /** @type {HTMLElement | null} */ (byId("lessons").lastElementChild);
    if (group?.dataset.topic !== topic) {
      // Groups are closed, or the Tab key would have to pass all lessons. The open one is the first with questions to grade.
      group = element("details", { open: name.startsWith("basics-") }, [element("summary", {}, [topic])]);
      group.dataset.topic = topic;
      byId("lessons").append(group);
    }
    group.append(element("label", {}, [element("input", { type: "checkbox", name: "do", value: name }), title]));
  }
}

/**
 * Shows the links for the students and for the projector, or what the lecturer has to fix first.
 *
 * @param {string[]} names the chosen lessons
 * @param {OwnScenario[]} ownScenarios
 * @param {string} sampleNumber may be empty
 */
async function showLinks(names, ownScenarios, sampleNumber) {
  const broken = ownScenarios.find(({ mistakes }) => mistakes.length);
  if (broken) return showError("made", `Fix ${broken.file} first, and choose it again.`);
  const packed = await Promise.all(ownScenarios.map(({ text }) => packScenario(text)));
  const settings = [...names, ...packed].map((lesson) => ["do", lesson]);
  if (settings.length === 0) return showError("made", "Choose at least one lesson.");
  if (sampleNumber && !isStudentNumber(sampleNumber)) {
    return showError("made", `No student can have the number “${sampleNumber}”. ${NUMBER_RULE}.`);
  }
  /** @param {string} text @param {string[][]} settings */
  const anchor = (text, settings) => element("a", { href: linkWith(settings), target: "_blank" }, [text]);
  const forStudents = anchor(
    settings.length === 1 ? "1 lesson" : `${settings.length} lessons`,
    sampleNumber ? [...settings, ["like", sampleNumber]] : settings,
  );
  /** @type {HTMLButtonElement} */
  const button = element("button", { type: "button", className: "dark", onclick: () => copy(forStudents.href, button) }, ["Copy link"]);
  const forProjector = anchor("present them", [...settings, ["present", "1"]]);
  byId("made").replaceChildren(
    element("span", {}, ["For your students: ", forStudents]),
    button,
    element("span", {}, ["For the projector: ", forProjector]),
  );
  byId("made").scrollIntoView({ block: "nearest" });
}

/** Lists the problems of a scenario. If students can do it, buttons show it as they will see it. @param {OwnScenario} scenario */
function renderReview({ file, text, mistakes, doubts }) {
  /** @param {string[]} lines */
  const list = (lines) =>
    element(
      "ul",
      {},
      lines.map((line) => element("li", {}, [line])),
    );
  if (mistakes.length) return [element("p", { className: "error" }, [element("b", {}, [`Students couldn't do ${file}:`])]), list(mistakes)];
  /** @param {string} number */
  const preview = (number) => {
    const heading = element("p", {}, [element("b", {}, [`${file} for student ${number}`])]);
    byId("preview").replaceChildren(heading, playgroundFor(number, { text }));
    byId("preview").scrollIntoView();
  };
  const buttons = SAMPLE_NUMBERS.map((number) =>
    element("button", { type: "button", onclick: () => preview(number) }, [`Student ${number}`]),
  );
  const warning = doubts.length ? [element("p", {}, [element("b", {}, [`${file} may not be true for every student:`])]), list(doubts)] : [];
  return [
    ...warning,
    element("p", {}, [doubts.length ? "See it as" : `${file} works. See it as`]),
    element("p", { className: "row" }, buttons),
  ];
}
