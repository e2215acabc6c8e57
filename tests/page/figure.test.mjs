// Make a figure, as its author and its reader use it. Its property tests run natively.
import assert from "node:assert/strict";
import { after } from "node:test";
import { savedBy } from "./figures.mjs";
import { assertWords, wordsOf } from "./lesson_words.mjs";
import { test } from "./test.mjs";
import { inMore, appears, axeFindings, control, elapse, look, named, newPage, ready, shows, start } from "./visit.mjs";

const site = await start();
after(site.stop);

const CAPTION = "</script> & #1 <b>领导者</b>";
const LOST_WRITE = `partition S3 S4
request C11 S3 set x 8
wait 900ms
request C12 leader set x 9
wait 200ms
heal
wait 200ms`;

const captions = (page) => page.locator(".figure-steps textarea").evaluateAll((all) => all.map((one) => one.value));
const opened = (page) => appears(page, page.locator(".figure-steps"));

async function readUntil(reader, goal) {
  await reader.locator(".app").focus();
  for (let presses = 0; presses < 30 && !(await goal.isVisible()); presses += 1) await reader.keyboard.press("PageDown");
  await appears(reader, goal);
}

async function edit(how) {
  const { page } = await site.open("playground/?seed=7", { firstVisit: true, ...how });
  await ready(page);
  await page.evaluate((text) => void document.querySelector("raft-playground").run(text), LOST_WRITE);
  await appears(page, page.locator(".narrator", { hasText: "overwritten" }));
  await (await inMore(page, "[data-control=make-figure]")).click();
  await opened(page);
  return page;
}

test("a figure survives a reload, and its link asks the question and opens for editing again", async () => {
  const page = await edit({ viewport: { width: 1366, height: 650 } });
  await page.getByLabel("Caption of step (a)").click();
  await page.keyboard.insertText(CAPTION);
  await page.locator(".figure-question", { hasText: "Answer: Overwritten" }).locator("summary").click();
  await page.getByRole("button", { name: "What becomes of x←8?" }).click();
  const written = await captions(page);
  assert.equal(written[0], CAPTION, "typing replaces the narrator's words");

  assert.deepEqual(await axeFindings(page), []);
  await page.reload();
  await opened(page);
  assert.deepEqual(await captions(page), written);

  await control(page, "figure-link").click();
  await shows(page, (root) => root.querySelector("dialog input")?.value);
  const { page: reader } = await site.open(new URL(await page.locator("dialog input").inputValue()).hash, { firstVisit: true });
  await appears(reader, reader.locator("#sentence", { hasText: CAPTION }));
  assert.equal(await reader.locator(".notice, .drawer").count(), 0);

  await readUntil(reader, named(reader, "Overwritten"));
  assert.equal(await reader.locator(".taught").count(), 0, "it has no hint of free play");
  assert.doesNotMatch(await reader.locator(".top").textContent(), /overwritten/i, "the title has no answer");
  assert.equal(await reader.locator("td.masked").count(), 0, "committed entries still look committed");
  await named(reader, "Overwritten").click();
  await appears(reader, reader.locator("#sentence", { hasText: "Right:" }));
  await named(reader, "Edit figure").click();
  await opened(reader);
  assert.deepEqual(await captions(reader), written);
  assert.equal(await reader.locator(".asks summary").textContent(), "Ask: What becomes of x←8?");
});

test("on a phone the steps stack, and keys remove one, bring it back and add a moment", async () => {
  const page = await edit({ viewport: { width: 390, height: 664 } });
  const proposed = await captions(page);
  assert.equal(await look(page, (root) => root.querySelector(".figure-editor").scrollWidth), 390);
  await named(page, "Remove step (b)").press("Enter");
  assert.equal((await captions(page)).length, proposed.length - 1);
  await page.keyboard.press("Enter");
  assert.deepEqual(await captions(page), proposed);
  await page.getByRole("slider").press("Home");
  assert.ok(await page.locator(".figure-preview").isVisible());
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  assert.match((await captions(page))[0], /^The servers just started and have no leader yet\./);
});

