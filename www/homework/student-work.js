// Stores the students' work on a homework in the browser.
import { pack } from "../write/storage/packed.js";
import { storeOf } from "../write/storage/saved-code.js";
import { linkWith, WRITE_PREFIX } from "./homework-link.js";
import { mergeAnswers } from "./saved-answers.js";
import { isSameStudent } from "./student-number.js";
/** @import { StoredHomework, Work } from "./types.js" */

/** @type {Work} */
const NO_WORK = { codes: [], answers: "" };
const KEY = "raft-playground homework ";

/** The codes and answers of both. Where they differ, the first one counts. @type {(first: Work, second: Work) => Work} */
function merge(first, second) {
  const codes = [...first.codes, ...second.codes.slice(first.codes.length)];
  // The answers of the one with fewer codes belong to a lesson that is finished.
  const [one, other] = [first, second].map((work) => (work.codes.length === codes.length ? work.answers : ""));
  return { codes, answers: mergeAnswers(one, other) };
}

/** Makes each homework that another student has left open ask for a number again. @param {string | null} number who is here now */
function signOutOthers(number) {
  try {
    for (const [key, text] of Object.entries(localStorage).filter(([key]) => key.startsWith(KEY))) {
      const stored = JSON.parse(text);
      const isOwn = number !== null && isSameStudent(`${stored.here}`, number);
      if (stored.here && !isOwn) localStorage.setItem(key, JSON.stringify({ ...stored, here: null }));
    }
  } catch {
    // The browser blocks the storage, or another program has written there.
  }
}

/** A homework, and the work of all students who use this browser. Other tabs write it too, so it is read before each use. */
export class Homework {
  /** @type {StoredHomework} */
  #state = { here: null, students: [] };
  /** Whether the latest write has failed. Then the storage is out of date. */
  #isUnsaved = false;
  /** The student's work as this tab knows it. Another tab that writes at the same moment may overwrite it in the storage. */
  #knownWork = NO_WORK;
  #key;

  /** @param {URLSearchParams} settings those of the link, which may bring work from another computer */
  constructor(settings) {
    this.lessons = settings.getAll("do");
    /** The lecturer's example of a student number, if any. */
    this.sampleNumber = settings.get("like");
    this.#key = KEY + this.lessons.join(" ");
    /** The student in this tab, if any. */
    this.number = (this.#studentOfTab ?? this.#read().here) || null;
    if (this.number) this.#studentOfTab = this.number;
    const number = settings.get("number");
    if (number) {
      const work = { codes: settings.getAll("code"), answers: settings.get("answers") ?? "" };
      // Each spelling of a number has its own variants, so work stays with the spelling that it was done under.
      this.setStudent(work.codes.length || work.answers ? number : this.knownSpellingOf(number));
      this.add(work);
    }
  }

  /** What the student has done, in any tab. */
  get work() {
    return this.add(NO_WORK);
  }

  /** The spelling under which this student has already begun, if any. Another spelling must not give a second try. @param {string} number */
  knownSpellingOf(number) {
    const known = this.#read().students.flatMap((student) => student.number ?? []);
    return known.includes(number) ? number : (known.find((other) => isSameStudent(other, number)) ?? number);
  }

  /** @param {string | null} number null when the student leaves */
  setStudent(number) {
    this.number = number;
    this.#knownWork = NO_WORK;
    this.#studentOfTab = number;
    this.#write({ ...this.#read(), here: number });
    signOutOthers(number);
  }

  /** Whether the latest change is missing from the browser's storage. */
  get isUnsaved() {
    return this.#isUnsaved;
  }

  /** Another student may have begun in another tab, so a reload needs this tab's own record. "" means that its student has left. */
  get #studentOfTab() {
    try {
      return sessionStorage.getItem(this.#key);
    } catch {
      return null;
    }
  }

  /** @param {string | null} number */
  set #studentOfTab(number) {
    try {
      sessionStorage.setItem(this.#key, number ?? "");
    } catch {
      // Without storage, a reload asks for the number.
    }
  }

  /** Adds to the student's work, and returns all of it. @param {Work} newWork */
  add(newWork) {
    const { number } = this;
    const state = this.#read();
    const stored = state.students.find((student) => student.number === number) ?? NO_WORK;
    const work = [stored, this.#knownWork, newWork].reduce(merge);
    this.#knownWork = work;
    if (work.codes.length !== stored.codes.length || work.answers !== stored.answers) {
      this.#write({ ...state, students: [...state.students.filter((student) => student !== stored), { number, ...work }] });
    }
    return work;
  }

  /** A link with all of the student's work, including unfinished code in Write Raft, to continue on another computer. */
  async link() {
    const { codes, answers } = this.work;
    const unfinishedTasks = this.lessons
      .slice(codes.length)
      .flatMap((lesson) => (lesson.startsWith(WRITE_PREFIX) ? [lesson.slice(WRITE_PREFIX.length)] : []));
    const written = storeOf(this.number).export(unfinishedTasks.flatMap((task) => (task === "all" ? [task, "all-python"] : task)));
    const settings = [
      ...this.lessons.map((lesson) => ["do", lesson]),
      ["number", `${this.number}`],
      ...codes.map((code) => ["code", code]),
    ];
    const optional = Object.entries({ like: this.sampleNumber ?? "", answers, written: written && (await pack(written)) });
    return linkWith([...settings, ...optional.filter(([, value]) => value)]);
  }

  #read() {
    try {
      const stored = JSON.parse(localStorage.getItem(this.#key) ?? "null");
      if (!this.#isUnsaved && Array.isArray(stored?.students)) this.#state = stored;
    } catch {
      // The browser blocks the storage, or another program has written there.
    }
    return this.#state;
  }

  /** @param {StoredHomework} state */
  #write(state) {
    this.#state = state;
    try {
      localStorage.setItem(this.#key, JSON.stringify(state));
      this.#isUnsaved = false;
    } catch {
      // The work then lasts until the page is closed.
      this.#isUnsaved = true;
    }
  }
}
