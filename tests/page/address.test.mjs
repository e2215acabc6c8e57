// Where shared links lead, from a local page and from a page that knows its published address.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { DIST, launch, serveDist, serveFolder } from "./serve.mjs";
import { inShare, newPage, ready, shows } from "./visit.mjs";

const REPOSITORY = fileURLToPath(new URL("../../", import.meta.url));
const PUBLISHED = "https://raft.example/play/";

let folder;
let browser;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), "address-"));
  await cp(DIST, folder, { recursive: true, filter: (path) => !/(npm|raft-playground\.html)$/.test(path) });
  // As `cargo xtask dist --url` does.
  execFileSync("node", ["xtask/address.mjs", folder, PUBLISHED], { cwd: REPOSITORY });
  browser = await launch();
});
after(async () => {
  await browser?.close();
  await rm(folder, { recursive: true });
});

/** Opens the page and its Share dialog. */
async function share(site) {
  const visit = await newPage(browser);
  const { page } = visit;
  await page.goto(`${site.url}?seed=1&paused`);
  await ready(page);
  await page.keyboard.press("s");
  await shows(page, (root) => root.querySelector("dialog input")?.value);
  const link = await page.locator("dialog input[readonly]").inputValue();
  return { ...visit, link, dialog: await page.locator("dialog").innerText() };
}

test("a link to this computer is marked as local", async (t) => {
  const site = await serveDist();
  t.after(site.close);
  const { link, dialog, close } = await share(site);
  assert.ok(link.startsWith(`${site.url}#r1`), link);
  assert.match(dialog, /This link works only on this computer/);
  await close();
});

test("a page that knows its address creates links to it, wherever it is opened", async (t) => {
  const site = await serveFolder(folder);
  t.after(site.close);
  const { page, link, dialog, errors, close } = await share(site);
  assert.ok(link.startsWith(`${PUBLISHED}#r1`), link);
  assert.doesNotMatch(dialog, /only on this computer/);
  await (await inShare(page, "put-address")).click();
  await shows(page, () => location.hash);
  assert.equal(page.url(), site.url + link.slice(PUBLISHED.length), "the address bar leads to the same moment here");
  await page.goto(`${site.url}course/elections.html`);
  const embedded = await page.evaluate(() => document.querySelector("raft-playground").link);
  assert.ok(embedded.startsWith(PUBLISHED), embedded);
  assert.deepEqual(errors, []);
  await close();
});

test("a page that knows its address has a preview for chat programs and forums", async () => {
  const html = await readFile(join(folder, "index.html"), "utf8");
  const tags = Object.fromEntries([...html.matchAll(/<meta property="og:([^"]+)" content="([^"]+)"/g)].map(([, name, content]) => [name, content]));
  assert.equal(tags.title, "Raft Playground");
  assert.match(tags.description, /Raft consensus algorithm/);
  assert.equal(tags.url, PUBLISHED);
  assert.ok(tags.image.startsWith(PUBLISHED), tags.image);
  assert.equal((await readFile(join(folder, tags.image.slice(PUBLISHED.length)))).toString("latin1", 1, 4), "PNG");
});
