// A student's record in a learning platform (SCORM 1.2). docs/learning-platforms.md lists what it holds.

/**
 * @typedef {object} Api the platform's interface
 * @property {(nothing: "") => unknown} LMSInitialize
 * @property {(name: string) => unknown} LMSGetValue
 * @property {(name: string, value: string) => unknown} LMSSetValue
 * @property {(nothing: "") => unknown} LMSCommit
 * @property {(nothing: "") => unknown} LMSFinish
 */

/**
 * @typedef {object} Homework the lessons of a package
 * @property {string} id differs between packages with different lessons
 * @property {{ name: string, points: number }[]} lessons
 */

/** @typedef {{ lesson: string, code: string, percent: number }} Result */

const FORMAT = "raft2";
/** SCORM's limit for the answer of an interaction. */
const MAX_RESPONSE = 255;
/** Packages before this format cut user names to this length. */
const CUT_NAME = 20;
const RADIX = 36;

/**
 * The platform's interface is in a page around this one, or in the page that has opened it.
 *
 * @param {Window | null} from
 * @returns {(Window & { API: Api }) | null}
 */
export function findPlatform(from) {
  try {
    for (let page = from; page; page = page === page.parent ? null : page.parent) {
      if ("API" in page && page.API) return /** @type {Window & { API: Api }} */ (page);
    }
  } catch {
    // That page has another origin, so it isn't the platform's.
  }
  return null;
}

/** The share of the points in percent. A lesson without points counts by being finished. @type {(points: number, most: number) => number} */
export const percentOf = (points, most) => (most ? (100 * points) / most : 100);

/** @param {number[]} numbers */
export const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/** Whether the platform's server answers. Moodle reports a successful commit even if it doesn't. */
async function isConnected() {
  const response = await fetch(location.href, { cache: "no-store" }).catch(() => null);
  // An expired session is redirected to the login page.
  return Boolean(response?.ok && !response.redirected);
}

export class StudentRecord {
  /** @type {number[]} The points of each finished lesson. */
  points = [];
  /** The first answers in the unfinished lesson, as the event `answer` has them. */
  answers = "";
  /** The name that the student's variants and codes are made from. */
  student;
  /** Whether the platform stores this visit. It doesn't in a preview. */
  isGraded = false;
  #api;
  #homework;
  /** @type {Result[]} */
  #unsent = [];
  /** Whether a commit may have been lost. */
  #isInDoubt = false;
  #resends = 0;
  #hasCutName = false;
  /** Whether the student has done something that the platform may not have yet. */
  #hasChanged = false;
  #sending = Promise.resolve(true);

