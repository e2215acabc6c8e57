// The steps of a walk. Each one is a line of text, so that a failing walk can be printed, edited and repeated.
import { pages } from "./pages.mjs";
import { bytesOf } from "./files.mjs";

const place = ({ selector, nth }) => [selector, Number(nth ?? 1)];
const parts = (...percents) => percents.map((percent) => Number(percent ?? 50) / 100);
const ELEMENT = String.raw`(?<selector>.+?)(?: \((?<nth>\d+)\))?`;

/**
 * What a visitor can do, and how. The result is false if it was impossible, for example because there is no such element.
 * Places in an element are percentages of its width and height.
 */
const STEPS = [
  [/^wait (?<ms>\d+)$/, (visitor, { ms }) => visitor.ask("pass", Number(ms))],
  [/^press (?<chord>\S+)$/, (visitor, { chord }) => visitor.press(chord === "Space" ? " " : chord)],
  [/^type (?<text>.+)$/, (visitor, { text }) => visitor.type(text)],
  [
    new RegExp(`^click ${ELEMENT}(?: at (?<x>\\d+) (?<y>\\d+))?$`),
    (visitor, groups) => visitor.reach(place(groups), [parts(groups.x, groups.y)], (point) => visitor.click(point)),
  ],
  [
    new RegExp(`^drag ${ELEMENT} from (?<x>\\d+) (?<y>\\d+) to (?<toX>\\d+) (?<toY>\\d+)$`),
    (visitor, groups) => {
      const { x, y, toX, toY } = groups;
      return visitor.reach(place(groups), [parts(x, y), parts(toX, toY)], (...points) => visitor.drag(...points));
    },
  ],
  [
    new RegExp(`^scroll ${ELEMENT} to (?<x>\\d+) (?<y>\\d+)$`),
    (visitor, groups) => visitor.ask("scroll", ...place(groups), parts(groups.x, groups.y)),
  ],
  [
    new RegExp(`^choose ${ELEMENT} option (?<option>\\d+)$`),
    (visitor, groups) => visitor.ask("choose", ...place(groups), Number(groups.option)),
  ],
  [/^resize (?<width>\d+)x(?<height>\d+)$/, (visitor, { width, height }) => visitor.resize(Number(width), Number(height))],
  [/^drop (?<name>.+)$/, async (visitor, { name }) => visitor.ask("drop", name, [...(await bytesOf(name))])],
  [/^run (?<statement>.+)$/, (visitor, { statement }) => visitor.ask("run", statement)],
  [/^(?<how>hide|show)$/, (visitor, { how }) => visitor.ask("hide", how === "hide")],
  [/^reload$/, (visitor) => visitor.reload()],
];

/** The first step of each walk: a page, the size of the window, who opens it, and the seed of the page's random numbers. */
const OPEN = /^open \/(?<path>\S*) (?<width>\d+)x(?<height>\d+)(?<touch> touch)?(?<beginner> beginner)?(?: seed (?<seed>\d+))?$/;

/** Reads the steps of a walk; throws an error for the first line that is none. */
export function read(text) {
  const lines = text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line && !line.startsWith("#"));
  lines.forEach((line, at) => {
    if (at === 0 ? !OPEN.test(line) : !STEPS.some(([form]) => form.test(line))) {
      throw new Error(`“${line}” is not a step${at === 0 ? " that opens a page, such as “open /?speed=1 1280x800”" : ""}.`);
    }
  });
  return lines;
}

export async function open(visitor, line) {
  const { path, width, height, touch, beginner, seed } = OPEN.exec(line).groups;
  const address = await pages(visitor.site, path, { seed: Number(seed ?? 1), isBeginner: Boolean(beginner) });
  await visitor.open(address, { width: Number(width), height: Number(height), isTouch: Boolean(touch) });
}

/** Takes a step; false if it was impossible. */
export async function take(visitor, line) {
  const [form, act] = STEPS.find(([form]) => form.test(line));
  return act(visitor, form.exec(line).groups);
}
