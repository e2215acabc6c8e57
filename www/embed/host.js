// For pages with the playground in an <iframe>: adjusts the height of the frame, and gives scripts the same interface
// as the element.
//
//     <script type="module" src="https://…/host.js"></script>
//     <iframe src="https://…/?scenario=election-first" width="100%" height="680"></iframe>
//
//     import { RaftFrame } from "https://…/host.js";
//     const playground = RaftFrame.of(document.querySelector("iframe"));
//     await playground.run("crash leader");
//     playground.addEventListener("leader", ({ detail }) => …);
//
// Frames from the folder of this script are connected automatically, even if they are added later.

import { clampHeight, VERSION } from "./frame-protocol.js";
/** @import { RaftFrame as Published } from "../element/host.js" */
/** @import { FrameEvent, FrameReply, FrameRequest, Greeting } from "./types.js" */

const FOLDER = import.meta.url.replace(/[^/]*$/, "");

/** @type {WeakMap<HTMLIFrameElement, RaftFrame>} */
const frames = new WeakMap();

/** A playground in a frame. It has the events of the element, and "resize". Its published types are in www/element/host.d.ts. */
export class RaftFrame extends EventTarget {
  #iframe;
  #latestId = 0;
  /** @type {Map<number | string, { resolve(result: unknown): void, reject(error: Error): void }>} The unanswered requests, by id. */
  #pending = new Map();
  /** @type {FrameRequest[]} The requests that wait until the frame has answered "hello". */
  #queue = [];
  #isConnected = false;
  /** Whether the listeners have had the event "ready" of the frame's current page. */
  #isReady = false;

  /** The instance for this frame; always the same one. @param {HTMLIFrameElement} iframe */
  static of(iframe) {
    if (!frames.has(iframe)) frames.set(iframe, new RaftFrame(iframe));
    return /** @type {RaftFrame} */ (frames.get(iframe));
  }

  /** Use `of` instead, because two instances would both handle the frame. @param {HTMLIFrameElement} iframe */
  constructor(iframe) {
    super();
    this.#iframe = iframe;
    addEventListener("message", (event) => this.#onMessage(event));
    // The frame may have loaded already. If not, it sends "hello" when it does.
    this.#sendHello();
  }

  /** @type {Published["play"]} */
  play = () => this.#request("play");
  /** @type {Published["pause"]} */
  pause = () => this.#request("pause");
  /** @type {Published["step"]} */
  step = () => this.#request("step");
  /** @type {Published["seek"]} */
  seek = (moment) => this.#request("seek", moment);
  /** @type {Published["run"]} */
  run = (statement) => this.#request("run", statement);
  /** @type {Published["open"]} */
  open = (scenario) => this.#request("open", scenario);
  /** @type {Published["holds"]} */
  holds = (condition) => this.#request("holds", condition);
  /** @type {Published["value"]} */
  value = (name) => this.#request("value", name);

  /** A promise, unlike the property of the element. @returns {Published["state"]} */
  get state() {
    return this.#request("state");
  }

  /** @returns {Published["link"]} */
  get link() {
    return this.#request("link");
  }

  get #origin() {
    return new URL(this.#iframe.src, location.href).origin;
  }

  /** Whether the frame has no origin, as in a sandbox without allow-same-origin. */
  get #isOpaque() {
    const { sandbox } = this.#iframe;
    return this.#origin === "null" || (this.#iframe.hasAttribute("sandbox") && !sandbox.contains("allow-same-origin"));
  }

  /**
   * @template Result what the frame replies to this verb
   * @param {string} verb
   * @param {unknown[]} args
   * @returns {Promise<Result>}
   */
  #request(verb, ...args) {
    return new Promise((resolve, reject) => {
      this.#latestId += 1;
      this.#pending.set(this.#latestId, { resolve, reject });
      const request = { raft: VERSION, id: this.#latestId, verb, args: args.map(String) };
      if (this.#isConnected) this.#post(request);
      else this.#queue.push(request);
    });
  }

  #sendHello() {
    this.#post({ raft: VERSION, id: "hello", verb: "hello" });
  }

  /** @param {FrameRequest} request */
  #post(request) {
    this.#iframe.contentWindow?.postMessage(request, "*");
  }

  /** @param {MessageEvent<FrameReply | FrameEvent | null>} event */
  #onMessage({ source, origin, data }) {
    const isOurs = source !== null && source === this.#iframe.contentWindow && data?.raft === VERSION;
    if (!isOurs || origin !== (this.#isOpaque ? "null" : this.#origin)) return;
    if (data.event === "hello") {
      this.#isReady = false;
      this.#sendHello();
    } else if (data.event !== undefined) this.#emit(String(data.event), data.detail);
    else if (data.id === "hello") this.#onGreeting(/** @type {Greeting | undefined} */ (data.result));
    else this.#onReply(data);
  }

  /** @param {Greeting | undefined} greeting */
  #onGreeting(greeting) {
    this.#isConnected = true;
    for (const request of this.#queue.splice(0)) this.#post(request);
    // The playground was ready before this script could listen.
    if (greeting?.ready && !this.#isReady) this.#emit("ready", { version: greeting.version });
  }

  /** @param {FrameReply} reply */
  #onReply({ id, result, error }) {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    if (error === undefined) pending?.resolve(result);
    else pending?.reject(new Error(error));
  }

  /** @param {string} type @param {unknown} detail */
  #emit(type, detail) {
    if (type === "ready") this.#isReady = true;
    if (type === "resize" && hasHeight(detail)) this.#iframe.style.height = `${clampHeight(detail.height)}px`;
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}

/** @type {(detail: unknown) => detail is { height: number }} */
const hasHeight = (detail) => Number.isFinite(/** @type {{ height?: unknown } | undefined} */ (detail)?.height);

/** Connects our frames in and below a node. @param {Node & Partial<Pick<Element, "localName" | "querySelectorAll">>} node */
function connectFrames(node) {
  const iframes = [...(node.querySelectorAll?.("iframe") ?? [])];
  if (node.localName === "iframe") iframes.push(/** @type {HTMLIFrameElement} */ (node));
  for (const iframe of iframes) if (iframe.src.startsWith(FOLDER)) RaftFrame.of(iframe);
}

// Servers that render pages import this file, too.
if (globalThis.document) {
  connectFrames(document);
  new MutationObserver((changes) => {
    for (const { addedNodes } of changes) addedNodes.forEach(connectFrames);
  }).observe(document, { childList: true, subtree: true });
}
