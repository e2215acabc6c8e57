// The npm package: on a plain page, with bundlers, on a server, as a command, and with TypeScript.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { extname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { after, before } from "node:test";
import { fileURLToPath } from "node:url";
import { build as esbuild } from "esbuild";
import ts from "typescript";
import { build, createServer as createVite } from "vite";
import { launch } from "../page/serve.mjs";
import { test } from "../page/test.mjs";
import { aLeader, inMore, look, newPage } from "../page/visit.mjs";
import { learner, RAFT, result } from "../page/writing.mjs";

const REPOSITORY = fileURLToPath(new URL("../../", import.meta.url));
const EXAMPLES = ["example.ts", "react.tsx"].map((name) => fileURLToPath(new URL(`types/${name}`, import.meta.url)));
const REACT = fileURLToPath(new URL("node_modules/@types/react/", import.meta.url));
const TYPES = { ".html": "text/html; charset=utf-8", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };
const POLICY = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; img-src data: blob:";
const PAGE = (script) => `<!doctype html>
<html lang="en">
  <head>
    <title>A lesson</title>
    <link rel="icon" href="data:," />
    <script type="module" src="${script}"></script>
  </head>
  <body><raft-playground seed="7" servers="3" speed="1" loading="eager" page="https://raft.example/"></raft-playground></body>
</html>`;

/** `cargo xtask test full` has already built it, and passes its folder. */
const { LAB_FOR_NODE = "target/raft-lab" } = process.env;

let folder;
let browser;

/** Creates a project and installs the package from the files that a registry would get. */
before(async () => {
  folder = await mkdtemp(join(tmpdir(), "npm-"));
  const made = join(folder, "made");
  execFileSync("node", ["xtask/npm.mjs", "dist", made, LAB_FOR_NODE], { cwd: REPOSITORY });
  await writeFile(join(folder, "package.json"), JSON.stringify({ name: "lesson", private: true, type: "module" }));
  const tarball = execFileSync("npm", ["pack", "--silent", "--pack-destination", folder], { cwd: made, encoding: "utf8" });
  execFileSync("npm", ["install", "--silent", "--offline", "--no-audit", `./${tarball.trim()}`], { cwd: folder });
  await writeFile(join(folder, "main.js"), 'import "raft-playground";\n');
  await writeFile(join(folder, "index.html"), PAGE("./main.js"));
  browser = await launch();
});
after(async () => {
  await browser?.close();
  if (folder) await rm(folder, { recursive: true });
});

