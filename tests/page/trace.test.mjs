// Opening the log of another Raft implementation: by drop, by paste and with the file dialog.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { test } from "./test.mjs";
import { chooseFile, control, holds, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const log = (name) => readFile(new URL(`../trace/${name}.jsonl`, import.meta.url), "utf8");
const WRONG = await log("commit-earlier-term");
const SENTENCE = "Line 20: S1 commits entry 1 of an earlier term.";

/** Drops or pastes a file onto the playground, as a browser does. */
const bring = (page, kind, name, text) =>
  page.evaluate(
    ([kind, name, text]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name));
      const event =
        kind === "drop"
          ? new DragEvent(kind, { dataTransfer: data, bubbles: true })
          : new ClipboardEvent(kind, { clipboardData: data, bubbles: true });
      document.querySelector("raft-playground").shadowRoot.querySelector(".app").dispatchEvent(event);
    },
    [kind, name, text],
  );

for (const kind of ["drop", "paste"]) {
  test(`after a ${kind}, a log opens at its first wrong decision`, async () => {
    const { page, errors } = await open("?seed=1");
    await bring(page, kind, "test.log", WRONG);
    await page.getByText(SENTENCE).waitFor();
    await holds(page, (state) => state.now_us === 584_000 && !state.playing && state.servers.length === 3);
    assert.deepEqual(errors, []);
  });
}

test("with the keyboard alone, a visitor opens a log, looks around and returns to the wrong decision", async () => {
  const { page, errors } = await open("?seed=1");
  await control(page, "share").press("Enter");
  // The dialog takes the focus when it opens.
  await page.locator("dialog.share:focus, dialog.share :focus").waitFor();
  await page.locator("dialog summary").press("Enter");
  await page.locator("[data-control='pick-file']").focus();
  const file = { name: "test.log", mimeType: "text/plain", buffer: Buffer.from(WRONG) };
  await chooseFile(page, file, () => page.keyboard.press("Enter"));
  await page.getByText(SENTENCE).waitFor();
  await page.keyboard.press("Home");
  await holds(page, (state) => state.now_us === 0);
  await page.getByText("Go there").focus();
  await page.keyboard.press("Enter");
  await holds(page, (state) => state.now_us === 584_000);
  assert.deepEqual(errors, []);
});

test("a file with several tests shows the failed one first", async () => {
  const { page } = await open("?seed=1");
  const text = `=== RUN   TestRight\n${await log("correct-1")}--- PASS\n=== RUN   TestWrong\n${WRONG}FAIL\n`;
  await bring(page, "drop", "test.log", text);
  await page.getByText("2 other lines skipped").waitFor();
  const menu = page.locator("[data-menu='run']");
  assert.deepEqual(await menu.locator("option").allInnerTexts(), ["✓ TestRight", "✗ TestWrong"]);
  await menu.selectOption("✓ TestRight");
  await page.getByText("Every decision follows Raft.").waitFor();
});

test("a log without a proven mistake opens at its suspicious line, and says what would settle it", async () => {
  const { page, errors } = await open("?seed=1");
  await bring(page, "drop", "test.log", await log("by-hand/vote-lost-in-crash"));
  await page.getByText("Line 4 is suspicious: S1 restarts in term 4").waitFor();
  await page.getByText("unless the reply in line 3 never left. To settle it").waitFor();
  await holds(page, (state) => state.now_us > 0 && state.servers[0].term === 4);
  assert.equal(await page.getByText("Every decision follows Raft.").count(), 0);
  assert.equal(await page.locator('[data-verdict="safe"]').count(), 0);
  assert.deepEqual(errors, []);
});

test("a log with events that aren't understood says which", async () => {
  const { page } = await open("?seed=1");
  await bring(page, "drop", "test.log", '{"server":"n1","event":"VoteRequest"}\n');
  const remark = page.getByText("Line 1: “VoteRequest” isn't a known event.");
  await remark.waitFor();
  await page.getByText("No decision was read").waitFor();
  assert.equal(await page.locator('[data-verdict="safe"]').count(), 0, "nothing was checked");
  assert.equal(await page.getByText("Every decision follows Raft.").count(), 0);
});

test("a saved run shows its seed, and a mistake without consequences", async () => {
  const { page } = await open("?seed=1");
  const state = { server: "S1", state: "candidate", currentTerm: 1, votedFor: "S1", log: [] };
  const args = { term: 1, candidateId: "S1", lastLogIndex: 0, lastLogTerm: 0 };
  const late = { ...state, event: "RequestVote", from: "S2", args, reply: { term: 2, voteGranted: false } };
  await bring(page, "drop", "seed-86.jsonl", [{ run: "seed 86", servers: 3 }, state, late].map((line) => JSON.stringify(line)).join("\n"));
  await page.getByText("Line 3: S1 stays in term 1, but S2's reply has term 2. This is harmless").waitFor();
  assert.equal(await page.locator('[data-show="seed"]').textContent(), "86");
  assert.equal(await page.getByText("Every decision follows Raft.").count(), 0);
});

test("on a phone, the sentence and its buttons fit on the screen", async () => {
  const { page } = await open("?seed=1", { viewport: { width: 390, height: 844 } });
  await bring(page, "drop", "test.log", WRONG);
  await page.getByText(SENTENCE).waitFor();
  const boxes = await page.locator(".trace, .trace button").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().right));
  assert.ok(boxes.length === 3 && boxes.every((right) => right <= 390), boxes.join());
  await page.getByText("Continue with Raft").click();
  await page.getByText("From here on, the servers follow Raft").first().waitFor();
});

test("text that is neither a log nor a scenario is refused, and the run goes on", async () => {
  const { page } = await open("?seed=1");
  await bring(page, "drop", "notes.txt", "buy milk\n");
  await page.getByText("Can't open notes.txt").waitFor();
  await holds(page, (state) => state.servers.length === 5);
});
