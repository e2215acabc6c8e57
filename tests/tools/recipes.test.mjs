// The recipes: each snippet is copied from the page, built and opened.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { compile } from "@mdx-js/mdx";
import { build } from "esbuild";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { embedFigure, showsFigure, unzipKit } from "../page/kit.mjs";
import { DIST, launch, serveDist, serveFolder } from "../page/serve.mjs";
import { test } from "../page/test.mjs";
import { holds, newPage, ready, state, until } from "../page/visit.mjs";

// Other origins may load modules from this server.
const site = await serveDist({ headers: { "access-control-allow-origin": "*" } });
const browser = await launch();
const folders = [];
after(async () => {
  await browser.close();
  site.close();
  for (const folder of folders) await rm(folder, { recursive: true });
});

const PACKAGES = fileURLToPath(new URL("node_modules", import.meta.url));
const run = promisify(execFile);

/** The snippets of all recipes, as a reader copies them from the page. */
const printed = await (async () => {
  const { page, close } = await newPage(browser);
  await page.goto(`${site.url}course/recipes.html`);
  const snippets = await page
    .locator("pre[data-recipe]")
    .evaluateAll((all) => all.map((pre) => ({ recipe: pre.dataset.recipe, file: pre.dataset.file, text: pre.textContent })));
  await close();
  return snippets;
})();

/** A snippet, with the address at which the playground is served here. */
const snippet = (recipe, file) => {
  const found = printed.find((snippet) => snippet.recipe === recipe && snippet.file === file);
  assert.ok(found, `the page prints ${recipe}`);
  return found.text.replaceAll("https://raft.example/", site.url);
};

/** A folder for a course. */
async function folder() {
  const folder = await mkdtemp(join(tmpdir(), "raft-recipe-"));
  folders.push(folder);
  return folder;
}

async function write(folder, name, text) {
  await mkdir(dirname(join(folder, name)), { recursive: true });
  await writeFile(join(folder, name), text);
}

/** Writes the snippets of a recipe to the files that they belong to. */
async function writeAll(folder, recipe) {
  for (const { file } of printed.filter((snippet) => snippet.recipe === recipe)) await write(folder, file, snippet(recipe, file));
}

/** Serves a course from its own origin, and opens one of its pages. */
async function open(folder, path, options = {}) {
  const course = await serveFolder(folder);
  const visit = await newPage(browser, options);
  await visit.page.goto(course.url + path);
  const close = async () => {
    await visit.close();
    course.close();
  };
  return { ...visit, close };
}

const comesTrue = (page, condition) => until(page, (condition) => document.querySelector("raft-playground").holds(condition), condition);

/** Checks that the playground loads without notices, and that the buttons from the recipe work. */
async function actsAsPrinted(page) {
  await page.locator("raft-playground").scrollIntoViewIfNeeded();
  await ready(page);
  await comesTrue(page, "S1 leads");
  assert.deepEqual((await state(page)).notices, []);
  assert.ok(200 < (await page.locator("raft-playground").boundingBox()).height);
  await page.getByRole("button", { name: "Crash it", exact: true }).click();
  await comesTrue(page, "S1 is crashed");
  await page.getByRole("button", { name: "wait", exact: true }).click();
  await comesTrue(page, "a leader");
}

test("plain HTML", async () => {
  const course = await folder();
  await symlink(DIST, join(course, "raft-playground"));
  await write(course, "index.html", snippet("html"));
  const { page, errors, close } = await open(course, "index.html");
  await actsAsPrinted(page);
  const { leader } = await state(page);
  await until(page, (leader) => document.querySelector("b").textContent === `S${leader}`, leader);
  // Many style sheets do this to unknown elements.
  const picture = page.locator("raft-playground .stage");
  const { height } = await picture.boundingBox();
  await page.addStyleTag({ content: "raft-playground { display: block; }" });
  assert.equal((await picture.boundingBox()).height, height);
  assert.deepEqual(errors, []);
  await close();
});

