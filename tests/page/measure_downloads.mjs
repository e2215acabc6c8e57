// Prints the downloads of docs/size.md: until each first visit is ready, and after all prefetching (after cargo xtask dist).
//
//     node tests/page/measure_downloads.mjs
import { downloadsFrom, FIRST_VISITS } from "./downloads.mjs";
import { elapse, ready, start } from "./visit.mjs";

/** Nothing announces the end of prefetching, so it counts as over when the page has requested nothing for this long. */
const QUIET_MS = 4_000;

async function prefetch(page) {
  do await elapse(page, QUIET_MS);
  while (await page.waitForEvent("request", { timeout: QUIET_MS }).catch(() => undefined));
}

const { site, browser, stop } = await start();
const download = downloadsFrom(site, browser);
const inChinese = { what: "a link to a lesson in Chinese", path: "zh/?scenario=log-figure-8", done: ready };
for (const { what, path, done } of [...FIRST_VISITS, inChinese]) {
  const [untilReady] = await download(path, done);
  const [inTotal] = await download(path, (page) => done(page).then(() => prefetch(page)));
  console.log(`${what}: ${Math.round(untilReady)} KB until ready, ${Math.round(inTotal)} KB with prefetching`);
}
await stop();
