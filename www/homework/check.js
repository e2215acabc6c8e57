// The page for lecturers that checks completion codes (docs/homework.md).
import { newerVersion, renewPage } from "../element/program/version.js";
import { nextTask } from "../site/next-task.js";
import { byId } from "./by-id.js";
import { checkInBackground } from "./check-in-background.js";
import { asPastLesson, fetchPastLessons } from "./checker.js";
import { LongTable } from "./long-table.js";
/** @import { CheckedCodes } from "./types.js" */

/** @typedef {{ bytes: Uint8Array, file?: string }} Table The students and their codes. A pasted table has no file name. */

newerVersion().then(renewPage);

/** @param {string} textContent */
const showStatus = (textContent, className = "") => Object.assign(byId("state"), { textContent, className });
/** @param {string} text */
const showError = (text) => showStatus(text, "error");

/** Where numbers have a decimal comma, spreadsheets expect semicolons. */
const SEPARATOR = (0.5).toLocaleString().includes(",") ? ";" : ",";
/** Without it, Excel doesn't read a table as UTF-8. */
const BYTE_ORDER_MARK = "\ufeff";

/** The lecturer's own scenarios, in the format of past-lessons.txt. */
let ownScenarios = "";
/** @type {string | undefined} */
let pastLessons;
/** @type {Table | null} The table of the latest check. */
let latestTable = null;
/** Cancels the latest check. */
let checking = new AbortController();
/** Whether a table was chosen after the last change to the pasted text. */
let isFileNewer = false;

const pointsTable = new LongTable(byId("points"), 200);
const codesTable = new LongTable(byId("each"), 100);

function cancel() {
  checking.abort();
  byId("checking").hidden = true;
}

/** @param {number} done @param {number} all */
const showProgress = (done, all) => Object.assign(byId("progress"), { max: all, value: done });

/** Lays the page out in a task of its own. Filling both tables and laying them out would block the page for too long. */
async function layOut() {
  await nextTask();
  document.body.getBoundingClientRect();
  await nextTask();
}

/** Checks the codes in a table, and shows the results. @param {Table} table */
async function check(table) {
  cancel();
  latestTable = table;
  checking = new AbortController();
  const { signal } = checking;
  const { bytes, file } = table;
  showStatus("Checking …");
  byId("progress").removeAttribute("value");
  byId("checking").hidden = false;
  byId("results").hidden = true;
  try {
    pastLessons ??= await fetchPastLessons();
    const texts = pastLessons + ownScenarios;
    /** @param {number[]} verdicts */
    const checkWith = (verdicts) =>
      checkInBackground([bytes, texts, Uint8Array.from(verdicts), SEPARATOR, byId("link").value], showProgress, signal);
    // The first pass finds the solutions for Write Raft. If there are any, a second pass counts their verdicts.
    const firstPass = await checkWith([]);
    const solutions = firstPass[3];
    const [summary, grades, results, , csvLines, completeness, , warning] = solutions.length
      ? await checkWith(await runSolutions(solutions, signal))
      : firstPass;
    // The warning stands above the points.
    const summaryLines = summary.split("\n").filter((line) => line && !(warning && line.endsWith(warning)));
    byId("summary").replaceChildren(...summaryLines.map(summaryLine));
    showGrades(grades);
    byId("completeness").textContent = completeness;
    codesTable.fill([[]]);
    byId("download").href = URL.createObjectURL(new Blob([BYTE_ORDER_MARK, csvLines.join("\r\n")], { type: "text/csv" }));
    byId("results").hidden = !results[1];
    byId("warning").textContent = warning;
    await layOut();
    signal.throwIfAborted();
    codesTable.fill(results);
    if (results[1]) showStatus(`${file ? `${file}: ` : ""}${summary.split("\n")[0]}`);
    else showError(`There are no codes in ${file ?? "this text"}.`);
  } catch (error) {
    if (signal.aborted) return;
    // The program rejects an unreadable file or link with a string.
    if (typeof error === "string") showError(`Can't check ${file ?? "the codes"}: ${error}.`);
    else showError(`Can't check the codes: ${/** @type {Error} */ (error).message}. Reload the page and try again.`);
  }
  byId("checking").hidden = true;
}

/**
 * Runs the students' code in the sandbox of Write Raft, and returns a verdict on each solution.
 *
 * @param {CheckedCodes[3]} solutions
 * @param {AbortSignal} signal
 */
async function runSolutions(solutions, signal) {
  const { framesIn, Sandbox, verdictOn } = await import("../write/sandbox/grading.js");
  const sandbox = new Sandbox(framesIn(document.body));
  const verdicts = [];
  try {
    for (const [task, code] of solutions) {
      signal.throwIfAborted();
      showProgress(verdicts.length, solutions.length);
      showStatus(`Running the students' code: ${verdicts.length + 1} of ${solutions.length} …`);
      verdicts.push(await verdictOn(sandbox, task, code));
    }
  } finally {
    sandbox.remove();
  }
  return verdicts;
}

/** The indentation of a line shows whether it is about a lesson, a question or an answer. @param {string} line */
function summaryLine(line) {
  const className = line.startsWith("   ") ? "answer" : line.startsWith(" ") ? "question" : "lesson";
  return Object.assign(document.createElement("p"), { className, textContent: line.trim() });
}

/** The names are the last column of the CSV file, but readers look for them beside the numbers. @param {string[][]} grades */
function showGrades(grades) {
  const hasNames = byId("points").classList.toggle("with-names", grades[0].at(-1) === "name");
  pointsTable.fill(hasNames ? grades.map(([student, ...rest]) => [student, ...rest.slice(-1), ...rest.slice(0, -1)]) : grades);
}

byId("cancel").addEventListener("click", () => {
  cancel();
  showStatus("You canceled the check.");
  byId("check").focus();
});

document.querySelector("form")?.addEventListener("submit", (event) => {
  event.preventDefault();
  const text = byId("codes").value;
  if (text.trim() && !isFileNewer) check({ bytes: new TextEncoder().encode(text) });
  else if (latestTable?.file) check(latestTable);
  else showError("Paste a table or choose a file.");
});

byId("codes").addEventListener("input", () => {
  isFileNewer = false;
});
byId("link").addEventListener("change", () => latestTable && check(latestTable));

const fileInput = byId("file");
fileInput.addEventListener("change", async () => {
  /** @type {Table[]} */
  const tables = [];
  try {
    for (const file of fileInput.files ?? []) {
      const bytes = new Uint8Array(await file.arrayBuffer());
      if (file.name.toLowerCase().endsWith(".raft")) ownScenarios += asPastLesson(new TextDecoder().decode(bytes));
      else tables.push({ bytes, file: file.name });
    }
  } catch (error) {
    return showError(`Can't read this file: ${/** @type {Error} */ (error).message} Choose it again.`);
  } finally {
    // Otherwise choosing the same file again, after editing it, would fire no event.
    fileInput.value = "";
  }
  if (1 < tables.length) {
    cancel();
    latestTable = null;
    isFileNewer = false;
    byId("results").hidden = true;
    const names = new Intl.ListFormat("en").format(tables.map(({ file }) => `${file}`));
    return showError(`Can't check ${names} together. Choose one table at a time, or copy their rows into one table.`);
  }
  isFileNewer ||= tables.length === 1;
  const table = tables[0] ?? latestTable;
  if (table) check(table);
  else showStatus("Your scenario is ready. Now choose the table with the codes.");
});
