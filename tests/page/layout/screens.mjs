// The screens that are measured, and the visits on each. A visit yields the `page` at each stop, with its `label` and `faults`.
import assert from "node:assert/strict";
import { installLayoutCheck } from "../layout.mjs";
import { drawn, ready, shows } from "../visit.mjs";

/** The window around an embed without a height. */
const TALL = 1000;

export function screen(kind, width, height, more) {
  const name = `${kind} ${width}x${height ?? "auto"}`;
  return { name, viewport: { width, height: height ?? TALL }, height, letters: 12, target: 24, folder: "", ...more };
}

export const PHONE = { hasTouch: true, target: 44 };

/**
 * With `hasDetails`, the tabs of Details are visited.
 */
export const SCREENS = [
  screen("embed", 358, 420, { isEmbedded: true, ...PHONE }),
  screen("embed", 680, 420, { isEmbedded: true, hasDetails: true }),
  screen("embed", 358, null, { isEmbedded: true, ...PHONE }),
  screen("embed", 680, null, { isEmbedded: true }),
  screen("phone", 390, 664, { ...PHONE, hasDetails: true }),
  screen("sideways", 844, 390, { ...PHONE }),
  screen("tablet", 820, 1180, { hasDetails: true }),
  screen("laptop", 1366, 650),
  screen("drawer", 1366, 650, { hasDrawer: true }),
  screen("desktop", 1920, 1080),
  screen("zoomed", 640, 400),
  screen("Chinese", 390, 664, { ...PHONE, folder: "zh/" }),
  screen("Chinese", 1366, 650, { folder: "zh/" }),
  screen("presented", 1024, 768, { letters: 18, presents: true }),
  screen("presented", 1920, 1080, { letters: 18, presents: true }),
];

/** Waits until the playground of a page or a frame is drawn, and installs the layout check there. */
export async function prepare(page, screen) {
  await ready(page);
  await shows(page, () => true);
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  await drawn(page);
  await page.evaluate(installLayoutCheck, screen);
}

/** Opens a playground with these options, which a build without prerendered pages understands too. `site` is from `start`. */
export async function enter(site, screen, options, scripts = []) {
  const { viewport, hasTouch = false, isEmbedded, height, folder } = screen;
  const how = { viewport, hasTouch, scripts, firstVisit: true };
  const attributes = Object.entries(options).map(([name, value]) => `${name}="${value}"`);
  if (height) attributes.push(`style="height: ${height}px"`);
  const body = `<style>body { margin: 0 }</style><raft-playground ${attributes.join(" ")}></raft-playground>`;
  const visit = await (isEmbedded ? site.openPage(body, how) : site.open(`${folder}?${new URLSearchParams(options)}`, how));
  const { page } = visit;
  await prepare(page, screen);
  if (screen.hasDrawer) await page.evaluate(() => window.layoutCheck.press("[data-control=all-tools]"));
  return visit;
}

/** Follows one of tours.mjs. */
export async function* tour({ page, errors }, name, ...how) {
  await page.evaluate(
    ([name, how]) => {
      window.tour = window.layoutCheck.tours[name](...how);
    },
    [name, how],
  );
  for (;;) {
    const { done, value } = await page.evaluate(() => window.tour.next());
    if (done) return;
    yield { page, label: value.label, faults: [...value.faults, ...errors.splice(0).map((error) => `error: ${error}`)] };
  }
}

/** `isThorough` says of a lesson whether its cards and wrong moves are measured too. */
export async function* lessons(site, screen, names, isThorough) {
  if (!names.length) return;
  const visit = await enter(site, screen, { scenario: "basics-1-crash" });
  if (screen.presents) {
    for (const name of names.filter(isThorough)) await visit.page.evaluate((name) => window.layoutCheck.tours.rehearse(name), name);
    await visit.page.evaluate(() => window.layoutCheck.key("P"));
  }
  for (const name of names) {
    yield* tour(visit, "lesson", name, isThorough(name) && !screen.presents);
  }
  await visit.close();
}

/** Free play; and Details, there and in a lesson. */
export async function* freePlay(site, screen) {
  const visit = await enter(site, screen, { seed: 1 });
  if (screen.presents)
    await visit.page.evaluate(() => window.layoutCheck.tours.remember("free play").then(() => window.layoutCheck.key("P")));
  yield* tour(visit, "freePlay", !screen.presents);
  if (screen.hasDetails) {
    yield* tour(visit, "details", "free play");
    await visit.page.evaluate(() => window.layoutCheck.open("log-figure-8"));
    yield* tour(visit, "details", "log-figure-8");
  }
  await visit.close();
}

/** Whether the screen shows the site as a visitor first finds it. */
export const hasPages = ({ isEmbedded, hasDrawer, presents }) => !isEmbedded && !hasDrawer && !presents;

/** The start page and the longest recaps come first. */
export const PAGES = [
  "",
  "recap/the-last-seat/",
  "recap/log-replication/",
  "recap/safety/",
  "recap/elections/",
  "learn/",
  "chapter/log-replication/",
  "recap/",
  "paper/",
  "finish/",
  "test/",
  "cluster/",
  "teach/",
];

/** In the page: a reader who has begun, and so has more on the pages of the course. */
function beginCourse() {
  const done = ["story-1-one-server", "story-2-sold-twice", "log-you-append missed"].map((lesson) => `done ${lesson}\n`);
  if (location.protocol === "http:") localStorage["raft-playground progress"] = `raft-progress 1\n${done.join("")}`;
}

/** Some of `PAGES`. */
export async function* pages(site, screen, paths) {
  for (const path of paths) {
    const visit = await (path ? enter(site, screen, { at: path }, [beginCourse]) : enter(site, screen, {}));
    if (path) yield* tour(visit, "still", path, /^recap\/./.test(path) ? ":is(.onward, .forward) a" : undefined);
    else yield* tour(visit, "welcome");
    await visit.close();
  }
}

/** Fails with the faults of a visit. `FAULTS=100` shows more of them. */
export async function assertFits(t, stops) {
  const found = [];
  let screens = 0;
  for await (const { label, faults } of stops) {
    screens += 1;
    found.push(...faults.map((fault) => `${label}: ${fault}`));
  }
  t.diagnostic(`${screens} screens, ${found.length} faults`);
  assert.deepEqual(found.slice(0, Number(process.env.FAULTS ?? 30)), []);
}
