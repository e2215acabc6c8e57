// The release build under the strictest policy that works, which only allows its own server.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { digestOf } from "../../xtask/site/html.mjs";
import { sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import {
  aLeader,
  control,
  holds,
  inShare,
  look,
  newPage,
  openPanel,
  ready,
  saved,
  shows,
  start,
  state,
  toolOpens,
  until,
} from "./visit.mjs";

const DIST = fileURLToPath(new URL("../../dist/", import.meta.url));
/** The policy in the page's own <meta> element. Here the server also sends it as a header. */
const POLICY = (await readFile(`${DIST}index.html`, "utf8")).match(/Content-Security-Policy"\s+content="([^"]+)"/)?.[1];
/** The single-file page and the 404 page have their own policies and tests. Packages and the texts and pictures of lessons are not pages. */
const ELSEWHERE = /shell-|^(npm\/|raft-playground\.html$|404\.html$|.*\/(text|picture)\.html$)/;

const { browser, site, stop } = await start({ headers: { "content-security-policy": POLICY } });
after(stop);

/** Opens a page, and records its policy violations and requests. */
async function open(path) {
  const { page, context, errors, close } = await newPage(browser, { prefetches: true });
  const asked = [];
  await page.exposeFunction("told", (what) => errors.push(what));
  await page.addInitScript(() => {
    addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI, sample, sourceFile, lineNumber }) => {
      window.told(`${violatedDirective}: ${blockedURI} ${sample} (${sourceFile}:${lineNumber})`);
    });
  });
  context.on("request", (request) => asked.push(request.url()));
  await page.goto(site.url + path);
  await page.waitForLoadState("load");
  return { page, errors, asked, close };
}

const strangers = (asked) => asked.filter((url) => !url.startsWith(site.url) && !/^(data|blob):/.test(url));

/** What a button saves, as text. */
const saves = async (page, name) => (await saved(page, () => control(page, name).click())).bytes.toString("latin1");

/** Drops a file on the playground. */
const drop = (page, text) =>
  look(
    page,
    (root, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "mine.raft"));
      const app = root.querySelector(".app");
      app.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true, composed: true }));
    },
    text,
  );

/** The number of elements with a style attribute. */
const styled = (page) => look(page, (root) => root.querySelectorAll("[style]").length);

test("the policy allows only its own inline scripts, no style attribute, no evaluation and no other server", () => {
  const directives = Object.fromEntries(POLICY.split(";").map((one) => one.trim().split(/ (.*)/s).slice(0, 2)));
  assert.equal(directives["default-src"], "'none'");
  const digest = (file, part = /[^]*/) => {
    const [text] = readFileSync(fileURLToPath(new URL(`../../www/${file}`, import.meta.url)), "utf8").match(part);
    return digestOf(text);
  };
  const sandbox = digest("write/sandbox/frame.html", /(?<=<script>)[^]*(?=<\/script>)/);
  const built = readFileSync(`${DIST}index.html`, "utf8").replace(/<template[^]*<\/template>/, "");
  const inline = (pattern) => built.match(pattern).map(digestOf).join(" ");
  assert.equal(directives["script-src"], `'self' ${inline(/(?<=<script>)[^]*?(?=<\/script>)/g)} ${sandbox} 'wasm-unsafe-eval' blob:`);
  assert.equal(directives["style-src"], `'self' ${inline(/(?<=<style>)[^]*?(?=<\/style>)/g)}`);
  const allowed = new Set(Object.values(directives).flatMap((sources) => sources.split(" ")));
  const others = [...allowed].filter((source) => !source.startsWith("'sha256-"));
  assert.deepEqual(others.sort(), ["'none'", "'self'", "'wasm-unsafe-eval'", "blob:", "data:"]);
});

test("the reference has the same policy", async () => {
  const reference = await readFile(fileURLToPath(new URL("../../docs/embedding.md", import.meta.url)), "utf8");
  assert.ok(reference.includes(POLICY), POLICY);
});

