// A small site, its host and one visitor's browser, in which the real service worker runs without a browser or a clock.
import { createHash } from "node:crypto";
import { setImmediate as turn } from "node:timers/promises";
import { HTML, SHELL, sealOf, spareOf } from "../../www/service-worker/hash.js";
import { listingOf } from "../../xtask/site/offline.mjs";
import { ADDRESSES, EDITS, pageAt } from "./worker-hosts.mjs";

export const TOP = "https://old.example/raft/";
export const LESSONS = ["one", "two", "three"];
const PLACES = ["", ...LESSONS.map((lesson) => `learn/${lesson}/`)];
const SIGN_IN = '<!doctype html><script src="app-0123456789ab.js"></script>Please sign in';
const BODY = '<meta charset><a href="../check.html">4711@uni.example</a></html>';

/** The files of a build. Two builds share each version, as when only a page has changed. */
export async function buildOf(number) {
  const version = `app-${String(number >> 1).padStart(12, "a")}`;
  const ofLanguage = [
    "offline/",
    "site/keep.js",
    "site/shell-0.html",
    "site/shell-2.html",
    ...PLACES.flatMap((at) => [at, `${at}text.html`]),
  ];
  const shared = [
    "raft-playground.js",
    "header.js",
    "header.css",
    "site/fonts/fonts.css",
    "manual/",
    "check.html",
    "course.html",
    "course/",
  ];
  const program = ["playground.js", "playground_bg.wasm", "python/python.wasm", ...LESSONS.map((lesson) => `lessons/${lesson}.raft`)];
  const files = new Map([
    ...[...ofLanguage, ...ofLanguage.map((path) => `zh/${path}`), ...shared].map((path) => [path, `<${path} of ${version}, ${number}>`]),
    ...program.map((name) => [`${version}/${name}`, `${name}, ${number >> 1}`]),
  ]);
  for (const [path, text] of files) {
    if (HTML.test(path)) files.set(path, text + BODY + (await sealOf(path, Buffer.from(text + BODY), version)));
  }
  const listing = await listingOf(new Map([...files].map(([path, text]) => [path, Buffer.from(text)])), version, PLACES, "");
  for (const [path, text] of files) if (SHELL.test(path)) files.set(spareOf(path), text);
  return { version, listing, files: files.set("version.txt", `${version}\n`).set("service-worker.js", `worker of ${version}, ${number}`) };
}

/** Without the thread pool, whose order is random. */
const crypto = { subtle: { digest: async (_, bytes) => new Uint8Array(createHash("sha256").update(bytes).digest()).buffer } };
const never = () => new Promise(() => {});
const withFields = (response, fields) =>
  Object.defineProperties(response, Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, { value }])));

export class World {
  /** For a path, the name of a bad answer, or nothing. */
  trouble = (_path) => undefined;
  /** What the host does to pages, and to their addresses. */
  edit = EDITS.nothing;
  addressOf = ADDRESSES["adds a folder's slash"];
  /** How many entries the caches can have. */
  quota = Infinity;
  /** The texts by their addresses, for each cache. */
  caches = new Map();
  /** The browser's own cache keeps whatever arrives from the folder of a version. */
  kept = new Map();
  /** The worker that serves the pages, and one that is on its way. */
  active;
  installing;
  #timers = new Set();
  #hanging = new Set();

  constructor(code, build) {
    this.create = new Function("self", "LISTING", "caches", "fetch", "crypto", "setTimeout", "clearTimeout", "setInterval", code);
    this.build = build;
    /** What a stale proxy has. */
    this.earlier = build;
  }

