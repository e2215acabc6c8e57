// The page for homework (docs/homework.md). Lecturers choose lessons and get a link; students who open it do one lesson
// after another. Everything stays in their browser until they hand in the code.
import { newerVersion, renewPage } from "../element/program/version.js";
import { linkWith } from "./homework-link.js";
import { showError } from "./homework-view.js";
import { showLecturerForm } from "./lecturer.js";
import { presentLessons } from "./projector.js";
import { startHomework } from "./student.js";
import { Homework } from "./student-work.js";

/** The settings of a link that are about one student. */
const TRANSFERRED = ["number", "code", "answers", "written"];

addEventListener("hashchange", () => location.reload());
await renewPage(await newerVersion());
const settings = new URLSearchParams(location.hash.slice(1));
if (settings.has("present")) presentLessons(settings);
else if (settings.has("do")) openHomework();
else showLecturerForm().catch(({ message }) => showError("made", `Can't load the lessons: ${message}. Reload the page.`));

/** A transfer link leaves the address bar once it is imported, so that a reload doesn't bring its student back. */
function openHomework() {
  startHomework(new Homework(settings), settings.get("written"));
  const shared = [...settings].filter(([name]) => !TRANSFERRED.includes(name));
  if (shared.length < [...settings].length) history.replaceState(null, "", linkWith(shared));
}
