// Runs a learner's code without any rights: in a worker, inside a frame that has no origin and whose policy allows no request. Everything
// that the worker sends back is untrusted.
import { SANDBOX, fetchCatalog, fetchFile, fetchUnlessStalled } from "../../element/program/load.js";
import { tr } from "../../language/tr.js";
import * as files from "../urls.js";
import { programOf, topicOf } from "./script.js";
import { joined } from "../tasks/raft-file.js";
/** @import { Frame, Interpreter, Job, OpenFrame, JobUpdate, Piece, Failure } from "../types.js" */

/**
 * @typedef {object} WorkerState
 * @property {Piece[]} file
 * @property {number} version increases when its jobs are dropped
 * @property {MessagePort} port
 * @property {Map<number | undefined, { onUpdate: (update: JobUpdate) => void, onEnd: (update: JobUpdate | null) => void }>} jobs
 *   the unfinished jobs, by id
 * @property {number} offset the number of lines in its script before the learner's first one
 * @property {Promise<void>} [started]
 * @property {Failure | null} [failure] why it has ended
 * @property {number} [watchdog]
 */

/** The worker sends an update after each run, and during a long one. It finds endless loops itself (judge/tracer.js). */
const MAX_SILENCE_MS = 60_000;
/** The watchdog counts ticks instead of reading the clock, so that a page that was itself blocked doesn't blame the worker. */
const TICK_MS = 250;
const MAX_UPDATE_LENGTH = 20_000_000;

/** @type {Failure} */
const SILENT = {
  kind: "Silent",
  headline: tr("The run was stopped after a minute without progress"),
  detail: tr("Either this computer is very busy, or one call of your code takes that long. Run the code again to find out."),
};

/** @param {Response} response */
function ensureOk(response) {
  if (!response.ok) throw new Error(`${response.url}: ${response.status} ${response.statusText}`);
  return response;
}

/** @param {URL | string} address */
export async function fetchAsset(address) {
  const response = ensureOk(await fetchUnlessStalled(address));
  // The single-file build has its assets as compressed data URLs.
  const isCompressed = String(address).startsWith("data:application/gzip");
  return isCompressed ? new Response(response.body?.pipeThrough(new DecompressionStream("gzip"))) : response;
}

/**
 * Finds the lines of the learner's file in a stack trace of the worker's script.
 *
 * @param {string} stack
 * @param {number} offset
 * @param {Piece[]} file
 */
function linesIn(stack, offset, file) {
  const lastLine = joined(file).split("\n").length;
  return [...stack.matchAll(/:(\d+):\d+\)?$/gm)].map(([, line]) => Number(line) - offset).filter((line) => 0 < line && line <= lastLine);
}

export class Sandbox {
  #openFrame;
  #language;
  #onLoadError;
  /**
   * The glue code of wasm-bindgen, the wasm files, and the catalog of translations.
   *
   * @type {Promise<[string, ArrayBuffer[], string]> | null}
   */
  #programFiles = null;
  /** @type {Map<URL, Promise<string>>} */
  #judgeScripts = new Map();
  /** @type {Promise<Frame> | null} */
  #frame = null;
  /** @type {Interpreter | undefined} The interpreter whose WebAssembly the frame has compiled. */
  #interpreter;
  /** @type {WorkerState | null} The worker for the file that was loaded last. */
  #worker = null;
  /** @type {Sandbox[]} Extra workers that are kept for reuse. They have only run code of the same author. */
  #idleExtraWorkers = [];
  /** @type {WorkerState | null} In an extra worker: the main sandbox's worker at the time when this one was handed out. */
  #originalWorker = null;
  #lastJobId = 0;
  /** @type {Piece[] | undefined} The file that has had its second worker. */
  #retriedFile;

  /** `onLoadError` is called if a download fails. @param {OpenFrame} openFrame @param {(message: string) => void} [onLoadError] */
  constructor(openFrame, language = "en", onLoadError = () => {}) {
    this.#onLoadError = onLoadError;
    this.#openFrame = openFrame;
    this.#language = language;
  }

