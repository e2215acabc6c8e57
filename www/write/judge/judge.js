// The judge: it chooses the runs of a check, reports the first failure, and replays single runs for the picture.
import { tr } from "../../language/tr.js";
import { leadOf } from "./leads.js";
import { describeCall, momentsOf, failureIn } from "./report.js";
import { RUN_FOR_REMARKS } from "./rules.js";
import { remarkOnWaste, symptom } from "./symptoms.js";
/** @import { FailedOutcome, Outcome, Run, Simulation, TimedScene, Verdict } from "./types.js" */
/** @import { Check, SceneName, Replay, JobUpdate, Failure } from "../types.js" */
/** @import { FailureKind } from "../kinds.js" */
/** @import { Cluster } from "./cluster.js" */

export const SECOND = 1_000_000;
/**
 * The search for a shorter run ends after this many calls, about half a second. A time limit would make the result depend on the computer.
 */
const MAX_SHORTENING_CALLS = 12_000;
/** How long a replay continues after the moment that it is meant to show. */
export const REPLAY_TAIL_US = 5 * SECOND;
/** Every third random run has the adversary. This shares no factor with its number of attacks, so each attack is used. */
const RUNS_PER_ATTACK = 3;
/** Most mistakes show in the first runs, so the demo is only simulated after them. */
const RUNS_BEFORE_DEMO = 10;
/** @type {FailureKind[]} Without faults, a slow election doesn't explain these. */
const NOT_BAD_LUCK = ["Restless", "NoHeartbeat", "NoCommit"];

/**
 * The actions for a client's request every 400 ms.
 *
 * @param {number} from in milliseconds
 * @param {number} until
 */
const requests = (from, until) =>
  Array.from(
    { length: (until - from) / 400 + 1 },
    (_, index) => `${(from + 400 * index) * 1_000} request C${1 + (index % 3)} set x ${index + 1}`,
  );

/** @satisfies {Record<string, TimedScene>} The scenes of Figure 2, in the order in which they are played. */
export const FIGURE_2_SCENES = {
  noFaults: { description: tr("There are no faults in this run."), isFaultFree: true, actions: requests(1_000, 2_200), end: 3 * SECOND },
  singleRequest: {
    description: tr("In this run, there is only one request."),
    isFaultFree: true,
    actions: requests(1_400, 1_400),
    end: 2.2 * SECOND,
  },
  // Slow messages lead to two candidates in one term, which is rare otherwise.
  slowMessages: {
    description: tr("In this run, messages are slow at first."),
    actions: ["0 latency 60ms", `${0.6 * SECOND} latency 5ms`, ...requests(1_600, 2_000)],
    end: 2.6 * SECOND,
  },
  allServersIsolated: {
    description: tr("In this run, no server can reach another in the first second."),
    actions: ["0 partition S1 | S2 | S3 | S4", `${SECOND} heal`, ...requests(2_000, 2_400)],
    end: 3 * SECOND,
  },
  twoServersDown: {
    description: tr("In this run, S4 and S5 are down."),
    actions: ["0 crash S4", "0 crash S5", ...requests(1_000, 2_200)],
    end: 3 * SECOND,
  },
  followerMissesElection: {
    description: tr("In this run, S5 misses some entries and an election, and then the network is healed."),
    actions: [
      "0 partition S5",
      ...requests(1_000, 1_800),
      `${2 * SECOND} partition S1 | S2 | S3 | S4`,
      `${2.7 * SECOND} heal`,
      ...requests(3_600, 4_400),
    ],
    end: 5.4 * SECOND,
  },
};

/**
 * Passes a run and its verdict to `use`, and then frees the run's memory in wasm.
 *
 * @template T
 * @param {Run} run
 * @param {(verdict: Verdict, run: Run) => T} use
 */
export function withRun(run, use) {
  try {
    return use(JSON.parse(run.verdict()), run);
  } finally {
    run.free();
  }
}

const actionsOf = (/** @type {Run} */ run) => run.actions().split("\n").filter(Boolean);

export class Judge {
  /** The actions of the demo, which the picture shows during a check and after a pass. */
  demo = FIGURE_2_SCENES.noFaults.actions;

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

  /** @param {Replay} replay */
  play({ seed, actions, end }) {
    return this.direct(seed, [...actions.filter((action) => parseInt(action, 10) <= end), String(Math.round(end))].values());
  }

