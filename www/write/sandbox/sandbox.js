// Runs a learner's code without any rights: in a worker, in a frame without an origin whose policy allows no request. Whatever
// comes back is text from a stranger.
import { SANDBOX, fetchCatalog, fetchFile, isStored } from "../../element/program/load.js";
import { tr } from "../../language/tr.js";
import * as files from "../urls.js";
import { programOf, topicOf } from "./script.js";
import { joined } from "../tasks/raft-file.js";
/** @import { Interpreter, Job, News, Piece, Wrong } from "../types.js" */

/**
 * @typedef {object} Worker
 * @property {Piece[]} file
 * @property {number} version changes when its jobs are dropped
 * @property {boolean} isStarting whether it has an interpreter, and hasn't said anything yet
 * @property {MessagePort} port
 * @property {Map<number | undefined, { hear: (news: News) => void, end: (news: News | null) => void }>} jobs those that wait for it
 * @property {number} offset the lines of its script before the learner's first one
 * @property {Promise<void>} [started]
 * @property {Wrong | null} [wrong] why it has ended
 * @property {string} [calling] the learner's function that it has called last, if it tells
 * @property {number} [deadline]
 */

/** The worker says something after each run, and during a long one. A busy computer has needed two seconds for one. */
const SILENCE_MS = 4_000;
/** An interpreter starts before any code runs, in a few seconds on a slow phone. */
const START_MS = 60_000;
/** Silence is counted in ticks, so that a page that is itself held up doesn't blame the worker. */
const TICK_MS = 250;
/** The frame has loaded, and only has to say so. */
const GREETING_MS = 1_500;
const MAX_NEWS = 20_000_000;

const NO_FRAME = tr(
  "The sandbox for your code can't start, because this page doesn't allow its frame. The author of the page can allow it with frame-src in its Content Security Policy.",
);

/** @param {Response} answer */
function checked(answer) {
  if (!answer.ok) throw new Error(`${answer.url}: ${answer.status} ${answer.statusText}`);
  return answer;
}

/** @param {URL | string} address */
export async function fetched(address) {
  const answer = checked(await fetch(address));
  // The playground in a single file has them compressed.
  const isPacked = String(address).startsWith("data:application/gzip");
  return isPacked ? new Response(answer.body?.pipeThrough(new DecompressionStream("gzip"))) : answer;
}

/**
 * The lines of the learner's file in a stack trace.
 *
 * @param {string} stack
 * @param {number} offset
 * @param {Piece[]} file
 */
function linesIn(stack, offset, file) {
  const last = joined(file).split("\n").length;
  return [...stack.matchAll(/:(\d+):\d+\)?$/gm)].map(([, line]) => Number(line) - offset).filter((line) => 0 < line && line <= last);
}

export class Sandbox {
  #parent;
  #language;
  #missed;
  /** @type {Promise<[string, ArrayBuffer[], string]> | null} The glue code, the files of the program, and its catalog. */
  #ours = null;
  /** @type {Map<URL, Promise<string>>} */
  #judges = new Map();
  /** @type {Promise<HTMLIFrameElement> | null} */
  #frame = null;
  /** @type {HTMLIFrameElement | undefined} The frame, also before it is ready. */
  #element;
  /** @type {Interpreter | undefined} The one that the frame has compiled. */
  #interpreter;
  /** @type {Worker | null} That for the latest code. */
  #worker = null;
  /** @type {Sandbox[]} Twins without work, which have run only code of the same author. */
  #resting = [];
  /** @type {Worker | null} In a twin: the worker that it was made for. */
  #model = null;
  #jobs = 0;

  /** The frame becomes a child of `parent`. `missed` hears of a failed download. @param {Element} parent */
  constructor(parent, language = "en", missed = () => {}) {
    this.#missed = missed;
    this.#parent = parent;
    this.#language = language;
  }

