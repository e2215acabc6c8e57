// The check of a task beyond Figure 2: its scenes come first, and a wrong answer is shown with those that it contradicts.
import { tr } from "../../../language/tr.js";
import { AFTERWARDS, Judge, SECOND, using } from "../judge.js";
import { Fault } from "../fault.js";
import { described, fromError, momentsOf } from "../report.js";
import { symptom } from "../symptoms.js";
import { TopicCluster } from "./ledger-cluster.js";
import { Director } from "./director.js";
import { sceneNamed } from "./named.js";
import { answeredAt, withOperations, withSnapshots } from "./store-replay.js";
import { TOPICS } from "./topics.js";
/** @import { Create, Outcome, RecordedCall, Run, Simulation, Verdict } from "../types.js" */
/** @import { Check, Film, Seen, Wrong } from "../../types.js" */
/** @import { Note, Scene } from "./types.js" */

/** Each gives a scene other latencies and timeouts. */
const SEEDS = [1, 2];

/** S5 misses a snapshot, and C1 an answer. */
const STORE_DEMO = [
  [0, "crash S5"],
  ...Array.from({ length: 14 }, (_, at) => [1 + 0.3 * at, `request C${1 + (at % 3)} ${at % 4 === 3 ? "get x" : `add x ${at + 1}`}`]),
  [2.75, "intercept drop to C1"],
  [3.1, "intercept off"],
  [3.9, "restart S5"],
]
  .sort(([one], [other]) => Number(one) - Number(other))
  .map(([seconds, statement]) => `${Math.round(Number(seconds) * SECOND)} ${statement}`);

export class TopicJudge extends Judge {
  /** @param {Simulation} simulation @param {Create} create @param {string} topic */
  constructor(simulation, create, topic) {
    const cluster = new TopicCluster(create, TOPICS[topic]);
    super(simulation, cluster);
    this.cluster = cluster;
    if (cluster.hasSessions) this.demo = STORE_DEMO;
  }

  /** These tasks have had the adversary and judge/rules.js from the start. @param {Check} check */
  *check(check) {
    this.cluster.isBeforePeek = Boolean(check.isEarlier);
    yield* super.check({ ...check, isEarlier: false });
  }

  /** @param {boolean} isStrict @param {string[]} [only] */
  *scenes(isStrict, only) {
    const scenes = only?.flatMap((name) => sceneNamed(name) ?? []) ?? this.cluster.topic.scenes;
    for (const seed of SEEDS)
      for (const scene of scenes) if (!scene.isNew || !this.cluster.isBeforePeek) yield this.#direct(scene, seed, isStrict);
    yield* super.scenes(isStrict, only);
  }

  /** @param {Scene} scene @param {number} seed @param {boolean} isStrict @returns {Outcome} */
  #direct(scene, seed, isStrict) {
    const director = new Director(this.cluster);
    return using(this.direct(seed, director.run(scene)), (verdict, run) => {
      const wrong = this.wrongIn(verdict, run, isStrict) ?? (director.hasRecovered ? undefined : this.#leftToDo(director, run));
      const film = () => ({ seed, acts: director.acts, end: (wrong?.provenAt ?? wrong?.at ?? director.now) + AFTERWARDS });
      return { wrong: wrong && { ...wrong, about: scene.about }, film };
    });
  }

