// The result for a summit that has survived. Its picture has a dot for each run, in the colors of the terms.
import { button, copying, fill, make, paragraph, title } from "./dom.js";
import { tr } from "../../language/tr.js";
import { withoutWords } from "../tasks/raft-file.js";
/** @import { Part } from "./dom.js" */
/** @import { Counts, Dialect } from "../types.js" */

const [WIDTH, HEIGHT] = [1_200, 630];
const TERMS = ["#56b4e9", "#e69f00", "#009e73", "#cc79a7", "#0072b2"];
const count = (/** @type {unknown} */ number) => (Number(number) || 0).toLocaleString("en");

const summary = (/** @type {Partial<Counts>} */ { elections, starts, commits } = {}) =>
  tr(`${count(elections)} elections, ${count(starts)} crashes, and ${count(commits)} committed entries`);

/** @param {string} survived @param {number} runs @param {Counts | undefined} counts @param {number} lines @param {string} language */
function proudPicture(survived, runs, counts, lines, language) {
  const canvas = make("canvas", { width: WIDTH, height: HEIGHT, role: "img", "aria-label": tr(`${survived}: ${summary(counts)}`) });
  const pen = canvas.getContext("2d");
  if (!pen) return canvas;
  /** @type {(text: string, y: number, font: string, color: string) => void} */
  const write = (text, y, font, color) => {
    Object.assign(pen, { font: `${font} system-ui, sans-serif`, fillStyle: color });
    pen.fillText(text, 72, y, WIDTH - 144);
  };
  pen.fillStyle = "#f6f4ef";
  pen.fillRect(0, 0, WIDTH, HEIGHT);
  write(survived, 130, "600 68px", "#171b24");
  write(tr(`${summary(counts)}. No wrong decision.`), 186, "27px", "#5b616d");
  const COLUMNS = 63;
  for (let run = 0; run < runs; run += 1) {
    pen.fillStyle = TERMS[Math.floor((TERMS.length * run) / runs)];
    pen.beginPath();
    pen.arc(79 + 16.8 * Math.floor(run / 16), 246 + 17.4 * (run % 16), WIDTH / COLUMNS / 3, 0, 2 * Math.PI);
    pen.fill();
  }
  write(tr(`${count(lines)} lines of ${language}, written in Raft Playground`), 574, "600 25px", "#171b24");
  return canvas;
}

/** A translation adds that the link leads to an English page. */
const toEnglish = (/** @type {string} */ linkToEnglish) => tr(`${linkToEnglish}`);

/** @param {string | null} page */
function nextStep(page) {
  const install = "cargo install --path lab";
  return make(
    "div",
    { className: "next-step" },
    paragraph(
      tr(
        "Your next step: the same faults and the same adversary for your own Raft in Go, Python or Java. Install `raft-lab` in a clone of this project, and run `raft-lab try`.",
      ),
    ),
    make(
      "p",
      { className: "code" },
      make("code", {}, install),
      copying(tr("Copy"), () => install),
      page && make("a", { href: `${page}?at=test/` }, toEnglish(tr("More"))),
    ),
  );
}

/**
 * @param {object} proud
 * @param {string} proud.survived the headline
 * @param {Part} proud.next leads to the next task
 * @param {string | null} proud.page where links lead
 * @param {number} proud.runs
 * @param {Counts | undefined} proud.counts
 * @param {string[]} proud.remarks
 * @param {string} proud.text
 * @param {Dialect} [proud.dialect]
 * @param {false | ((student: string) => Promise<string | undefined>)} proud.codeFor makes a completion code
 */
export function proudResult({ survived, next, page, runs, counts, remarks, text, dialect, codeFor }) {
  const lines = withoutWords(text).match(/^[ \t]*[^\s/].*/gm)?.length ?? 0;
  const picture = proudPicture(survived, runs, counts, lines, dialect?.name ?? "JavaScript");
  const save = () => make("a", { href: picture.toDataURL(), download: "my-raft.png" }).click();
  const number = make("input", { autocomplete: "off", size: 10 });
  const code = make("output", { className: "code" });
  const onsubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const made = codeFor && (await codeFor(number.value.trim()));
    fill(
      code,
      made
        ? [make("code", {}, made), copying(tr("Copy code"), () => made)]
        : tr("A number has letters from A to Z, digits and - . _ @, but no spaces."),
    );
  };
  const form = make(
    "form",
    { className: "acts", onsubmit },
    make("label", {}, tr("Your student number "), number),
    make("button", {}, tr("Make the code")),
  );
  return [
    title("★", survived, "safe"),
    paragraph(tr(`${summary(counts)}, without one wrong decision.`)),
    ...remarks.map((remark) => paragraph(remark, "remark")),
    make("div", { className: "proud" }, picture, button(tr("Save picture"), save, { className: next ? "" : "main" }), next),
    dialect ? dialect.nextStep() : !next && nextStep(page),
    codeFor && make("details", {}, make("summary", {}, tr("Hand it in as homework")), form, code),
  ];
}