test("an own question is handed over as a file, which starts under Canvas's policy, and prints all steps", async () => {
  const page = await edit({ viewport: { width: 1366, height: 650 } });
  const steps = (await captions(page)).length;
  await page.locator(".figure-question summary").nth(1).click();
  await page.getByRole("button", { name: "Your own question" }).click();
  await page.keyboard.insertText("Why does x←8 wait?");
  for (const answer of ["Too old", CAPTION, "Too large", "No leader"]) {
    await page.keyboard.press("Tab");
    await page.keyboard.type(answer);
    await page.keyboard.press("Tab");
    if (["Too old", CAPTION].includes(answer)) await page.keyboard.press("Space");
  }
  assert.equal(await page.getByRole("radio", { checked: true }).getAttribute("aria-label"), "Answer B is right");
  await page.getByLabel("Why is that right?").fill("Two of five are too few.");
  assert.deepEqual(await axeFindings(page), []);
  const { bytes } = await savedBy(page, "figure-file");

  const headers = { "content-type": "text/html", "content-security-policy": "script-src 'self' 'unsafe-eval' 'unsafe-inline'" };
  await page.route("**/upload.html", (route) => route.fulfill({ headers, body: bytes }));
  await page.goto(`${site.site.url}upload.html`);
  await ready(page);
  await readUntil(page, named(page, CAPTION));
  await named(page, CAPTION).click();
  await appears(page, page.locator("#sentence", { hasText: /Right:.*Two of five are too few/s }));

  await page.emulateMedia({ media: "print" });
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assert.equal(await page.locator(".printed-steps figure:visible").count(), steps);
  const [sheet, host] = await Promise.all([".printed-steps", "raft-playground"].map((one) => page.locator(one).boundingBox()));
  assert.ok(sheet.height <= host.height, "the element grows with its steps");
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  assert.equal(await page.locator(".printed-steps, [data-grows-in-print]").count(), 0);
});

test("a printed course page has all steps of its lessons", async () => {
  const lesson = (name) => `<raft-playground id="${name}" scenario="${name}"></raft-playground>`;
  const html = `${lesson("log-figure-8")}<p style="height: 4000px"></p>${lesson("election-first")}`;
  site.site.pages.set("/lessons.html", `<!doctype html><script type="module" src="raft-playground.js"></script>${html}`);
  const { page, errors } = await newPage(site.browser, { firstVisit: true, prefetches: true });
  await page.goto(`${site.site.url}lessons.html`);
  await ready(page);
  await elapse(page, 1_000);
  // The code for the steps arrives in the background.
  await page.waitForFunction(
    () => {
      const captionsOf = ({ shadowRoot }) => [...shadowRoot.querySelectorAll(".printed-steps figcaption")].map((one) => one.textContent);
      dispatchEvent(new Event("beforeprint"));
      window.printed = [...document.querySelectorAll("raft-playground")].map(captionsOf);
      dispatchEvent(new Event("afterprint"));
      return window.printed.every((captions) => captions.length > 0);
    },
    null,
    { polling: 50 },
  );
  const [near, far] = await page.evaluate(() => window.printed);
  assertWords(near[0], wordsOf("log-figure-8", "say"));
  assertWords(far[0], wordsOf("election-first", "say"));
  assert.ok(near.length >= 6 && far.length >= 3, `${near.length} and ${far.length} steps`);
  assert.deepEqual(errors, []);
});

test("Back closes the editor, and an edited figure is offered again, also in a later visit", async () => {
  const page = await edit();
  await page.getByLabel("Caption of step (a)").fill("Mine");
  await page.goBack();
  await appears(page, page.locator(".narrator", { hasText: "overwritten" }));
  await (await inMore(page, "[data-control=make-figure]")).click();
  await opened(page);
  assert.equal((await captions(page))[0], "Mine");

  await page.goto(`${site.site.url}teach/`);
  await page.getByText("Your earlier figures (1)").click();
  await control(page, "figure-reopen").click();
  await opened(page);
  assert.equal((await captions(page))[0], "Mine");
});
