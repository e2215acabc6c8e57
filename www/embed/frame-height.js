// Tells the host page how high the frame should be: in our own messages, and in those of LTI and H5P for learning platforms.
import { clampHeight, VERSION } from "./frame-protocol.js";

/** The preferred height with panels, and with the stage only. */
const FULL_HEIGHT = 680;
const STAGE_HEIGHT = 560;

/** The height is no secret, so any host page gets it. @param {object} message */
const post = (message) => window.parent.postMessage(message, "*");

/** @param {string} action */
const postToH5p = (action, fields = {}) => post({ context: "h5p", action, ...fields });

export class HeightReporter {
  #element;
  #reportedHeight = 0;
  /** Whether the H5P resizer of the host page has answered. */
  #hasH5p = false;

  /** @param {HTMLElement} element the playground */
  constructor(element) {
    this.#element = element;
    for (const type of ["ready", "change"]) element.addEventListener(type, () => this.#report());
    new ResizeObserver(() => this.#report()).observe(element);
    this.#greetH5p();
  }

  /** Reports the height even if it hasn't changed, for a script that has just begun to listen. */
  repeat() {
    this.#reportedHeight = 0;
    this.#report();
  }

  /**
   * Handles a resize message of a learning platform. Returns whether it was one.
   *
   * @param {{ subject?: unknown, context?: unknown, action?: unknown } | null | undefined} data any message of the host page
   */
  handle(data) {
    if (typeof data?.subject === "string") return data.subject.startsWith("lti.");
    if (data?.context !== "h5p") return false;
    switch (data.action) {
      case "ready":
        postToH5p("hello");
        return true;
      case "hello":
        this.#hasH5p = true;
        this.#prepareH5pResize();
        return true;
      case "resize":
        this.#prepareH5pResize();
        return true;
      case "resizePrepared":
        postToH5p("resize", { scrollHeight: preferredHeight(this.#element) });
        return true;
      default:
        return false;
    }
  }

  #report() {
    const height = preferredHeight(this.#element);
    if (height === this.#reportedHeight) return;
    this.#reportedHeight = height;
    post({ raft: VERSION, event: "resize", detail: { height } });
    // For Canvas, Moodle and other systems with LTI.
    post({ subject: "lti.frameResize", height });
    if (this.#hasH5p) this.#prepareH5pResize();
  }

  /** The H5P resizer may load later, and only contacts frames with “h5p” in their address. So this one greets it for a minute. */
  #greetH5p(delayMs = 1_000) {
    if (this.#hasH5p || 60_000 < delayMs) return;
    postToH5p("hello");
    setTimeout(() => this.#greetH5p(2 * delayMs), delayMs);
  }

  #prepareH5pResize() {
    postToH5p("prepareResize", { scrollHeight: preferredHeight(this.#element), clientHeight: innerHeight });
  }
}

/**
 * This depends on the width and the content, but never on the current height. Otherwise the frame would grow forever.
 *
 * @param {HTMLElement} element
 */
function preferredHeight(element) {
  const root = /** @type {ShadowRoot} */ (element.shadowRoot);
  const { width } = element.getBoundingClientRect();
  const bars = /** @type {HTMLElement[]} */ ([...root.querySelectorAll(".top, .bottom")]);
  const barsHeight = bars.reduce((sum, bar) => sum + bar.offsetHeight, 0);
  const isStageOnly = root.querySelector(".stage") && !root.querySelector(".drawer, .logs, .way");
  return Math.round(clampHeight(isStageOnly ? barsHeight + Math.min(STAGE_HEIGHT, width * 0.75) : FULL_HEIGHT));
}
