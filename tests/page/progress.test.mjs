// The file that takes a learner's work to another device. player/src/progress/file/tests.rs has the rules of the merge.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { chooseFile, drawn, inMenu, item, newPage, saved, start, state, until } from "./visit.mjs";
import { learner, result, textIn } from "./writing.mjs";

const { browser, site, stop } = await start();
after(stop);

const button = (page, name) => inMenu(page.getByRole("button", { name, exact: true, includeHidden: true }).first());
const load = (page, buffer) =>
  chooseFile(page, { name: "a.txt", mimeType: "text/plain", buffer }, () => button(page, "Load progress").press("Enter"));

/** A browser with a finished lesson and a text for exercise 1. */
function device(path, lesson, task) {
  const stored = { progress: `raft-progress 1\ndone ${lesson}\n`, write: JSON.stringify({ 1: task }) };
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name: `raft-playground ${name}`, value }));
  const origins = [{ origin: new URL(site.url).origin, localStorage }];
  return learner(browser, site.url + path, { storageState: { cookies: [], origins } });
}

test("Learn and Write Raft load each other's file, keep the work of both, and run its code only after Run", async () => {
  const [learn, code] = await Promise.all([
    device("?at=learn/", "basics-1-crash", { text: "return true;", savedAt: 2 }),
    device("?write=1", "election-first", { text: "return false;", savedAt: 1 }),
  ]);
  const { page } = code;
  await result(page);
  await load(page, (await saved(learn.page, () => button(learn.page, "Save progress").press("Enter"))).bytes);
  await page.getByText(/^Added from the file: finished lessons \(1\), .* versions of code in Write Raft \(1\)/).waitFor();
  await page.getByText("Some of this code came from a file").waitFor();
  assert.equal(await textIn(page), "return true;");
  await item(page, "Earlier version").click();
  await button(page, "Run").click();
  assert.equal((await result(page)).code, "return false;");
  await item(page, "Earlier version").click();
  await page.getByText("Some of this code came from a file").waitFor();

  await load(learn.page, Buffer.from("servers 3"));
  await learn.page.getByText("this isn't a progress file").first().waitFor();
  await load(learn.page, (await saved(page, () => button(page, "Save progress").press("Enter"))).bytes);
  await learn.page.getByText("versions of code in Write Raft (1)").first().waitFor();
  assert.equal(await learn.page.locator(".river .done").count(), 2);
  assert.deepEqual([...learn.errors, ...code.errors], []);
});

test("the site stores a finished lesson, and a host page stores nothing, with the element or with an iframe", async () => {
  const script = '<script type="module" src="raft-playground.js"></script>';
  site.pages.set("/element.html", `${script}<raft-playground scenario="basics-1-crash"></raft-playground>`);
  site.pages.set("/iframe.html", '<iframe src="./?scenario=basics-1-crash" width="1000" height="700"></iframe>');
  for (const [path, isSite] of [
    ["?scenario=basics-1-crash", true],
    ["element.html", false],
    ["iframe.html", false],
  ]) {
    const { page, close } = await newPage(browser, { firstVisit: true, realFrames: true, reducedMotion: "reduce" });
    await page.goto(site.url + path);
    const frame = page.frames().at(-1);
    await until(frame, () => document.querySelector("raft-playground")?.state);
    const onward = frame.locator('[data-control="show-answer"]:visible, [data-control="next-sentence"]:visible').first();
    do {
      await onward.click();
      await until(frame, () => !document.querySelector("raft-playground").state.playing);
      await state(frame);
      await drawn(frame);
    } while (await onward.count());
    const stored = await page.evaluate(() => ({ ...localStorage }));
    if (isSite) assert.match(stored["raft-playground progress"], /done basics-1-crash/);
    else assert.deepEqual(stored, {}, path);
    await close();
  }
});

test("the second click of a double click doesn't confirm Reset, although a phone scrolls the question to the pointer", async () => {
  const scripts = [() => (localStorage["raft-playground progress"] = "raft-progress 1\ndone election-first\n")];
  const { page } = await newPage(browser, { firstVisit: true, scripts, viewport: { width: 390, height: 664 } });
  await page.goto(`${site.url}?at=learn/`);
  await button(page, "Reset").click();
  await button(page, "Delete progress").dispatchEvent("click", { detail: 2 });
  await state(page);
  assert.match(await page.evaluate(() => localStorage["raft-playground progress"]), /done election-first/);
  await button(page, "Delete progress").click();
  await until(page, () => localStorage["raft-playground progress"] === "raft-progress 1\n");
});