  /** Lets all go on until the promise is settled. Timers end only when nothing else can happen. */
  async finish(promise) {
    let isDone = false;
    const end = promise.finally(() => {
      isDone = true;
    });
    end.catch(() => {});
    for (let turns = 1; !isDone; turns += 1) {
      await turn();
      if (turns % 40 === 0 && this.#hanging.size > 0) for (const timer of this.#timers) timer();
      if (turns > 3_000) throw new Error("Something waits for ever.");
    }
    return end;
  }

  async fetch(input, { cache, signal, redirect = input.mode === "navigate" ? "manual" : "follow" } = {}) {
    const path = (input.url ?? input).slice(TOP.length).replace(/\?.*/, "");
    await turn();
    signal?.throwIfAborted();
    if (!["reload", "no-store"].includes(cache) && this.kept.has(path)) return new Response(this.kept.get(path));
    const trouble = this.trouble(path);
    const { files } = trouble === "stale" ? this.earlier : this.build;
    const page = pageAt(path, (path) => files.has(path));
    const [text, at] = page === undefined ? [files.get(path), path] : [files.get(page), this.addressOf(page, path)];
    const ok = (text) => {
      if (path.startsWith("app-")) this.kept.set(path, text);
      if (at !== path && redirect === "manual") return Response.redirect(TOP + at);
      return withFields(new Response(page === undefined ? text : this.edit(text, TOP + page)), { redirected: at !== path });
    };
    // A page's own request hangs until the visitor gives up.
    if (trouble === "down" || (trouble === "hang" && !signal)) throw new TypeError("Failed to fetch");
    if (trouble === "hang") return this.#hang(signal);
    if (trouble === "stall" && signal) return new Response(new ReadableStream({ pull: () => this.#hang(signal) }));
    if (trouble === "html") return ok(SIGN_IN);
    if (trouble === "cut" && text) return ok(text.slice(0, -2));
    if (trouble === "redirect" && redirect === "manual")
      return withFields(new Response(), { type: "opaqueredirect", ok: false, status: 0 });
    if (trouble === "redirect") return withFields(new Response(SIGN_IN), { redirected: true });
    if (trouble === "503") return new Response("", { status: 503 });
    return trouble === "404" || !text ? new Response("", { status: 404 }) : ok(text);
  }

  #hang(signal) {
    return new Promise((_, reject) => {
      const end = () => this.#hanging.delete(end) && reject(signal.reason);
      this.#hanging.add(end);
      if (signal.aborted) end();
      else signal.addEventListener("abort", end);
    });
  }

  #cacheStorage(unlessStopped) {
    const read = (texts, address) => (texts?.has(address) ? new Response(texts.get(address)) : undefined);
    const open = (texts) => ({
      keys: unlessStopped(() => [...texts.keys()].map((url) => ({ url }))),
      delete: unlessStopped((address) => texts.delete(address)),
      put: unlessStopped(async (address, response) => {
        const text = await response.text();
        const size = [...this.caches.values()].reduce((sum, { size }) => sum + size, 0);
        if (!texts.has(address) && this.quota <= size) throw new DOMException("Full", "QuotaExceededError");
        texts.set(address, text);
      }),
    });
    return {
      keys: unlessStopped(() => [...this.caches.keys()]),
      delete: unlessStopped((name) => this.caches.delete(name)),
      match: unlessStopped((address, { cacheName }) => read(this.caches.get(cacheName), address)),
      open: unlessStopped((name) => open(this.caches.get(name) ?? this.caches.set(name, new Map()).get(name))),
    };
  }

  /** Runs the worker of a build, until the browser stops it. */
  start(build) {
    const listeners = {};
    const worker = { build, isStopped: false };
    const stopped = new Promise((resolve) => {
      worker.stop = () => {
        worker.isStopped = true;
        resolve("stopped");
      };
    });
    const unlessStopped =
      (call) =>
      async (...values) =>
        worker.isStopped ? never() : call(...values);
    const registration = {
      scope: TOP,
      unregister: async () => {
        this.active = undefined;
      },
    };
    Object.defineProperty(registration, "installing", { get: () => this.installing });
    const self = {
      registration,
      clients: { matchAll: async () => [{ url: TOP, postMessage() {} }] },
      skipWaiting() {},
      addEventListener: (type, listener) => Object.assign(listeners, { [type]: listener }),
    };
    const setTimer = (call) => this.#timers.add(call) && call;
    const fetch = unlessStopped((...values) => this.fetch(...values));
    this.create(
      self,
      build.listing,
      this.#cacheStorage(unlessStopped),
      fetch,
      crypto,
      setTimer,
      (call) => this.#timers.delete(call),
      () => {},
    );

    /** Resolves to the worker's response, if any, when the event is over. */
    worker.dispatch = (type, fields) => {
      const waits = [];
      let response;
      const respondWith = (answer) => {
        response = answer;
      };
      listeners[type]({ ...fields, waitUntil: (promise) => waits.push(promise), respondWith });
      const end = Promise.resolve(response).then((response) => Promise.all(waits).then(() => response));
      return Promise.race([end, stopped]);
    };
    return worker;
  }

  /** As browsers do when an event takes long. */
  stopWorkers() {
    this.installing?.stop();
    this.active?.stop();
    this.active &&= this.start(this.active.build);
  }

  /** Installs the host's worker, if that is a new one. */
  async update() {
    const { build } = this;
    const script = await this.request("service-worker.js");
    if (script !== build.files.get("service-worker.js") || build === this.active?.build || this.installing) return;
    const worker = this.start(build);
    this.installing = worker;
    const isInstalled = (await worker.dispatch("install").catch(() => "failed")) === undefined;
    this.installing = undefined;
    if (!isInstalled) return;
    this.active?.stop();
    this.active = worker;
  }

  /** The text that a page gets; undefined if that fails. */
  async request(path, mode = "cors", redirects = 0) {
    if (redirects > 20) throw new Error(`${path} redirects in a circle.`);
    const request = { url: TOP + path, mode, method: "GET" };
    try {
      const response = (await this.active?.dispatch("fetch", { request })) ?? (await this.fetch(request));
      const next = response.headers.get("location");
      // Without `await`, so that a circle isn't caught below.
      if (next && !next.includes("?missed")) return this.request(next.slice(TOP.length), mode, redirects + 1);
      return response.ok ? await response.text() : undefined;
    } catch {
      return undefined;
    }
  }

  /** All that the worker answers. */
  async ask(data) {
    const status = {};
    await this.active?.dispatch("message", { data, ports: [{ postMessage: (news) => Object.assign(status, news) }] });
    return status;
  }

  /** Opens a lesson. Returns its page and the files that this loads, each with what has arrived. */
  async open(folder, lesson, slash = "/") {
    const place = `${folder}learn/${lesson}/`;
    const page = await this.request(place.slice(0, -1) + slash, "navigate");
    const version = page?.match(/app-\w+/)?.[0];
    const program = ["playground.js", "playground_bg.wasm", `lessons/${lesson}.raft`].map((name) => `${version}/${name}`);
    const paths = version ? [`raft-playground.js?v=${version}`, `${place}text.html?v=${version}`, ...program] : [];
    const files = await Promise.all(paths.map(async (path) => [path.replace(/\?.*/, ""), await this.request(path)]));
    return { place, page, version, files };
  }

  /** Opens a lesson, and does what www/site/keep.js does. */
  async visit(folder, lesson) {
    const opened = await this.open(folder, lesson);
    if (!this.active) await this.update();
    const used = [opened.place, ...opened.files.map(([path]) => path)].map((path) => TOP + path);
    await Promise.all([this.update(), this.ask({ action: "keep", folder, version: opened.version, used }), this.ask({ action: "check" })]);
    return opened;
  }
}
