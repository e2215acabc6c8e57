// The judge for the tasks beyond Figure 2. It plays the topic's scenes first, and traces a wrong answer back to the call that caused it.
import { tr } from "../../../language/tr.js";
import { REPLAY_TAIL_US, Judge, SECOND, withRun } from "../judge.js";
import { Violation } from "../violation.js";
import { describeCall, fromError, momentsOf } from "../report.js";
import { symptom } from "../symptoms.js";
import { TopicCluster } from "./ledger-cluster.js";
import { Director } from "./director.js";
import { answeredAt, withOperations, withSnapshots } from "./store-replay.js";
import { STAGE_SCENES, TOPICS } from "./topics.js";
/** @import { ServerFactory, Outcome, RecordedCall, Run, Simulation, Verdict, ViolationDetails } from "../types.js" */
/** @import { Check, SceneName, Replay, ServerState, Failure } from "../../types.js" */
/** @import { Note, Scene } from "./types.js" */

/** Each scene is played with these seeds, which give it different latencies and timeouts. */
const SEEDS = [1, 2];

/** The demo of a store, in which S5 needs a snapshot and C1 repeats a request. */
const STORE_DEMO = [
  [0, "crash S5"],
  ...Array.from({ length: 14 }, (_, index) => [
    1 + 0.3 * index,
    `request C${1 + (index % 3)} ${index % 4 === 3 ? "get x" : `add x ${index + 1}`}`,
  ]),
  [2.75, "intercept drop to C1"],
  [3.1, "intercept off"],
  [3.9, "restart S5"],
]
  .sort(([one], [other]) => Number(one) - Number(other))
  .map(([seconds, statement]) => `${Math.round(Number(seconds) * SECOND)} ${statement}`);

export class TopicJudge extends Judge {
  /** @param {Simulation} simulation @param {ServerFactory} create @param {string} topic */
  constructor(simulation, create, topic) {
    const cluster = new TopicCluster(create, TOPICS[topic]);
    super(simulation, cluster);
    this.cluster = cluster;
    if (cluster.hasSessions) this.demo = STORE_DEMO;
  }

  /** The legacy check of these tasks includes the adversary and ../rules.js, so the base class does a normal check. @param {Check} check */
  *check(check) {
    this.cluster.usesLegacyTopicCheck = Boolean(check.usesLegacyCheck);
    yield* super.check({ ...check, usesLegacyCheck: false });
  }

  /** @param {boolean} isStrict @param {SceneName[]} [names] */
  *scenes(isStrict, names) {
    /** @type {Partial<Record<SceneName, Scene>>} The base class plays the scenes of Figure 2. */
    const byName = STAGE_SCENES;
    const scenes = names?.flatMap((name) => byName[name] ?? []) ?? Object.values(this.cluster.topic.scenes);
    for (const seed of SEEDS)
      for (const scene of scenes)
        if (!scene.isNotInLegacyCheck || !this.cluster.usesLegacyTopicCheck) yield this.#direct(scene, seed, isStrict);
    yield* super.scenes(isStrict, names);
  }

  /** @param {Scene} scene @param {number} seed @param {boolean} isStrict @returns {Outcome} */
  #direct(scene, seed, isStrict) {
    const director = new Director(this.cluster);
    return withRun(this.direct(seed, director.run(scene)), (verdict, run) => {
      const failure = this.failureIn(verdict, run, isStrict) ?? (director.hasRecovered ? undefined : this.#unfinishedWork(director, run));
      const replay = () => ({ seed, actions: director.actions, end: (failure?.provenAt ?? failure?.at ?? director.now) + REPLAY_TAIL_US });
      return { failure: failure && { ...failure, description: scene.description }, replay };
    });
  }