  /**
   * Starts a worker with this file, instead of the one before.
   *
   * @param {Piece[]} file
   * @param {boolean} [isEdit] whether the file before has the same author. Then its interpreter stays, which saves a second
   */
  load(file, isEdit = false) {
    const interpreter = file[0].dialect?.interpreter;
    if (isEdit && interpreter && this.#dropJobs()) return void Object.assign(this.#worker ?? {}, { file });
    if (interpreter === this.#interpreter) this.stop();
    else this.remove();
    this.#interpreter = interpreter;
    const [work, control] = [new MessageChannel(), new MessageChannel()];
    /** @type {Worker} */
    const worker = { file, version: 0, isStarting: Boolean(interpreter), port: work.port1, jobs: new Map(), offset: 0 };
    this.#worker = worker;
    const fail = (/** @type {Wrong} */ wrong) => this.#fail(worker, wrong);
    work.port1.onmessage = ({ data }) => this.#hear(worker, data);
    control.port1.onmessage = ({ data: { message, line } }) => {
      const headline = String(message || tr("This browser can't start a worker in the sandbox.")).replace(/^Uncaught /, "");
      fail({ sign: worker.offset < line ? "Syntax" : "Broken", headline, lines: [line - worker.offset] });
    };
    worker.started = this.#prepare(topicOf(file) ? files.judgeBeyond : files.judge, interpreter).then(
      ([ours, frame]) => {
        if (worker !== this.#worker) return;
        const { program, offset } = programOf(ours, file);
        worker.offset = offset;
        frame.contentWindow?.postMessage({ program }, "*", [work.port2, control.port2]);
      },
      ({ message }) => fail({ sign: "Broken", headline: message, isUnavailable: true }),
    );
  }

  /** Another sandbox with the same file, for another core. It downloads nothing again. */
  twin() {
    const twin = this.#resting.pop() ?? new Sandbox(this.#parent, this.#language, this.#missed);
    [twin.#ours, twin.#judges, twin.#model] = [this.#ours, this.#judges, this.#worker];
    if (this.#worker) twin.load(this.#worker.file, true);
    return twin;
  }

  /** Ends the jobs of a twin. One with an interpreter is kept for the next edit. @param {Sandbox} twin */
  dismiss(twin) {
    if (this.#interpreter && twin.#model === this.#worker && twin.#dropJobs()) this.#resting.push(twin);
    else twin.remove();
  }

  /** Ends the worker's jobs with `null`, and returns whether it can take others. */
  #dropJobs() {
    const worker = this.#worker;
    if (!worker || worker.wrong) return false;
    this.#endJobs(worker, null);
    Object.assign(worker, { version: worker.version + 1, calling: undefined });
    worker.port.postMessage({ version: worker.version });
    return true;
  }

  /** Ends the worker. Its jobs end with `null`. */
  stop() {
    for (const twin of this.#resting.splice(0)) twin.remove();
    const worker = this.#worker;
    if (!worker) return;
    this.#fail(worker, null);
    this.#worker = null;
    this.#frame?.then(
      (frame) => frame.contentWindow?.postMessage({}, "*"),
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
   * Does a job of judge/worker.js.
   *
   * @param {Job} job
   * @param {(news: News) => void} hear gets the news on the way
   * @returns {Promise<News | null>} the last news; null if it was stopped
   */
  async do(job, hear = () => {}) {
    const worker = this.#worker;
    if (!worker) return null;
    const { file, version } = worker;
    await worker.started;
    if (worker !== this.#worker || version !== worker.version) return null;
    if (worker.wrong) return { wrong: worker.wrong };
    const [id, text] = [++this.#jobs, this.#interpreter && joined(file)];
    /** @type {News | null} */
    const last = await new Promise((end) => {
      worker.jobs.set(id, { hear, end });
      worker.port.postMessage({ id, version, text, ...job });
      this.#expect(worker);
    });
    // An interpreter may not have survived that.
    if (this.#interpreter && last?.wrong?.sign === "Broken") worker.wrong ??= last.wrong;
    if (last?.wrong?.sign !== "Endless" || worker !== this.#worker) return last;
    // A frame whose worker is stuck may be stuck, too.
    this.remove();
    if (job.isLoud) return last;
    this.load(file);
    return this.do({ ...job, isLoud: true }, hear);
  }

  /** @param {Worker} worker */
  #expect(worker) {
    clearInterval(worker.deadline);
    let left = worker.isStarting ? START_MS : worker.calling ? SILENCE_MS / 2 : SILENCE_MS;
    const tick = () => {
      left -= TICK_MS;
      if (!left) this.#fail(worker, { sign: "Endless", headline: "", cause: worker.calling });
    };
    if (worker.jobs.size) worker.deadline = setInterval(tick, TICK_MS);
  }

  /** @param {Worker} worker @param {string} text */
  #hear(worker, text) {
    /** @type {News} */
    let news = {};
    try {
      if (text.length < MAX_NEWS) news = { ...JSON.parse(text) };
    } catch {
      // It isn't from the judge.
    }
    const job = worker.jobs.get(news.id);
    if (!job) return;
    if (news.wrong?.stack) {
      news.wrong.lines = linesIn(String(news.wrong.stack), worker.offset, worker.file);
    }
    worker.isStarting = false;
    worker.calling = news.calling ?? worker.calling;
    if (news.isDone) worker.jobs.delete(news.id);
    this.#expect(worker);
    if (!news.calling) (news.isDone ? job.end : job.hear)(news);
  }

  /** @param {Worker} worker @param {Wrong | null} wrong */
  #fail(worker, wrong) {
    worker.wrong ??= wrong;
    worker.port.close();
    this.#endJobs(worker, wrong);
  }

  /** @param {Worker} worker @param {Wrong | null} wrong */
  #endJobs(worker, wrong) {
    clearInterval(worker.deadline);
    for (const { end } of worker.jobs.values()) end(wrong && { wrong });
    worker.jobs.clear();
  }

  /** @param {URL} address of the judge @param {Interpreter} [interpreter] has a judge of its own */
  #prepare(address, interpreter) {
    const fail = (/** @type {Error} */ { message }) => {
      this.#ours = null;
      this.#judges.clear();
      this.#missed();
      throw new Error(tr(`The simulation could not be loaded (${message}). Check your connection, and run the code again.`));
    };
    const more = interpreter?.download().catch(fail);
    const judge =
      more?.then(({ script }) => script) ??
      this.#judges.get(address) ??
      fetched(address)
        .then((answer) => answer.text())
        .catch(fail);
    if (!more) this.#judges.set(address, judge);
    // The sandbox runs the playground's own program, so the browser downloads most of it only once.
    this.#ours ??= Promise.all([
      fetchFile("sandbox.js").then((answer) => checked(answer).text()),
      Promise.all(SANDBOX.map(async (name) => checked(await fetchFile(name)).arrayBuffer())),
      fetchCatalog(this.#language),
    ]).catch(fail);
    this.#frame ??= Promise.all([this.#open(), this.#ours, more]).then(
      ([frame, [, bytes], more]) => {
        frame.contentWindow?.postMessage({ bytes: more ? [more.bytes, ...bytes] : bytes }, "*");
        return frame;
      },
      (error) => {
        this.#element?.remove();
        this.#frame = null;
        throw error;
      },
    );
    return Promise.all([Promise.all([this.#ours, judge]).then(([[glue, , catalog], judge]) => [glue, judge, catalog]), this.#frame]);
  }

  /** @returns {Promise<HTMLIFrameElement>} */
  async #open() {
    const frame = Object.assign(document.createElement("iframe"), { hidden: true, title: "Sandbox" });
    this.#element = frame;
    // Never allow-same-origin.
    frame.setAttribute("sandbox", "allow-scripts");
    const address = String(files.frame);
    // The playground in a single file has no other page, and the request of a sandboxed frame bypasses the service worker.
    if (address.startsWith("data:") || isStored()) frame.srcdoc = await (await fetched(address)).text();
    else frame.src = address;
    const listening = new AbortController();
    try {
      return await new Promise((resolve, reject) => {
        const hear = (/** @type {MessageEvent} */ { source, data }) =>
          source === frame.contentWindow && data === "raft-sandbox" && resolve(frame);
        addEventListener("message", hear, { signal: listening.signal });
        const refuse = () => reject(new Error(NO_FRAME));
        frame.addEventListener("load", () => setTimeout(refuse, GREETING_MS));
        // Firefox doesn't load a frame that the policy forbids.
        addEventListener(
          "securitypolicyviolation",
          ({ effectiveDirective, disposition }) =>
            effectiveDirective === "frame-src" && disposition === "enforce" && setTimeout(refuse, GREETING_MS),
          { signal: listening.signal },
        );
        this.#parent.append(frame);
      });
    } finally {
      listening.abort();
    }
  }
}