  /** @param {Verdict} verdict @param {Run} _run @param {boolean} isStrict */
  failureIn(verdict, _run, isStrict) {
    return failureIn(verdict, this.cluster, isStrict);
  }

  /**
   * Plays the scenes, and yields the outcome of each.
   *
   * @param {boolean} isStrict
   * @param {SceneName[]} [names] see `scenes` in `Check`
   * @returns {Generator<Outcome>}
   */
  *scenes(isStrict, names) {
    for (const [name, scene] of Object.entries(FIGURE_2_SCENES)) {
      if (names && !names.some((wanted) => wanted === name)) continue;
      const failure = this.#playScene(scene, isStrict);
      yield { failure, replay: () => ({ seed: 1, actions: scene.actions, end: scene.end + REPLAY_TAIL_US }) };
    }
  }

  /**
   * Simulates a run again, and records its log and its calls for the picture.
   *
   * @param {Replay} replay
   * @param {boolean} isStrict
   * @returns {JobUpdate}
   */
  replay({ seed, actions, end, hasUnlimitedLog }, isStrict) {
    const { cluster } = this;
    // A replay can come between two runs of a check, whose settings must be restored.
    const before = { isReplaying: false, hasUnlimitedLog: cluster.hasUnlimitedLog };
    Object.assign(cluster, { isReplaying: true, hasUnlimitedLog });
    const run = this.play({ seed, actions, end });
    Object.assign(cluster, before);
    return withRun(run, (verdict) => {
      const log = run.log();
      const moments = momentsOf(cluster, log);
      const failure = this.failureIn(verdict, run, isStrict);
      if (failure?.stack !== undefined) failure.at = moments.at(-1)?.at;
      return { replay: { seed, actions, end, hasUnlimitedLog }, log, moments, failure, isAborted: Boolean(cluster.exception) };
    });
  }

  /**
   * Runs a check. It yields an update after each run, so that other jobs can come in between. The last update has `isDone`.
   *
   * @param {Check} check
   * @returns {Generator<JobUpdate>}
   */
  *check(check) {
    const { cluster } = this;
    const {
      faults,
      runs,
      seconds,
      isStrict,
      isVerdictOnly,
      usesLegacyCheck = false,
      hasUnlimitedLog,
      replaysFirstRun,
      firstSeed = 1,
    } = check;
    Object.assign(cluster, { usesLegacyCheck, hasUnlimitedLog });
    cluster.remarks.clear();
    /** @type {Outcome["replay"] | undefined} Makes the replay of the first run. */
    let firstReplay;
    for (const { failure, replay } of this.scenes(isStrict, check.scenes)) {
      if (failure) return yield* this.#fail({ failure, replay }, check);
      firstReplay ??= replay;
      yield { runs: 0 };
    }
    if (!usesLegacyCheck && firstSeed === 1 && !check.scenes?.length) this.play(RUN_FOR_REMARKS).free();
    const counts = { elections: 0, starts: 0, commits: 0 };
    for (let seed = firstSeed; seed <= runs; seed += 1) {
      const isAttack = seed % RUNS_PER_ATTACK === 0 && !usesLegacyCheck;
      const attempt = () => this.simulation.attempt(cluster, seed, isAttack ? "adversary" : faults, seconds);
      const failure = withRun(attempt(), (verdict, run) => {
        const failure = this.failureIn(verdict, run, isStrict);
        return failure && { description: isAttack ? tr("In this run, an adversary chose the faults.") : undefined, ...failure };
      });
      if (failure) return yield* this.#fail({ failure, replay: () => this.#shortReplay(seed, attempt(), failure) }, check);
      firstReplay ??= () => withRun(attempt(), ({ end }, run) => ({ seed, actions: actionsOf(run), end }));
      counts.elections += cluster.calls.filter(({ name }) => name === "onElectionTimeout").length;
      counts.starts += cluster.calls.filter(({ name }) => name === "start").length - 5;
      counts.commits += Math.max(...cluster.servers.flatMap((server) => server?.applied ?? []));
      yield { runs: seed };
      if (!isVerdictOnly && !replaysFirstRun && seed === RUNS_BEFORE_DEMO)
        yield { ...this.replay({ seed: 1, actions: this.demo, end: 2 * REPLAY_TAIL_US }, isStrict), failure: undefined };
    }
    const shown = replaysFirstRun && firstReplay && this.replay({ ...firstReplay(), hasUnlimitedLog }, isStrict);
    yield {
      ...shown,
      failure: undefined,
      runs,
      counts,
      remarkKinds: [...cluster.remarks.keys()],
      remarks: [...cluster.remarks.values()],
      isDone: true,
    };
  }