test("an MkDocs site in a folder of its server, also with the block from Embed in pages of any depth", async () => {
  const author = await newPage(browser);
  await author.page.goto(`${site.url}?paused`);
  await embedFigure(author.page);
  const copied = (id) => author.page.locator(`[data-snippet=${id}]`).inputValue();
  const [setting, block] = [await copied("copy-mkdocs-setting"), await copied("copy-element")];
  assert.equal(setting.trim(), snippet("mkdocs", "mkdocs.yml"));

  const notes = await folder();
  await writeAll(notes, "mkdocs");
  // The theme would get its highlighter from another site.
  await write(notes, "mkdocs.yml", `site_name: Consensus\ntheme: { name: mkdocs, highlightjs: false }\n${setting}`);
  for (const name of ["index", "a/b/figure"]) await write(notes, `docs/${name}.md`, `# A figure\n\nBefore.\n${block}After.\n`);
  unzipKit(join(notes, "docs"));
  // `cargo xtask test full` installs it.
  await run("mkdocs", ["build", "--strict", "--site-dir", "public/course"], { cwd: notes });
  for (const [path, check] of Object.entries({ "raft/elections/": actsAsPrinted, "": showsFigure, "a/b/figure/": showsFigure })) {
    const { page, errors, close } = await open(join(notes, "public"), `course/${path}`);
    await check(page);
    assert.deepEqual(errors, []);
    await close();
  }
});

test("a Sphinx site in a folder of its server", async () => {
  const notes = await folder();
  await writeAll(notes, "sphinx");
  await write(notes, "index.rst", "Consensus\n=========\n\n.. toctree::\n\n   raft/elections\n");
  unzipKit(join(notes, "_static"));
  await run("sphinx-build", ["-W", ".", "public/course"], { cwd: notes });
  const { page, errors, close } = await open(join(notes, "public"), "course/raft/elections.html");
  await actsAsPrinted(page);
  assert.deepEqual(errors, []);
  await close();
});

test("an mdBook", async () => {
  const book = await folder();
  await write(book, "book.toml", '[book]\ntitle = "Consensus"\n');
  await write(book, "src/SUMMARY.md", "# Summary\n\n- [Elections](elections.md)\n- [More](part/more.md)\n");
  await write(book, "src/part/more.md", "# More\n");
  await writeAll(book, "mdbook");
  unzipKit(join(book, "src"));
  // `cargo xtask test full` installs it, and puts it on the PATH.
  await run("mdbook", ["build", book]);
  const { page, errors, close } = await open(join(book, "book"), "elections.html");
  await actsAsPrinted(page);
  // Arrow keys that the playground uses do not turn the page.
  await page.locator("raft-playground").click();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowRight");
  assert.match(page.url(), /elections\.html$/);
  assert.match(await readFile(join(book, "book/part/more.html"), "utf8"), /src="\.\.\/raft-playground\/raft-playground\.js"/);
  assert.deepEqual(errors, []);
  await close();
});

test("a VitePress site", async () => {
  const site = await folder();
  await symlink(PACKAGES, join(site, "node_modules"));
  await write(site, "docs/index.md", "# Consensus\n\n[First lesson](elections.md)\n");
  await writeAll(site, "vitepress");
  unzipKit(join(site, "docs/public"));
  await run(join(PACKAGES, ".bin/vitepress"), ["build", "docs"], { cwd: site });
  const { page, errors, close } = await open(join(site, "docs/.vitepress/dist"), "elections.html");
  await actsAsPrinted(page);
  // After a link, Vue creates the element in the browser.
  await page.goto(new URL("index.html", page.url()).href);
  await page.getByRole("link", { name: "First lesson" }).click();
  await actsAsPrinted(page);
  assert.deepEqual(errors, []);
  await close();
});

