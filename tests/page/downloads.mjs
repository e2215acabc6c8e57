// What a first visit downloads, for sizes.test.mjs and measure_downloads.mjs. docs/size.md has the results.
import { readFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";
import { DIST } from "./serve.mjs";
import { newPage, ready } from "./visit.mjs";

/** The one limit for every way to a lesson or to free play. */
const ENTRANCE_KB = 700;

async function startLearning(page) {
  await page.getByText("Learn Raft", { exact: true }).click();
  await page.getByRole("button", { name: /^Next/ }).waitFor();
  await page.locator("#text").waitFor();
}

/** Each has a limit in KB for what is downloaded until `done` resolves. */
export const FIRST_VISITS = [
  { what: "a lesson in a course page", path: "a-course.html", limit: ENTRANCE_KB, done: ready },
  { what: "a link to a lesson", path: "?scenario=log-figure-8", limit: ENTRANCE_KB, done: ready },
  { what: "the page of the first lesson", path: "learn/story-1-one-server/", limit: ENTRANCE_KB, done: ready },
  { what: "free play", path: "playground/", limit: ENTRANCE_KB, done: ready },
  { what: "Learn Raft", path: "", limit: ENTRANCE_KB, done: startLearning },
  {
    what: "the first exercise of Write Raft with its servers",
    path: "?write=1",
    limit: 1_140,
    done: (page) => page.locator(".servers.loaded").waitFor(),
  },
];

/**
 * Adds the course page to a site, and returns a function that visits a path until `done` resolves. That function returns the
 * kilobytes that were downloaded, with Brotli, and a list of the files.
 */
export function downloadsFrom(site, browser) {
  site.pages.set(
    "/a-course.html",
    '<script type="module" src="raft-playground.js"></script><raft-playground scenario="log-figure-8"></raft-playground>',
  );
  const sizes = new Map();
  const sizeOf = (path) => {
    if (!sizes.has(path)) sizes.set(path, brotliCompressSync(site.pages.get(path) ?? readFileSync(DIST + path)).length / 1000);
    return sizes.get(path);
  };
  return async (path, done) => {
    const { page, close } = await newPage(browser, { firstVisit: true, realFrames: true, prefetches: true });
    const paths = new Set();
    page.on("response", (response) => response.ok() && response.url().startsWith(site.url) && paths.add(new URL(response.url()).pathname));
    await page.goto(site.url + path);
    await done(page);
    await close();
    return [[...paths].reduce((sum, path) => sum + sizeOf(path.replace(/\/$/, "/index.html")), 0), [...paths].join(" ")];
  };
}