test("a whole visit breaks no rule of the policy, and contacts no other server", async () => {
  const { page, errors, asked } = await open("?seed=1&speed=1&load=250");
  await aLeader(page);
  await holds(page, (state) => state.servers.every(({ log }) => log.length));
  const { leader } = await state(page);
  await page.keyboard.press("Space");

  // Scripts may still position elements with styles.
  assert.ok((await styled(page)) > 0, "the timeline uses inline styles");
  const place = () =>
    look(page, (root) => {
      return root.querySelector("[data-tape] .cursor").getBoundingClientRect().x;
    });
  const end = await place();
  await page.keyboard.press("Home");
  await holds(page, (state) => !state.is_at_end);
  assert.ok((await place()) < end, "the cursor of the timeline moves");
  await page.keyboard.press("End");
  await page.keyboard.press("Space");

  // The console.
  await page.keyboard.press(":");
  await page.locator('[data-field="statement"]').fill("set S1 x 1");
  await page.locator('[data-field="statement"]').press("Enter");
  await page.locator(".answers").waitFor();
  await page.keyboard.press("Escape");

  for (const panel of ["why", "why-not", "figure-2", "world", "cluster", "scenario", "clients"]) {
    await openPanel(page, panel);
    await toolOpens(page, panel);
  }
  await page.locator(".history").waitFor();

  // The space–time diagram, panned.
  await control(page, "open-space-time").click();
  const strip = page.locator("[data-strip]");
  const reel = page.locator(".reel");
  await reel.waitFor();
  const [{ x: before }, box] = [await reel.boundingBox(), await strip.boundingBox()];
  await page.mouse.move(box.x + 200, box.y + box.height - 20);
  await page.mouse.down();
  await page.mouse.move(box.x + 320, box.y + box.height - 20, { steps: 6 });
  await page.mouse.up();
  await shows(page, (root, before) => root.querySelector(".reel").getBoundingClientRect().x !== before, before);
  assert.match(await saves(page, "strip-save"), /^<svg/);

  // Another branch, beside the first.
  await page.keyboard.press("Home");
  await page.keyboard.press(String(leader));
  await page.keyboard.press("c");
  await holds(page, (state) => state.branches.length === 2);
  await openPanel(page, "compare");
  await page.locator("[data-branch] [data-control=compare]").first().click();
  await page.locator(".difference").waitFor();
  await page.keyboard.press("b");

  // The pointer on the tape.
  await page.locator("[data-tape]").hover();
  await page.locator(".hover-tells").waitFor();

  // Sharing and saving.
  await page.keyboard.press("s");
  await shows(page, (root) => root.querySelector("dialog input")?.value);
  await inShare(page, "save-svg");
  assert.match(await saves(page, "save-svg"), /^<svg/);
  assert.match(await saves(page, "save-png"), /^\x89PNG/);
  assert.match(await saves(page, "save-session"), /S1/);
  await control(page, "embed").click();
  await shows(page, (root) => root.querySelector(".preview raft-playground")?.state);
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });

  await drop(page, "title Dropped\nservers 3\nwait 1s\ncrash S1\n");
  await holds(page, (state) => state.servers.length === 3);

  assert.deepEqual(errors, []);
  assert.deepEqual(strangers(asked), []);
  assert.ok(
    asked.some((url) => url.endsWith(".wasm")),
    "requests are recorded",
  );
});

test("links and a failed download break no rule either", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await ready(page);
  await page.keyboard.press("s");
  await shows(page, (root) => root.querySelector("dialog input")?.value);
  const link = await page.locator("dialog input[readonly]").inputValue();
  await page.goto("about:blank");
  await page.goto(link);
  await page.locator(".notice").first().waitFor();
  assert.deepEqual(errors, []);

  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto(`${site.url}?seed=2`);
  const screen = page.locator(".screen[role=alert]");
  await screen.waitFor();
  assert.notEqual(await screen.evaluate((box) => getComputedStyle(box).paddingTop), "0px", "the message is styled");
  assert.deepEqual(
    errors.filter((error) => !/ERR_FAILED/.test(error)),
    [],
  );
});

test("an old browser gets a message with the versions from the manual", async () => {
  const { page, errors } = await newPage(browser);
  await page.addInitScript(() => (CSS.supports = () => false));
  await page.goto(site.url);
  const notice = await page.locator("main p").innerText();
  assert.match(notice, /^This browser is too old/);
  const manual = await readFile(fileURLToPath(new URL("../../docs/embedding.md", import.meta.url)), "utf8");
  for (const version of notice.match(/[A-Z]\w+ [\d.]*\d/g)) assert.ok(manual.includes(version.split(" ").at(-1)), version);
  assert.equal(await page.locator("raft-playground").count(), 0);
  assert.deepEqual(errors, []);
});

const PAGES = (await readdir(DIST, { recursive: true })).filter((path) => path.endsWith(".html") && !ELSEWHERE.test(path)).sort();
/** The pages of all lessons are alike, and so are those of all chapters and kinds of practice, in each language. */
const kindOf = (path) => path.replace(/^((?:zh\/)?(?:learn|chapter|practice))\/[^/]+\//, "$1/*/");

for (const path of sampleOf([...new Map(PAGES.map((path) => [kindOf(path), path])).values()], 6)) {
  test(`${path} works under the policy, and contacts no other server`, async () => {
    const { page, errors, asked } = await open(path);
    // Some pages have no playground.
    await until(page, () => {
      const all = [...document.querySelectorAll("raft-playground")];
      all[0]?.scrollIntoView();
      return all.length === 0 || all.some(({ state }) => state);
    });
    assert.deepEqual(errors, []);
    assert.deepEqual(strangers(asked), []);
  });
}