/** Serves a folder under a strict policy. */
async function serve(root, policy = POLICY) {
  const server = createServer(async (request, response) => {
    const path = new URL(request.url, "http://localhost").pathname.replace(/\/$/, "/index.html");
    try {
      const body = await readFile(join(root, path));
      response.writeHead(200, { "content-type": TYPES[extname(path)] ?? "text/plain", "content-security-policy": policy });
      response.end(body);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { url: `http://127.0.0.1:${server.address().port}/`, close: () => server.close() };
}

/** Checks that a playground on a page runs, and restarts after a panic, without other errors. */
async function assertLives(url, expected = /^$/) {
  const { page, errors, close } = await newPage(browser);
  await page.goto(url);
  await aLeader(page);
  const { seed, servers } = await page.evaluate(() => document.querySelector("raft-playground").state);
  assert.deepEqual([seed, servers.length], [7, 3]);
  assert.equal(await look(page, (root) => root.adoptedStyleSheets.length >= 2), true);
  await page.evaluate(() => {
    dispatchEvent(new CustomEvent("raft-playground-panic", { detail: { message: "made up", instance: 0 } }));
  });
  await page.getByRole("button", { name: "Start again" }).click();
  await aLeader(page);
  assert.deepEqual(
    errors.filter((error) => !expected.test(error)),
    [],
  );
  await close();
}

test("it works from a plain module script", async (t) => {
  const root = join(folder, "node_modules/raft-playground");
  await writeFile(join(root, "lesson.html"), PAGE("./raft-playground.js"));
  const site = await serve(root);
  t.after(site.close);
  await assertLives(`${site.url}lesson.html`);
});

test("it works after a Vite build, in any folder, and its links lead to the configured page", async (t) => {
  const outDir = join(folder, "built/below");
  await build({ root: folder, base: "./", logLevel: "error", configFile: false, build: { outDir } });
  const site = await serve(join(folder, "built"));
  t.after(site.close);
  await assertLives(`${site.url}below/`);
  const { page } = await newPage(browser);
  await page.goto(`${site.url}below/`);
  const link = await page.evaluate(() => document.querySelector("raft-playground").link);
  assert.match(link, /^https:\/\/raft\.example\/#r1/);
});

test("it works after an esbuild build with the files from the README; without a page it creates no links", async (t) => {
  const outdir = join(folder, "public");
  await esbuild({ absWorkingDir: folder, entryPoints: ["main.js"], bundle: true, format: "esm", outdir, logLevel: "error" });
  const readme = await readFile(join(folder, "node_modules/raft-playground/README.md"), "utf8");
  execFileSync("sh", ["-c", readme.match(/^cp .*$/m)[0]], { cwd: folder });
  await writeFile(join(outdir, "index.html"), PAGE("./main.js").replace(/ page="[^"]*"/, ""));
  const site = await serve(outdir);
  t.after(site.close);
  const { page, errors } = await newPage(browser);
  await page.goto(site.url);
  await aLeader(page);
  await (await inMore(page, "[data-control=share]")).click();
  await page.getByText("the author of this page hasn't set").waitFor();
  assert.deepEqual(errors, []);
});

test("servers that render pages can import it", () => {
  const imports = 'import "raft-playground"; import { RaftFrame } from "raft-playground/host.js"; console.log(typeof RaftFrame)';
  const said = execFileSync("node", ["--input-type=module", "--eval", imports], { cwd: folder, encoding: "utf8" });
  assert.equal(said, "function\n");
});

test("its command serves the playground on this computer, on a free port if the usual one is taken", async (t) => {
  const command = join(folder, "node_modules/.bin/raft-playground");
  const started = async () => {
    const serving = spawn(command, { stdio: ["ignore", "pipe", "inherit"] });
    t.after(() => serving.kill());
    const [said] = await once(serving.stdout, "data");
    return String(said).match(/http:\/\/127\.0\.0\.1:\d+\//)[0];
  };
  const addresses = [await started(), await started()];
  assert.notEqual(...addresses);
  const { page, errors, close } = await newPage(browser);
  await page.goto(`${addresses[1]}?seed=7&speed=1`);
  await aLeader(page);
  assert.deepEqual(errors, []);
  await close();
  assert.equal((await fetch(`${addresses[0]}%2e%2e%2fpackage.json`)).status, 404, "nothing else is served");
  const { port } = new URL(addresses[0]);
  assert.throws(() => execFileSync(command, ["--port", port], { stdio: "pipe" }), /is taken; choose another one/);
  assert.throws(() => execFileSync(command, ["--prot", "1"], { stdio: "pipe" }), /Unknown option '--prot'/);
});

test("its command raft-lab tries a Raft in Python, and finds its mistake", async () => {
  const lab = (...words) => {
    const command = join(folder, "node_modules/.bin/raft-lab");
    const { status, stdout, stderr } = spawnSync(command, words, { cwd: folder, encoding: "utf8" });
    return { status, said: stdout + stderr };
  };
  assert.deepEqual(lab("--help").said.match(/(?<=^ {2})[a-z-]+(?= {2})/gm), [
    "incident",
    "plan",
    "trace",
    "try",
    "adapter",
    "new",
    "judge",
    "help",
  ]);
  assert.match(lab("--version").said, /^raft-lab \d+\.\d+\.\d+ \(\d{4}-\d\d-\d\d\)\n$/);
  assert.equal(lab("run", "log-figure-8").status, 2);
  const save = (language) => lab("adapter", language, "--save", "raft_lab.py").status;
  assert.deepEqual(["python", "python", "java"].map(save), [0, 0, 1]);
  assert.equal(await readFile(join(folder, "raft_lab.py"), "utf8"), lab("adapter", "python").said);
  const right = await readFile(join(REPOSITORY, "lab/examples/raft.py"), "utf8");
  const wrong = right.replace("2 * len(self.votes) >", "2 * len(self.votes) >=");
  assert.notEqual(wrong, right);
  await writeFile(join(folder, "right.py"), right);
  await writeFile(join(folder, "wrong.py"), wrong);
  const attempt = (file) => lab("try", "--servers=2", "--faults=none", "--seconds=1", "--seeds=4", "--", "python3", "raft_lab.py", file);
  const passed = attempt("right.py");
  assert.match(passed.said, /^nothing went wrong in 4 runs/);
  assert.equal(passed.status, 0);
  const failed = attempt("wrong.py");
  assert.match(failed.said, /^seed \d: S\d becomes leader of term 1 without a majority\n/);
  assert.equal(failed.status, 1);
  const [log] = failed.said.match(/seed-\d+\.jsonl/);
  assert.match(lab("trace", log).said, /line \d+: S\d becomes leader of term 1 without a majority/);
  assert.deepEqual(lab("trace", "missing.log"), { status: 1, said: "missing.log: can't read this file: no such file or directory\n" });
});

test("its command raft-lab judges a file as the page does, watches it, and leads to the failure in the page", async (t) => {
  const command = join(folder, "node_modules/.bin/raft-lab");
  const judge = (...words) => spawnSync(command, ["judge", ...words], { cwd: folder, encoding: "utf8" });
  const site = await serve(join(folder, "node_modules/raft-playground"), "");
  t.after(site.close);
  await writeFile(join(folder, "my_raft.js"), RAFT.replace("log[n].term !== currentTerm", "false").replaceAll("\n", "\r\n"));
  const { status, stdout } = judge("my_raft.js", "--json", "--page", site.url);
  const { tests, failure } = JSON.parse(stdout);
  assert.deepEqual([status, failure.kind, tests[0].state, tests.at(-1).name], [1, "CommittedOldTerm", "passed", failure.test]);
  assert.match(judge("my_raft.js", "--test", failure.test).stdout, /Figure 8[^]*open failure\.html/);
  const { page } = await learner(browser, failure.link);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  assert.equal((await result(page)).message, failure.headline);
  assert.equal(await page.locator(".tests [data-state=passed]").count(), 0, "only that test has run");

  await writeFile(join(folder, "my_store.js"), "function onLogFull() {\n  1 +* 2;\n}");
  assert.match(judge("my_store.js").stdout, /Line 2: SyntaxError/);
  assert.deepEqual([judge("missing.js").status, judge("my_store.js", "--test", "none").status, judge().status], [1, 2, 2]);
  assert.match(judge("src/main.rs").stderr, /run `cargo test` in its project/);
  assert.match(judge("my_store.js", "--test", "none").stderr, /A follower needs a snapshot/);

  await writeFile(join(folder, "my_raft.py"), "import raft");
  const watching = spawn(command, ["judge", "my_raft.py", "--watch", "--json", "--test", "two servers are down"], { cwd: folder });
  t.after(() => watching.kill());
  const verdicts = createInterface(watching.stdout)[Symbol.asyncIterator]();
  assert.match((await verdicts.next()).value, /needs a class Raft/);
  await cp(join(REPOSITORY, "tests/judge/python/solution.py"), join(folder, "my_raft.py"));
  while (!JSON.parse((await verdicts.next()).value).passed);
});

test("its command raft-lab begins a Raft in Rust", async () => {
  execFileSync(join(folder, "node_modules/.bin/raft-lab"), ["new", "mine"], { cwd: folder });
  assert.match(await readFile(join(folder, "mine/src/main.rs"), "utf8"), /impl Raft for MyRaft/);
});

test("npm installs it from git, too, with the files that cargo builds", async () => {
  const [repository, programs, lesson] = ["repository", "programs", "from-git"].map((name) => join(folder, name));
  for (const path of [
    "package.json",
    "package-lock.json",
    ".gitignore",
    "Cargo.toml",
    "index.html",
    "po",
    "xtask",
    "www",
    "lab/node",
    "LICENSE-MIT",
    "LICENSE-APACHE",
  ]) {
    await cp(join(REPOSITORY, path), join(repository, path), { recursive: true, filter: (path) => !path.endsWith("/target") });
  }
  const git = (...words) =>
    execFileSync("git", ["-c", "user.name=test", "-c", "user.email=test@raft.example", ...words], { cwd: repository });
  git("init", "--quiet");
  git("add", ".");
  git("commit", "--quiet", "--message", "All");
  // The page is built already: this stand-in for cargo only packages it.
  await mkdir(programs);
  await writeFile(
    join(programs, "cargo"),
    `#!/bin/sh\nexec node xtask/npm.mjs "${REPOSITORY}dist" dist/npm "${resolve(REPOSITORY, LAB_FOR_NODE)}"\n`,
    { mode: 0o755 },
  );
  await mkdir(lesson);
  await writeFile(join(lesson, "package.json"), JSON.stringify({ name: "lesson", private: true, type: "module" }));
  const env = { ...process.env, PATH: `${programs}:${process.env.PATH}` };
  const readme = await readFile(join(folder, "node_modules/raft-playground/README.md"), "utf8");
  const [, allowed] = readme.match(/^npm install (\S+) git\+/m);
  execFileSync("npm", ["install", "--silent", "--offline", "--no-audit", allowed, `git+file://${repository}`], { cwd: lesson, env });
  execFileSync("node", ["--input-type=module", "--eval", 'import "raft-playground"; import "raft-playground/host.js"'], { cwd: lesson });
  assert.match(execFileSync(join(lesson, "node_modules/.bin/raft-playground"), ["--help"], { encoding: "utf8" }), /npx raft-playground/);
  const { version } = JSON.parse(await readFile(join(lesson, "node_modules/raft-playground/package.json"), "utf8"));
  assert.ok((await readFile(join(REPOSITORY, "Cargo.toml"), "utf8")).includes(`\nversion = "${version}"\n`), version);
});

test("it works with Vite's development server, with the setting from the README", async (t) => {
  const readme = await readFile(join(folder, "node_modules/raft-playground/README.md"), "utf8");
  const told = readme.match(/export default (\{.*\});/)[1];
  assert.equal(told, '{ optimizeDeps: { exclude: ["raft-playground"] } }');
  const vite = await createVite({
    root: folder,
    logLevel: "error",
    configFile: false,
    server: { host: "127.0.0.1", port: 0, hmr: false, ws: false },
    optimizeDeps: { exclude: ["raft-playground"] },
  });
  t.after(() => vite.close());
  await vite.listen();
  // Hot reloading is off, and the page logs errors about that.
  await assertLives(vite.resolvedUrls.local[0], /WebSocket|websocket/);
});

test("the types and their examples compile in strict mode, with React and without Vue", () => {
  const packaged = join(folder, "node_modules/raft-playground");
  const options = {
    strict: true,
    exactOptionalPropertyTypes: true,
    noUncheckedIndexedAccess: true,
    noEmit: true,
    // TypeScript's own declarations need no test, and take half of the time.
    skipDefaultLibCheck: true,
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    lib: ["lib.es2022.d.ts", "lib.dom.d.ts"],
    types: [],
    jsx: ts.JsxEmit.ReactJSX,
    paths: {
      "raft-playground": [join(packaged, "raft-playground.d.ts")],
      "raft-playground/host.js": [join(packaged, "host.d.ts")],
      react: [join(REACT, "index.d.ts")],
      "react/jsx-runtime": [join(REACT, "jsx-runtime.d.ts")],
    },
  };
  const program = ts.createProgram(EXAMPLES, options);
  const said = ts.getPreEmitDiagnostics(program).map(({ file, start, messageText }) => {
    const line = file ? `${file.fileName}:${file.getLineAndCharacterOfPosition(start).line + 1}: ` : "";
    return line + ts.flattenDiagnosticMessageText(messageText, "\n");
  });
  assert.deepEqual(said, []);
});
