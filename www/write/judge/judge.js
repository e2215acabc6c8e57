// Chooses the runs in which the learner's servers are tried, and plays single runs for the picture.
import { tr } from "../../language/tr.js";
import { momentsOf, wrongIn } from "./report.js";
import { FOR_REMARKS } from "./rules.js";
import { remarkOnWaste, symptom } from "./symptoms.js";
/** @import { Failure, Outcome, Run, Simulation, Verdict } from "./types.js" */
/** @import { Check, Film, News, Wrong } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */

export const SECOND = 1_000_000;
/** The search for a shorter run ends after this many calls, in about half a second. A time would give each computer another run. */
const SHORTEN_CALLS = 12_000;
/** How long a run goes on after what it shows. */
export const AFTERWARDS = 5 * SECOND;
/** It shares no factor with the number of attacks, so each gets its turn. */
const RUNS_PER_ATTACK = 3;
/** Most mistakes show in the first runs, and shouldn't wait for the picture of the meantime. */
const RUNS_BEFORE_DEMO = 10;

/**
 * A request every 400 ms.
 *
 * @param {number} from in milliseconds
 * @param {number} until
 */
const requests = (from, until) =>
  Array.from({ length: (until - from) / 400 + 1 }, (_, at) => `${(from + 400 * at) * 1_000} request C${1 + (at % 3)} set x ${at + 1}`);

/** Runs in which a cluster must get something done by their `end`. */
export const SCENES = [
  { about: tr("There are no faults in this run."), isCalm: true, acts: requests(1_000, 2_200), end: 3 * SECOND },
  { about: tr("In this run, there is only one request."), isCalm: true, acts: requests(1_400, 1_400), end: 2.2 * SECOND },
  // Two candidates in one term are rare otherwise.
  {
    about: tr("In this run, messages are slow at first."),
    acts: ["0 latency 60ms", `${0.6 * SECOND} latency 5ms`, ...requests(1_600, 2_000)],
    end: 2.6 * SECOND,
  },
  {
    about: tr("In this run, no server can reach another in the first second."),
    acts: ["0 partition S1 | S2 | S3 | S4", `${SECOND} heal`, ...requests(2_000, 2_400)],
    end: 3 * SECOND,
  },
  { about: tr("In this run, S4 and S5 are down."), acts: ["0 crash S4", "0 crash S5", ...requests(1_000, 2_200)], end: 3 * SECOND },
  {
    about: tr("In this run, S5 misses some entries and an election, and then the network is healed."),
    acts: [
      "0 partition S5",
      ...requests(1_000, 1_800),
      `${2 * SECOND} partition S1 | S2 | S3 | S4`,
      `${2.7 * SECOND} heal`,
      ...requests(3_600, 4_400),
    ],
    end: 5.4 * SECOND,
  },
];

/**
 * Does something with a run, and frees its memory.
 *
 * @template T
 * @param {Run} run
 * @param {(verdict: Verdict, run: Run) => T} use
 */
export function using(run, use) {
  try {
    return use(JSON.parse(run.verdict()), run);
  } finally {
    run.free();
  }
}

const actsOf = (/** @type {Run} */ run) => run.acts().split("\n").filter(Boolean);

export class Judge {
  /** What the picture shows while the check goes on, and after it. */
  demo = SCENES[0].acts;

  /** @param {Simulation} simulation @param {Cluster} cluster */
  constructor(simulation, cluster) {
    this.simulation = simulation;
    this.cluster = cluster;
  }

  /** @param {number} seed @param {Iterator<string>} steps */
  direct(seed, steps) {
    this.cluster.steps = steps;
    return this.simulation.direct(this.cluster, seed);
  }

  /** @param {Film} film */
  play({ seed, acts, end }) {
    return this.direct(seed, [...acts.filter((act) => parseInt(act, 10) <= end), String(Math.round(end))].values());
  }

  /** @param {Verdict} verdict @param {Run} _run @param {boolean} isStrict */
  wrongIn(verdict, _run, isStrict) {
    return wrongIn(verdict, this.cluster, isStrict);
  }

  /**
   * Tries the fixed runs.
   *
   * @param {boolean} isStrict
   * @param {string[]} [only] see `Check`
   * @returns {Generator<Outcome>}
   */
  *scenes(isStrict, only) {
    for (const scene of SCENES.filter((_, at) => !only || only.includes(`FIXED ${at}`))) {
      const wrong = this.#inScene(scene, isStrict);
      yield { wrong, film: () => ({ seed: 1, acts: scene.acts, end: scene.end + AFTERWARDS }) };
    }
  }

  /**
   * A run for the picture.
   *
   * @param {Film} film
   * @param {boolean} isStrict
   * @returns {News}
   */
  film({ seed, acts, end, isRoomy }, isStrict) {
    const { cluster } = this;
    // A check may be under way.
    const before = { isFilming: false, isRoomy: cluster.isRoomy };
    Object.assign(cluster, { isFilming: true, isRoomy });
    const run = this.play({ seed, acts, end });
    Object.assign(cluster, before);
    return using(run, (verdict) => {
      const log = run.log();
      const moments = momentsOf(cluster, log);
      const wrong = this.wrongIn(verdict, run, isStrict);
      if (wrong?.stack !== undefined) wrong.at = moments.at(-1)?.at;
      return { film: { seed, acts, end, isRoomy }, log, moments, wrong, isOver: Boolean(cluster.failure) };
    });
  }

