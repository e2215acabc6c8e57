// Lessons, homework, free play and the pages of the course fit every screen. layout/rules.mjs has the rules, and layout/screens.mjs
// the screens.
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { IS_WHOLE, LESSONS } from "../sweep.mjs";
import { HOMEWORK_SCREENS, homework, SCORM_SCREENS, scorm } from "./layout/homework.mjs";
import { assertFits, freePlay, hasPages, lessons, PAGES, pages, SCREENS } from "./layout/screens.mjs";
import { test } from "./test.mjs";
import { start } from "./visit.mjs";

const site = await start();
after(site.stop);

/** The whole sweep has every lesson on these, and a sixth of the lessons on each other screen. */
const TIGHT = ["embed 358x420", "phone 390x664", "laptop 1366x650", "presented 1024x768", "homework 1280x600", "homework 390x664"];
/** The longest logs, seven servers, a flaw above a question, a decision, and a task with a replay. */
const CROWDED = ["log-figure-7", "basics-8-your-turn", "membership-single-step", "log-you-append", "disk-two-leaders"];
/** `LESSONS=log-figure` measures only the lessons whose names match, with nothing left out. */
const ARE_CHOSEN = "LESSONS" in process.env;

const ALL_SCREENS = [...SCREENS, ...HOMEWORK_SCREENS, ...SCORM_SCREENS];
/** `SCREENS=embed` measures only the screens whose names match. */
const isChosen = ({ name }) => name.match(process.env.SCREENS ?? "");

/** Whether a case is among one in `stride` for this screen. Its name decides that, so that a new lesson changes no other. */
function isDrawn(name, screen, stride) {
  return (createHash("sha256").update(name).digest().readUInt16BE() + ALL_SCREENS.indexOf(screen)) % stride === 0;
}

function lessonsOn(screen) {
  const isTight = TIGHT.includes(screen.name);
  const crowded = CROWDED.filter((_, index) => (index + SCREENS.indexOf(screen)) % CROWDED.length < (isTight ? 3 : 1));
  if (!IS_WHOLE) return LESSONS.filter((lesson) => crowded.includes(lesson) || (isTight && isDrawn(lesson, screen, 100)));
  return LESSONS.filter((lesson) => ARE_CHOSEN || isTight || CROWDED.includes(lesson) || isDrawn(lesson, screen, 6));
}

for (const screen of SCREENS.filter(isChosen)) {
  const names = lessonsOn(screen);
  const isThorough = (lesson) => ARE_CHOSEN || isDrawn(lesson, screen, 5);
  if (names.length) {
    test(`every step of the lessons fits: ${screen.name}`, (t) => assertFits(t, lessons(site, screen, names, isThorough)));
  }
  if (ARE_CHOSEN) continue;

  if (IS_WHOLE || /680x420|phone|sideways|presented 1024/.test(screen.name)) {
    test(`free play fits: ${screen.name}`, (t) => assertFits(t, freePlay(site, screen)));
  }
  if (IS_WHOLE ? hasPages(screen) : /phone|desktop/.test(screen.name)) {
    const paths = IS_WHOLE && /phone|laptop|Chinese 390/.test(screen.name) ? PAGES : PAGES.slice(0, 2);
    test(`the start page and the pages of the course fit: ${screen.name}`, (t) => assertFits(t, pages(site, screen, paths)));
  }
}

/** The sample has only the lesson with the least room to spare, on the first two screens: a laptop and a phone. */
function homeworkOn(screen, index) {
  if (IS_WHOLE) return lessonsOn(screen);
  return index < 2 ? ["membership-2015-bug"] : [];
}

for (const [screens, visit] of [
  [HOMEWORK_SCREENS, homework],
  [SCORM_SCREENS, scorm],
]) {
  for (const [index, screen] of screens.entries()) {
    const names = homeworkOn(screen, index);
    if (!isChosen(screen) || !names.length) continue;
    test(`every step of a student's lessons fits, with the points: ${screen.name}`, (t) => assertFits(t, visit(site, screen, names)));
  }
}

test("a teacher's long captions take no room from seven logs, and everything stays in sight", async (t) => {
  const laptop = SCREENS.find(({ name }) => name === "laptop 1366x650");
  const lesson = await readFile(new URL("../../scenarios/membership-more-servers.raft", import.meta.url), "utf8");
  const caption = "The leader sends each new entry to all of its followers. ".repeat(5);
  await assertFits(
    t,
    lessons(site, laptop, [lesson.replace(/^say .*/gm, `say ${caption}`)], () => false),
  );
});