  /**
   * Reports a failure at once, and then again with its replay.
   *
   * @param {FailedOutcome} outcome
   * @param {Check} check
   * @returns {Generator<JobUpdate>}
   */
  *#fail({ failure, replay }, { isVerdictOnly, isStrict, hasUnlimitedLog }) {
    // The picture couldn't show a storm of messages, or an endless loop.
    if (isVerdictOnly || ["Storm", "Endless"].includes(failure.kind)) return yield { failure, isDone: true };
    yield { failure };
    const { tracer, observations } = this.cluster;
    const shown = { ...replay(), hasUnlimitedLog };
    tracer.isOn = true;
    const stall = failure.at === undefined && this.#withLead(failure, shown, isStrict);
    tracer.isOn = !stall;
    const played = this.replay(shown, isStrict);
    tracer.isOn = false;
    // A replay finds a wrong decision again, with more details. It doesn't look for a lack of progress, which is shown at the scene's end.
    const replayed = !stall && played.failure;
    const found = replayed
      ? { at: failure.at, description: failure.description, ...replayed }
      : { at: shown.end - REPLAY_TAIL_US, ...(stall || failure) };
    // With too few peers, any count is wrong, however right its line is.
    const variable = observations.has("peers") ? "peers" : found.variable;
    yield {
      ...played,
      failure: { ...found, variable, observations: [...observations.values()] },
      isDoubtful: !stall && !replayed,
      isDone: true,
    };
  }

  /**
   * Plays a run that is stuck up to the moment that the picture shows, and finds what should have happened in it.
   *
   * @param {Failure} failure
   * @param {Replay} shown
   * @param {boolean} isStrict
   * @returns {Failure}
   */
  #withLead(failure, shown, isStrict) {
    const { cluster } = this;
    this.replay({ ...shown, end: shown.end - REPLAY_TAIL_US }, isStrict);
    const again = symptom(cluster, ["Restless", "NoHeartbeat"].includes(failure.kind), cluster.hasSessions);
    if (again?.kind !== failure.kind) return failure;
    const { step, call } = leadOf(again, cluster.calls);
    return { ...again, description: failure.description, lead: { step, call: describeCall(call, cluster) } };
  }

  /**
   * Plays a scene. Elections take a random time, so a cluster that isn't done at the end gets a second, longer run.
   *
   * @param {TimedScene} scene
   * @param {boolean} isStrict
   */
  #playScene({ description, actions, end, isFaultFree }, isStrict) {
    const { cluster } = this;
    /** @type {(actions: string[], end: number, isFaultFree?: boolean) => Failure | undefined} */
    const failureOf = (actions, end, isFaultFree) =>
      withRun(this.play({ seed: 1, actions, end }), (verdict, run) => {
        const failure = this.failureIn(verdict, run, isStrict);
        const stall = failure ? undefined : symptom(cluster, isFaultFree);
        return stall ? { ...stall, description } : failure;
      });
    const failure = failureOf(actions, end, isFaultFree);
    if (isFaultFree && !failure) remarkOnWaste(cluster);
    if (!failure || failure.at !== undefined || (isFaultFree && NOT_BAD_LUCK.includes(failure.kind))) return failure;
    const later = end / 1_000 + 400;
    return failureOf([...actions, ...requests(later, later + 2_000)], end + 4 * SECOND) && failure;
  }

  /** @param {number} seed @param {Run} run @param {Failure} failure @returns {Replay} */
  #shortReplay(seed, run, failure) {
    return withRun(run.shortened(this.cluster, MAX_SHORTENING_CALLS), ({ healed, end }, short) => {
      const actions = actionsOf(short);
      if (failure.at === undefined) {
        // After the faults are repaired, clients send requests, as they did in the check.
        const from = Math.ceil((healed ?? end) / 1_000) + 1_000;
        return { seed, actions: [...actions, ...requests(from, from + 2_000)], end: (from + 3_000) * 1_000 + REPLAY_TAIL_US };
      }
      // The simulation continues after a mistake that does no harm, but the replay ends soon after it.
      const until = failure.isInLog || failure.stack !== undefined ? end : (failure.provenAt ?? failure.at);
      return { seed, actions: actions.filter((action) => parseInt(action, 10) <= until), end: until + REPLAY_TAIL_US };
    });
  }
}
