// The ordinary logs of a real cluster: opening them, the picture, and what would have prevented the incident.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after } from "node:test";
import { gzipSync } from "node:zlib";
import { sampleOf } from "../sweep.mjs";
import { installLayoutCheck } from "./layout.mjs";
import { test } from "./test.mjs";
import { axeFindings, chooseFile, control, holds, named, notice, ONLY_COLOURS, saved, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const LOGS = new URL("../../crates/incident/tests/logs/", import.meta.url);
const QUORUM_LOST = "No leader for 13.6 s: node-1 and node-3 had stopped.";

const filesOf = (folder) =>
  readdirSync(new URL(folder, LOGS)).map((name) => ({
    name,
    mimeType: "text/plain",
    buffer: readFileSync(new URL(`${folder}/${name}`, LOGS)),
  }));

const headline = (page, text) => page.getByRole("heading", { name: text }).waitFor();

/** Drops files onto the playground, or pastes a text, as a browser does. */
const bring = (page, what) =>
  page.evaluate(
    (what) => {
      const data = new DataTransfer();
      if (typeof what === "string") data.setData("text/plain", what);
      else for (const [name, bytes] of what) data.items.add(new File([Uint8Array.from(atob(bytes), (byte) => byte.charCodeAt(0))], name));
      const event = data.files.length
        ? new DragEvent("drop", { dataTransfer: data, bubbles: true })
        : new ClipboardEvent("paste", { clipboardData: data, bubbles: true });
      document.querySelector("raft-playground").shadowRoot.querySelector(".app").dispatchEvent(event);
    },
    typeof what === "string" ? what : what.map(({ name, buffer }) => [name, buffer.toString("base64")]),
  );

test("dropped logs, some of them compressed, get a headline, and nothing leaves the browser", async () => {
  const { page, errors } = await open("", { firstVisit: true });
  const requests = [];
  await control(page, "for-operators").click();
  page.on("request", (request) => requests.push(`${request.method()} ${request.url()}`));
  const [first, ...others] = filesOf("etcd-json-quorum-lost");
  await bring(page, [{ name: `${first.name}.gz`, buffer: gzipSync(first.buffer) }, ...others]);
  await headline(page, QUORUM_LOST);
  await page.getByText("Nothing leaves this browser.").waitFor();
  assert.equal(await page.locator("[data-verdict], table").count(), 0);
  const isOfProgram = (request) =>
    /^GET [^?]*\/(app-\w+\/(playground-[\w.-]+|lessons\/[\w-]+\.raft)|site\/pictures\/cluster-light\.png)$/.test(request);
  assert.deepEqual([requests.filter((request) => !isOfProgram(request)), errors], [[], []]);
});

test("I run a cluster leads to Open logs, where one file says which others to add", async () => {
  const { page } = await open("", { firstVisit: true });
  const [one, two, three] = filesOf("etcd-json-quorum-lost");
  await control(page, "for-operators").click();
  await named(page, "Open logs").click();
  await chooseFile(page, two, () => page.getByRole("button", { name: "Open logs" }).click());
  await page.getByText("Add the logs of node-1 and node-3").waitFor();
  await chooseFile(page, [one, three], () => page.getByRole("button", { name: "Add logs" }).click());
  await headline(page, QUORUM_LOST);
});

test("lines can be pasted onto the page, or into the field for them", async () => {
  const { page } = await open("?seed=1");
  await bring(page, filesOf("form-text-3.1")[0].buffer.toString());
  await headline(page, "No leader for 13.6 s: 264a9568 couldn't reach a majority.");
  await control(page, "incident-close").click();
  await page.getByLabel("Paste log lines").fill(filesOf("form-kubectl")[0].buffer.toString());
  await headline(page, "etcd-cp-3 became leader at 05:03:35");
});

test("a click on a failed election shows its refusals, its lines, and the cluster at that moment", async () => {
  const { page } = await open("?seed=1");
  await bring(page, filesOf("consul-killed"));
  await page.locator("[data-episode]", { hasText: "At 05:04:00, server-a asked" }).click();
  const proof = await page.locator(".incident-proof").innerText();
  assert.match(proof, /server-c refused: it still had a leader\.[^]*server-c\.log:\d+\s[^]*rejecting vote request since we have a leader/);
  await page.getByRole("img", { name: "05:04:00.702; no leader; server-a: asks for votes; server-b: unreachable" }).waitFor();
});

test("with the keyboard alone, a visitor goes through the events, watches a remedy, and comes back", async () => {
  const { page, errors } = await open("", { firstVisit: true });
  const press = (name) => page.getByRole("button", { name }).or(page.getByRole("link", { name })).press("Enter");
  for (const name of ["I run a cluster", "See an incident", "Show the next event", "Show the next event"]) await press(name);
  assert.match(await page.locator(".incident-proof p").innerText(), /^etcd-1 became leader in term 3 at 05:04:18/);
  await press("What would have prevented this?");
  assert.match(await page.locator(".remedies .helps").innerText(), /With 5 servers\s+the leader stays/);
  await press("Watch: With 5 servers");
  await holds(page, ({ servers }) => servers.length === 5);
  await press("Your logs");
  await headline(page, "No leader for 13.6 s");
  assert.deepEqual(errors, []);
});

test("the saved picture has the headline and the lanes, with invented names if the visitor wants", async () => {
  const { page } = await open("?seed=1");
  await bring(page, filesOf("etcd-json-quorum-lost"));
  const picture = async () => (await saved(page, () => control(page, "incident-save").click())).bytes.toString();
  assert.ok((await picture()).includes(QUORUM_LOST));
  await control(page, "incident-names").click();
  const invented = await picture();
  assert.ok(invented.includes("server-1 and server-3 had stopped") && !invented.includes("node-"));
  assert.equal(
    await page.evaluate((text) => new DOMParser().parseFromString(text, "image/svg+xml").querySelector("parsererror"), invented),
    null,
  );
});

test("the empty view has commands to copy, and the summary has the other errors, with invented names if wanted", async () => {
  const { page } = await open("", { firstVisit: true });
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => {
      window.copied = text;
    };
  });
  const copied = async (button) => {
    await page.evaluate(() => (window.copied = ""));
    await button.click();
    return (await page.waitForFunction(() => window.copied)).jsonValue();
  };
  await control(page, "for-operators").click();
  await named(page, "Open logs").click();
  assert.match(await copied(page.getByRole("button", { name: "Copy: k3s" })), /^journalctl -u k3s/);
  await bring(page, filesOf("etcd-disk-full"));
  await page.locator("#headline ~ .key-lines", { hasText: "failed to commit tx" }).waitFor();
  assert.match(await copied(control(page, "incident-copy")), /^### No leader for 1.1 s: node-1 exited[^]*node-1.log:\d+/);
  await control(page, "incident-names").click();
  assert.doesNotMatch(await copied(control(page, "incident-copy")), /node-|127\.0/);
});

