// The playground's own page inside a frame. The host page controls it with the messages in frame-protocol.js.
//
// Messages are only accepted from the parent page, and only from the origins in the setting `origin`, such as
// `origin=https://a.example`, or several with commas between them. Without that setting, the first page that sends
// "hello" sets the origin. Before "hello", the parent page only receives the events "hello" and "resize".

import { forOthers } from "../element/facade.js";
import { HeightReporter } from "./frame-height.js";
import { VERSION } from "./frame-protocol.js";
/** @import { FrameEvent, FrameReply, FrameRequest, Greeting, Playground } from "./types.js" */

/** @type {(keyof import("../element/raft-playground.js").RaftPlaygroundEventMap)[]} */
const EVENTS = ["ready", "change", "leader", "commit", "goal", "violation", "line", "answer", "complete", "result", "next", "error"];
/** @type {Record<string, number>} The methods, with the number of their arguments. */
const VERBS = {
  hello: 0,
  play: 0,
  pause: 0,
  step: 0,
  seek: 1,
  run: 1,
  open: 1,
  holds: 1,
  value: 1,
  state: 0,
  link: 0,
};
/** Anything above these limits is a mistake or an attack. */
const MAX_ARGUMENT_LENGTH = 200_000;
const MAX_PENDING = 100;

/** Connects a playground with the host page. Its property `refused` is the number of rejected messages. @param {Element} element */
export function listen(element) {
  const connection = new HostConnection(/** @type {Playground} */ (element));
  Object.defineProperty(element, "refused", { get: () => connection.refused });
}

class HostConnection {
  refused = 0;
  #element;
  #heightReporter;
  #allowedOrigins = allowedOrigins();
  /** @type {string | null} The origin that has sent "hello". */
  #origin = null;
  /** The number of requests that wait for their reply. */
  #pending = 0;

  /** @param {Playground} element */
  constructor(element) {
    this.#element = element;
    addEventListener("message", (event) => this.#onMessage(event));
    for (const event of EVENTS) element.addEventListener(event, ({ detail }) => this.#post({ raft: VERSION, event, detail }));
    window.parent.postMessage({ raft: VERSION, event: "hello", detail: { version: VERSION } }, "*");
    this.#heightReporter = new HeightReporter(element);
  }

  /** @param {MessageEvent} event */
  #onMessage({ source, origin, data }) {
    const isAllowed = source === window.parent && this.#allows(origin);
    if (isAllowed && this.#heightReporter.handle(data)) return;
    if (!isAllowed || !isRequest(data) || (this.#origin === null && data.verb !== "hello")) {
      this.refused += 1;
      return;
    }
    if (data.verb === "hello") this.#origin = origin;
    this.#answer(data);
  }

  /** After the first "hello", only that origin is accepted. @param {string} origin */
  #allows(origin) {
    if (this.#origin !== null) return origin === this.#origin;
    return this.#allowedOrigins === null || this.#allowedOrigins.includes(origin);
  }

  /** @param {FrameRequest} request */
  async #answer({ raft, id, verb, args = [] }) {
    /** @param {{ result: unknown } | { error: string }} outcome */
    const reply = (outcome) => this.#post({ raft: VERSION, id, ...outcome });
    const error = this.#validate(raft, verb, args);
    if (error) {
      this.refused += 1;
      return reply({ error });
    }
    if (verb === "hello") {
      reply({ result: this.#greeting() });
      return this.#heightReporter.repeat();
    }
    this.#pending += 1;
    try {
      reply({ result: await this.#element[forOthers][verb](...args) });
    } catch (error) {
      reply({ error: /** @type {Error} */ (error).message });
    } finally {
      this.#pending -= 1;
    }
  }

  /**
   * Returns why a request is rejected, or null.
   *
   * @param {number} version
   * @param {string} verb
   * @param {string[]} args
   */
  #validate(version, verb, args) {
    if (version !== VERSION) return `This playground only supports version ${VERSION} of these messages, not ${version}.`;
    if (!Object.hasOwn(VERBS, verb)) {
      return `“${verb.slice(0, 40)}” is not a known verb. Use one of ${Object.keys(VERBS).join(", ")}.`;
    }
    const count = VERBS[verb];
    if (args.length !== count) return `“${verb}” needs ${count === 0 ? "no arguments" : "one string"} in args.`;
    if (args.some((text) => MAX_ARGUMENT_LENGTH < text.length)) {
      return `The text is too long: send at most ${MAX_ARGUMENT_LENGTH} characters.`;
    }
    if (this.#pending === MAX_PENDING) return `${MAX_PENDING} messages are waiting for a reply. Wait until some are done.`;
    return null;
  }

  /** @returns {Greeting} */
  #greeting() {
    const { state } = this.#element;
    return { version: VERSION, ready: state !== null, verbs: Object.keys(VERBS), events: EVENTS, refused: this.refused };
  }

  /** Sends nothing until the host page has sent "hello". @param {FrameReply | FrameEvent} message */
  #post(message) {
    // A page without an origin, as in a sandbox, can't be named as the target.
    if (this.#origin !== null) window.parent.postMessage(message, this.#origin === "null" ? "*" : this.#origin);
  }
}

/** The origins in the setting `origin`, or null if any page may connect. */
function allowedOrigins() {
  const list = new URLSearchParams(location.search).getAll("origin").join(",");
  return list === "" ? null : list.split(",").map((origin) => origin.trim().replace(/\/$/, ""));
}

/**
 * @param {unknown} data
 * @returns {data is FrameRequest}
 */
function isRequest(data) {
  if (typeof data !== "object" || data === null) return false;
  const { raft, id, verb, args = [] } = /** @type {Record<string, unknown>} */ (data);
  const hasId = typeof id === "number" || (typeof id === "string" && id.length <= 100);
  return Number.isInteger(raft) && hasId && typeof verb === "string" && Array.isArray(args) && args.every((arg) => typeof arg === "string");
}
