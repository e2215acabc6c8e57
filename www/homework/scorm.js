// The page of a SCORM package: takes a student through the package's lessons, one after another, and says what the platform has stored.
import { findPlatform, StudentRecord, sum } from "./scorm-record.js";
/** @import { Homework } from "./scorm-record.js" */

/** The controls that lead away from the homework. The status line has the points and the codes. */
const LOCKED_CONTROLS = "-play-lesson -show-library -free-play -copy-code";
/** A result that couldn't be sent is sent again after this time. */
const RETRY_MS = 10_000;

const frame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));
/** @type {Homework} */
const homework = JSON.parse(document.getElementById("homework")?.textContent ?? "");
const platform = findPlatform(window) ?? findPlatform(window.opener);
/** @type {string[]} The completion codes of this visit. */
const codes = [];
/** The index of the lesson in the frame. */
let shown = 0;
let retry = 0;

/** @param {(string | Node)[]} parts */
const say = (...parts) => document.querySelector("p")?.replaceChildren(...parts);

/** @param {string} label @param {(button: HTMLButtonElement) => unknown} act */
function button(label, act) {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: label });
  button.addEventListener("click", () => act(button));
  return button;
}

/** Copies the completion codes. If the platform's frame blocks the clipboard, the codes take the button's place. */
const copyButton = () =>
  button("Copy code", async (button) => {
    const code = codes.join("+");
    try {
      await navigator.clipboard.writeText(code);
      button.textContent = "Copied";
    } catch {
      const text = Object.assign(document.createElement("code"), { textContent: code });
      button.replaceWith(text);
      getSelection()?.selectAllChildren(text);
    }
  });

/** Says where the student is, and what the platform has. @param {StudentRecord} record @param {boolean} isStored */
function showStatus(record, isStored) {
  const { length } = homework.lessons;
  const isDone = shown < record.points.length;
  const place = length === 1 ? "" : record.isFinished ? "All lessons are done. " : `Lesson ${shown + 1} of ${length}. `;
  const score = record.most && record.points.length ? `Points: ${sum(record.points)} of ${record.most}. ` : "";
  const copy = codes.length ? [" ", copyButton()] : [];
  if (!platform) say(`${place}${score}No learning platform was found, so nothing is stored. Copy the code at the end.`, ...copy);
  else if (!record.isGraded) say(`${place}${score}This is a preview, so nothing is stored.`);
  else if (!isStored) say(`${place}Your latest work isn't stored yet. Check your connection, and keep this page open.`, ...copy);
  else if (isDone || record.isFinished) say(`${place}${score}Your result is stored.`, ...copy);
  else say(`${place}Only your first answer to each question counts. “Show answer” and “Show me how” earn no points.`);
}

/** Sends the student's work, and goes on trying until the platform has it. @param {StudentRecord} record */
async function send(record) {
  clearTimeout(retry);
  const state = () => `${record.points} ${record.answers}`;
  const sent = state();
  const isStored = await record.send();
  // Newer work is on its way, and reports for itself.
  if (state() !== sent) return;
  showStatus(record, isStored);
  if (!isStored) retry = window.setTimeout(() => send(record), RETRY_MS);
}

/** Opens the first unfinished lesson. After the last one, the student can look at any lesson, without points. @param {StudentRecord} record */
function openNext(record) {
  shown = record.points.length;
  const settings = new URLSearchParams(location.search);
  settings.delete("scenario");
  if (record.isFinished) {
    settings.set("at", "learn/");
  } else {
    settings.set("scenario", homework.lessons[shown].name);
    settings.set("for", record.student);
    settings.set("controls", `${settings.get("controls") ?? ""} ${LOCKED_CONTROLS}`.trim());
    if (record.answers) settings.set("answers", record.answers);
  }
  // With an entry in the browser's history, Back would lead to a lesson that the record has left behind.
  frame.contentWindow?.location.replace(new URL(`raft-playground.html?${settings}`, location.href));
  send(record);
}

/** @param {StudentRecord} record @param {Document} page the frame's */
function follow(record, page) {
  // This removes the margin above the playground's own bar. The status line takes its place, and a phone has no room for both.
  page.documentElement.style.setProperty("--bar-height", "1em");
  /** @type {(type: string, handle: (detail: { answers: string, code: string, right: number, task: string | null }) => void) => void} */
  const whileUnfinished = (type, handle) =>
    page.addEventListener(type, (event) => {
      if (record.isFinished || shown !== record.points.length) return;
      handle(/** @type {CustomEvent} */ (event).detail);
      send(record);
    });
  whileUnfinished("answer", ({ answers }) => record.answer(answers));
  whileUnfinished("complete", ({ code, right, task }) => {
    // A file that the student drops on the playground opens another scenario.
    if (code.split(".")[1] !== homework.lessons[shown].name) return;
    codes.push(code);
    // As in check.html, a task is one point, unless its solution was shown.
    record.finish(code, right + Number(task === "solved"));
  });
  page.addEventListener("next", () => shown < record.points.length && openNext(record));
}

function start() {
  try {
    platform?.API.LMSInitialize("");
  } catch {
    // Moodle fails if a package is opened a second time on the same page. Without its record, the student would get a second try.
    return say(
      "Your learning platform has to load your record again. ",
      button("Reload the page", () => platform?.location.reload()),
    );
  }
  const record = new StudentRecord(platform?.API, homework);
  frame.addEventListener("load", () => frame.contentDocument && follow(record, frame.contentDocument));
  addEventListener("online", () => send(record));
  addEventListener("pagehide", () => record.leave(performance.now() / 1000), { once: true });
  // The browser may show the same page again, but the platform accepts nothing after `LMSFinish`.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  openNext(record);
}

start();
