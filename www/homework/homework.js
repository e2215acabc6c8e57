// The page for homework (docs/homework.md). Lecturers choose lessons and get a link; students who open it do one lesson
// after another. Everything stays in their browser until they hand in the code.
import { newerVersion, renewPage } from "../element/program/version.js";
import { showError } from "./homework-view.js";
import { showLecturerForm } from "./lecturer.js";
import { presentLessons } from "./projector.js";
import { startHomework } from "./student.js";
import { Homework } from "./student-work.js";

addEventListener("hashchange", () => location.reload());
await renewPage(await newerVersion());
const settings = new URLSearchParams(location.hash.slice(1));
if (settings.has("present")) presentLessons(settings);
else if (settings.has("do")) startHomework(new Homework(settings), settings.get("written"));
else showLecturerForm().catch(({ message }) => showError("made", `Can't load the lessons: ${message}. Reload the page.`));
