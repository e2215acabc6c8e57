// Takes a student through a homework: asks for their number, shows one lesson after another, and then the code to hand in.
import { load as loadProgram } from "../element/program/load.js";
import { element } from "../element/screens.js";
import { canStore, isForgotten } from "../element/storage.js";
import { copy } from "../site/copy.js";
import { unpack } from "../write/storage/packed.js";
import { storeOf } from "../write/storage/saved-code.js";
import { byId } from "./by-id.js";
import { isRenamed, linkTo, MAX_TEXT_LENGTH, OWN_PREFIX, unpackScenario, WRITE_PREFIX } from "./homework-link.js";
import { answersIn, counted, formIn, playgroundFor, show, showError } from "./homework-view.js";
import { mergeAnswers } from "./saved-answers.js";
import { isStudentNumber, NUMBER_RULE, numberIn, patternOf } from "./student-number.js";
import { pointsOf } from "./student-points.js";
/** @import { SetLesson } from "./types.js" */
/** @import { Homework } from "./student-work.js" */

/**
 * The unfinished lesson in this tab: its index in the homework, and the answers that this tab knows.
 *
 * @type {{ index: number, answers: string } | null}
 */
let currentLesson = null;

/**
 * @param {Homework} homework
 * @param {string | null} packedCode the student's unfinished code for Write Raft, if the link brings it from another computer
 */
export async function startHomework(homework, packedCode) {
  let notice = "";
  try {
    if (packedCode && homework.number) storeOf(homework.number).import(await unpack(packedCode, MAX_TEXT_LENGTH));
  } catch {
    notice = ". Your unfinished code wasn't transferred, because the link is damaged. Copy the link again on the other computer";
  }
  formIn("who").addEventListener("submit", (event) => {
    event.preventDefault();
    submitNumber(homework);
  });
  byId("next").addEventListener("click", () => goOn(homework));
  byId("early").addEventListener("click", () => {
    closeMenu();
    handInEarly(homework).catch(({ message }) => showError("state", `Can't create the code: ${message}. Reload the page.`));
  });
  byId("copy").addEventListener("click", () => copy(byId("code").value, byId("copy")));
  byId("back").addEventListener("click", () => byId("done").close());
  for (const button of [byId("elsewhere"), byId("rescue")]) {
    button.addEventListener("click", async () => copy(await homework.link(), button));
  }
  byId("another").addEventListener("click", () => {
    closeMenu();
    homework.setStudent(null);
    askForNumber(homework);
  });
  // A phone freezes hidden tabs, so they miss the events of the storage.
  for (const type of ["storage", "visibilitychange"]) addEventListener(type, () => syncWithOtherTabs(homework));
  if (homework.number) showWork(homework, notice);
  else askForNumber(homework);
}

const closeMenu = () => byId("actions").togglePopover(false);

/** Why the student's work won't last in this browser, or "" if it will. @param {boolean} isUnsaved */
function riskOf(isUnsaved) {
  if (isUnsaved) return "Your work isn't saved, because this browser's storage is full or blocked.";
  return isForgotten() ? "This browser deletes your work on this page when you quit the browser." : "";
}

/** @param {Homework} homework */
function showRisk(homework) {
  const risk = riskOf(homework.isUnsaved);
  if (byId("risk").textContent !== risk) byId("risk").textContent = risk;
  show("unsaved", Boolean(risk));
}

/** Shows whose work this is, and how far it is. @param {Homework} homework @param {(string | Node)[]} progress */
function showStatus({ number }, ...progress) {
  byId("state").replaceChildren("Number ", element("span", { className: "number", title: `${number}` }, [`${number}`]), ": ", ...progress);
}

/** @param {Homework} homework */
function goOn(homework) {
  showWork(homework);
  byId("state").focus();
}

/** @param {Homework} homework */
function askForNumber({ lessons, sampleNumber }) {
  currentLesson = null;
  showWorkload(lessons);
  byId("place").replaceChildren();
  show("work", false);
  show("who");
  byId("later").textContent =
    canStore() && !isForgotten()
      ? "You can stop and continue later in this browser."
      : "This browser won't keep your work, so copy a link to it before you stop.";
  byId("number").value = "";
  byId("mistake").replaceChildren();
  const format = sampleNumber ? `It should look like ${sampleNumber}` : NUMBER_RULE;
  byId("takes").textContent = `${format}. Check it carefully: your questions and your code depend on it.`;
  byId("number").focus();
}

/** Tells the student how much work awaits them. @param {string[]} lessons */
async function showWorkload(lessons) {
  byId("workload").textContent = counted(lessons.length, "lesson");
  try {
    const { workload } = await loadProgram();
    byId("workload").textContent = await workload(linkTo(lessons));
  } catch {
    // The lesson itself reports a damaged link or a failed download.
  }
}

/** @param {Homework} homework */
function submitNumber(homework) {
  const { sampleNumber } = homework;
  const number = numberIn(byId("number"));
  if (sampleNumber && patternOf(number) !== patternOf(sampleNumber)) {
    showError("mistake", `${number} doesn't look like ${sampleNumber}. Check your number.`);
  } else if (!isStudentNumber(number)) {
    showError("mistake", `“${number}” isn't a student number. ${NUMBER_RULE}.`);
  } else {
    homework.setStudent(homework.knownSpellingOf(number));
    goOn(homework);
  }
}

/**
 * Reads a lesson of the link. The result has its name, the text of a lecturer's own scenario, or what is wrong with that text.
 *
 * @param {string} setting the value of a setting `do`
 * @returns {Promise<SetLesson & { problem?: string }>}
 */
