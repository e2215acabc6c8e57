// Times every feature through the interface that people use, on a usual input and on one that is ten times as large.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { serveDist } from "../serve.mjs";
import { ready } from "../visit.mjs";
import { Dice } from "../walk/dice.mjs";
import { costInLab, costInPage } from "./costs.mjs";
import { LAB_FEATURES } from "./lab_features.mjs";
import { HOST_PAGES, PAGE_FEATURES } from "./page_features.mjs";
import { printHead, printRow } from "./table.mjs";

export const FEATURE_NAMES = [...Object.keys(PAGE_FEATURES), ...Object.keys(LAB_FEATURES)];
/** The features of a brief run, which uses only the usual size. */
const BRIEF_NAMES = ["lesson-file", "lab-run-lesson"];

/** Measures the features with these names, or all of them if there are no names. */
export async function measureFeatures(browser, weigh, { names, seed, isBrief }) {
  const defaults = isBrief ? BRIEF_NAMES : FEATURE_NAMES;
  const chosen = names.length ? names : defaults;
  const lab = process.env.RAFT_LAB && resolve(process.env.RAFT_LAB);
  // This server doesn't compress, because that would delay the first download of each file by seconds.
  const site = await serveDist();
  for (const [path, html] of Object.entries(HOST_PAGES)) site.pages.set(path, html);
  const folder = await mkdtemp(join(tmpdir(), "raft-features-"));
  const openPage = (path, script) => openInNewContext(browser, site.url + path, script);

  async function costOf(name, feature, size) {
    const input = { size, ...(await saved(folder, await feature.input(new Dice(seed), size, openPage))) };
    if (name in LAB_FEATURES) return costInLab(lab, folder, feature.words(input));
    return costInPage(await openPage(feature.path, feature.script), weigh, feature, input);
  }

  try {
    printHead(seed);
    for (const name of chosen.filter((name) => lab || name in PAGE_FEATURES)) {
      const feature = PAGE_FEATURES[name] ?? LAB_FEATURES[name];
      let usual;
      for (const size of isBrief ? [feature.usual] : [feature.usual, 10 * feature.usual]) {
        const cost = await costOf(name, feature, size).catch((error) => ({ error }));
        printRow(name, feature, size, cost, usual);
        // A cost that is too high is no failure, but a feature that the benchmark can't use is.
        if (cost.error) process.exitCode = 1;
        usual = cost;
      }
    }
    if (!lab && chosen.some((name) => name in LAB_FEATURES)) console.log("Skipped raft-lab. Set RAFT_LAB to the path of a release build.");
  } finally {
    site.close();
    await rm(folder, { recursive: true });
  }
}

/** Opens a page as on a first visit. It gets no service worker, which would download the whole site during the measurement. */
async function openInNewContext(browser, url, script) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, serviceWorkers: "block" });
  const page = await context.newPage();
  if (script) await page.addInitScript(script);
  await page.goto(url);
  // Write Raft has no state of its own, and its features wait for the first result instead.
  if (!script && (await page.locator("raft-playground").count())) await ready(page);
  return page;
}

/** Saves a text, or several texts by file name. Returns the first `text`, and the paths of the `files`. */
async function saved(folder, input) {
  const texts = Object.entries(typeof input === "string" ? { "input.txt": input } : input);
  for (const [name, text] of texts) await writeFile(join(folder, name), text);
  return { text: texts[0][1], files: texts.map(([name]) => join(folder, name)) };
}
