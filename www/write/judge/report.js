// Turns the latest run into data for the view: its first failure, and its calls.
import { tr } from "../../language/tr.js";
import { microsOf, parseLog } from "./run-log.js";
import { Violation } from "./violation.js";
import { symptom } from "./symptoms.js";
import { formatShort } from "./variables.js";
/** @import { Anything, Finding, RecordedCall, Verdict } from "./types.js" */
/** @import { DescribedCall, Fact, Moment, Failure } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */

/** A replay keeps this many characters of printed text, and as many of the values of variables. */
const MAX_CHARACTERS = 3_000_000;
const MAX_PRINTED = 5_000;

/**
 * Returns the first failure of a run, if it has one.
 *
 * @param {Verdict} verdict
 * @param {Cluster} cluster
 * @param {boolean} isStrict see `Check`
 * @returns {Failure | undefined}
 */
export function failureIn({ failure, harmless, isStuck, end }, cluster, isStrict) {
  if (failure) return { ...fromLog(failure, cluster), isInLog: true };
  for (const finding of harmless) {
    if (isStrict || (finding.kind !== "IgnoredReply" && !cluster.usesLegacyCheck)) return fromLog(finding, cluster);
    cluster.remark(
      "term",
      tr(
        "Your servers drop a late reply before they look at its term. That is safe, but they learn of a newer term later than they could (§5.1).",
      ),
    );
  }
  if (cluster.exception) {
    /** @type {{ error: Anything, call?: RecordedCall }} */
    const { error, call } = cluster.exception;
    return { ...fromError(error, call, cluster), stack: String(error?.stack ?? ""), at: end };
  }
  if (!isStuck) return undefined;
  const found = symptom(cluster, false, cluster.hasSessions) ?? {
    kind: "NoAnswer",
    headline: tr("No client gets an answer"),
    suspects: ["onCommand"],
  };
  return { ...found, description: tr("In this run, all faults were repaired in the end.") };
}

/** @param {Anything} error @param {RecordedCall | undefined} call @param {Cluster} cluster @returns {Failure} */
export function fromError(error, call, cluster) {
  const details = error instanceof Violation ? error.details : { kind: /** @type {const} */ ("Thrown") };
  return { servers: call && [call.server], ...details, headline: String(error?.message ?? error), call: describeCall(call, cluster) };
}

/** @param {Finding} finding @param {Cluster} cluster @returns {Failure} */
function fromLog({ kind, reason, variable, event, server, ...finding }, cluster) {
  // If crates/sim has inferred a message, `event` is the line of its receiver. So this takes the blamed server's calls up to that line.
  const serverCalls = event ? cluster.calls.slice(0, JSON.parse(event).call + 1).filter((call) => call.server === server) : [];
  // If a server grants a vote without storing it, crates/sim only notices in a later call. The granting call is to blame.
  const wasVoteNotStored = kind === "ChangedVote" && serverCalls.at(-1)?.before?.votedFor === serverCalls.at(-1)?.after?.votedFor;
  const call = (wasVoteNotStored && serverCalls.findLast(({ result }) => result?.voteGranted)) || serverCalls.at(-1);
  const failure = { ...finding, kind, reason: reason ?? undefined, variable: variable ?? undefined, call: describeCall(call, cluster) };
  return call && (kind === "RefusedVote" || reason === "LogBehind") ? withLastEntries(failure, call) : failure;
}

/** Adds what a wrong vote should have compared. @param {Failure} failure @param {RecordedCall} call @returns {Failure} */
function withLastEntries(failure, { server, args, before, after }) {
  if (!args || !before) return failure;
  const [index, term] = [before.log.length, before.log.at(-1) ?? 0];
  const { candidateId, lastLogIndex, lastLogTerm } = args;
  const ends = tr(
    `The log of S${server} ends with entry ${index} from term ${term}, and that of S${candidateId} with entry ${lastLogIndex} from term ${lastLogTerm}.`,
  );
  const rule = term === lastLogTerm ? tr("With equal terms, the length decides.") : tr("The term decides first, whatever the length.");
  // Only a vote for another server explains a refusal.
  const hasOtherVote = failure.kind === "RefusedVote" && after?.votedFor && after.votedFor !== candidateId;
  return hasOtherVote ? failure : { ...failure, variable: undefined, detail: tr(`${failure.detail} ${ends} ${rule}`) };
}

/** @param {RecordedCall | undefined} call @param {Cluster} cluster @returns {DescribedCall | undefined} */
export function describeCall(call, cluster) {
  if (!call) return undefined;
  const { name, server, peer, args, reply, result, returned, after, storedLog, printed, trace } = call;
  const serverCalls = cluster.calls.slice(0, cluster.calls.indexOf(call) + 1).filter((other) => other.server === server);
  const [start, election] = ["start", "onElectionTimeout"].map((wanted) => serverCalls.findLastIndex(({ name }) => name === wanted));
  const earlierVoters = serverCalls
    .slice(start, Math.max(election, 0))
    .flatMap(({ peer, reply }) => (peer && reply?.voteGranted ? peer : []));
  const replies = serverCalls
    .slice(election + 1)
    .flatMap(({ name, peer, args, reply, message, before }) =>
      peer && args && reply && !message?.isPreVote ? [{ name, peer, args, reply, lastIndex: before?.log.length ?? 0 }] : [],
    );
  const before = call.before ?? serverCalls.at(-2)?.after;
  const [old, now] = [serverCalls.slice(0, -1), serverCalls].map((calls) => new Map(calls.flatMap(({ changes }) => changes)));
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
    trace,
    replies,
    earlierVoters,
    variables,
    storedLog,
    isUndecided: ["voteGranted", "success"].some((answer) => answer in Object(returned) && returned[answer] === undefined),
    onDisk: cluster.hasSessions ? cluster.servers.find(Boolean)?.onDisk : undefined,
    facts: factsOf(call, cluster),
    printed: printed.slice(0, 5),
  };
}

/**
 * Formats the arguments and the result of a call.
 *
 * @param {RecordedCall} call
 * @param {Cluster} cluster
 * @returns {Fact[]}
 */
function factsOf({ peer, message, command, returned, facts }, cluster) {
  const values = Object.entries({ command, peer, args: message?.args, reply: message?.reply, returned });
  /** @type {Fact[]} */
  const passed = values.flatMap(([label, value]) => (value === undefined ? [] : [[label, formatShort(value, cluster)]]));
  return [...passed, ...facts];
}

/**
 * Converts the calls of a replay to moments. Each gets the time of its line in the log.
 *
 * @param {Cluster} cluster
 * @param {string} log
 * @returns {Moment[]}
 */
export function momentsOf(cluster, log) {
  const times = new Map(parseLog(log).map(({ call, time }) => [call, microsOf(time)]));
  let [at, lines, printedLeft, otherLeft] = [0, 0, MAX_CHARACTERS, MAX_CHARACTERS];
  return cluster.calls.map((call, number) => {
    // A call has no line if it threw, or if its server crashed before the write was durable. It gets the time of the previous call.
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
