// The commands that a Yew developer knows, in a fresh clone of the last commit: without node_modules, with Git's setting for Windows
// line ends, and in a folder with a space and an accent.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { freePort, start } from "../command.mjs";
import { launch, serveFolder } from "../page/serve.mjs";
import { test } from "../page/test.mjs";
import { aLeader, newPage } from "../page/visit.mjs";

const BUILD_MS = 30 * 60_000;
const LONG = { limitMs: BUILD_MS };
/** Outside this repository, whose node_modules Node.js would find. */
const clone = mkdtempSync(join(tmpdir(), "Raft café "));
execFileSync("git", ["clone", "--quiet", "--config", "core.autocrlf=true", ".", clone]);
const browser = await launch();
after(async () => {
  await browser.close();
  rmSync(clone, { recursive: true, maxRetries: 5 });
});

// Trunk rejects the usual NO_COLOR=1.
const env = { CARGO_TARGET_DIR: undefined, CARGO_PKG_NAME: undefined, NO_COLOR: "true", TRUNK_SKIP_VERSION_CHECK: "true" };
const inClone = (line, folder = ".") => start(line.split(" "), { cwd: join(clone, folder), env });

async function passes(line) {
  const command = inClone(line);
  assert.equal(await command.status, 0, command.printed);
  return command.printed;
}

async function electsALeader(address) {
  const { page, errors } = await newPage(browser);
  await page.goto(`${address}?seed=1&speed=1`);
  await aLeader(page);
  assert.deepEqual(errors, []);
  return page;
}

test(
  "trunk serve serves a cluster, and reloads it after a change",
  async (t) => {
    const port = await freePort();
    const trunk = inClone(`trunk serve --port ${port}`);
    t.after(() => trunk.kill());
    await trunk.prints("server listening");
    assert.match(trunk.printed, /success/);
    const page = await electsALeader(`http://127.0.0.1:${port}/`);
    appendFileSync(join(clone, "www/styles/header.css"), "\n");
    await page.waitForEvent("load", { timeout: BUILD_MS });
  },
  LONG,
);

test(
  "in a subfolder, cargo xtask serve shows its progress, the error of a build, and after the mend the playground",
  async (t) => {
    const [port, sheet] = [await freePort(), join(clone, "www/styles/tools/new.css")];
    writeFileSync(sheet, '@import "./nowhere.css";');
    // Trunk has compiled this profile.
    const server = inClone(`cargo xtask serve --profile dev --port ${port}`, "crates/raft/src");
    t.after(() => server.kill());
    await server.prints("shows the progress");
    const page = await browser.newPage();
    t.after(() => page.close());
    await page.goto(`http://127.0.0.1:${port}/playground/`);
    await page.getByText(/compiling the page|running wasm-bindgen/).waitFor();
    await page.getByRole("alert").getByText("nowhere.css").waitFor({ timeout: BUILD_MS });
    rmSync(sheet);
    await page.locator(".server.leader").first().waitFor({ timeout: BUILD_MS });
  },
  LONG,
);

test(
  "cargo test and wasm-pack test pass, and trunk build --release builds a site on which a cluster runs",
  async (t) => {
    // Side by side, because each leaves a core idle for minutes.
    const tests = async () => [await passes("wasm-pack test --headless --chrome"), await passes("cargo test")];
    const [[inBrowser, native]] = await Promise.all([tests(), passes("trunk build --release")]);
    assert.match(inBrowser, /test result: ok\. [1-9]/);
    assert.match(native, /^test released::.*code.* ok$/m);
    const site = await serveFolder(join(clone, "dist"));
    t.after(site.close);
    await electsALeader(site.url);
  },
  LONG,
);
