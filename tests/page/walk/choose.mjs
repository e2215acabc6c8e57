// Chooses what the visitor does next, by seed, among what is on the page.
import { readFileSync } from "node:fs";
import { names, statements } from "./files.mjs";

const text = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
/** How the docs write a key that the browser calls something else. */
const WRITTEN = { Ctrl: "Control", Esc: "Escape", "→": "ArrowRight", "←": "ArrowLeft", "Page Down": "PageDown", "Page Up": "PageUp" };
/** Every shortcut, from the table in the docs. */
const SHORTCUTS = [...text("docs/controls.md").matchAll(/^\| .* \| (?<keys>`.*`) \|$/gm)]
  .flatMap(({ groups }) => [...groups.keys.matchAll(/`(?<key>[^`]+)`/g)].map(({ groups }) => groups.key))
  .map((key) =>
    key
      .split(/(?<=.)\+/)
      .map((part) => WRITTEN[part] ?? part)
      .join("+"),
  )
  // This one is not on a keyboard with English letters.
  .filter((key) => key !== "−");
/** Keys of the browser itself, and of fields and lists. */
const KEYS = [
  "Tab",
  "Shift+Tab",
  "Enter",
  "Space",
  "Escape",
  "Backspace",
  "ArrowUp",
  "ArrowDown",
  "ArrowLeft",
  "ArrowRight",
  "Home",
  "End",
  "PageUp",
  "PageDown",
];
const STATEMENTS = statements();
const FILES = names();
const LINKS = JSON.parse(text("tests/released/links.json")).map(({ link }) => link);
const LESSONS = FILES.flatMap((name) => /^scenarios\/([^/]+)\.raft$/.exec(name)?.[1] ?? []);
const WORDS = [
  "x",
  "0",
  "-1",
  "9",
  "4711",
  "0.5",
  "150ms..300ms",
  "10%",
  "set x 7",
  "get x",
  "S1 S2",
  "leader",
  "☃ é",
  "18446744073709551616",
];
const SIZES = ["1280x800", "1280x800", "1920x1080", "1024x768", "768x1024", "844x390", "390x844", "360x640", "320x240"];
const SPEEDS = ["10", "1", "1", "1/5", "1/20", "1/50", "1/500"];
const PANELS = [
  "all",
  "none",
  "caption+transport",
  "logs+why",
  "space-time+tape",
  "-header",
  "scenario",
  "figure-2+card+logs+transport+tape",
];
const LOCKS = ["time", "none", "-crash+-restart", "-time", "server+stage", "-scenario+-console", "-share+-open-why"];

/** Where a walk starts. */
export function opening(dice) {
  const touch = dice.percent(25) ? " touch" : "";
  const free = () =>
    `/?seed=${dice.number(1, 99)}&servers=${dice.number(1, 9)}&speed=${dice.one(SPEEDS)}&load=${dice.one([0, 100, 250, 1000])}`;
  const lesson = () => `/?scenario=${dice.one(LESSONS)}&speed=${dice.one(SPEEDS)}`;
  const [path, more] = dice.weighted([
    [6, [free(), ""]],
    [2, ["/?speed=1", ""]],
    [1, [`/${dice.one(LINKS)}`, ""]],
    [3, ["/", " beginner"]],
    [4, [lesson(), dice.one(["", " beginner"])]],
    [1, [`${lesson()}&for=${dice.number(1, 9999)}`, ""]],
    [2, [`${free()}&panels=${dice.one(PANELS)}`, ""]],
    [2, [`${free()}&controls=${dice.one(LOCKS)}`, ""]],
    [3, [`/guest.html${dice.one([free, lesson])().slice(1)}&panels=${dice.one(PANELS)}&controls=${dice.one(["all", ...LOCKS])}`, ""]],
    [1, [dice.one(["/course/elections.html", "/course/replication.html"]), ""]],
  ]);
  return `open ${path} ${dice.one(SIZES)}${touch}${more} seed ${dice.number(1, 9)}`;
}

/** The next steps, which belong together. `isNew` tells whether something has just appeared. */
export function next(dice, { used, scrollers }, isNew) {
  const nth = ({ selector, count = 1 }) => {
    const place = dice.number(1, count);
    return place === 1 ? selector : `${selector} (${place})`;
  };
  const spot = () => `${dice.number(0, 100)} ${dice.number(0, 100)}`;
  const use = () => {
    // What a step has opened is used, or the walk would hardly get anywhere.
    const fresh = used.filter(({ selector }) => isNew(selector));
    const offer = dice.one(fresh.length && dice.percent(60) ? fresh : used);
    if (!offer) return [];
    const target = nth(offer);
    if (offer.kind === "menu") return [`choose ${target} option ${dice.number(0, offer.options - 1)}`];
    if (offer.kind === "slider") return [`click ${target} at ${dice.number(0, 100)} 50`];
    if (offer.kind === "button") return [`click ${target}`];
    const entered = dice.one([dice.one(WORDS), dice.one(STATEMENTS)]);
    const before = dice.percent(50) ? ["press Control+a"] : [];
    return [`click ${target}`, ...before, `type ${entered}`, ...(dice.percent(70) ? ["press Enter"] : [])];
  };
  const drag = () => {
    const offer = dice.one(used);
    return offer ? [`drag ${nth(offer)} from ${spot()} to ${spot()}`] : [];
  };
  const scroll = () => {
    const selector = dice.one(scrollers);
    if (!selector) return [];
    // Often from one end to the other, where lists change most.
    const places = dice.one([["0 0", "100 100"], ["100 100", "0 0"], [spot()], [spot(), spot()]]);
    return places.map((place) => `scroll ${selector} to ${place}`);
  };
  const repeated = (key) => Array(dice.one([1, 1, 1, 2, 5])).fill(`press ${key}`);
  return dice.weighted([
    [40, use],
    [12, () => repeated(dice.one(SHORTCUTS))],
    // The next step of a lesson.
    [4, () => ["press PageDown", `wait ${dice.one([20, 1000])}`, "press PageDown"]],
    [6, () => repeated(dice.one(KEYS))],
    [12, () => [`wait ${dice.one([20, 200, 1000, 4000, 20_000])}`]],
    [10, scroll],
    [4, drag],
    [3, () => [`click .app at ${spot()}`]],
    [3, () => [`drag .pictures from ${spot()} to ${spot()}`]],
    [3, () => [`resize ${dice.one(SIZES)}`]],
    [2, () => [`drop ${dice.one(FILES)}`]],
    [2, () => [`run ${dice.one(STATEMENTS)}`]],
    [1, () => ["hide", `wait ${dice.one([20, 4000])}`, "show"]],
    [1, () => ["reload"]],
  ])();
}
