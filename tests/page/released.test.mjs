// Everything that users made with a released version must keep working: tests/released has examples.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { inflateRawSync } from "node:zlib";
import { reSigned } from "./sessions.mjs";
import { test } from "./test.mjs";
import { allThere, holds, newPage, shows, start, state, until } from "./visit.mjs";

const { browser, site, open, stop } = await start();
after(stop);

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const released = (name) => readFile(`${ROOT}tests/released/${name}`, "utf8");
const links = JSON.parse(await released("links.json"));

test("links from a released version open at their time, from the address and as an attribute", async () => {
  for (const { name, link, session } of links) {
    assert.equal(inflateRawSync(Buffer.from(link.split(".")[1], "base64url")).toString("utf8"), session, name);
  }
  for (const { name, link, now_us, leader } of [links[0], links[4], links[6]]) {
    for (const address of [`index.html${link}`, `index.html?link=${link.slice(1)}`]) {
      const { page, errors, close } = await open(address);
      await holds(page, (state, now_us) => state.now_us === now_us, now_us);
      // The moment of a host page opens without a notice.
      if (!address.includes("?link=")) await holds(page, (state) => state.notices.length > 0);
      const now = await state(page);
      const isUpdated = now.notices.some((words) => words.startsWith("Raft was updated since this link was made"));
      assert.ok(isUpdated || now.leader === leader, name);
      assert.deepEqual(errors, []);
      await close();
    }
  }
});

test("the links of c4e93200 open at their moments, and its figure at its first caption", async () => {
  for (const { name, link, now_us, digest } of JSON.parse(await released("links-c4e93200.json"))) {
    const { page, close } = await open(`index.html${link}`);
    await holds(page, (state, now_us) => state.now_us === now_us, now_us);
    assert.equal((await state(page)).digest, digest, name);
    await close();
  }
  const { link, caption } = JSON.parse(await released("figure-c4e93200.json"));
  const { page } = await open(`index.html${link}`, { firstVisit: true });
  await shows(page, (root, caption) => root.querySelector(".sentence")?.textContent.includes(caption), caption);
});

test("a link to a run that has changed opens at its time, with one notice", async () => {
  const { session, now_us } = links[0];
  // Another seed changes when everything happens, as a fix in Raft would.
  const changed = reSigned(session, (body) => body.replace("seed     11", "seed     12"));
  const { page, errors } = await open(`index.html#r1t.${Buffer.from(changed).toString("base64url")}`);
  await holds(page, (state, now_us) => state.now_us === now_us && state.notices.length > 0, now_us);
  assert.deepEqual((await state(page)).notices, ["Raft Playground has changed since this link was made, so this run may differ"]);
  assert.deepEqual(errors, []);
});

test("a released host page with the element still works", async () => {
  const { page, errors } = await visit("host.html");
  await allThere(page);
  const log = await page.evaluate(() => window.lecture());
  assert.deepEqual(log, ["S1", true, "1", 2, 1, true, "7", false, "3", "5", true, true, true, "Figure 8, with the rule"]);
  await until(page, () => document.querySelector("#two").state?.digest === window.wanted);
  const told = await page.evaluate(() => [...window.told].map((line) => line.split(" ").slice(0, 2).join(" ")));
  for (const event of ["one ready", "two ready", "one change", "one leader", "two commit", "one line"])
    assert.ok(told.includes(event), `${event}: ${told}`);
  assert.deepEqual(errors, []);
});

test("a released host page with an iframe and messages still works", async () => {
  const { page, errors } = await visit("frame.html");
  await until(page, () => heard.some(([event]) => event === "hello"));
  const log = await page.evaluate(() => course());
  assert.deepEqual(log, [1, true, true, true, true, "S2", 2, true, "string", "log-figure-8"]);
  await until(page, () => heard.some(([event, detail]) => event === "leader" && detail.leader === 2));
  assert.deepEqual(errors, []);
});

test("a released script with run and swarm still works", async () => {
  // The script would split a path at its spaces. xtask runs the program in BUILT_LAB, which is already compiled.
  const env = { ...process.env, RAFT: "cargo xtask" };
  const { stdout } = await promisify(execFile)("sh", ["tests/released/terminal.sh"], { cwd: ROOT, env });
  assert.match(stdout, /all is well\n$/);
});

/** Opens a page of tests/released beside the files of dist/. */
async function visit(name) {
  const opened = await newPage(browser);
  site.pages.set(`/${name}`, await released(name));
  await opened.page.goto(site.url + name);
  return opened;
}
