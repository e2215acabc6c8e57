// The page for lecturers that checks completion codes (docs/homework.md).
import { load as loadProgram } from "../element/program/load.js";
import { newerVersion, renewPage } from "../element/program/version.js";

newerVersion().then(renewPage);

const by = (id) => document.getElementById(id);
const say = (textContent, className = "") => Object.assign(by("state"), { textContent, className });
const refuse = (text) => say(text, "error");

/** Where numbers have a decimal comma, spreadsheets expect semicolons. */
const SEPARATOR = (0.5).toLocaleString().includes(",") ? ";" : ",";
/** Without it, Excel doesn't read a table as UTF-8. */
const BYTE_ORDER_MARK = "\ufeff";

let program = null;
/** The program, and the texts that lessons had before, loaded only once. If that fails, the next attempt tries again. */
function loadOnce() {
  program ??= Promise.all([loadProgram(), pastLessons()]);
  program.catch(() => (program = null));
  return program;
}

async function pastLessons() {
  const response = await fetch(new URL("./past-lessons.txt", import.meta.url));
  if (!response.ok) throw new Error(`past-lessons.txt is missing (${response.status})`);
  return response.text();
}

/** The lecturer's own scenarios, in the format of past-lessons.txt. */
let own = "";
/** The table that was checked last, and the name of its file if it has one. */
let last = null;

async function check(table) {
  last = table;
  const { bytes, file } = table;
  say("Checking …");
  by("results").hidden = true;
  try {
    const [{ check_codes }, past] = await loadOnce();
    // The browser shows the words above first.
    await new Promise((resolve) => setTimeout(resolve, 20));
    const checked = async (verdicts) => JSON.parse(await check_codes(bytes, past + own, Uint8Array.from(verdicts), SEPARATOR));
    const first = await checked([]);
    const [summary, grades, results, , lines] = first[3].length ? await checked(await run(first[3], table)) : first;
    if (last !== table) return;
    by("summary").replaceChildren(...summary.split("\n").filter(Boolean).map(paragraph));
    show("points", grades);
    show("each", results);
    by("download").href = URL.createObjectURL(new Blob([BYTE_ORDER_MARK, lines.join("\r\n")], { type: "text/csv" }));
    by("results").hidden = !results[1];
    if (results[1]) say(`${file ? `${file}: ` : ""}${summary.split("\n")[0]}`);
    else refuse(`There are no codes in ${file ?? "this text"}.`);
  } catch (error) {
    const isTheFile = typeof error === "string";
    refuse(isTheFile ? `Can't read ${file}: ${error}.` : `Can't check the codes: ${error.message}. Reload the page and try again.`);
  }
}

/** The verdicts on the students' code. It runs in the sandbox of Write Raft. */
async function run(written, table) {
  const { Sandbox, verdictOn } = await import("../write/sandbox/grading.js");
  const [sandbox, results] = [new Sandbox(document.body), []];
  try {
    for (const [task, text] of written) {
      if (last !== table) break;
      say(`Running the students' code: ${results.length + 1} of ${written.length} …`);
      results.push(await verdictOn(sandbox, task, text));
    }
  } finally {
    sandbox.remove();
  }
  return results;
}

/** A line of the summary. Its indentation shows what it is about. */
function paragraph(line) {
  const className = line.startsWith("   ") ? "answer" : line.startsWith(" ") ? "question" : "lesson";
  return Object.assign(document.createElement("p"), { className, textContent: line.trim() });
}

/** The first row has the names of the columns. */
function show(id, rows) {
  by(id).replaceChildren(
    ...rows.map((cells, at) => {
      const row = document.createElement("tr");
      for (const text of cells) row.appendChild(document.createElement(at ? "td" : "th")).textContent = text;
      return row;
    }),
  );
}

document.querySelector("form").addEventListener("submit", (event) => {
  event.preventDefault();
  const text = by("codes").value;
  if (text.trim()) check({ bytes: new TextEncoder().encode(text) });
  else if (last?.file) check(last);
  else refuse("Paste a table, or choose its file.");
});
by("file").addEventListener("change", async ({ target }) => {
  let table = last;
  try {
    for (const file of target.files) {
      const bytes = new Uint8Array(await file.arrayBuffer());
      if (file.name.endsWith(".raft")) own += `=== own\n${new TextDecoder().decode(bytes)}\n`;
      else table = { bytes, file: file.name };
    }
  } catch ({ message }) {
    return refuse(`Can't read this file: ${message} Choose it again.`);
  } finally {
    // The same file can be chosen again after a change.
    target.value = "";
  }
  if (table) check(table);
  else say("Your scenario is ready. Now choose the table with the codes.");
});
