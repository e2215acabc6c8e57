// The form in which a lecturer chooses lessons, adds scenarios of their own, and gets the links.
import { load as loadProgram } from "../element/program/load.js";
import { element } from "../element/screens.js";
import { copy } from "../site/copy.js";
import { byId } from "./by-id.js";
import { isLocal, linkTo, linkWith, packScenario, WRITE_PREFIX } from "./homework-link.js";
import { counted, formIn, playgroundFor, show, showError } from "./homework-view.js";
import { listLessons } from "./lesson-list.js";
import { isStudentNumber, NUMBER_RULE, numberIn } from "./student-number.js";

/**
 * A lecturer's own scenario, after the program has reviewed it.
 *
 * @typedef {object} OwnScenario
 * @property {string} file its name
 * @property {string} text
 * @property {string[]} mistakes why students couldn't do it
 * @property {string[]} names those of the servers, if variants can replace them
 * @property {string[]} doubts what may not be true in every student's variant
 */

/** A lecturer can preview the variants of these students. */
const SAMPLE_NUMBERS = ["4711", "4712", "4713"];

export async function showLecturerForm() {
  show("choose");
  const [{ course, review, workload }, { NAMES, titleOf }] = await Promise.all([loadProgram(), import("../write/tasks/tasks.js")]);
  // Programming has no estimate of its minutes.
  const tasks = NAMES.map((name) => ["Write Raft", WRITE_PREFIX + name, titleOf(name), 1, 0, null]);
  listLessons([...JSON.parse(await course()), ...tasks], {
    onPath: makeLinks,
    onPreview: (name) => preview(SAMPLE_NUMBERS[0], { name }),
  });
  byId("close").addEventListener("click", () => byId("preview").close());
  byId("preview").addEventListener("close", () => byId("preview").open || byId("previewed").replaceChildren());

  const form = formIn("choose");
  /** @type {(file: File) => Promise<OwnScenario>} */
  const reviewFile = async (file) => {
    const text = await file.text();
    const [mistakes, doubts, names] = JSON.parse(await review(text));
    return { file: file.name, text, mistakes, doubts, names };
  };
  /** @type {Promise<OwnScenario[]>} */
  let ownScenarios = Promise.resolve([]);
  byId("own").addEventListener("change", () => {
    byId("made").replaceChildren();
    ownScenarios = Promise.all([...(byId("own").files ?? [])].map(reviewFile));
    showReviews();
    showWorkload();
  });
  byId("rename").addEventListener("change", showReviews);
  allowSameFilesIn(byId("own"));
  // The browser keeps the files after a reload.
  byId("own").dispatchEvent(new Event("change"));
  byId("lessons").addEventListener("change", showWorkload);

  async function showReviews() {
    const all = await ownScenarios;
    show("naming", 0 < all.length);
    byId("reviews").replaceChildren(...all.flatMap(renderReview));
  }
  /** The values of the link's settings `do`, for the chosen lessons and the scenarios that students can do. */
  async function chosenLessons() {
    const usable = (await ownScenarios).filter(({ mistakes }) => mistakes.length === 0);
    const packed = await Promise.all(usable.map(({ text }) => packScenario(text, byId("rename").checked)));
    return [.../** @type {string[]} */ (new FormData(form).getAll("do")), ...packed];
  }
  async function showWorkload() {
    const lessons = await chosenLessons();
    byId("chosen").textContent = lessons.length ? await workload(linkTo(lessons)) : "You haven’t selected any lessons.";
  }
  async function updateLinks() {
    showLinks(await chosenLessons(), await ownScenarios, numberIn(byId("like")));
  }
  async function makeLinks() {
    await showWorkload();
    await updateLinks();
    // The list of lessons lies between a path's button and its link.
    byId("made").querySelector("button")?.focus();
    byId("made").scrollIntoView({ block: "nearest" });
  }
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    makeLinks();
  });
  // A link that is shown must fit what is chosen.
  for (const id of ["lessons", "like", "rename"]) byId(id).addEventListener("input", () => byId("made").hasChildNodes() && updateLinks());
}

/**
 * A browser fires no `change` if the same files are chosen again, even if they were edited. So the input is empty while its dialog is open.
 *
 * @param {HTMLInputElement} input
 */
