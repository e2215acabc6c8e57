// Each file of `cargo xtask release` works far from the checkout, unpacked by the usual tools.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { freePort, start } from "../command.mjs";
import { launch, serveFolder } from "../page/serve.mjs";
import { test } from "../page/test.mjs";
import { aLeader, control, newPage, shows } from "../page/visit.mjs";

const folder = mkdtempSync(join(tmpdir(), "raft release "));
const run = (program, ...words) => String(execFileSync(program, words, { cwd: folder }));
console.log(String(execFileSync("cargo", ["xtask", "release"])));
cpSync(`${process.env.CARGO_TARGET_DIR ?? "target"}/release-files`, folder, { recursive: true });
const released = readdirSync(folder);
const host = await serveFolder(folder);
const browser = await launch();
after(async () => {
  await browser.close();
  rmSync(folder, { recursive: true });
});

const unzip = (kind) => run(process.env.PYTHON ?? "python3", "-m", "zipfile", "--extract", `raft-playground-${kind}.zip`, kind);

async function sendsRequest(address) {
  const { page, errors } = await newPage(browser, { firstVisit: true });
  await page.goto(`${address}?seed=1`);
  await aLeader(page);

  await control(page, "send").click();
  await shows(page, (root) => root.querySelector(".client.served"));
  assert.deepEqual(errors, []);
}

test("each of the seven files has its checksum", () => {
  assert.equal(run("sha256sum", "--check", "SHA256SUMS").match(/: OK$/gm).length, 7);
  assert.equal(released.length, 8);
});

test("the site answers a request, in a subfolder of a web server", () => {
  unzip("site");
  return sendsRequest(`${host.url}site/raft-playground/playground/`);
});

test("the kit answers a request in a page beside it", () => {
  unzip("kit");
  const page = '<link rel="icon" href="data:,"><script type="module" src="raft-playground/raft-playground.js"></script>';
  writeFileSync(join(folder, "kit/index.html"), `<!doctype html>${page}<raft-playground seed="1"></raft-playground>`);
  return sendsRequest(`${host.url}kit/`);
});

test("the single file answers a request without a server", () => sendsRequest(pathToFileURL(join(folder, "raft-playground.html"))));

test("the npm package answers a request in the page that its command serves", async (t) => {
  writeFileSync(join(folder, "package.json"), "{}");
  run("npm", "install", "--offline", "--no-audit", `./${released.find((name) => name.endsWith(".tgz"))}`);
  const port = await freePort();
  const server = start([join(folder, "node_modules/.bin/raft-playground"), "--port", String(port)]);
  t.after(() => server.kill());
  await server.prints(`:${port}/`);
  await sendsRequest(`http://127.0.0.1:${port}/`);
});
