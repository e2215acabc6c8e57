#!/usr/bin/env node
// `raft-lab` in the npm package: the command of lab/ as WebAssembly (lab/src/node.rs).
//
// The command blocks while it waits for the servers that it tries, and in Node.js a blocked thread can't run processes. So
// the main thread runs the processes, and the command runs in workers. One worker runs it until there are seeds to test. Then
// more workers run the same command, and share the seeds. The one that has found the first failure finishes the command alone.
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, openSync, readSync, rmSync, statSync, writeFileSync, writeSync } from "node:fs";
import { constants, cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { isatty } from "node:tty";
import { getSystemErrorMap } from "node:util";
import { parentPort, receiveMessageOnPort, Worker, workerData } from "node:worker_threads";
/** @import { ChildProcessWithoutNullStreams as Child, SpawnOptionsWithoutStdio } from "node:child_process" */
/** @import { MessagePort } from "node:worker_threads" */
/** @import { Node, NodeOutput } from "./command.js" */

/**
 * What a worker can ask of the main thread. It waits for a reply to those that have a result here.
 *
 * @typedef {object} Requests
 * @property {() => void} newFolder
 * @property {(id: number, ...launch: Parameters<Node["start"]>) => string | undefined} start the result is an error message
 * @property {(line: string) => undefined} announce
 * @property {(text: string) => void} store
 * @property {() => string[]} stored
 * @property {() => void} catchInterrupt
 * @property {(id: number, text: string) => void} writeStdin
 * @property {(id: number) => string} status
 * @property {(id: number) => void} kill
 * @property {(count: number, failedSeed?: number) => number | undefined} nextSeed
 */

/** @typedef {{ reply: unknown } | NodeOutput} Message What the main thread sends to a worker. */
/** @typedef {(message: Message) => void} Send */

/**
 * @typedef {object} WorkerData
 * @property {string[]} args
 * @property {boolean} colors
 * @property {Int32Array} messageCount counts the messages to this worker, so that it can block until the next one
 * @property {Int32Array} interrupted becomes 1 at Ctrl-C, if the command wants to end by itself then
 */

/** The operating system's text for an error, without the name of the call. @param {unknown} error */
function describeError(error) {
  const { errno = 0, message } = /** @type {NodeJS.ErrnoException} */ (error);
  return getSystemErrorMap().get(errno)?.[1] ?? message;
}

const sharedInteger = () => new Int32Array(new SharedArrayBuffer(4));

/** The command itself says what to run for these files (lab/src/judge.rs). @param {string} word */
const isRust = (word) => word.endsWith(".rs") || word.endsWith("Cargo.toml");

if (parentPort) await runCommand(parentPort, workerData);
else if (process.argv[2] === "judge" && !process.argv.some(isRust)) await import("./judge.mjs");
else runWorkers();

// ── The main thread ──

function runWorkers() {
  const args = process.argv.slice(2);
  const colors = isatty(1) && !process.env.NO_COLOR;
  /** @type {Set<Child>} */
  const children = new Set();
  let [workerCount, idleWorkers] = [0, 0];
  let [startedSeeds, firstFailedSeed] = [0, Infinity];
  /** @type {Send} Reaches the worker that finishes the command. */
  let sendToFinisher;

  /** @type {Set<string>} The temporary folders of the runs. */
  const folders = new Set();
  /** @type {Set<string>} Every worker announces the same lines, but each is printed once. */
  const announced = new Set();
  /** @type {string[]} What the workers have stored for the one that finishes. */
  const stored = [];
  const interrupted = sharedInteger();
  let catchesInterrupt = false;

  /** @param {NodeJS.Signals} signal */
  const exitFor = (signal) => process.exit(128 + constants.signals[signal]);
  /** @param {string} folder */
  const removeFolder = (folder) => folders.delete(folder) && rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.on("exit", () => {
    for (const child of children) child.kill("SIGKILL");
    folders.forEach(removeFolder);
  });
  for (const signal of ["SIGTERM", "SIGHUP"]) process.on(signal, exitFor);
  process.on("SIGINT", (signal) => (!catchesInterrupt || Atomics.exchange(interrupted, 0, 1)) && exitFor(signal));
  startWorker();

  function startWorker() {
    const messageCount = sharedInteger();
    /** @type {WorkerData} */
    const workerData = { args, colors, messageCount, interrupted };
    const worker = new Worker(new URL(import.meta.url), { workerData });
    /** @type {Record<number, Child>} The processes of this worker, by their ids. */
    const processes = {};
    /** @type {string | undefined} The folder of this worker's run, once a server needs it. */
    let folder;
    /** @type {Send} */
    const send = (message) => {
      worker.postMessage(message);
      Atomics.add(messageCount, 0, 1);
      Atomics.notify(messageCount, 0);
    };
    /** @type {{ [Name in keyof Requests]: (...args: Parameters<Requests[Name]>) => void }} */
    const handlers = {
      newFolder: () => {
        if (folder) removeFolder(folder);
        folder = undefined;
      },
      start: (id, argv, fields, useTempDir) => {
        try {
          if (useTempDir) {
            folder ??= mkdtempSync(join(tmpdir(), "raft-lab-"));
            folders.add(folder);
          }
        } catch (error) {
          return send({ reply: describeError(error) });
        }
        const env = { ...process.env, ...(fields && { RAFT_LAB_FIELDS: fields }) };
        processes[id] = startProcess(id, argv, { cwd: folder, env }, send);
      },
      announce: (line) => {
        if (!announced.has(line)) writeSync(2, `${isatty(2) ? "\r\x1b[K" : ""}${line}\n`);
        announced.add(line);
        send({ reply: undefined });
      },
      store: (text) => stored.push(text),
      stored: () => send({ reply: stored }),
      catchInterrupt: () => (catchesInterrupt = true),
      writeStdin: (id, text) => processes[id].stdin.write(text),
      status: (id) => {
        const { exitCode, signalCode } = processes[id];
        send({ reply: signalCode ? `signal: ${signalCode}` : `exit status: ${exitCode}` });
      },
      kill: (id) => {
        processes[id].kill("SIGKILL");
        delete processes[id];
      },
      nextSeed: (count, failedSeed) => nextSeed(send, count, failedSeed),
    };
    worker.on("message", (/** @type {[keyof Requests, ...unknown[]]} */ [name, ...args]) => Reflect.apply(handlers[name], null, args));
    worker.on("exit", (status) => (Atomics.load(interrupted, 0) ? exitFor("SIGINT") : process.exit(status)));
    workerCount += 1;
  }

  /**
   * Starts a server. Replies when it runs or has failed to start, and then forwards its output.
   *
   * @param {number} id
   * @param {string[]} argv
   * @param {SpawnOptionsWithoutStdio} options
   * @param {Send} send
   */
  function startProcess(id, [program, ...args], options, send) {
    const child = spawn(program, args, { ...options, windowsHide: true });
    child.on("spawn", () => {
      children.add(child);
      send({ reply: undefined });
    });
    child.on("error", (error) => child.pid === undefined && send({ reply: describeError(error) }));
    // A write fails if the process has ended. The command learns that from its output.
    child.stdin.on("error", () => {});
    child.stdout.on("data", (bytes) => send({ process: id, isStderr: false, bytes }));
    child.stderr.on("data", (bytes) => {
      send({ process: id, isStderr: true, bytes });
      // A process that floods its log is slowed down, or the messages would fill the memory.
      if (bytes.length < 16_384) return;
      child.stderr.pause();
      setTimeout(() => child.stderr.resume(), 10);
    });
    child.on("close", () => {
      children.delete(child);
      send({ process: id, isStderr: false, bytes: new Uint8Array() });
    });
    return child;
  }

  /**
   * Replies with the next seed, counted from 0. If none is left, the worker waits. When all wait, only the finisher gets a reply.
   *
   * @param {Send} send
   * @param {number} count the number of seeds
   * @param {number} failedSeed the worker's previous seed, if it has failed
   */
  function nextSeed(send, count, failedSeed = Infinity) {
    while (workerCount < Math.min(cpus().length, count)) startWorker();
    if (startedSeeds === 0 || failedSeed < firstFailedSeed) sendToFinisher = send;
    firstFailedSeed = Math.min(firstFailedSeed, failedSeed);
    if (startedSeeds < Math.min(count, firstFailedSeed)) send({ reply: startedSeeds++ });
    else if (++idleWorkers === workerCount) sendToFinisher({ reply: undefined });
    if (isatty(2)) writeSync(2, idleWorkers === workerCount ? "\r\x1b[K" : `\r${startedSeeds} of ${count} …`);
  }
}

// ── The workers ──

/**
 * @param {MessagePort} port leads to the main thread
 * @param {WorkerData} workerData
 */
async function runCommand(port, { args, colors, messageCount, interrupted }) {
  const { run } = await import("./command.js");
  /** @type {NodeOutput[]} What processes have written while the command waited for a reply. */
  const outputs = [];
  let latestProcessId = 0;

  /**
   * Blocks until the next message of the main thread, or until the deadline.
   *
   * @param {number} deadline a time of `performance.now`
   * @returns {Message | undefined}
   */
  function receive(deadline) {
    for (;;) {
      const seen = Atomics.load(messageCount, 0);
      const received = receiveMessageOnPort(port);
      if (received) return received.message;
      if (Atomics.wait(messageCount, 0, seen, deadline - performance.now()) === "timed-out") return undefined;
    }
  }

  /** @type {<Name extends keyof Requests>(name: Name, ...args: Parameters<Requests[Name]>) => void} */
  const post = (name, ...args) => port.postMessage([name, ...args]);

  /**
   * Sends a request, and blocks until its reply.
   *
   * @template {keyof Requests} Name
   * @param {Name} name
   * @param {Parameters<Requests[Name]>} args
   */
  function request(name, ...args) {
    post(name, ...args);
    for (;;) {
      const message = /** @type {Message} */ (receive(Infinity));
      if ("reply" in message) return /** @type {ReturnType<Requests[Name]>} */ (message.reply);
      outputs.push(message);
    }
  }

  /** @type {Node} */
  const node = {
    now: () => performance.now(),
    open: (file) => systemCall(() => openSync(file, "r")),
    read: (descriptor, buffer) => systemCall(() => readSync(descriptor, buffer)),
    write: (descriptor, buffer) => systemCall(() => writeSync(descriptor, buffer)),
    save: (file, text) => systemCall(() => writeFileSync(file, text)),
    createDir: (path) => systemCall(() => mkdirSync(path)),
    testSeeds(count, passes) {
      for (let seed = request("nextSeed", count); seed !== undefined; ) {
        seed = request("nextSeed", count, passes(seed) ? undefined : seed);
      }
    },
    announce: (line) => request("announce", line),
    store: (text) => post("store", text),
    stored: () => request("stored"),
    catchInterrupt: () => post("catchInterrupt"),
    isInterrupted: () => Atomics.load(interrupted, 0) === 1,
    currentDir: () => process.cwd(),
    isFile(path) {
      try {
        return statSync(path).isFile();
      } catch {
        return false;
      }
    },
    newFolder: () => post("newFolder"),
    start(...launch) {
      const message = request("start", ++latestProcessId, ...launch);
      if (message) throw { message };
      return latestProcessId;
    },
    writeStdin: (id, text) => post("writeStdin", id, text),
    // No request is open, so the message can't be a reply.
    receiveOutput: (timeoutMs) => outputs.shift() ?? /** @type {NodeOutput | undefined} */ (receive(performance.now() + timeoutMs)),
    status: (id) => request("status", id),
    kill: (id) => post("kill", id),
  };
  process.exit(run(args, colors, node));
}

/**
 * Calls the operating system, and retries while a pipe that other programs share isn't ready. It throws an `OsError` of
 * lab/src/node.rs.
 *
 * @template Result
 * @param {() => Result} call
 */
function systemCall(call) {
  for (;;) {
    try {
      return call();
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      // Windows reports the end of standard input as an error.
      if (code === "EOF") return 0;
      if (code !== "EAGAIN") throw { code, message: describeError(error) };
      Atomics.wait(sharedInteger(), 0, 0, 10);
    }
  }
}
