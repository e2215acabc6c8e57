// What the tab Result shows after a run.
import { colored } from "./colors.js";
import { button, copying, factList, fill, make, paragraph, worded } from "./dom.js";
import { proudPicture, summary, survived } from "./proud.js";
/** @import { GoTo, Part } from "./dom.js" */
/** @import { Explanation } from "./explain.js" */
/** @import { Counts, Exercise } from "./types.js" */

/** @type {(sign: string, text: string, className: string, goTo?: GoTo) => Part} */
const title = (sign, text, className, goTo) =>
  make("h3", { className }, make("span", { "aria-hidden": "true" }, `${sign} `), worded(text, goTo));

/**
 * A wrong decision or an error.
 *
 * @param {Explanation} told
 * @param {string} before says which code it is about
 * @param {GoTo} goTo
 */
export const wrongResult = ({ headline, detail, reply, aside, where, facts }, before, goTo) => [
  paragraph(before, "before"),
  title("✕", headline, "broken", goTo),
  paragraph(reply, "reply"),
  paragraph(detail, "", goTo),
  paragraph(aside, "remark", goTo),
  paragraph(where, "where", goTo),
  factList(facts),
];

/** @param {Exercise} exercise @param {string} words */
export const solutionOf = ({ solution }, words) =>
  make("details", {}, make("summary", {}, words), make("div", { className: "solution" }, colored(solution)));

/** @param {string[]} remarks */
const remarked = (remarks) => remarks.map((remark) => paragraph(remark, "remark"));

export const followed = (/** @type {number} */ runs) => `Your servers followed Raft in all ${runs} runs`;

/** @type {(exercise: Exercise, runs: number, remarks: string[], next: Part) => Part[]} */
export const passedResult = (exercise, runs, remarks, next) => [
  title("✓", followed(runs), "safe"),
  ...remarked(remarks),
  paragraph("The cluster is running your code. Click a server to see its variables or to crash it, or cut the network."),
  next,
  solutionOf(exercise, "Compare with our solution"),
];

/**
 * @param {object} proud
 * @param {number} proud.runs
 * @param {Counts | undefined} proud.counts
 * @param {string[]} proud.remarks
 * @param {string} proud.text
 * @param {false | ((student: string) => Promise<string | undefined>)} proud.codeFor makes a completion code
 */
export function proudResult({ runs, counts, remarks, text, codeFor }) {
  const picture = proudPicture(runs, counts, text.split("\n").filter((line) => !/^\s*(\/\/|$)/.test(line)).length);
  const save = () => make("a", { href: picture.toDataURL(), download: "my-raft.png" }).click();
  const number = make("input", { autocomplete: "off", size: 10 });
  const code = make("output", { className: "code" });
  const onsubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const made = codeFor && (await codeFor(number.value.trim()));
    fill(
      code,
      made
        ? [make("code", {}, made), copying("Copy code", () => made)]
        : "A number has letters from A to Z, digits and - . _ @, but no spaces.",
    );
  };
  const form = make(
    "form",
    { className: "acts", onsubmit },
    make("label", {}, "Your student number ", number),
    make("button", {}, "Make the code"),
  );
  return [
    title("★", survived(runs), "safe"),
    paragraph(`${summary(counts)}, without one wrong decision.`),
    ...remarked(remarks),
    make("div", { className: "proud" }, picture, button("Save picture", save, { className: "main" })),
    codeFor && make("details", {}, make("summary", {}, "Hand it in as homework"), form, code),
  ];
}