test("one error line without a time gets its answer, and no picture", async () => {
  const { page, errors } = await open("?seed=1");
  await bring(page, "Error: etcdserver: mvcc: database space exceeded");
  await headline(page, "its database exceeded the quota");
  assert.deepEqual([await page.locator(".incident-lanes").count(), errors], [0, []]);
});

test("the log of a system that we don't know gets its decisive line right below the headline", async () => {
  const { page, errors } = await open("?seed=1");
  const line = "[7] 2026/03/04 10:05:03.100000 [WRN] JetStream snapshot 12 is corrupt";
  await bring(page, `[7] 2026/03/04 10:05:01.100000 [WRN] Waiting for routing\n${line}\n`);
  await page.getByText("We can't see the leaders of NATS").waitFor();
  assert.deepEqual([await page.locator(".key-lines code").first().innerText(), errors], [line, []]);
});

test("TiKV has a menu of regions, and CockroachDB and a damaged zip archive get advice", async () => {
  const { page } = await open("?seed=1");
  await bring(page, "I261223 05:00:00.000000 14 1@cli/start.go:1 ⋮ [T1,n1] 23  CockroachDB node starting at 2026-12-23\n");
  await page.locator(".incident-head", { hasText: "--vmodule=raft=2" }).waitFor();
  await bring(page, [{ name: "logs.zip", buffer: Buffer.from("PK\x03\x04") }]);
  await notice(page, "Unpack it first").waitFor();
  await bring(page, filesOf("form-tikv-regions"));
  await page.getByLabel("Raft group").selectOption("TiKV, region 44");
  await page.locator(".incident-proof", { hasText: "region_id=44" }).waitFor();
});

for (const viewport of sampleOf(
  [
    { width: 390, height: 844 },
    { width: 1280, height: 800 },
  ],
  2,
)) {
  test(`the picture of each recording fits ${viewport.width} pixels, and axe finds nothing in light and dark`, async () => {
    const { page } = await open("?seed=1", { viewport });
    await page.evaluate(installLayoutCheck, { letters: 12, target: 24 });
    for (const folder of sampleOf(
      readdirSync(LOGS).filter((name) => !name.endsWith(".txt")),
      6,
    )) {
      await bring(page, filesOf(folder));
      await control(page, "incident-close").waitFor();
      await page.waitForFunction(
        () => {
          const picture = document.querySelector("raft-playground").shadowRoot.querySelector(".incident-lanes svg");
          return Math.abs(picture.viewBox.baseVal.width - picture.clientWidth) <= 1;
        },
        null,
        { polling: 10 },
      );
      assert.deepEqual(await page.evaluate(() => window.layoutCheck.faults()), [], folder);
      await control(page, "incident-close").click();
    }
    assert.deepEqual(await axeFindings(page), []);
    await control(page, "incident-example").click();
    await control(page, "incident-prevent").click();
    assert.deepEqual(await axeFindings(page), []);
    await page.emulateMedia({ colorScheme: "dark" });
    assert.deepEqual(await axeFindings(page, ONLY_COLOURS), []);
  });
}

test("a gzip file that is cut off is named, and isn't taken for a folder", async () => {
  const { page } = await open("cluster/", { firstVisit: true });
  const [first, second] = filesOf("etcd-json-quorum-lost");
  await bring(page, [{ name: "cut.gz", buffer: gzipSync(first.buffer).subarray(0, 500) }, second]);
  await page.getByText("can't unpack cut.gz").first().waitFor();
});

test("several logs that are too large together are refused before they are read", async () => {
  const { page } = await open("cluster/", { firstVisit: true });
  await page.evaluate(() => Object.defineProperty(Blob.prototype, "size", { get: () => 300e6 }));
  await bring(page, filesOf("etcd-json-quorum-lost"));
  await page.getByText("together, the files are larger than 500 MB").first().waitFor();
});