async function readLesson(setting) {
  if (!setting.startsWith(OWN_PREFIX)) return { name: setting };
  try {
    return { text: await unpackScenario(setting), isRenamed: isRenamed(setting) };
  } catch (error) {
    const isTooLong = error instanceof RangeError;
    return { problem: isTooLong ? "one of its scenarios is larger than 1 MB" : "a part is missing" };
  }
}

/**
 * Shows the first unfinished lesson, or the code if all are finished.
 *
 * @param {Homework} homework
 * @param {string} notice is appended to the status line
 */
async function showWork(homework, notice = "") {
  const { number, lessons } = homework;
  const { codes, answers } = homework.work;
  const isFinished = lessons.length <= codes.length;
  const position = `lesson ${codes.length + 1} of ${lessons.length}`;
  const thisLesson = isFinished ? null : { index: codes.length, answers };
  currentLesson = thisLesson;
  show("who", false);
  show("work");
  showRisk(homework);
  show("next", false);
  byId("done").close();
  show("early", !isFinished);
  showStatus(homework, isFinished ? "all lessons are done." : position + notice);
  byId("place").replaceChildren();
  if (!thisLesson) {
    byId("done").open = true;
    return showCodes(homework, codes);
  }
  const lesson = await readLesson(lessons[codes.length]);
  if (currentLesson !== thisLesson) return;
  if (lesson.problem) return showError("state", `This link is damaged: ${lesson.problem}. Ask for a new link.`);
  const playground = playgroundFor(number, lesson, answers);
  playground.addEventListener("answer", ({ detail }) => {
    if (currentLesson !== thisLesson) return;
    thisLesson.answers = mergeAnswers(thisLesson.answers, detail.answers);
    homework.add({ codes, answers: detail.answers });
    syncWithOtherTabs(homework);
  });
  playground.addEventListener("complete", ({ detail }) => {
    syncWithOtherTabs(homework);
    if (currentLesson !== thisLesson) return;
    currentLesson = null;
    homework.add({ codes: [...codes, detail.code], answers: "" });
    showRisk(homework);
    const points = element("b");
    showStatus(homework, `${position} is done. `, points);
    describePoints(homework, [detail.code]).then((text) => points.append(text));
    // A lesson can play to its end behind a code that was made earlier, and is now out of date.
    byId("done").close();
    playground.addEventListener("next", () => goOn(homework));
    // A lesson goes on with its own main button.
    if (!playground.hasAttribute("write")) return;
    byId("next").textContent = codes.length + 1 < lessons.length ? "Next lesson" : "Show my code";
    show("next");
  });
  // The student has just asked for this lesson, so a screen reader goes on with its title and its first step.
  const focusBeginning = () => /** @type {HTMLElement | null} */ (playground.shadowRoot?.querySelector(".lesson, .left h2"))?.focus();
  playground.addEventListener("ready", () => document.activeElement === byId("state") && focusBeginning(), { once: true });
  byId("place").replaceChildren(playground);
}

/** If another tab has answered a question or finished the lesson, continues from there. @param {Homework} homework */
function syncWithOtherTabs(homework) {
  const { codes, answers } = homework.work;
  showRisk(homework);
  if (!currentLesson) return;
  if (currentLesson.index < codes.length || answers !== currentLesson.answers) {
    showWork(homework, ", with your answers from another tab");
  }
}

/** Shows a code for the finished lessons, and for the answers in the open one. @param {Homework} homework */
async function handInEarly(homework) {
  const { codes } = homework.work;
  if (homework.lessons.length <= codes.length) return showWork(homework);
  const partialCode = await codeOfUnfinishedLesson(homework);
  const allCodes = partialCode ? [...codes, partialCode] : codes;
  if (allCodes.length === 0) return showError("state", "There is nothing to hand in yet: finish this lesson or exercise first.");
  showCodes(homework, allCodes);
  byId("done").showModal();
}

/** The code for the answers in the first unfinished lesson, if the student has opened that lesson. @param {Homework} homework */
async function codeOfUnfinishedLesson({ lessons, number, work: { codes, answers } }) {
  const isOpenHere = currentLesson?.index === codes.length && Boolean(document.querySelector("raft-playground")?.state?.scenario);
  // Answers also come from other tabs.
  if (!isOpenHere && !answers) return undefined;
  const [{ unfinished_code }, lesson] = await Promise.all([loadProgram(), readLesson(lessons[codes.length])]);
  const nameOrText = lesson.name ?? lesson.text;
  // A task of Write Raft has no code until it is solved.
  if (!nameOrText || lesson.name?.startsWith(WRITE_PREFIX)) return undefined;
  return unfinished_code(nameOrText, number ?? "", answersIn(lesson, answers));
}

/** Fills in what to hand in, and its points. @param {Homework} homework @param {string[]} codes */
async function showCodes(homework, codes) {
  // If other codes are shown in the meantime, this text is no longer on the page.
  const score = new Text("Counting your points …");
  byId("score").replaceChildren(score);
  const code = codes.join("+");
  byId("code").value = code;
  // A screen reader reads only one line of the field, which sounds like a whole code.
  byId("length").textContent = `The code has ${code.length} characters. Use Copy code to get all of them.`;
  score.data = await describePoints(homework, codes, linkTo(homework.lessons));
}

/** @param {Homework} homework @param {string[]} codes */
async function describePoints({ lessons }, codes, link = "") {
  try {
    const ownScenarios = (await Promise.all(lessons.map(readLesson))).flatMap(({ text }) => text ?? []);
    return `You got ${await pointsOf(codes, ownScenarios, link)}.`;
  } catch {
    return "Can't show your points right now, but they are still recorded in your code.";
  }
}
