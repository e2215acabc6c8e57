// Scenario files that a visitor drops on the page.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { control, holds, look, notice, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const drop = (page, bytes, name = "mine.raft") =>
  look(
    page,
    (root, [bytes, name]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
      const app = root.querySelector(".app");
      app.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true, composed: true }));
    },
    [[...bytes], name],
  );

test("a file is read in UTF-16 and with old line ends, and rejected in an unknown encoding", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await drop(page, Buffer.from("\ufefftitle From Notepad\r\nservers 3\r\nwait 1s\r\n", "utf16le"));
  await holds(page, (state) => state.servers.length === 3 && state.scenario.title === "From Notepad");
  await drop(page, Buffer.from("title From a Mac\rservers 4\rwait 1s\r"));
  await holds(page, (state) => state.servers.length === 4 && state.scenario.title === "From a Mac");
  await drop(page, Buffer.from("title Caf\xe9\nservers 5\n", "latin1"));
  await notice(page, "line 1 is not valid UTF-8: save the file as UTF-8 in your editor").waitFor();
  assert.deepEqual(errors, []);
});

test("contradicting logs are reported with their line", async () => {
  const { page, errors } = await open("?seed=1&paused");
  const lines = ["state S1 S3 term 5 log 1 1 3", "state S2 term 5 log 1 2 3", "elect S1 term 6", "request set x 1"];
  await drop(page, Buffer.from(["servers 3", ...lines, "until all commit 4", "expect no violation"].join("\n")));
  await holds(page, (state) => state.servers.length === 3);
  await control(page, "play").click();
  await holds(page, (state) => state.scenario.over);
  const { scenario, violations } = await state(page);
  assert.deepEqual([scenario.failures, violations], [[], []]);
  await page.locator(".guide", { hasText: "⚠ S1 and S2 can't both have these logs" }).waitFor();
  await page.locator(".guide button", { hasText: "line 3" }).click();
  await page.locator(".errors", { hasText: "line 3 S1 and S2 can't both have these logs" }).waitFor();
  assert.deepEqual(errors, []);
});

test("a scenario with errors opens in the editor, where all of them are marked", async () => {
  const { page, errors } = await open("?seed=1&paused", { viewport: { width: 390, height: 844 } });
  await drop(page, Buffer.from("title Mine\nserfers 3\nelect S1\ncrahs S1\n"));
  await notice(page, "Can't run mine.raft yet: line 2, column 1").waitFor();
  assert.deepEqual(await page.locator(".drawn .wrong u").allInnerTexts(), ["serfers", "crahs"]);
  assert.equal(await look(page, (root) => root.activeElement.tagName), "TEXTAREA", "the caret is at the first one");
  assert.equal((await state(page)).servers.length, 5, "the cluster stays");
  assert.deepEqual(errors, []);
});

test("a picture is answered with what can be opened", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await drop(page, Buffer.from("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "latin1"), "photo.png");
  await notice(page, "Can't open photo.png: it is not a text file. You can open a scenario, a saved session,").waitFor();
  assert.deepEqual(errors, []);
});
