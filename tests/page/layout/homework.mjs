// The visits of a student, in the homework page and in the SCORM package. Both pages have a status line above the playground.
import { files } from "../../../xtask/scorm.mjs";
import { installClock } from "../clock.mjs";
import { DIST } from "../serve.mjs";
import { newPage, until } from "../visit.mjs";
import { PHONE, prepare, screen, tour } from "./screens.mjs";

export const HOMEWORK_SCREENS = [
  screen("homework", 1280, 600),
  screen("homework", 390, 664, PHONE),
  screen("homework", 1366, 650),
  screen("homework", 844, 390, PHONE),
];

/** The sizes of the frame that a learning platform gives the package. Moodle's is 500 pixels high by default. */
export const SCORM_SCREENS = [screen("SCORM", 1280, 600), screen("SCORM", 390, 664, PHONE), screen("SCORM", 900, 500)];

/** A long one, which leaves the points the least room. */
const STUDENT = "maximiliane.mustermann.1";

/** In the page around the playground: whether it scrolls, and whether its own words and controls are in the window. */
function faultsOfPage() {
  const faults = [];
  const { scrollWidth, scrollHeight } = document.documentElement;
  const overflow = Math.max(scrollWidth - innerWidth, scrollHeight - innerHeight);
  if (overflow > 0) faults.push(`scrolls: the page, by ${overflow} px`);
  const required = document.querySelectorAll("[role=status], #work :is(button, textarea), raft-playground, iframe");
  for (const element of [...required].filter((element) => element.checkVisibility())) {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const excess = Math.round(Math.max(-left, -top, right - innerWidth, bottom - innerHeight));
    if (excess > 0) faults.push(`out of sight: ${element.id || element.localName}, by ${excess} px`);
  }
  return faults;
}

/** A stop with only the faults of the page around the playground. */
const stopAt = async (page, label) => ({ page, label, faults: await page.evaluate(faultsOfPage) });

/** Adds the faults of the page around the playground to each stop. */
async function* withPage(page, stops) {
  for await (const stop of stops) yield { ...stop, faults: [...stop.faults, ...(await page.evaluate(faultsOfPage))] };
}

/** Does a homework with these lessons, and hands in its code: once after the first lesson, and at the end. */
export async function* homework({ browser, site }, screen, names) {
  const visit = await newPage(browser, { viewport: screen.viewport, hasTouch: screen.hasTouch, firstVisit: true });
  const { page } = visit;
  const hasPoints = (id) => until(page, (id) => document.getElementById(id).textContent.includes("You got"), id);
  await page.goto(`${site.url}homework.html#${names.map((name) => `do=${name}`).join("&")}&number=${STUDENT}`);
  for (const [index, name] of names.entries()) {
    await until(page, (name) => document.querySelector("raft-playground")?.state?.scenario?.name === name, name);
    await prepare(page, screen);
    if (index === 0) {
      await page.locator("#early").dispatchEvent("click");
      await hasPoints("score");
      yield stopAt(page, "the code before the end");
      await page.locator("#back").dispatchEvent("click");
    }
    yield* withPage(page, tour(visit, "steps", name, false));
    await hasPoints("state");
    yield* withPage(page, tour(visit, "again", `${name} with its points`));
    await page.evaluate(() => window.layoutCheck.press(".forward button"));
  }
  await page.getByText("all lessons are done").waitFor();
  await hasPoints("score");
  yield stopAt(page, "the code at the end");
  await visit.close();
}

/** In each frame: the least that the package needs of a learning platform. */
function installPlatform() {
  window.API = { LMSInitialize() {}, LMSGetValue: () => "", LMSSetValue() {}, LMSCommit: () => "true", LMSFinish() {} };
}

/** In each frame: the layout check runs inside the package's frame, so that frame needs the clock that only a window gets. */
const installClockInFrame = `() => {
  const { parent } = window;
  window.parent = window;
  (${installClock})();
  window.parent = parent;
}`;

/** Does a package with these lessons. The window stands for the platform's frame. */
export async function* scorm({ browser, site }, screen, names) {
  for (const [name, content] of Object.entries(files(DIST, names))) site.pages.set(`/${name}`, content);
  const { viewport, hasTouch } = screen;
  const scripts = [installPlatform, installClockInFrame];
  const { page, errors, close } = await newPage(browser, { viewport, hasTouch, scripts, realFrames: true, firstVisit: true });
  await page.goto(`${site.url}scorm.html`);
  const [frame] = page.mainFrame().childFrames();
  for (const name of names) {
    await frame.waitForURL(new RegExp(`scenario=${name}&`));
    await until(frame, (name) => document.querySelector("raft-playground")?.state?.scenario?.name === name, name);
    await prepare(frame, screen);
    yield* withPage(page, tour({ page: frame, errors }, "steps", name, false));
    await page.getByText("Your result is stored").waitFor();
    yield* withPage(page, tour({ page: frame, errors }, "again", `${name} with its points`));
    await frame.evaluate(() => void setTimeout(() => window.layoutCheck.press(".forward button")));
  }
  await close();
}
