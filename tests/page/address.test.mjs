// Where shared links lead, from a local page and from a page that knows its published address.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { scripts } from "../../xtask/scripts/bundles.mjs";
import { writeAll } from "../../xtask/site/html.mjs";
import { LAYOUT_FILE, versionOf } from "../../xtask/version.mjs";
import { LESSONS } from "../sweep.mjs";
import { DIST, serveDist, serveFolder } from "./serve.mjs";
import { test } from "./test.mjs";
import { inShare, newPage, ready, shows, start } from "./visit.mjs";

const REPOSITORY = fileURLToPath(new URL("../../", import.meta.url));
const PRERENDERED = `${process.env.CARGO_TARGET_DIR ?? "target"}/prerendered.json`;
const PUBLISHED = "https://raft.example/play/";

const folder = await mkdtemp(join(tmpdir(), "address-"));
await cp(DIST, folder, { recursive: true, filter: (path) => !/\/(npm|learn|zh)$/.test(path) });
// As `cargo xtask dist --url` does.
const run = (script, ...options) => execFileSync("node", [`xtask/${script}.mjs`, folder, ...options], { cwd: REPOSITORY });
const layout = JSON.parse(await readFile(join(DIST, LAYOUT_FILE), "utf8"));
writeAll(folder, await scripts({ ...layout, version: versionOf(DIST), url: PUBLISHED }));
run("site", "--prerendered", PRERENDERED, "--url", PUBLISHED);
// Two lessons are enough: each takes a while to photograph.
for (const lesson of LESSONS.filter((name) => !/^log-figure-[78]$/.test(name)))
  await rm(join(folder, "learn", lesson), { recursive: true });
run("publish", PUBLISHED);
const { browser, stop } = await start();
after(async () => {
  await stop();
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
  const { link, dialog } = await share(site);
  assert.ok(link.startsWith(`${site.url}#r1`), link);
  assert.match(dialog, /This link works only on this computer/);
});

test("a page that knows its address creates links to it, wherever it is opened", async (t) => {
  const site = await serveFolder(folder);
  t.after(site.close);
  const { page, link, dialog, errors } = await share(site);
  assert.ok(link.startsWith(`${PUBLISHED}#r1`), link);
  assert.doesNotMatch(dialog, /only on this computer/);
  await (await inShare(page, "put-address")).click();
  await shows(page, () => location.hash);
  assert.equal(page.url(), site.url + link.slice(PUBLISHED.length), "the address bar leads to the same moment here");
  await page.goto(`${site.url}course/elections.html`);
  const embedded = await page.evaluate(() => document.querySelector("raft-playground").link);
  assert.ok(embedded.startsWith(PUBLISHED), embedded);
  assert.deepEqual(errors, []);
});

test("each page has its canonical address, a line in the sitemap, and a preview for chat programs and forums", async () => {
  const read = (path) => readFile(join(folder, path), "latin1");
  const pictures = [];
  for (const [path, title, description] of [
    ["", "Raft Playground", /Raft consensus algorithm/],
    ["learn/log-figure-8/", "Figure 8, with the rule", /Is it committed\?/],
    ["learn/log-figure-7/", "Figure 7", /Raft/],
    ["manual/embedding/", "Embedding", /embed/],
  ]) {
    const html = await read(`${path}index.html`);
    const tags = Object.fromEntries(
      [...html.matchAll(/<meta property="og:([^"]+)" content="([^"]+)"/g)].map(([, name, content]) => [name, content]),
    );
    assert.ok(tags.title.includes(title), tags.title);
    assert.match(tags.description, description);
    assert.equal(tags.url, PUBLISHED + path);
    assert.deepEqual(html.match(/(?<=rel="canonical" href=")[^"]+/g), [PUBLISHED + path]);
    assert.ok((await read("sitemap.xml")).includes(`<loc>${PUBLISHED}${path}</loc>`), path);
    assert.ok(tags.image.startsWith(PUBLISHED), tags.image);
    pictures.push(await read(tags.image.slice(PUBLISHED.length)));
  }
  assert.deepEqual(
    pictures.map((picture) => picture.slice(1, 4)),
    ["PNG", "PNG", "PNG", "PNG"],
  );
  assert.equal(new Set(pictures).size, 3, "each lesson has a picture of its own");
  assert.ok((await read("404.html")).includes(`href="${PUBLISHED}learn/"`));
});