  /** @param {Director} director @param {Run} run @returns {Failure} */
  #unfinishedWork({ unfinished }, run) {
    const found = symptom(this.cluster, false, Boolean(unfinished));
    if (found) return found;
    if (typeof unfinished === "object") return this.#notApplied(unfinished, run);
    const [client, serial] = String(unfinished).split(" ").map(Number);
    const command = this.cluster.commandIn({ client, serial });
    const index = command && this.cluster.ledger.executed.get(command)?.index;
    const detail = index
      ? tr(`It is committed and applied as entry ${index}, but \`answer\` is never called for it.`)
      : tr("The leader received it, but `answer` is never called for it.");
    const isRepeated = Boolean(this.cluster.answers.size);
    const headline = command
      ? tr(`C${client} asks again and again, and gets no answer to its request ${serial} (${command.type} ${command.key})`)
      : tr(`C${client} asks again and again, and gets no answer to its request ${serial}`);
    const running = this.cluster.servers.flatMap((server) => server?.serverState ?? []);
    const reason = !isRepeated ? "Ever" : running.some((serverState) => serverState.lastIncludedIndex) ? "Compacted" : undefined;
    return {
      kind: "NoAnswer",
      reason,
      headline,
      detail,
      entries: index ? [index] : [],
      running: running.length,
      namedOperations: [String(unfinished)],
    };
  }

  /**
   * Blames the call that has committed the first entry that a server doesn't apply.
   *
   * @param {ServerState} serverState
   * @param {Run} run
   * @returns {Failure}
   */
  #notApplied({ me, lastApplied = 0 }, run) {
    const detail = tr(`It has committed the entry, but its \`lastApplied\` stays ${lastApplied}.`);
    /** @type {ViolationDetails} */
    const details = { kind: "NotApplied", detail, entries: [lastApplied + 1], section: tr("Figure 2"), variable: "lastApplied" };
    const call = /** @type {RecordedCall} */ (
      this.cluster.calls.findLast(({ server, before }) => server === me && (before?.commitIndex ?? 0) <= lastApplied)
    );
    const failure = this.#failureFromNote(
      { violation: new Violation(tr(`S${me} never applies entry ${lastApplied + 1}`), details), call },
      run,
    );
    // Only a replay records variables, and a replay doesn't look for unfinished work. So the two that matter are added here.
    for (const name of /** @type {const} */ (["commitIndex", "lastApplied"]))
      failure.call?.variables.push([name, String(call.before?.[name] ?? 0), String(call.after?.[name])]);
    return failure;
  }

  /** @param {Verdict} verdict @param {Run} run @param {boolean} isStrict @returns {Failure | undefined} */
  failureIn(verdict, run, isStrict) {
    const { cluster } = this;
    const failure = super.failureIn(verdict, run, isStrict);
    const { firstWrongState, exception } = cluster;
    if (
      firstWrongState &&
      (failure?.kind === "linearizability" || (failure?.stack !== undefined && exception?.error === firstWrongState.violation))
    ) {
      const first = this.#failureFromNote(firstWrongState, run);
      if (failure.stack !== undefined || first.at <= Number(failure.at)) return { ...first, provenAt: failure.at };
    }
    if (failure?.kind === "linearizability") return this.#contradiction(failure, run);
    // The picture's log lacks the entries that snapshots have replaced, so the playground may not find the failure by itself.
    if (failure && (failure.at !== undefined || cluster.topic.isWholeFile))
      return { ...failure, isInLog: failure.isInLog && !cluster.hasSessions };
    const [note] = cluster.topic.isWholeFile ? [] : cluster.notes;
    return note ? this.#failureFromNote(note, run) : failure;
  }

  /** @param {Note} note @param {Run} run */
  #failureFromNote({ violation, call }, run) {
    const { cluster } = this;
    return { ...fromError(violation, call, cluster), at: momentsOf(cluster, run.log())[cluster.calls.indexOf(call)].at };
  }

  /** @param {Failure} failure @param {Run} run @returns {Failure} */
  #contradiction(failure, run) {
    const { notes, answers } = this.cluster;
    /** @type {{ operations: string[], headline: string | null }} */
    const { operations, headline } = JSON.parse(run.contradiction());
    // The headline is about the answer that has just arrived, so a note about that answer is preferred for the detail.
    const namedOperations = answeredAt(run.log(), Number(failure.at));
    const found = { ...failure, headline: headline ?? failure.headline, operations, namedOperations, isInLog: false };
    const noteAbout = (/** @type {string[]} */ ids) =>
      notes.find(({ violation }) => violation.details.namedOperations?.some((one) => ids.includes(one)));
    const directNote = noteAbout(namedOperations) ?? noteAbout(operations);
    const note = directNote ?? notes[0];
    if (!note) {
      const latest = operations.flatMap((operation) => answers.get(operation) ?? []).at(-1);
      return { ...found, detail: tr("The answers aren't linearizable."), call: describeCall(latest, this.cluster) };
    }
    const blamed = fromError(note.violation, note.call, this.cluster);
    const detail = tr(`${blamed.headline}. ${blamed.detail}`);
    const both = [...new Set([...namedOperations, ...(blamed.namedOperations ?? [])])];
    return { ...found, ...blamed, headline: found.headline, detail: directNote ? detail : tr(`Earlier, ${detail}`), namedOperations: both };
  }

  /** @param {Replay} replay @param {boolean} isStrict */
  replay(replay, isStrict) {
    const update = super.replay(replay, isStrict);
    return this.cluster.hasSessions
      ? { ...update, ...withOperations(update, this.cluster), log: withSnapshots(update, this.cluster) }
      : update;
  }
}
