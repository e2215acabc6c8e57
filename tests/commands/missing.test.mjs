// xtask on a computer that lacks things, for a user who isn't root. Its PATH has only Rust, a few tools of Unix, and stand-ins.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { start } from "../command.mjs";
import { serveFolder } from "../page/serve.mjs";

const XTASK = resolve(process.env.CARGO_TARGET_DIR ?? "target", "xtask/xtask");
const [, NODE] = readFileSync("xtask/src/node.rs", "utf8").match(/const VERSION: &str = "(.*)"/);
const which = (program) => String(execFileSync("sh", ["-c", `command -v ${program}`])).trim();
const script = (file, text) => writeFileSync(file, `#!/bin/sh\n${text}\n`, { mode: 0o755 });

async function computer(t) {
  const home = mkdtempSync(join(tmpdir(), "raft café "));
  const mirror = await serveFolder(home);
  t.after(() => rmSync(home, { recursive: true }));
  t.after(mirror.close);
  for (const program of ["cargo", "rustc", "curl", "tar", "gzip", "ln"]) symlinkSync(which(program), join(home, program));
  script(join(home, "id"), "echo 1000");
  script(join(home, "sudo"), '[ "$1" != -n ] && printf "Password: " && read -r password && [ "$password" = secret ] && "$@"');
  script(join(home, "apt-get"), `case "$*" in *"nodejs npm") ln -s "${process.execPath}" "${which("npm")}" "${home}";; esac`);
  const env = { PATH: home, SHELL: "/bin/sh", XDG_CACHE_HOME: home, NODEJS_ORG_MIRROR: mirror.url, CHROMIUM: undefined, PYTHON: undefined };
  return { home, env };
}

test("without a terminal, all that is missing is named with its command before anything is compiled", async (t) => {
  const command = start([XTASK, "test"], await computer(t));
  assert.equal(await command.status, 1);
  assert.match(command.printed, /Missing.*Node\.js.*Python.*Chrome.*wasm-pack[^]*sudo apt-get install .*python3-venv chromium/);
  assert.doesNotMatch(command.printed, /compiling/);
});

test("a Node.js that is too old is replaced by its makers' archive, without root, and only if that has its checksum", async (t) => {
  const { home, env } = await computer(t);
  for (const folder of [`v${NODE}`, "packed/bin"]) mkdirSync(join(home, folder), { recursive: true });
  for (const program of ["node", "npm"]) {
    script(join(home, program), "echo v12.22.9");
    script(join(home, "packed/bin", program), `echo v${NODE}`);
  }
  execFileSync("tar", ["-czf", `v${NODE}/node-v${NODE}-${process.platform}-${process.arch}.tar.gz`, "packed"], { cwd: home });
  script(join(home, "sha256sum"), `exec ${which("sha256sum")} "$@"`);
  const refusing = start([XTASK, "translate"], { env });
  assert.equal(await refusing.status, 1);
  assert.match(refusing.printed, /doesn't have the SHA-256 sum/);

  // From here on, our archive passes for the real one.
  script(join(home, "sha256sum"), `echo ${refusing.printed.match(/\b[\da-f]{64}\b/)[0]}`);
  // This computer has no linker for the program that `translate` builds.
  script(join(home, "idle-cargo"), "exit 0");
  const command = start([XTASK, "translate"], { env: { ...env, CARGO: join(home, "idle-cargo") } });
  assert.equal(await command.status, 0, command.printed);
  assert.ok(command.printed.endsWith(`\nv${NODE}\n`), command.printed);
});

test("in a terminal, the package manager runs on a yes, and can ask for a password", async (t) => {
  const command = start([which("script"), "-qec", `"${XTASK}" before-build`, "/dev/null"], await computer(t));
  await command.prints("Run that now? [y/N]");
  command.stdin.write("y\n");
  await command.prints("Password:");
  command.stdin.write("secret\nsecret\n");
  assert.equal(await command.status, 0, command.printed);
});
