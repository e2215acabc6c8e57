// What the tests of the kit and of the recipes share.
import { readFileSync } from "node:fs";
import { unzipSync } from "fflate";
import { writeAll } from "../../xtask/site/html.mjs";
import { DIST } from "./serve.mjs";
import { control, ready, shows } from "./visit.mjs";

export const kitBytes = () => readFileSync(`${DIST}raft-playground-kit.zip`);

/** Unzips the kit into a folder, and returns the names of its files. */
export function unzipKit(folder) {
  const files = unzipSync(kitBytes());
  writeAll(folder, files);
  return Object.keys(files);
}

export const CAPTION = 'A </script> <!-- &amp; & "b"; *c* $& 领导者.';
const FIGURE = `title A & </title>\nservers 3\n\nelect S1\nwait 50ms\nsay ${CAPTION}\n\n\n    crash S1\nsay The end.\n`;

/** Opens a scenario whose words could break a page, and then the Embed dialog. */
export async function embedFigure(page) {
  await ready(page);
  await page.evaluate((text) => document.querySelector("raft-playground").open(text), FIGURE);
  await page.locator(".app").press("<");
  await shows(page, (root) => root.querySelector(".snippet"));
}

/** Waits until that scenario is at its first step, without tools or notices. */
export async function showsFigure(page) {
  await page.locator("raft-playground").scrollIntoViewIfNeeded();
  await ready(page);
  const isShown = (root, caption) =>
    root.querySelector("#sentence")?.textContent.includes(caption) && !root.querySelector(".drawer, .notice");
  await shows(page, isShown, CAPTION);
}

/** Clicks a button, and returns its download. */
export async function downloaded(page, id) {
  const [download] = await Promise.all([page.waitForEvent("download"), control(page, id).click()]);
  return download;
}
