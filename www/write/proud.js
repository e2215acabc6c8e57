// A picture for a Raft that has survived: a dot for each run, in the colors of the terms.
import { make } from "./dom.js";
/** @import { Counts } from "./types.js" */

const [WIDTH, HEIGHT] = [1_200, 630];
const TERMS = ["#56b4e9", "#e69f00", "#009e73", "#cc79a7", "#0072b2"];
const count = (/** @type {unknown} */ number) => (Number(number) || 0).toLocaleString("en");

export const survived = (/** @type {number} */ runs) => `My Raft survived ${count(runs)} runs`;
export const summary = (/** @type {Partial<Counts>} */ { elections, starts, commits } = {}) =>
  `${count(elections)} elections, ${count(starts)} crashes, and ${count(commits)} committed entries`;

/** @param {number} runs @param {Counts | undefined} counts @param {number} lines */
export function proudPicture(runs, counts, lines) {
  const canvas = make("canvas", { width: WIDTH, height: HEIGHT, role: "img", "aria-label": `${survived(runs)}: ${summary(counts)}` });
  const pen = canvas.getContext("2d");
  if (!pen) return canvas;
  /** @type {(text: string, y: number, font: string, color: string) => void} */
  const write = (text, y, font, color) => {
    Object.assign(pen, { font: `${font} system-ui, sans-serif`, fillStyle: color });
    pen.fillText(text, 72, y, WIDTH - 144);
  };
  pen.fillStyle = "#f6f4ef";
  pen.fillRect(0, 0, WIDTH, HEIGHT);
  write(survived(runs), 130, "600 68px", "#171b24");
  write(`${summary(counts)}. No wrong decision.`, 186, "27px", "#5b616d");
  const COLUMNS = 63;
  for (let run = 0; run < runs; run += 1) {
    pen.fillStyle = TERMS[Math.floor((TERMS.length * run) / runs)];
    pen.beginPath();
    pen.arc(79 + 16.8 * Math.floor(run / 16), 246 + 17.4 * (run % 16), WIDTH / COLUMNS / 3, 0, 2 * Math.PI);
    pen.fill();
  }
  write(`${count(lines)} lines of JavaScript, written in Raft Playground`, 574, "600 25px", "#171b24");
  return canvas;
}