function allowSameFilesIn(input) {
  let earlier = new DataTransfer();
  input.addEventListener("click", () => {
    earlier = new DataTransfer();
    for (const file of input.files ?? []) earlier.items.add(file);
    input.value = "";
  });
  input.addEventListener("cancel", () => {
    input.files = earlier.files;
  });
}

/**
 * Shows a lesson as one student gets it.
 *
 * @param {string} number the student's
 * @param {import("./types.js").SetLesson} lesson
 */
function preview(number, lesson) {
  byId("preview-title").textContent = `The variant of student ${number}`;
  byId("previewed").replaceChildren(playgroundFor(number, lesson));
  byId("preview").showModal();
}

/**
 * Shows the links for the students and for the projector, or what the lecturer has to fix first.
 *
 * @param {string[]} lessons the values of the link's settings `do`
 * @param {OwnScenario[]} ownScenarios
 * @param {string} sampleNumber may be empty
 */
function showLinks(lessons, ownScenarios, sampleNumber) {
  const broken = ownScenarios.find(({ mistakes }) => mistakes.length);
  if (broken) return showError("made", `Fix ${broken.file} first, and choose it again.`);
  const settings = lessons.map((lesson) => ["do", lesson]);
  if (settings.length === 0) return showError("made", "Choose at least one lesson.");
  if (sampleNumber && !isStudentNumber(sampleNumber)) {
    return showError("made", `“${sampleNumber}” isn't a valid student number. ${NUMBER_RULE}.`);
  }
  /** @param {string} text @param {string[][]} settings */
  const anchor = (text, settings) => element("a", { href: linkWith(settings), target: "_blank" }, [text]);
  const forStudents = anchor(counted(settings.length, "lesson"), sampleNumber ? [...settings, ["like", sampleNumber]] : settings);
  /** @type {HTMLButtonElement} */
  const button = element("button", { type: "button", className: "dark", onclick: () => copy(forStudents.href, button) }, ["Copy link"]);
  const forProjector = anchor("present them", [...settings, ["present", "1"]]);
  byId("made").replaceChildren(
    element("span", {}, ["For your students: ", forStudents]),
    button,
    element("span", {}, ["For the projector: ", forProjector]),
    ...(isLocal(forStudents.href) ? [localLinkWarning()] : []),
  );
}

function localLinkWarning() {
  const advice = " To set homework, put the playground on a web server that your students can reach, and make the link there.";
  return element("span", { className: "error" }, [element("b", {}, ["These links work only on this computer."]), advice]);
}

/** Lists the problems of a scenario. If students can do it, buttons show it as they will see it. @param {OwnScenario} scenario */
function renderReview({ file, text, mistakes, doubts, names }) {
  const isRenamed = byId("rename").checked;
  /** @param {string[]} lines */
  const list = (lines) =>
    element(
      "ul",
      {},
      lines.map((line) => element("li", {}, [line])),
    );
  if (mistakes.length)
    return [element("p", { className: "error" }, [element("b", {}, [`Students won't be able to complete ${file}:`])]), list(mistakes)];
  const buttons = SAMPLE_NUMBERS.map((number) =>
    element("button", { type: "button", onclick: () => preview(number, { text, isRenamed }) }, [`Student ${number}`]),
  );
  const hasDoubts = isRenamed && 0 < doubts.length;
  const warning = [element("p", {}, [element("b", {}, [`${file} may not be correct for every student's variant:`])]), list(doubts)];
  return [
    ...(isRenamed ? renderNames(file, text, names) : []),
    ...(hasDoubts ? warning : []),
    element("p", {}, [isRenamed ? "Preview as" : `${file} works. Preview as`]),
    element("p", { className: "row" }, buttons),
  ];
}

/** Shows a scenario with marks on the names that variants replace. @param {string} file @param {string} text @param {string[]} names */
function renderNames(file, text, names) {
  if (!names.length)
    return [element("p", {}, [`${file} keeps its names, because it has a range such as “S2 to S4”. Only its timing changes.`])];
  const pieces = text.trim().split(/(S\d)/);
  const marked = pieces.map((piece) => (names.includes(piece) ? element("mark", {}, [piece]) : piece));
  const advice = `In ${file}, only the marked names change. If you name a server in another way, such as “Server\u00a01”, write S1 instead.`;
  return [element("p", {}, [advice]), element("pre", { tabIndex: 0, role: "group", ariaLabel: file }, marked)];
}
