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

const VERSION = 1;
const FOLDER = import.meta.url.replace(/[^/]*$/, "");
const LOWEST = 240;
const HIGHEST = 2_000;

const frames = new WeakMap();

/** A playground in a frame. It has the events of the element, and "resize". */
export class RaftFrame extends EventTarget {
  #iframe;
  #asked = 0;
  #waiting = new Map();
  /** The requests from before the frame had loaded. */
  #early = [];
  #isThere = false;
  #isReady = false;

  /** The instance for this frame; always the same one. */
  static of(iframe) {
    if (!frames.has(iframe)) frames.set(iframe, new RaftFrame(iframe));
    return frames.get(iframe);
  }

  /** Use `of` instead, because two instances would both handle the frame. */
  constructor(iframe) {
    super();
    this.#iframe = iframe;
    addEventListener("message", (event) => this.#hear(event));
    // The frame may have loaded already. If not, it sends "hello" when it does.
    this.#sayHello();
  }

  play = () => this.#ask("play");
  pause = () => this.#ask("pause");
  step = () => this.#ask("step");
  seek = (moment) => this.#ask("seek", moment);
  run = (statement) => this.#ask("run", statement);
  open = (scenario) => this.#ask("open", scenario);
  holds = (condition) => this.#ask("holds", condition);
  value = (name) => this.#ask("value", name);

  /** A promise, unlike the property of the element. */
  get state() {
    return this.#ask("state");
  }

  get link() {
    return this.#ask("link");
  }

  get #origin() {
    return new URL(this.#iframe.src, location.href).origin;
  }

  /** Whether the frame has no origin, as in a sandbox without allow-same-origin. */
  get #isOpaque() {
    const { sandbox } = this.#iframe;
    return this.#origin === "null" || (this.#iframe.hasAttribute("sandbox") && !sandbox.contains("allow-same-origin"));
  }

  #ask(verb, ...args) {
    return new Promise((resolve, reject) => {
      this.#asked += 1;
      this.#waiting.set(this.#asked, { resolve, reject });
      const question = { raft: VERSION, id: this.#asked, verb, args: args.map(String) };
      if (this.#isThere) this.#post(question);
      else this.#early.push(question);
    });
  }

  #sayHello() {
    this.#post({ raft: VERSION, id: "hello", verb: "hello" });
  }

  #post(message) {
    this.#iframe.contentWindow?.postMessage(message, "*");
  }

  #hear({ source, origin, data }) {
    const isOurs = source !== null && source === this.#iframe.contentWindow && data?.raft === VERSION;
    if (!isOurs || origin !== (this.#isOpaque ? "null" : this.#origin)) return;
    if (data.event === "hello") {
      this.#isReady = false;
      this.#sayHello();
    } else if (data.event !== undefined) this.#happened(String(data.event), data.detail);
    else if (data.id === "hello") this.#isGreeted(data.result);
    else this.#settle(data);
  }

  #isGreeted(greeting) {
    this.#isThere = true;
    for (const question of this.#early.splice(0)) this.#post(question);
    // It was ready before this script could listen.
    if (greeting?.ready && !this.#isReady) this.#happened("ready", { version: greeting.version });
  }

  #settle({ id, result, error }) {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === undefined) waiting?.resolve(result);
    else waiting?.reject(new Error(error));
  }

  #happened(type, detail) {
    if (type === "ready") this.#isReady = true;
    if (type === "resize" && Number.isFinite(detail?.height)) {
      this.#iframe.style.height = `${Math.min(HIGHEST, Math.max(LOWEST, detail.height))}px`;
    }
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}

function find(root) {
  const found = [...(root.querySelectorAll?.("iframe") ?? [])];
  if (root.localName === "iframe") found.push(root);
  for (const iframe of found) if (iframe.src.startsWith(FOLDER)) RaftFrame.of(iframe);
}

// Servers that render pages import this file, too.
if (globalThis.document) {
  find(document);
  new MutationObserver((changes) => {
    for (const { addedNodes } of changes) addedNodes.forEach(find);
  }).observe(document, { childList: true, subtree: true });
}
