// The commands that `cargo xtask help` lists, each run briefly.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { freePort, start } from "../command.mjs";
import { launch } from "../page/serve.mjs";
import { test } from "../page/test.mjs";
import { aLeader, newPage } from "../page/visit.mjs";

/** `cargo xtask test release` builds dist/, `release`, `serve`, `translate` and `browsers` have tests of their own, and `fmt` and `pictures` change files. */
const NOT_RUN_HERE = ["test", "dist", "release", "record", "serve", "translate", "browsers", "fmt", "pictures"];

/** What `-` reads. */
const INPUT = "title Votes survive a crash\nservers 3\nelect S1\ncrash S2\nexpect S2 vote S1\n";

/** Some commands compile a program first. */
const COMMAND_LIMIT_MS = 20 * 60_000;

/** Each command with the options that make it brief, what it prints, and its exit status. */
const COMMANDS = [
  ["run log-figure-8 --why", /^passed at /m],
  ["swarm --flaws --seeds 1 --seconds 1", /^vote-twice +durability /m, 1],
  ["swarm --seeds 5", /^# 5 seeds/m],
  ["experiment takeover --trials 2", /^# How much randomness/m],
  ["explore --crashes 1 --timeouts 1", /^No property can be broken/m],
  ["try --seeds 1 --seconds 1 -- python3 lab/adapters/raft_lab.py lab/examples/raft.py", /^nothing went wrong in 1 run/m],
  ["adapter python", /^import json$/m],
  ["trace tests/trace/correct-1.jsonl", /140 events of S1/],
  ["incident crates/incident/tests/logs/etcd-3.3-link-cut/*.log", /^The logs show no leader for 1\.9 s/m],
  ["logs 1,2 1,2 1", /^Yes, these logs can occur/m],
  // lab's own tests build the project.
  ["new src", /Choose a folder that doesn't exist yet/, 1],
  ["plan --members eastus,westus,uksouth", /^After a crash, there is no leader for /m],
  ["catch -", /^caught +vote-twice /m],
  ["check-codes tests/released/codes.txt", /\tbasics-1-crash\tvalid\t/],
  ["measure --brief", /a picture of the cluster[^]*scenario: each second[^]*panning[^]*scrubbing[^]*opening it[^]*removed, wasm memory/],
  ["walk --seeds 1 --steps 5", /: 1 walks, \d+ steps, 0 failed/],
  ["bench --brief", /in an experiment +\d[^]*^ +16 +50 % +on [^]*^shipped +\d/m],
];

function xtask(line) {
  const child = start(["sh", "-c", `exec cargo xtask ${line}`]);
  child.stdin.end(INPUT);
  return child;
}

test("every command in the help is run here", () => {
  const help = String(execFileSync("cargo", ["xtask", "help"]));
  const listed = [...help.matchAll(/^ {2}cargo xtask (\S+)/gm)].map(([, name]) => name);
  assert.deepEqual(new Set(listed), new Set([...NOT_RUN_HERE, ...COMMANDS.map(([line]) => line.split(" ")[0])]));
});

for (const [line, expected, status = 0] of COMMANDS) {
  test(
    `cargo xtask ${line} works`,
    async () => {
      const command = xtask(line);
      assert.equal(await command.status, status, command.printed);
      assert.match(command.printed, expected);
    },
    { limitMs: COMMAND_LIMIT_MS },
  );
}

test("cargo xtask dist --sizes can tell the size of each part, and how it has changed", () => {
  const parts = `${process.env.CARGO_TARGET_DIR ?? "target"}/parts`;
  assert.match(
    String(execFileSync("node", ["xtask/size.mjs", "dist", parts])),
    /^main bundle +\d+ KB +[+-]?\d+ [^]*^incidents +\d+ KB +[+-]?\d+ /m,
  );
});

test("cargo xtask dist --compress puts a .gz and a .br file with the same content beside each file that shrinks", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "raft-compress-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync("dist/site", folder, { recursive: true });
  execFileSync("node", ["xtask/compress.mjs", folder]);
  for (const name of readdirSync("dist/site", { recursive: true }).filter((name) => name.includes("."))) {
    const read = (ending) => readFileSync(join(folder, name + ending));
    if (/\.(png|woff2)$/.test(name)) assert.throws(() => read(".gz"));
    else assert.deepEqual([gunzipSync(read(".gz")), brotliDecompressSync(read(".br"))], [read(""), read("")]);
  }
});

test("cargo xtask serve prints the address of a page on which a cluster runs", async (t) => {
  const port = await freePort();
  // `cargo xtask test` has already compiled the page with the default profile.
  const server = xtask(`serve --port ${port}`);
  t.after(() => server.kill());
  const address = `http://127.0.0.1:${port}/`;
  await server.prints(`Raft Playground: ${address}`);
  const browser = await launch();
  t.after(() => browser.close());
  const { page, errors } = await newPage(browser);
  await page.goto(`${address}?seed=1&speed=1`);
  await aLeader(page);
  assert.deepEqual(errors, []);
  assert.equal(await page.locator('link[rel="manifest"]').count(), 0, "it is no site that works offline");
});