  /**
   * Yields news after each run, so that other jobs can come in between. The last one `isDone`.
   *
   * @param {Check} check
   * @returns {Generator<News>}
   */
  *check(check) {
    const { cluster } = this;
    const { faults, runs, seconds, isStrict, isBrief, isEarlier = false, isRoomy, isWatched, firstSeed = 1 } = check;
    Object.assign(cluster, { isEarlier, isRoomy });
    cluster.remarks.clear();
    /** @type {Outcome["film"] | undefined} That of the first run. */
    let first;
    for (const { wrong, film } of this.scenes(isStrict, check.scenes)) {
      if (wrong) return yield* this.#fail({ wrong, film }, check);
      first ??= film;
      yield { runs: 0 };
    }
    if (!isEarlier && firstSeed === 1 && !check.scenes?.length) this.play(FOR_REMARKS).free();
    const counts = { elections: 0, starts: 0, commits: 0 };
    for (let seed = firstSeed; seed <= runs; seed += 1) {
      const isAttack = seed % RUNS_PER_ATTACK === 0 && !isEarlier;
      const attempt = () => this.simulation.attempt(cluster, seed, isAttack ? "adversary" : faults, seconds);
      const wrong = using(attempt(), (verdict, run) => {
        const wrong = this.wrongIn(verdict, run, isStrict);
        return wrong && { about: isAttack ? tr("In this run, an adversary has chosen the faults.") : undefined, ...wrong };
      });
      if (wrong) return yield* this.#fail({ wrong, film: () => this.#shortFilm(seed, attempt(), wrong) }, check);
      first ??= () => using(attempt(), ({ end }, run) => ({ seed, acts: actsOf(run), end }));
      counts.elections += cluster.calls.filter(({ name }) => name === "onElectionTimeout").length;
      counts.starts += cluster.calls.filter(({ name }) => name === "start").length - 5;
      counts.commits += Math.max(...cluster.servers.flatMap((server) => server?.applied ?? []));
      yield { runs: seed };
      if (!isBrief && !isWatched && seed === RUNS_BEFORE_DEMO)
        yield { ...this.film({ seed: 1, acts: this.demo, end: 2 * AFTERWARDS }, isStrict), wrong: undefined };
    }
    const shown = isWatched && first && this.film({ ...first(), isRoomy }, isStrict);
    yield {
      ...shown,
      wrong: undefined,
      runs,
      counts,
      kinds: [...cluster.remarks.keys()],
      remarks: [...cluster.remarks.values()],
      isDone: true,
    };
  }

  /**
   * Tells the verdict at once, and then again with a picture.
   *
   * @param {Failure} failure
   * @param {Check} check
   * @returns {Generator<News>}
   */
  *#fail({ wrong, film }, { isBrief, isStrict, isRoomy }) {
    // A picture couldn't show that many messages.
    if (isBrief || wrong.sign === "Storm") return yield { wrong, isDone: true };
    yield { wrong };
    const shown = { ...film(), isRoomy };
    const played = this.film(shown, isStrict);
    // A symptom is seen only at the end of its run.
    const isDecision = wrong.at !== undefined && played.wrong;
    yield { ...played, wrong: isDecision ? { ...wrong, ...played.wrong } : { at: shown.end - AFTERWARDS, ...wrong }, isDone: true };
  }

  /**
   * Elections take a random time, so a cluster that isn't done at the end of a scene gets more.
   *
   * @param {(typeof SCENES)[number]} scene
   * @param {boolean} isStrict
   */
  #inScene({ about, acts, end, isCalm }, isStrict) {
    const { cluster } = this;
    /** @type {(acts: string[], end: number, isCalm?: boolean) => Wrong | undefined} */
    const look = (acts, end, isCalm) =>
      using(this.play({ seed: 1, acts, end }), (verdict, run) => {
        const wrong = this.wrongIn(verdict, run, isStrict);
        const left = wrong ? undefined : symptom(cluster, isCalm);
        return left ? { ...left, about } : wrong;
      });
    const wrong = look(acts, end, isCalm);
    if (isCalm && !wrong) remarkOnWaste(cluster);
    if (!wrong || wrong.at !== undefined || (isCalm && ["Restless", "NoHeartbeat", "NoCommit"].includes(wrong.sign))) return wrong;
    const later = end / 1_000 + 400;
    return look([...acts, ...requests(later, later + 2_000)], end + 4 * SECOND) && wrong;
  }

  /** @param {number} seed @param {Run} run @param {Wrong} wrong @returns {Film} */
  #shortFilm(seed, run, wrong) {
    return using(run.shortened(this.cluster, SHORTEN_CALLS), ({ healed, end }, short) => {
      const acts = actsOf(short);
      if (wrong.at === undefined) {
        // After the repair, clients ask as in the check.
        const from = Math.ceil((healed ?? end) / 1_000) + 1_000;
        return { seed, acts: [...acts, ...requests(from, from + 2_000)], end: (from + 3_000) * 1_000 + AFTERWARDS };
      }
      // A run goes on after a mistake that does no harm.
      const until = wrong.isInLog || wrong.stack !== undefined ? end : (wrong.provenAt ?? wrong.at);
      return { seed, acts: acts.filter((act) => parseInt(act, 10) <= until), end: until + AFTERWARDS };
    });
  }
}