  /** @param {Director} director @param {Run} run @returns {Wrong} */
  #leftToDo({ unfinished }, run) {
    const found = symptom(this.cluster, false, Boolean(unfinished));
    if (found) return found;
    if (typeof unfinished === "object") return this.#notApplied(unfinished, run);
    const [client, serial] = String(unfinished).split(" ").map(Number);
    const command = this.cluster.commandIn({ client, serial });
    const index = command && this.cluster.ledger.executed.get(command)?.index;
    const detail = index
      ? tr(`It is committed and applied as entry ${index}, but \`answer\` is never called for it.`)
      : tr("The leader has got it, but `answer` is never called for it.");
    const isRepeated = Boolean(this.cluster.answers.size);
    const headline = command
      ? tr(`C${client} asks again and again, and gets no answer to its request ${serial} (${command.type} ${command.key})`)
      : tr(`C${client} asks again and again, and gets no answer to its request ${serial}`);
    const running = this.cluster.servers.flatMap((server) => server?.seen ?? []);
    const kind = !isRepeated ? " Ever" : running.some((seen) => seen.lastIncludedIndex) ? " Compacted" : "";
    return { sign: `NoAnswer${kind}`, headline, detail, running: running.length, named: [String(unfinished)] };
  }

  /** Blames the call that has committed the first entry that a server doesn't apply. @param {Seen} seen @param {Run} run @returns {Wrong} */
  #notApplied({ me, lastApplied = 0 }, run) {
    const detail = tr(`It has committed the entry, but its \`lastApplied\` stays ${lastApplied}.`);
    const more = { sign: "NotApplied", detail, section: tr("Figure 2"), variable: "lastApplied" };
    const call = /** @type {RecordedCall} */ (
      this.cluster.calls.findLast(({ server, before }) => server === me && (before?.commitIndex ?? 0) <= lastApplied)
    );
    const wrong = this.#noted({ fault: new Fault(tr(`S${me} never applies entry ${lastApplied + 1}`), more), call }, run);
    // Only a film records the variables, and it doesn't look for what is left to do.
    for (const name of /** @type {const} */ (["commitIndex", "lastApplied"]))
      wrong.call?.variables.push([name, String(call.before?.[name] ?? 0), String(call.after?.[name])]);
    return wrong;
  }

  /** @param {Verdict} verdict @param {Run} run @param {boolean} isStrict @returns {Wrong | undefined} */
  wrongIn(verdict, run, isStrict) {
    const { cluster } = this;
    const wrong = super.wrongIn(verdict, run, isStrict);
    const { wrongState, failure } = cluster;
    if (wrongState && (wrong?.sign === "linearizability" || (wrong?.stack !== undefined && failure?.error === wrongState.fault))) {
      const first = this.#noted(wrongState, run);
      if (wrong.stack !== undefined || first.at <= Number(wrong.at)) return { ...first, provenAt: wrong.at };
    }
    if (wrong?.sign === "linearizability") return this.#contradiction(wrong, run);
    // The picture's log lacks what the snapshots have replaced, so the picture may not find the mistake itself.
    if (wrong && (wrong.at !== undefined || cluster.topic.isSummit)) return { ...wrong, isInLog: wrong.isInLog && !cluster.hasSessions };
    const [note] = cluster.topic.isSummit ? [] : cluster.notes;
    return note ? this.#noted(note, run) : wrong;
  }

  /** @param {Note} note @param {Run} run */
  #noted({ fault, call }, run) {
    const { cluster } = this;
    return { ...fromError(fault, call, cluster), at: momentsOf(cluster, run.log())[cluster.calls.indexOf(call)].at };
  }

  /** @param {Wrong} wrong @param {Run} run @returns {Wrong} */
  #contradiction(wrong, run) {
    const { notes, answers } = this.cluster;
    /** @type {{ operations: string[], headline: string | null }} */
    const { operations, headline } = JSON.parse(run.contradiction());
    // The headline is about the answer that has just arrived, and the detail should be, too.
    const named = answeredAt(run.log(), Number(wrong.at));
    const found = { ...wrong, headline: headline ?? wrong.headline, operations, named, isInLog: false };
    const about = (/** @type {string[]} */ some) => notes.find(({ fault }) => fault.more.named?.some((one) => some.includes(one)));
    const own = about(named) ?? about(operations);
    const note = own ?? notes[0];
    if (!note) {
      const latest = operations.flatMap((operation) => answers.get(operation) ?? []).at(-1);
      return { ...found, detail: tr("The answers aren't linearizable."), call: described(latest, this.cluster) };
    }
    const blamed = fromError(note.fault, note.call, this.cluster);
    const detail = tr(`${blamed.headline}. ${blamed.detail}`);
    const both = [...new Set([...named, ...(blamed.named ?? [])])];
    return { ...found, ...blamed, headline: found.headline, detail: own ? detail : tr(`Earlier, ${detail}`), named: both };
  }

  /** @param {Film} film @param {boolean} isStrict */
  film(film, isStrict) {
    const news = super.film(film, isStrict);
    return this.cluster.hasSessions ? { ...news, ...withOperations(news, this.cluster), log: withSnapshots(news, this.cluster) } : news;
  }
}
