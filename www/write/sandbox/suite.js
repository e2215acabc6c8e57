// Runs the tests of a summit, and knows how each one has ended. checklist.js shows that.
import { tr } from "../../language/tr.js";
import { inParallel, merged } from "./pool.js";
import { NEW_SEEDS, RANDOM } from "../tasks/stages.js";
/** @import { Sandbox } from "./sandbox.js" */
/** @import { Stage, Test } from "../tasks/stages.js" */
/** @import { Check, News } from "../types.js" */

/** @typedef {{ state?: "running" | "passed" | "failed", runs?: number }} Mark `runs` counts the random ones that have passed. */

/** The count of runs is drawn this seldom. Drawing each one takes a tenth of two cores from the check. */
const COUNT_MS = 500;

export class Suite {
  /** @type {Map<Test, Mark>} */
  marks = new Map();
  /** The stage that is left to do. */
  at = 0;
  /** Names the test that has failed first. */
  where = "";
  onChange = () => {};
  #sandbox;
  #text = "";

  /** @param {Stage[]} stages @param {Check} check @param {Sandbox} sandbox */
  constructor(stages, check, sandbox) {
    this.stages = stages.map((stage) => ({ ...stage, tests: [...stage.tests] }));
    this.check = check;
    this.#sandbox = sandbox;
  }

  /** The marks are about one text. @param {string} text */
  take(text) {
    if (text !== this.#text) this.marks.clear();
    this.#text = text;
    this.where = "";
    this.onChange();
  }

  /**
   * Runs one test, or all up to the end of the first stage that fails. The sandbox has the file.
   *
   * @param {(news: News) => void} hear
   * @param {Test} [only]
   * @returns {Promise<News | null>} the first failure, if any; null if it was stopped
   */
  async run(hear, only) {
    /** @type {News[]} */
    const passed = [];
    /** @type {News | undefined} */
    let failed;
    for (const [at, { tests, isRoomy }] of this.stages.entries()) {
      for (const test of tests.filter((test) => (only ? test === only : !test.isExtra))) {
        if (test === RANDOM && failed) break;
        if (test === RANDOM) this.at = at;
        if (!failed) this.where = whereIs(test);
        const last = await this.#try(test, { ...this.check, isRoomy, isBrief: Boolean(failed) }, hear, Boolean(only));
        if (!last || only) return last;
        if (!last.wrong) passed.push(last);
        else failed ??= last;
        // Only news from a worker that is still there has an id. A storm would take long in each test.
        if (last.wrong && (!last.id || last.wrong.sign === "Storm")) break;
      }
      if (!failed) continue;
      // A slip in typing isn't a step back.
      if (this.at < at || !(isUntried(failed) || failed.wrong?.sign === "Thrown")) this.at = at;
      this.onChange();
      return failed;
    }
    return merged(passed);
  }

  /** @param {Test} test @param {Check} check @param {(news: News) => void} hear @param {boolean} isWatched */
  async #try(test, check, hear, isWatched) {
    const { scenes = [], seed } = test;
    /** @type {Mark} */
    const mark = { state: "running" };
    this.marks.set(test, mark);
    this.onChange();
    const last = await (test.scenes || seed
      ? this.#sandbox.do({ check: { ...check, scenes, firstSeed: seed, runs: seed ?? 0, isWatched } }, (news) => news.wrong && hear(news))
      : this.#random(test, mark, hear));
    if (isUntried(last)) this.where = "";
    mark.state = !last || isUntried(last) || test === NEW_SEEDS ? undefined : last.wrong ? "failed" : "passed";
    this.onChange();
    return last;
  }

  /** @param {Test} test @param {Mark} mark @param {(news: News) => void} hear */
  async #random(test, mark, hear) {
    const seeds = test === NEW_SEEDS && { firstSeed: 100_000 + Math.floor(Math.random() * 900_000), runs: Infinity };
    let shownAt = -Infinity;
    const last = await inParallel(this.#sandbox, { ...this.check, ...seeds }, (news) => {
      mark.runs = news.runs ?? mark.runs;
      if (news.runs && performance.now() < shownAt + COUNT_MS) return;
      shownAt = performance.now();
      this.onChange();
      if (!seeds) hear(news);
    });
    if (!last?.seed || isUntried(last)) return last;
    // Other workers may have got further.
    if (!seeds) mark.runs = last.seed - 1;
    // The text may be another one by now.
    if (this.marks.get(test) === mark) this.#keep(last.seed);
    return last;
  }

  /** A seed that has failed becomes a test. @param {number} seed */
  #keep(seed) {
    const { tests } = this.stages[this.stages.length - 1];
    const test = tests.find((test) => test.seed === seed) ?? { name: tr(`Seed ${seed}`), seed, isExtra: true };
    if (!tests.includes(test)) tests.push(test);
    this.marks.set(test, { state: "failed" });
    this.where = whereIs(test);
  }
}

/** Whether the code couldn't even start, which is no test's fault. @param {News | null} news */
const isUntried = (news) => ["Syntax", "Broken"].includes(news?.wrong?.sign ?? "");

const whereIs = (/** @type {Test} */ { name }) => tr(`In the test “${name}”:`);
