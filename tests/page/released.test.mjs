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
import { allThere, appears, control, holds, newPage, saved, shows, start, state, until } from "./visit.mjs";
import { learner, textIn } from "./writing.mjs";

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

for (const commit of ["c4e93200", "4c5fc951", "b932b577", "e9b0e53f"]) {
  test(`the links of ${commit} open at their moments, and its figure at its first caption`, async () => {
    for (const { name, link, now_us, digest } of JSON.parse(await released(`links-${commit}.json`))) {
      const { page, close } = await open(`index.html${link}`);
      await holds(page, (state, now_us) => state.now_us === now_us, now_us);
      assert.equal((await state(page)).digest, digest, name);
      await close();
    }
    const { link, caption } = JSON.parse(await released(`figure-${commit}.json`));
    const { page } = await open(`index.html${link}`, { firstVisit: true });
    await shows(page, (root, caption) => root.querySelector(".sentence")?.textContent.includes(caption), caption);
  });
}

for (const commit of ["4c5fc951", "b932b577", "e9b0e53f"]) {
  test(`a figure draft that ${commit} stored opens with its steps and its edited caption`, async () => {
    const { storage, caption } = JSON.parse(await released(`figure-${commit}.json`));
    const { page, errors } = await open("teach/", { firstVisit: true, storageState: browserWith(storage) });
    await page.getByText("Your earlier figures (1)").click();
    await control(page, "figure-reopen").click();
    const captions = page.getByLabel(/^Caption of step/);
    await appears(page, captions.first());
    assert.equal(await captions.first().inputValue(), caption);
    assert.equal(await captions.count(), 6);
    assert.deepEqual(errors, []);
  });

  test(`the progress, the code and the links that ${commit} stored open with all that they hold`, async () => {
    const { storage, link, plan } = JSON.parse(await released(`stored-${commit}.json`));
    const storageState = browserWith(storage);
    const map = await open("learn/", { firstVisit: true, storageState });
    const progress = String((await saved(map.page, () => control(map.page, "save-progress").click())).bytes).split("\n");
    for (const line of storage["raft-playground progress"].split("\n")) {
      assert.ok(progress.includes(line), line);
    }

    const { text } = JSON.parse(storage["raft-playground write"])[10];
    for (const [address, options] of [["?write=10", { storageState }], [link]]) {
      const { page, close } = await learner(browser, site.url + address, options);
      assert.equal((await textIn(page)).trim(), text.trim(), address);
      await close();
    }

    const { page } = await open(plan);
    await appears(page, page.getByText("3 members in East US, UK South and West US").first());
  });
}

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

/** The state of a browser that has these items in the site's `localStorage`. */
function browserWith(storage) {
  const localStorage = Object.entries(storage).map(([name, value]) => ({ name, value }));
  return { cookies: [], origins: [{ origin: new URL(site.url).origin, localStorage }] };
}
