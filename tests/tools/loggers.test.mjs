// The logging functions that docs/trace.md links to, compiled and run as a student would use them. They need no browser.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);
const TRACES = fileURLToPath(new URL("../trace/", import.meta.url));
const PAGE = await readFile(new URL("../../docs/trace.md", import.meta.url), "utf8");
/** A command that needs escaping, and is too long for a pipe to take it in one piece. */
const COMMAND = `say "hi" \\ <b>\n\t\u0001 für 🙂 ${"x".repeat(9000)}`;
/** Each driver prints that command 10 times in each of 8 threads or tasks. */
const COMMANDS = 10 * 8;

/** Each language's driver, and the commands that compile and run it. */
const LANGUAGES = {
  go: ["main.go", "go build -o main main.go trace.go", "./main"],
  python: ["main.py", "python3 main.py"],
  javascript: ["main.mjs", "node main.mjs"],
  java: ["Main.java", "javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC Main.java", "java Main"],
  cpp: ["main.cpp", "g++ -std=c++17 -Wall -Wextra -Werror -pthread -o main main.cpp", "./main"],
  rust: ["main.rs", "rustc --edition 2021 -D warnings main.rs", "./main"],
};

const folder = await mkdtemp(join(tmpdir(), "loggers-"));
after(() => rm(folder, { recursive: true }));

describe("the logging function prints whole, valid events", { concurrency: true }, () => {
  for (const [language, [driver, ...commands]] of Object.entries(LANGUAGES)) {
    test(`in ${language}`, async () => {
      const cwd = join(folder, language);
      await writeProgram(language, driver, cwd);
      let printed;
      for (const command of commands) {
        const [program, ...args] = command.split(" ");
        try {
          printed = await run(program, command === commands.at(-1) ? [...args, COMMAND] : args, {
            cwd,
            env: { ...process.env, LC_ALL: "C.UTF-8" },
            maxBuffer: 2 ** 24,
          });
        } catch (error) {
          if (error.code !== "ENOENT") throw error;
          assert.fail(`this test needs ${program}; install it, and put it on the PATH`);
        }
      }
      check(language === "javascript" ? printed.stderr : printed.stdout);
    });
  }
});

/** Puts the logging function and its calls, as they are in the docs, into the language's driver. */
async function writeProgram(language, driver, cwd) {
  const logger = await readFile(new URL(`../../docs/trace-${language}.txt`, import.meta.url), "utf8");
  const [, calls] = PAGE.match(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, "m"));
  assert.ok(logger.split("\n").length <= 40, "a logging function has less than 40 lines");
  const [, friend] = PAGE.match(/^`(template .* friend .*;)`$/m);
  const indented = (code, indent) => code.trimEnd().replaceAll(/^(?=.)/gm, indent);
  const text = (await readFile(`${TRACES}loggers/${driver}`, "utf8"))
    .replace(/^( *)(?:#|\/\/) LOGGER$/m, (_, indent) => indented(logger, indent))
    .replace(/^([ \t]*)(?:#|\/\/) CALLS$/m, (_, indent) => indented(calls, indent))
    .replace("// FRIEND", () => friend);
  await mkdir(cwd);
  await writeFile(join(cwd, driver), text);
  // In Go, it's a file of its own.
  if (language === "go") await writeFile(join(cwd, "trace.go"), logger.replace("package raft", "package main"));
}

function check(printed) {
  const events = printed
    .trimEnd()
    .split("\n")
    .map((line) => plain(JSON.parse(line)));
  for (const { server, time, state, currentterm, votedfor, log, logstart, commitindex } of events) {
    const found = [server, state, currentterm, votedfor ?? -1, log, logstart, commitindex];
    assert.deepEqual(found, [1, "leader", 3, -1, [1, 3], 0, 1]);
    assert.ok(Math.abs(new Date(time) - Date.now()) < 60_000, `${time} is now`);
  }
  assert.deepEqual(
    events.map(({ number }) => number).sort((a, b) => a - b),
    events.map((_, place) => place + 1),
  );
  const rpc = {
    event: "RequestVote",
    args: { term: 3, candidateid: 1, lastlogindex: 2, lastlogterm: 3 },
    reply: { term: 3, votegranted: true },
  };
  const told = events.map(({ event, from, args, reply }) => JSON.parse(JSON.stringify({ event, from, args, reply })));
  assert.deepEqual(told.slice(0, 4), [{ event: "start" }, rpc, { ...rpc, from: 2 }, {}]);
  const commands = told.slice(4).map(({ args }) => args.entries[0].command);
  assert.deepEqual(commands, Array(COMMANDS).fill(COMMAND));
}

/** The same value with all names as the playground compares them. */
function plain(value) {
  if (Array.isArray(value)) return value.map(plain);
  if (value === null || typeof value !== "object") return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name.toLowerCase().replaceAll(/[_-]/g, ""), plain(inner)]));
}

test("the stored traces are what their commands print", async () => {
  const readme = await readFile(`${TRACES}README.md`, "utf8");
  const commands = [...readme.matchAll(/^python3 raft\.py (.*?) +> (\S+)$/gm)].map(([, options, name]) => [name, options]);
  assert.deepEqual(
    commands.map(([name]) => name).sort(),
    (await readdir(TRACES)).filter((name) => name.endsWith(".jsonl")),
  );
  // One process runs them all: Python takes longer to start than to print a trace.
  const program = `
import contextlib, io, json, raft, sys
for name, options in json.loads(sys.argv[1]):
    sys.argv = ["raft.py", *options.split()]
    with contextlib.redirect_stdout(io.StringIO()) as trace:
        raft.main()
    if open(name).read() != trace.getvalue():
        print(name)
`;
  const { stdout } = await run("python3", ["-B", "-c", program, JSON.stringify(commands)], { cwd: TRACES });
  assert.equal(stdout, "", "these have changed");
});
