#!/usr/bin/env node
// `raft-lab` in the npm package: the command of lab/ as WebAssembly (lab/src/node.rs).
//
// The command waits for the servers that it tries, and a thread that waits can't run processes in Node.js. So this
// thread runs the processes, and the command runs in others. They all run the same command: the first one until there
// are seeds to test, then all together, and then the one that found the first failure goes on alone.
import { spawn } from "node:child_process";
import { mkdtempSync, openSync, readSync, rmSync, statSync, writeFileSync, writeSync } from "node:fs";
import { constants, cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { isatty } from "node:tty";
import { getSystemErrorMap } from "node:util";
import { isMainThread, parentPort, receiveMessageOnPort, Worker, workerData } from "node:worker_threads";

/** What the operating system says about an error, without the name of the function. */
const explained = ({ errno, message }) => getSystemErrorMap().get(errno)?.[1] ?? message;

if (isMainThread) runThreads();
else await runCommand(workerData);

// ── The main thread ──

function runThreads() {
  const words = process.argv.slice(2);
  const colours = isatty(1) && !process.env.NO_COLOR;
  const children = new Set();
  const threads = [];
  /** How many seeds have been started, the first one that failed, and how many threads have nothing to do. */
  let [started, failed, idle] = [0, Infinity, 0];
  /** The thread that goes on alone. */
  let chosen;

  /** The folders of runs, the lines that were announced, and what the threads keep for the end. */
  const [folders, announced, kept] = [new Set(), new Set(), []];
  /** Becomes 1 at Ctrl-C, if the command wants to end by itself then. */
  const interrupted = new Int32Array(new SharedArrayBuffer(4));
  let catchesInterrupt = false;

  const exitFor = (signal) => process.exit(128 + constants.signals[signal]);
  const remove = (folder) => folders.delete(folder) && rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.on("exit", () => {
    for (const child of children.values()) child.kill("SIGKILL");
    folders.forEach(remove);
  });
  for (const signal of ["SIGTERM", "SIGHUP"]) process.on(signal, exitFor);
  process.on("SIGINT", (signal) => (!catchesInterrupt || Atomics.exchange(interrupted, 0, 1)) && exitFor(signal));
  startThread();

  function startThread() {
    const news = new Int32Array(new SharedArrayBuffer(4));
    const thread = new Worker(new URL(import.meta.url), { workerData: { words, colours, news, interrupted } });
    const own = new Map();
    /** The folder of this thread's run, once a server needs it. */
    let folder;
    /** @param {object} message an `answer`, or what a process has written */
    const send = (message) => {
      thread.postMessage(message);
      Atomics.add(news, 0, 1);
      Atomics.notify(news, 0);
    };
    const requests = {
      newFolder: () => {
        remove(folder);
        folder = undefined;
      },
      start: (number, [program, ...words], fields, hasOwnFolder) => {
        try {
          if (hasOwnFolder) {
            folder ??= mkdtempSync(join(tmpdir(), "raft-lab-"));
            folders.add(folder);
          }
        } catch (error) {
          return send({ answer: explained(error) });
        }
        const env = { ...process.env, ...(fields && { RAFT_LAB_FIELDS: fields }) };
        own.set(number, startProcess(program, words, { cwd: folder, env }, number, send));
      },
      announce: (line) => {
        if (!announced.has(line)) writeSync(2, `${isatty(2) ? "\r\x1b[K" : ""}${line}\n`);
        announced.add(line);
        send({ answer: undefined });
      },
      keep: (text) => kept.push(text),
      kept: () => send({ answer: kept }),
      catchInterrupt: () => (catchesInterrupt = true),
      tell: (number, text) => own.get(number).stdin.write(text),
      status: (number) => {
        const { exitCode, signalCode } = own.get(number);
        send({ answer: signalCode ? `signal: ${signalCode}` : `exit status: ${exitCode}` });
      },
      kill: (number) => {
        own.get(number).kill("SIGKILL");
        own.delete(number);
      },
      next: (count, failure) => nextSeed(send, count, failure),
    };
    thread.on("message", ([request, ...details]) => requests[request](...details));
    thread.on("exit", (status) => (Atomics.load(interrupted, 0) ? exitFor("SIGINT") : process.exit(status)));
    threads.push(thread);
  }

  function startProcess(program, words, options, number, send) {
    const child = spawn(program, words, { ...options, windowsHide: true });
    child.on("spawn", () => {
      children.add(child);
      send({ answer: undefined });
    });
    child.on("error", (error) => child.pid === undefined && send({ answer: explained(error) }));
    // It has ended, which the command notices.
    child.stdin.on("error", () => {});
    child.stdout.on("data", (bytes) => send({ process: number, isError: false, bytes }));
    child.stderr.on("data", (bytes) => {
      send({ process: number, isError: true, bytes });
      // A flood has to wait, or it would fill the memory.
      if (bytes.length < 16_384) return;
      child.stderr.pause();
      setTimeout(() => child.stderr.resume(), 10);
    });
    child.on("close", () => {
      children.delete(child);
      send({ process: number, isError: false, bytes: new Uint8Array() });
    });
    return child;
  }

  /** Answers with the next seed, counted from 0. If there is none, the thread waits until all are done. */
  function nextSeed(send, count, failure) {
    while (threads.length < Math.min(cpus().length, count)) startThread();
    if (started === 0 || failure < failed) chosen = send;
    failed = Math.min(failed, failure ?? Infinity);
    if (started < Math.min(count, failed)) send({ answer: started++ });
    else if (++idle === threads.length) chosen({ answer: undefined });
    if (isatty(2)) writeSync(2, idle === threads.length ? "\r\x1b[K" : `\r${started} of ${count} …`);
  }
}

// ── The other threads ──

async function runCommand({ words, colours, news, interrupted }) {
  const { run } = await import("./command.js");
  /** What processes have written while the command waited for an answer. */
  const outputs = [];
  let processes = 0;

  /** The next message of the main thread, if there is one before this time. */
  function receive(end) {
    for (;;) {
      const seen = Atomics.load(news, 0);
      const received = receiveMessageOnPort(parentPort);
      if (received) return received.message;
      if (Atomics.wait(news, 0, seen, end - performance.now()) === "timed-out") return undefined;
    }
  }

  function ask(...request) {
    parentPort.postMessage(request);
    for (;;) {
      const message = receive(Infinity);
      if ("answer" in message) return message.answer;
      outputs.push(message);
    }
  }

  /** Calls the operating system, again if a pipe that other programs use too isn't ready. */
  function call(work) {
    for (;;) {
      try {
        return work();
      } catch (error) {
        // At its end, Windows reports an error for standard input.
        if (error.code === "EOF") return 0;
        if (error.code !== "EAGAIN") throw { code: error.code, message: explained(error) };
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
      }
    }
  }

  /** `Node` in lab/src/node.rs. */
  const node = {
    now: () => performance.now(),
    open: (file) => call(() => openSync(file)),
    read: (file, part) => call(() => readSync(file, part)),
    write: (file, part) => call(() => writeSync(file, part)),
    save: (file, text) => call(() => writeFileSync(file, text)),
    test(count, passes) {
      for (let seed = ask("next", count); seed !== undefined; ) {
        seed = ask("next", count, passes(seed) ? undefined : seed);
      }
    },
    announce: (line) => void ask("announce", line),
    keep: (text) => parentPort.postMessage(["keep", text]),
    kept: () => ask("kept"),
    catchInterrupt: () => parentPort.postMessage(["catchInterrupt"]),
    isInterrupted: () => Atomics.load(interrupted, 0) === 1,
    folder: () => process.cwd(),
    isFile(path) {
      try {
        return statSync(path).isFile();
      } catch {
        return false;
      }
    },
    newFolder: () => parentPort.postMessage(["newFolder"]),
    start(...launch) {
      const message = ask("start", ++processes, ...launch);
      if (message) throw { message };
      return processes;
    },
    tell: (process, text) => parentPort.postMessage(["tell", process, text]),
    hear: (withinMs) => outputs.shift() ?? receive(performance.now() + withinMs),
    status: (process) => ask("status", process),
    kill: (process) => parentPort.postMessage(["kill", process]),
  };
  process.exit(run(words, colours, node));
}
