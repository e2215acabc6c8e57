// The playground's own page inside a frame. The host page controls it with messages that correspond to the methods
// and events of the element.
//
//     { raft: 1, id, verb, args }        a request; the first verb is "hello"
//     { raft: 1, id, result }            the reply,
//     { raft: 1, id, error }             or an error message
//     { raft: 1, event, detail }         an event; "hello" first, "resize" whenever the height changes
//
// Messages are only accepted from the parent page, and only from the origins in the setting `origin`, such as
// `origin=https://a.example`, or several with commas between them. Without that setting, the first page that sends
// "hello" sets the origin. Before "hello", the parent page only receives the events "hello" and "resize".

import { forOthers } from "../element/facade.js";

const VERSION = 1;
const EVENTS = ["ready", "change", "leader", "commit", "goal", "violation", "line", "answer", "complete", "result", "next", "error"];
/** The methods, with the number of their arguments. */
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
const LONGEST_WORDS = 200_000;
const MOST_WAITING = 100;
/** The limits of the height that the host page allows. */
const LOWEST = 240;
const HIGHEST = 2_000;
/** The preferred height with panels, and with the stage only. */
const WHOLE = 680;
const PICTURE = 560;

/** Connects the element with the host page. Its property `refused` is the number of rejected messages. */
export function listen(element) {
  const frame = new Frame(element);
  Object.defineProperty(element, "refused", { get: () => frame.refused });
}

class Frame {
  refused = 0;
  #element;
  #allowed = allowedOrigins();
  /** The origin that has sent "hello". */
  #origin = null;
  #waiting = 0;
  #height = 0;
  #isH5p = false;

  constructor(element) {
    this.#element = element;
    addEventListener("message", (event) => this.#hear(event));
    for (const type of EVENTS) element.addEventListener(type, ({ detail }) => this.#event(type, detail));
    for (const type of ["ready", "change"]) element.addEventListener(type, () => this.#tellHeight());
    new ResizeObserver(() => this.#tellHeight()).observe(element);
    post({ raft: VERSION, event: "hello", detail: { version: VERSION } }, "*");
    this.#greetH5p();
  }

  #hear(event) {
    const { data } = event;
    const isAllowed = event.source === window.parent && this.#allows(event.origin);
    if (isAllowed && this.#hearLms(data)) return;
    if (!isAllowed || !isQuestion(data) || (this.#origin === null && data.verb !== "hello")) {
      this.refused += 1;
      return;
    }
    if (data.verb === "hello") this.#origin = event.origin;
    this.#answer(data);
  }

  /** After the first "hello", only that origin is accepted. */
  #allows(origin) {
    if (this.#origin !== null) return origin === this.#origin;
    return this.#allowed === null || this.#allowed.includes(origin);
  }

  async #answer({ raft, id, verb, args = [] }) {
    const answer = (what) => this.#post({ raft: VERSION, id, ...what });
    const wrong = this.#wrong(raft, verb, args);
    if (wrong) {
      this.refused += 1;
      return answer({ error: wrong });
    }
    if (verb === "hello") {
      answer({ result: this.#greeting() });
      this.#height = 0;
      return this.#tellHeight();
    }
    this.#waiting += 1;
    try {
      answer({ result: await this.#element[forOthers][verb](...args) });
    } catch (why) {
      answer({ error: why.message });
    } finally {
      this.#waiting -= 1;
    }
  }

  #wrong(raft, verb, args) {
    if (raft !== VERSION) return `This playground only supports version ${VERSION} of these messages, not ${raft}.`;
    if (!Object.hasOwn(VERBS, verb)) {
      return `“${verb.slice(0, 40)}” is not a known verb. Use one of ${Object.keys(VERBS).join(", ")}.`;
    }
    const takes = VERBS[verb];
    if (args.length !== takes) return `“${verb}” needs ${takes === 0 ? "no arguments" : "one string"} in args.`;
    if (args.some((words) => LONGEST_WORDS < words.length)) return `The text is too long: send at most ${LONGEST_WORDS} characters.`;
    if (this.#waiting === MOST_WAITING) return `${MOST_WAITING} messages are waiting for a reply. Wait until some are done.`;
    return null;
  }

  #greeting() {
    const { state } = this.#element;
    return { version: VERSION, ready: state !== null, verbs: Object.keys(VERBS), events: EVENTS, refused: this.refused };
  }

  #event(event, detail) {
    if (this.#origin !== null) this.#post({ raft: VERSION, event, detail });
  }

  /** A page without an origin, as in a sandbox, cannot be named as the target. */
  #post(message) {
    post(message, this.#origin === "null" ? "*" : this.#origin);
  }

  // ── Height ──

  #tellHeight() {
    const height = wantedHeight(this.#element);
    if (height === this.#height) return;
    this.#height = height;
    post({ raft: VERSION, event: "resize", detail: { height } }, "*");
    // For Canvas, Moodle and other systems with LTI.
    post({ subject: "lti.frameResize", height }, "*");
    if (this.#isH5p) this.#prepareH5p();
  }

  /** Handles the resize messages of learning platforms; returns whether it was one. */
  #hearLms(data) {
    if (typeof data?.subject === "string") return data.subject.startsWith("lti.");
    if (data?.context !== "h5p") return false;
    switch (data.action) {
      case "ready":
        this.#tellH5p("hello");
        return true;
      case "hello":
        this.#isH5p = true;
        this.#prepareH5p();
        return true;
      case "resize":
        this.#prepareH5p();
        return true;
      case "resizePrepared":
        this.#tellH5p("resize", { scrollHeight: wantedHeight(this.#element) });
        return true;
      default:
        return false;
    }
  }

  /**
   * The H5P resizer may load later, and it only asks frames with “h5p” in their address, so it is greeted for a
   * minute.
   */
  #greetH5p(pause = 1_000) {
    if (this.#isH5p || 60_000 < pause) return;
    this.#tellH5p("hello");
    setTimeout(() => this.#greetH5p(2 * pause), pause);
  }

  #prepareH5p() {
    this.#tellH5p("prepareResize", { scrollHeight: wantedHeight(this.#element), clientHeight: innerHeight });
  }

  #tellH5p(action, more = {}) {
    post({ context: "h5p", action, ...more }, "*");
  }
}

/**
 * This depends on the width and the content, but never on the current height. Otherwise the frame would grow forever.
 */
function wantedHeight(element) {
  const root = element.shadowRoot;
  const { width } = element.getBoundingClientRect();
  const bars = [...root.querySelectorAll(".top, .bottom")].reduce((sum, bar) => sum + bar.offsetHeight, 0);
  const isPictureAlone = root.querySelector(".stage") && !root.querySelector(".drawer, .logs, .way");
  const wish = isPictureAlone ? bars + Math.min(PICTURE, width * 0.75) : WHOLE;
  return Math.round(Math.min(HIGHEST, Math.max(LOWEST, wish)));
}

function allowedOrigins() {
  const said = new URLSearchParams(location.search).getAll("origin").join(",");
  return said === "" ? null : said.split(",").map((origin) => origin.trim().replace(/\/$/, ""));
}

/** Whether a message has the form of a request. */
function isQuestion(data) {
  if (typeof data !== "object" || data === null || !Number.isInteger(data.raft)) return false;
  const { id, verb, args = [] } = data;
  const isNamed = typeof id === "number" || (typeof id === "string" && id.length <= 100);
  return isNamed && typeof verb === "string" && Array.isArray(args) && args.every((words) => typeof words === "string");
}

const post = (message, origin) => window.parent.postMessage(message, origin);
