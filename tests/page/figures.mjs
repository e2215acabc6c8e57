// Making a figure and saving its pictures, for tests and for the README.
import { unzipSync } from "fflate";
import { appears, control, openLesson, saved } from "./visit.mjs";

/** The figure with which the README opens. */
export const LOST_WRITE = `title A cut-off leader loses a write
servers 5
seed 1
option no-op off
elect S5
request C1 S5 set x 7
until all commit 1
wait 20ms
say S5 leads term 1. All five servers have committed x←7.
partition S4 S5
request C11 S5 set x 8
until S4 log 2
wait 30ms
say The network splits. x←8 reaches only two servers, so it waits.
elect S2
request C12 S2 set x 9
until S1 S2 S3 commit 2
wait 20ms
say S2 wins term 2 and commits x←9. S5 still thinks that it leads.
heal
until all commit 2
wait 30ms
say The split heals. x←8 was never committed, and is overwritten.`;

/** The most that a picture has to fit. */
export const CROWDED = `title Nine servers with long logs
servers 9
option load-interval 10ms
elect S1
wait 2s
say Long logs.
partition S1 S4
compact S2
pause S3
crash S9
wait 1s
say A snapshot and faults.`;

/** Opens a lesson or a scenario in the editor of figures. */
export async function makeFigure(page, scenario) {
  await openLesson(page, scenario);
  await page.locator(".app").press("s");
  await page.locator('dialog [data-control="make-figure"]').click();
  await appears(page, page.locator(".still-picture").first());
}

/** The file that a button saves. */
export const savedBy = (page, name) => saved(page, () => control(page, name).click());

/** The numbered files in a saved ZIP file, or else the saved file itself. */
export function filesIn(file) {
  if (!file.name.endsWith(".zip")) return [file];
  return Object.entries(unzipSync(file.bytes)).map(([name, bytes]) => ({ name, bytes: Buffer.from(bytes) }));
}

/** Presses some of the editor's choices, such as `logs` and `slide`, and returns the files of a format. */
export async function savedAs(page, choices, format = "svg") {
  for (const choice of choices) await control(page, `figure-${choice}`).click();
  return filesIn(await savedBy(page, `figure-${format}`));
}