  /**
   * Starts a worker with this file, and ends the previous one.
   *
   * @param {Piece[]} file
   * @param {boolean} [hasSameAuthor] whether the previous file has the same author. Then the interpreter is reused, which saves a second
   */
  load(file, hasSameAuthor = false) {
    const interpreter = file[0].dialect?.interpreter;
    if (hasSameAuthor && interpreter && this.#dropJobs()) return void Object.assign(this.#worker ?? {}, { file });
    if (interpreter === this.#interpreter) this.stop();
    else this.remove();
    this.#interpreter = interpreter;
    const [jobChannel, errorChannel] = [new MessageChannel(), new MessageChannel()];
    /** @type {WorkerState} */
    const worker = { file, version: 0, port: jobChannel.port1, jobs: new Map(), offset: 0 };
    this.#worker = worker;
    const fail = (/** @type {Failure} */ failure) => this.#fail(worker, failure);
    jobChannel.port1.onmessage = ({ data }) => this.#receive(worker, data);
    errorChannel.port1.onmessage = ({ data: { message, line } }) => {
      const headline = String(message || tr("This browser can't start a worker in the sandbox.")).replace(/^Uncaught /, "");
      fail({ kind: worker.offset < line ? "Syntax" : "Broken", headline, lines: [line - worker.offset] });
    };
    worker.started = this.#prepare(topicOf(file) ? files.judgeBeyond : files.judge, interpreter).then(
      ([scripts, frame]) => {
        if (worker !== this.#worker) return;
        const { program, offset } = programOf(scripts, file);
        worker.offset = offset;
        frame.post({ program }, [jobChannel.port2, errorChannel.port2]);
      },
      ({ message }) => fail({ kind: "Broken", headline: message, isUnavailable: true }),
    );
  }

  /** Returns a sandbox with the same file, for another core. It shares this one's downloads. */
  createExtraWorker() {
    const extraWorker = this.#idleExtraWorkers.pop() ?? new Sandbox(this.#openFrame, this.#language, this.#onLoadError);
    [extraWorker.#programFiles, extraWorker.#judgeScripts, extraWorker.#originalWorker] = [
      this.#programFiles,
      this.#judgeScripts,
      this.#worker,
    ];
    if (this.#worker) extraWorker.load(this.#worker.file, true);
    return extraWorker;
  }

  /** Ends the jobs of an extra worker. If it has an interpreter, it is kept for the next edit. @param {Sandbox} extraWorker */
  releaseExtraWorker(extraWorker) {
    if (this.#interpreter && extraWorker.#originalWorker === this.#worker && extraWorker.#dropJobs())
      this.#idleExtraWorkers.push(extraWorker);
    else extraWorker.remove();
  }

  /** Ends the worker's jobs with `null`, and returns whether the worker can take new ones. */
  #dropJobs() {
    const worker = this.#worker;
    if (!worker || worker.failure) return false;
    this.#endJobs(worker, null);
    worker.version += 1;
    worker.port.postMessage({ version: worker.version });
    return true;
  }

  /** Ends the worker. Its jobs end with `null`. */
  stop() {
    for (const extraWorker of this.#idleExtraWorkers.splice(0)) extraWorker.remove();
    const worker = this.#worker;
    if (!worker) return;
    this.#fail(worker, null);
    this.#worker = null;
    this.#frame?.then(
      (frame) => frame.post({}),
      () => {},
    );
  }

  remove() {
    this.stop();
    this.#frame?.then(
      (frame) => frame.remove(),
      () => {},
    );
    this.#frame = null;
  }

  /**
   * Sends a job to judge/judge-worker.js.
   *
   * @param {Job} job
   * @param {(update: JobUpdate) => void} onUpdate gets each update but the last
   * @returns {Promise<JobUpdate | null>} the last update; null if the job was stopped
   */
  async runJob(job, onUpdate = () => {}) {
    const worker = this.#worker;
    if (!worker) return null;
    const { file, version } = worker;
    await worker.started;
    if (worker !== this.#worker || version !== worker.version) return null;
    if (worker.failure) return { failure: worker.failure };
    const [id, text] = [++this.#lastJobId, this.#interpreter && joined(file)];
    /** @type {JobUpdate | null} */
    const lastUpdate = await new Promise((onEnd) => {
      worker.jobs.set(id, { onUpdate, onEnd });
      worker.port.postMessage({ id, version, text, ...job });
      this.#restartWatchdog(worker);
    });
    // A file gets only one new worker, so code that behaves differently each time still fails.
    const isCurrent = worker === this.#worker && version === worker.version;
    if (lastUpdate?.isDoubtful && isCurrent && file !== this.#retriedFile) {
      this.#retriedFile = file;
      this.load(file);
      return this.runJob(job, onUpdate);
    }
    // An internal error may have left the interpreter unusable.
    if (this.#interpreter && lastUpdate?.failure?.kind === "Broken") worker.failure ??= lastUpdate.failure;
    // A frame whose worker is stuck may be stuck, too, so it is replaced.
    if (lastUpdate?.failure?.kind === "Silent" && worker === this.#worker) this.remove();
    return lastUpdate;
  }

  /** @param {WorkerState} worker */
  #restartWatchdog(worker) {
    clearInterval(worker.watchdog);
    let remainingMs = MAX_SILENCE_MS;
    const tick = () => {
      remainingMs -= TICK_MS;
      if (!remainingMs) this.#fail(worker, SILENT);
    };
    if (worker.jobs.size) worker.watchdog = setInterval(tick, TICK_MS);
  }

  /** @param {WorkerState} worker @param {string} text */
  #receive(worker, text) {
    /** @type {JobUpdate} */
    let update = {};
    try {
      if (text.length < MAX_UPDATE_LENGTH) update = { ...JSON.parse(text) };
    } catch {
      // The learner's code has sent this, and not the judge.
    }
    const job = worker.jobs.get(update.id);
    if (!job) return;
    const { failure } = update;
    for (const error of [failure, failure?.call?.trace?.swallowed, failure?.lead?.call?.trace?.swallowed])
      if (error?.stack) error.lines = linesIn(String(error.stack), worker.offset, worker.file);
    if (update.isDone) worker.jobs.delete(update.id);
    this.#restartWatchdog(worker);
    (update.isDone ? job.onEnd : job.onUpdate)(update);
  }

  /** @param {WorkerState} worker @param {Failure | null} failure */
  #fail(worker, failure) {
    worker.failure ??= failure;
    worker.port.close();
    this.#endJobs(worker, failure);
  }

  /** @param {WorkerState} worker @param {Failure | null} failure */
  #endJobs(worker, failure) {
    clearInterval(worker.watchdog);
    for (const { onEnd } of worker.jobs.values()) onEnd(failure && { failure });
    worker.jobs.clear();
  }

  /**
   * Downloads the scripts, and opens the frame.
   *
   * @param {URL} judgeUrl
   * @param {Interpreter} [interpreter] brings its own judge
   */
  #prepare(judgeUrl, interpreter) {
    const fail = (/** @type {Error} */ { message }) => {
      this.#programFiles = null;
      this.#judgeScripts.clear();
      this.#onLoadError(message);
      throw new Error(tr(`The simulation could not be loaded (${message}). Check your connection, and run the code again.`));
    };
    const interpreterFiles = interpreter?.download().catch(fail);
    const judge =
      interpreterFiles?.then(({ script }) => script) ??
      this.#judgeScripts.get(judgeUrl) ??
      fetchAsset(judgeUrl)
        .then((response) => response.text())
        .catch(fail);
    if (!interpreterFiles) this.#judgeScripts.set(judgeUrl, judge);
    // The sandbox runs the playground's own program, so the browser downloads most of it only once.
    this.#programFiles ??= Promise.all([
      fetchFile("sandbox.js").then((response) => ensureOk(response).text()),
      Promise.all(SANDBOX.map(async (name) => ensureOk(await fetchFile(name)).arrayBuffer())),
      fetchCatalog(this.#language),
    ]).catch(fail);
    this.#frame ??= this.#frameWith(
      Promise.all([this.#programFiles, interpreterFiles]).then(([[, bytes], own]) => (own ? [own.bytes, ...bytes] : bytes)),
    );
    return Promise.all([
      Promise.all([this.#programFiles, judge]).then(([[glue, , catalog], judge]) => [glue, judge, catalog]),
      this.#frame,
    ]);
  }

  /** Opens a frame while its WebAssembly is downloaded. @param {Promise<ArrayBuffer[]>} download */
  async #frameWith(download) {
    const opening = this.#openFrame();
    try {
      const [frame, bytes] = await Promise.all([opening, download]);
      frame.post({ bytes });
      return frame;
    } catch (error) {
      opening.then(
        (frame) => frame.remove(),
        () => {},
      );
      this.#frame = null;
      throw error;
    }
  }
}
