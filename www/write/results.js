// What stands below the code after a run.
import { button, fill, make, paragraph, worded } from "./dom.js";
import { coloured } from "./editor.js";
import { proudPicture, summary, survived } from "./proud.js";

const title = (sign, text, className) => make("h3", { className }, make("span", { "aria-hidden": "true" }, `${sign} `), worded(text));

/** A wrong decision or an error, from explain.js. `before` says which code it is about. */
export const wrongResult = ({ headline, detail, reply, where, facts }, before) => [
  paragraph(before, "before"),
  title("✕", headline, "broken"),
  paragraph(reply, "reply"),
  paragraph(detail),
  paragraph(where, "where"),
  0 < facts.length && make("dl", {}, facts.map(([name, value]) => make("div", {}, make("dt", {}, name), make("dd", {}, value)))),
];

export const solutionOf = ({ solution }, words) => make("details", {}, make("summary", {}, words), make("div", { className: "solution" }, coloured(solution)));

export const passedResult = (task, runs, next) => [
  title("✓", `Your servers followed Raft in all ${runs} runs`, "safe"),
  paragraph("The cluster is running your code. Click a server to crash it, or cut the network."),
  next,
  solutionOf(task, "Compare with our solution"),
];

/** A button that copies what `text` promises, and says so. */
function copying(words, text, className = "") {
  const copy = async ({ target }) => {
    const copied = await text();
    try {
      await navigator.clipboard.writeText(copied);
      target.textContent = "Copied";
      setTimeout(() => (target.textContent = words), 2_000);
    } catch {
      prompt("Copy this:", copied);
    }
  };
  return button(words, copy, { className });
}

/** `link` promises a link to the code, if there is a page for it, and `codeFor` a student's completion code. */
export function proudResult({ runs, counts, lines, link, codeFor }) {
  const picture = proudPicture(runs, counts, lines);
  const save = () => make("a", { href: picture.toDataURL(), download: "my-raft.png" }).click();
  const number = make("input", { autocomplete: "off", size: 10 });
  const code = make("output", { className: "code" });
  const onsubmit = async (event) => {
    event.preventDefault();
    const made = await codeFor(number.value.trim());
    fill(code, made ? [make("code", {}, made), copying("Copy code", () => made)] : "A number has letters from A to Z, digits and - . _ @, but no spaces.");
  };
  return [
    title("★", survived(runs), "safe"),
    paragraph(`${summary(counts)}, without one wrong decision.`),
    make("div", { className: "proud" }, picture, make("div", { className: "acts" }, link && copying("Copy link", link, "main"), button("Save picture", save))),
    codeFor && make("details", {}, make("summary", {}, "Hand it in as homework"),
      make("form", { className: "acts", onsubmit }, make("label", {}, "Your student number ", number), make("button", {}, "Make the code")), code),
  ];
}