// Docusaurus itself takes minutes to install and build. It does the same with a page.
test("an MDX page, rendered on a server and continued by React, with the script from Docusaurus’s settings", async () => {
  const site = await folder();
  await symlink(PACKAGES, join(site, "node_modules"));
  await symlink(DIST, join(site, "raft-playground"));
  await write(site, "package.json", '{ "type": "module" }');
  await writeAll(site, "docusaurus");
  await write(site, "elections.js", String(await compile(snippet("docusaurus", "docs/elections.mdx"))));
  await write(
    site,
    "main.js",
    `
    import { createElement } from "react";
    import { hydrateRoot } from "react-dom/client";
    import Elections from "./elections.js";
    hydrateRoot(document.querySelector("main"), createElement(Elections));`,
  );
  await build({ absWorkingDir: site, entryPoints: ["main.js"], bundle: true, outfile: "bundle.js", logLevel: "error" });
  const { default: Elections } = await import(join(site, "elections.js"));
  const { default: settings } = await import(join(site, "docusaurus.config.js"));
  const [{ src, type }] = settings.scripts;
  await write(
    site,
    "index.html",
    `<!doctype html><html lang="en"><script src="${src}" type="${type}"></script>
    <body><main>${renderToString(createElement(Elections))}</main><script src="bundle.js"></script></body></html>`,
  );
  const { page, errors, close } = await open(site, "index.html");
  await actsAsPrinted(page);
  assert.deepEqual(errors, []);
  await close();
});

test("a Hugo site in a folder of its server", async () => {
  const site = await folder();
  await write(site, "hugo.toml", 'baseURL = "https://school.example/course/"\ntitle = "Consensus"\n');
  await write(site, "layouts/_default/single.html", '<!doctype html><html lang="en"><title>{{ .Title }}</title>{{ .Content }}</html>');
  await writeAll(site, "hugo");
  unzipKit(join(site, "static"));
  // `cargo xtask test full` installs it.
  await run("hugo", ["--minify", "--destination", "public/course"], { cwd: site });
  const { page, errors, close } = await open(join(site, "public"), "course/elections/");
  await actsAsPrinted(page);
  assert.deepEqual(errors, []);
  await close();
});

test("a reveal.js slide: it plays while its slide is shown, and keeps its state", async () => {
  const talk = await folder();
  await symlink(DIST, join(talk, "raft-playground"));
  await symlink(join(PACKAGES, "reveal.js"), join(talk, "reveal.js"));
  await write(talk, "index.html", snippet("reveal"));
  const { page, errors, close } = await open(talk, "index.html");
  await page.keyboard.press("ArrowRight");
  await ready(page);
  assert.deepEqual((await state(page)).notices, []);
  // So slow that the lesson doesn't reach its next step, where it would stop.
  await page.evaluate(() => document.querySelector("raft-playground").setAttribute("speed", "1/1000"));
  await holds(page, (state) => state.speed === "1/1000");
  await page.evaluate(() => document.querySelector("raft-playground").play());
  await holds(page, (state) => 500 < state.now_us);

  // While the playground has the focus, its keys do not change the slide.
  await page.locator('raft-playground [data-control="pause"]').first().focus();
  await page.keyboard.press("Space");
  await holds(page, (state) => !state.playing);
  const isOnSlide = () => document.querySelector(".slides > .present raft-playground") !== null;
  assert.ok(await page.evaluate(isOnSlide), "the space bar paused the run, and did not change the slide");
  // Clicks hit the right server, however the slide is scaled.
  await page.locator("raft-playground [data-server='2']").first().click();
  await page.locator("raft-playground [data-server='2'][aria-pressed='true']").first().waitFor();
  await page.evaluate(() => document.querySelector("raft-playground").play());
  await holds(page, (state) => state.playing);

  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("ArrowRight");
  await until(page, () => location.hash === "#/2");
  await until(page, async () => {
    const now = () => document.querySelector("raft-playground").state.now_us;
    const before = now();
    for (let frame = 0; frame < 20; frame += 1) await new Promise(requestAnimationFrame);
    return now() === before;
  });
  const left = await state(page);
  assert.ok(left.playing, "it is still set to play");
  await page.keyboard.press("ArrowLeft");
  await until(page, () => location.hash === "#/1");
  // It continues where it was.
  await holds(page, (state, us) => us < state.now_us, left.now_us);
  assert.deepEqual(errors, []);
  await close();
});

