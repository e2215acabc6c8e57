// What the view is told about the latest run: its first wrong decision, and its calls.
import { tr } from "../../language/tr.js";
import { Fault } from "./fault.js";
import { symptom } from "./symptoms.js";
import { brief } from "./variables.js";
/** @import { Anything, Finding, RecordedCall, Verdict } from "./types.js" */
/** @import { DescribedCall, Fact, Moment, Wrong } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */

/** A film keeps this many characters of what is printed, and as many of its variables. */
const MAX_CHARACTERS = 3_000_000;
const MAX_PRINTED = 5_000;

/**
 * What went wrong first, if anything.
 *
 * @param {Verdict} verdict
 * @param {Cluster} cluster
 * @param {boolean} isStrict see `Check`
 * @returns {Wrong | undefined}
 */
export function wrongIn({ wrong, harmless, isStuck, end }, cluster, isStrict) {
  if (wrong) return { ...fromLog(wrong, cluster), isInLog: true };
  for (const finding of harmless) {
    if (isStrict || (finding.sign !== "IgnoredReply" && !cluster.isEarlier)) return fromLog(finding, cluster);
    cluster.remark(
      "term",
      tr(
        "Your servers drop a late reply before they look at its term. That is safe, but they learn of a newer term later than they could (§5.1).",
      ),
    );
  }
  if (cluster.failure) {
    /** @type {{ error: Anything, call?: RecordedCall }} */
    const { error, call } = cluster.failure;
    return { ...fromError(error, call, cluster), stack: String(error?.stack ?? ""), at: end };
  }
  if (!isStuck) return undefined;
  const found = symptom(cluster, false, cluster.hasSessions) ?? {
    sign: "NoAnswer",
    headline: tr("No client gets an answer"),
    suspects: ["onCommand"],
  };
  return { ...found, about: tr("In this run, all faults were repaired in the end.") };
}

/** @param {Anything} error @param {RecordedCall | undefined} call @param {Cluster} cluster @returns {Wrong} */
export function fromError(error, call, cluster) {
  const more = error instanceof Fault ? error.more : { sign: "Thrown" };
  return { ...more, headline: String(error?.message ?? error), call: described(call, cluster) };
}

/** @param {Finding} finding @param {Cluster} cluster @returns {Wrong} */
function fromLog({ event, server, ...finding }, cluster) {
  // A message that the judge has inferred has the line of its receiver.
  const own = event ? cluster.calls.slice(0, JSON.parse(event).call + 1).filter((call) => call.server === server) : [];
  // The judge notices a vote that was never kept only in the next call.
  const isUnkept = finding.sign === "ChangedVote" && own.at(-1)?.before?.votedFor === own.at(-1)?.after?.votedFor;
  const call = (isUnkept && own.findLast(({ result }) => result?.voteGranted)) || own.at(-1);
  return { ...finding, call: described(call, cluster) };
}

/** @param {RecordedCall | undefined} call @param {Cluster} cluster @returns {DescribedCall | undefined} */
export function described(call, cluster) {
  if (!call) return undefined;
  const { name, server, peer, args, reply, result, after, ownLog, printed } = call;
  const own = cluster.calls.slice(0, cluster.calls.indexOf(call) + 1).filter((other) => other.server === server);
  const heard = own
    .slice(own.findLastIndex(({ name }) => name === "onElectionTimeout") + 1)
    .flatMap(({ name, peer, args, reply, message, before }) =>
      peer && args && reply && !message?.isPreVote ? [{ name, peer, args, reply, lastIndex: before?.log.length ?? 0 }] : [],
    );
  const before = call.before ?? own.at(-2)?.after;
  const [old, now] = [own.slice(0, -1), own].map((calls) => new Map(calls.flatMap(({ changes }) => changes)));
  /** @type {DescribedCall["variables"]} */
  const variables = [...now].map(([name, value]) => [name, old.get(name) ?? value, value]);
  return {
    name,
    server,
    peer,
    args,
    reply,
    result,
    before,
    after,
    heard,
    variables,
    ownLog,
    onDisk: cluster.hasSessions ? cluster.servers.find(Boolean)?.onDisk : undefined,
    facts: factsOf(call, cluster),
    printed: printed.slice(0, 5),
  };
}

/**
 * What a call got and returned.
 *
 * @param {RecordedCall} call
 * @param {Cluster} cluster
 * @returns {Fact[]}
 */
function factsOf({ peer, message, command, returned, facts }, cluster) {
  const values = Object.entries({ command, peer, args: message?.args, reply: message?.reply, returned });
  /** @type {Fact[]} */
  const given = values.flatMap(([label, value]) => (value === undefined ? [] : [[label, brief(value, cluster)]]));
  return [...given, ...facts];
}

/**
 * The calls of a film, each at the time of its line in the log.
 *
 * @param {Cluster} cluster
 * @param {string} log
 * @returns {Moment[]}
 */
export function momentsOf(cluster, log) {
  const times = new Map(
    [...log.matchAll(/^\{"time":"([\d.]+)".*?"call":(\d+)/gm)].map(([, ms, call]) => [Number(call), Math.round(Number(ms) * 1_000)]),
  );
  let [at, lines, printedLeft, otherLeft] = [0, 0, MAX_CHARACTERS, MAX_CHARACTERS];
  return cluster.calls.map((call, number) => {
    // A call has no line if it has failed, or if its server has crashed before it saved.
    at = times.get(number) ?? at;
    const printed = call.printed.flatMap((line) => {
      if (MAX_PRINTED < lines) return [];
      printedLeft -= line.length;
      lines = printedLeft < 0 ? MAX_PRINTED + 1 : lines + 1;
      return lines <= MAX_PRINTED ? [line] : [tr("(The rest of this run's output is left out.)")];
    });
    /** @type {(fact: Fact) => Fact} */
    const limited = ([label, value]) => {
      otherLeft -= value.length;
      return [label, otherLeft < 0 && 80 < value.length ? `… ${value.slice(-80)}` : value];
    };
    return {
      at,
      server: call.server,
      name: call.name,
      facts: factsOf(call, cluster).map(limited),
      changes: call.changes.map(limited),
      printed,
    };
  });
}