  /** @param {Api | undefined} api a platform that is initialized @param {Homework} homework */
  constructor(api, homework) {
    this.#api = api;
    this.#homework = homework;
    const mode = this.#get("cmi.core.lesson_mode");
    this.isGraded = Boolean(api) && !["browse", "review"].includes(mode) && this.#get("cmi.core.credit") !== "no-credit";
    const name = this.#get("cmi.core.student_id").replace(/[^A-Za-z0-9-]+/g, "-") || "1";
    if (mode !== "browse") this.#read(name);
    // A preview mustn't show the student's own variant.
    this.student = api && !this.isGraded ? "preview" : name.slice(0, this.#hasCutName ? CUT_NAME : undefined);
    if (!this.isGraded) return;
    // Otherwise, Moodle marks the activity as completed when the student leaves it.
    if (!this.isFinished) this.#set("cmi.core.lesson_status", "incomplete");
    // Finished homework, too: a platform may clear a record that isn't suspended, and lose the result.
    this.#set("cmi.core.exit", "suspend");
    api?.LMSCommit("");
  }

  get isFinished() {
    return this.#homework.lessons.length <= this.points.length;
  }

  /** The points that the whole homework has. */
  get most() {
    return sum(this.#homework.lessons.map(({ points }) => points));
  }

  /** @param {string} answers */
  answer(answers) {
    this.answers = answers;
    this.#hasChanged = true;
  }

  /** Records the result of the unfinished lesson. @param {string} code @param {number} points */
  finish(code, points) {
    const lesson = this.#homework.lessons[this.points.length];
    this.#unsent.push({ lesson: lesson.name, code, percent: Math.round(percentOf(points, lesson.points)) });
    this.points.push(points);
    this.answer("");
  }

  /** Sends what has changed, and resolves to whether the platform has all of it. */
  send() {
    this.#sending = this.#sending.then(() => !this.isGraded || !(this.#hasChanged || this.#isInDoubt) || this.#sendChecked());
    return this.#sending;
  }

  /** Ends the visit. There is no time left to check the connection. @param {number} seconds */
  leave(seconds) {
    if (this.isGraded) {
      if (this.#hasChanged || this.#isInDoubt) this.#commit();
      this.#set("cmi.core.session_time", timespanOf(seconds));
    }
    this.#api?.LMSFinish("");
  }

  async #sendChecked() {
    if (!(await isConnected())) return false;
    const sent = this.#unsent.length;
    const isCommitted = this.#commit();
    this.#isInDoubt = true;
    // The connection may have failed between the first check and the commit.
    if (!isCommitted || !(await isConnected())) return false;
    this.#isInDoubt = false;
    this.#unsent.splice(0, sent);
    return true;
  }

  #commit() {
    // Moodle only sends values that differ from those of the previous commit, even if that commit was lost. So all of them must change.
    if (this.#isInDoubt) {
      this.#resends += 1;
      this.#set("cmi.core.lesson_status", "incomplete");
      this.#api?.LMSCommit("");
    }
    this.#hasChanged = false;
    const points = this.points.map((points) => points.toString(RADIX)).join("");
    const fields = [FORMAT, this.#homework.id, this.#resends, this.#hasCutName ? "cut" : "whole", points, this.answers];
    this.#set("cmi.suspend_data", fields.join("|"));
    for (const result of this.#unsent) this.#addInteraction(result);
    if (this.points.length) {
      const percent = this.most ? percentOf(sum(this.points), this.most) : percentOf(this.points.length, this.#homework.lessons.length);
      // After a lost commit, the same number gets another spelling.
      const spelled = (/** @type {number} */ number) => (this.#resends % 2 ? number.toFixed(3) : number);
      this.#set("cmi.core.score.min", spelled(0));
      this.#set("cmi.core.score.max", spelled(100));
      this.#set("cmi.core.score.raw", spelled(Number(percent.toFixed(2))));
    }
    this.#set("cmi.core.lesson_status", this.isFinished ? "completed" : "incomplete");
    return String(this.#api?.LMSCommit("")) === "true";
  }

  /** Moodle's reports show interactions, but not `cmi.suspend_data`. @param {Result} result */
  #addInteraction({ lesson, code, percent }) {
    for (let at = 0; at < code.length; at += MAX_RESPONSE) {
      const interaction = `cmi.interactions.${Number(this.#get("cmi.interactions._count"))}`;
      // Some platforms reject hyphens in an identifier.
      this.#set(`${interaction}.id`, lesson.replaceAll("-", "_") + (at ? `_part_${at / MAX_RESPONSE + 1}` : ""));
      this.#set(`${interaction}.type`, "fill-in");
      this.#set(`${interaction}.student_response`, code.slice(at, at + MAX_RESPONSE));
      this.#set(`${interaction}.result`, percent);
    }
  }

  /** @param {string} name the student's whole user name */
  #read(name) {
    const [format, id, resends, naming, points, answers] = this.#get("cmi.suspend_data").split("|");
    if (format === FORMAT && id === this.#homework.id) {
      this.points = [...points].map((digit) => Number.parseInt(digit, RADIX));
      this.answers = answers;
      this.#resends = Number(resends);
      this.#hasCutName = naming === "cut";
    } else if (this.#homework.lessons.length === 1) {
      this.#readEarlierFormat(name);
    }
  }

  /** Earlier packages had a record for each lesson, with the first answers in its location. @param {string} name */
  #readEarlierFormat(name) {
    const [lesson] = this.#homework.lessons;
    const [place, answers, mark] = this.#get("cmi.core.lesson_location").split("|");
    if (this.#get("cmi.suspend_data").includes(`raft1.${lesson.name}.`)) {
      this.points = [Math.round((Number(this.#get("cmi.core.score.raw")) * lesson.points) / 100)];
    } else if (place.startsWith(`${lesson.name} `) && answers) {
      this.answers = answers;
      this.#hasCutName = mark !== "whole" && CUT_NAME < name.length;
    }
  }

  /** @param {string} name */
  #get(name) {
    return String(this.#api?.LMSGetValue(name) ?? "");
  }

  /** @param {string} name @param {string | number} value */
  #set(name, value) {
    this.#api?.LMSSetValue(name, String(value));
  }
}

/** As HHHH:MM:SS.SS. @param {number} seconds */
function timespanOf(seconds) {
  const hundredths = Math.round(100 * seconds);
  /** @type {(count: number, number: number) => string} */
  const digits = (count, number) => String(Math.floor(number)).padStart(count, "0");
  const minutes = hundredths / 6_000;
  return `${digits(4, minutes / 60)}:${digits(2, minutes % 60)}:${digits(2, (hundredths / 100) % 60)}.${digits(2, hundredths % 100)}`;
}