test("Quarto’s header and raw block, as they appear in the page", async () => {
  const text = snippet("quarto");
  const header = text.match(/text: \|\n([\s\S]*?)\nresources:/)[1];
  const block = text.match(/```\{=html\}\n([\s\S]*?)\n```/)[1];
  const course = await folder();
  await symlink(DIST, join(course, "raft-playground"));
  await write(course, "index.html", `<!doctype html><html lang="en"><head>${header}</head><body>${block}</body></html>`);
  const { page, errors, close } = await open(course, "index.html");
  await ready(page);
  assert.deepEqual((await state(page)).notices, []);
  assert.equal((await state(page)).scenario.name, "election-first");
  assert.deepEqual(errors, []);
  await close();
});

test("a Custom HTML block of WordPress, as it appears in the page", async () => {
  const site = await folder();
  await mkdir(join(site, "wp-content/uploads"), { recursive: true });
  unzipKit(join(site, "wp-content/uploads"));
  await write(site, "index.html", `<!doctype html><html lang="en"><body>${snippet("wordpress")}</body></html>`);
  const { page, errors, close } = await open(site, "index.html");
  await actsAsPrinted(page);
  assert.deepEqual(errors, []);
  await close();
});

test("Jupyter’s iframe without a URL", async () => {
  const [, from, to] = snippet("jupyter-offline").match(/replace\("(.*?)", '(.*?)', 1\)/);
  const file = (await readFile(join(DIST, "raft-playground.html"), "utf8")).replace(from, to);
  const srcdoc = file.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  const notebook = await folder();
  await write(notebook, "index.html", `<!doctype html><html lang="en"><iframe sandbox="allow-scripts" srcdoc="${srcdoc}"></iframe></html>`);
  const { page, errors, close } = await open(notebook, "index.html");
  const frame = await (await page.locator("iframe").elementHandle()).contentFrame();
  await ready(frame);
  const { notices, scenario } = await state(frame);
  assert.deepEqual(notices, []);
  assert.equal(scenario.name, "election-first");
  assert.deepEqual(errors, []);
  await close();
});

for (const recipe of ["iframe", "moodle", "canvas"]) {
  test(`the iframe for ${recipe}, in a page from another origin`, async () => {
    const course = await folder();
    await write(course, "index.html", `<!doctype html><html lang="en"><body>${snippet(recipe)}</body></html>`);
    const { page, errors, close } = await open(course, "index.html");
    const frame = await (await page.locator("iframe").elementHandle()).contentFrame();
    await ready(frame);
    const { notices, scenario } = await state(frame);
    assert.deepEqual(notices, []);
    const { searchParams } = new URL(await page.locator("iframe").getAttribute("src"));
    assert.equal(scenario.name, searchParams.get("scenario"));
    assert.equal(await page.evaluate(() => document.activeElement.tagName), "BODY", "it does not take the focus");
    assert.deepEqual(errors, []);
    await close();
  });
}

test("a script next to the iframe controls it and adjusts its height", async () => {
  const course = await folder();
  await write(course, "index.html", `<!doctype html><html lang="en"><body>${snippet("iframe-script")}</body></html>`);
  const { page, errors, close } = await open(course, "index.html");
  const leader = () => page.locator("#leader").innerText();
  await until(page, () => /^S\d$/.test(document.querySelector("#leader").textContent));
  const before = await leader();
  await page.locator("#crash").click();
  await until(page, (before) => ![before, "none"].includes(document.querySelector("#leader").textContent), before);
  await until(page, () => document.querySelector("iframe").getBoundingClientRect().height !== 420);
  assert.deepEqual(errors, []);
  await close();
});

test("every address in the recipes opens without an error", async () => {
  const addresses = printed.flatMap(({ text }) => text.match(/https:\/\/raft\.example\/\?[^"]+/g) ?? []);
  assert.ok(addresses.length >= 5);
  for (const address of new Set(addresses)) {
    const { page, close } = await newPage(browser);
    const url = address.replace("https://raft.example/", site.url).replaceAll("&amp;", "&");
    await page.goto(url);
    await ready(page);
    const { notices, scenario } = await state(page);
    assert.deepEqual(notices, [], address);
    assert.equal(scenario?.name ?? null, new URL(url).searchParams.get("scenario"), address);
    await close();
  }
});
