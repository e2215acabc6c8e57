// Diagnoses a cluster that makes no progress, although it breaks no rule. A function is only named as the `cause` if its calls prove it.
import { tr } from "../../language/tr.js";
import { wording } from "./wording.js";
/** @import { RecordedCall } from "./types.js" */
/** @import { ServerState, Failure } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */

/** A function keeps doing something if it does so in this many of its latest calls. */
const RECENT_CALLS = 5;

/**
 * Describes the work that a cluster has left undone, if any. Call it only after the cluster has had enough time.
 *
 * @param {Cluster} cluster
 * @param {boolean} [isFaultFree] whether there were no faults
 * @param {boolean} [hasOngoingRequests] whether clients keep sending requests, so that the newest entries may be uncommitted
 * @returns {Failure | undefined}
 */
export function symptom({ servers, calls }, isFaultFree, hasOngoingRequests) {
  const running = servers.flatMap((server) => server?.serverState ?? []);
  const term = Math.max(...running.map(({ currentTerm }) => currentTerm));
  const latest = running.find(({ state, currentTerm }) => state === "leader" && currentTerm === term);
  const leader = latest && hasOngoingRequests ? withoutNewEntries(calls, latest) : latest;
  const hadLeader = calls.some(({ after }) => after?.state === "leader");
  const failure =
    hadLeader && isFaultFree && 4 < term
      ? unstableLeadership(calls, term)
      : leader
        ? unfinishedReplication(calls, leader, running)
        : leaderless(calls);
  return failure && { ...failure, running: running.length };
}

/** @param {RecordedCall[]} calls @param {ServerState} leader @returns {ServerState} */
function withoutNewEntries(calls, leader) {
  const heartbeats = calls.filter(({ server, name }) => server === leader.me && name === "onHeartbeat");
  const length = heartbeats.at(-RECENT_CALLS)?.after?.log.length ?? leader.log.length;
  return { ...leader, log: leader.log.slice(0, length), commitIndex: Math.min(leader.commitIndex, length) };
}

/** @type {(calls: RecordedCall[], name: string) => RecordedCall[]} */
const callsNamed = (calls, name) => calls.filter((call) => call.name === name);

/** @type {(calls: RecordedCall[], holds: (call: RecordedCall) => unknown) => boolean} */
const holdsRecently = (calls, holds) => 0 < calls.length && calls.slice(-RECENT_CALLS).every(holds);

/** @param {RecordedCall[]} calls @returns {Failure} */
function leaderless(calls) {
  const timeouts = callsNamed(calls, "onElectionTimeout");
  const cause = "onElectionTimeout";
  if (holdsRecently(timeouts, ({ sent }) => !sent.length)) {
    const headline = timeouts.some(({ sent }) => sent.length)
      ? tr("The servers have stopped asking for votes")
      : tr("No server ever asks for votes");
    return {
      kind: "NoElection",
      headline,
      detail: tr("The election timers elapse, but nothing is sent. Without a leader, no client gets an answer."),
      cause,
    };
  }
  if (holdsRecently(timeouts, ({ sent, after }) => after?.state === "follower" && !sent.some(({ isPreVote }) => isPreVote))) {
    return {
      kind: "NoCandidate",
      headline: tr("Servers ask for votes, but none becomes a candidate"),
      detail: tr("So no server wins, and no client gets an answer."),
      cause,
    };
  }
  if (
    holdsRecently(timeouts, ({ sent }) => sent.some(({ isPreVote }) => isPreVote)) &&
    !calls.slice(-500).some(({ after }) => after?.state === "candidate")
  )
    return {
      kind: "NoElection",
      headline: tr("There are pre-votes, but no election"),
      detail: tr("So no server wins, and no client gets an answer."),
    };
  /** @type {Failure} */
  const found = { kind: "NoLeader", headline: tr("There are elections, but no leader"), suspects: ["RequestVote", "onVote"] };
  const votes = callsNamed(calls, "onVote").filter(
    ({ reply, args, message, before }) =>
      reply?.voteGranted && !message?.isPreVote && before?.state === "candidate" && args?.term === before.currentTerm,
  );
  const last = votes.at(-1);
  const voters = new Set(
    votes.filter(({ server, args }) => server === last?.server && args?.term === last.args?.term).map(({ peer }) => peer),
  );
  if (voters.size < 2 || last?.after?.state !== "candidate")
    return { ...found, detail: tr("No candidate gets the votes of a majority, and no client gets an answer.") };
  return {
    ...found,
    detail: tr(`S${last.server} has ${voters.size + 1} votes in term ${last.args?.term}, including its own, but stays a candidate.`),
    cause: "onVote",
  };
}

/** @param {RecordedCall[]} calls @param {number} term @returns {Failure} */
function unstableLeadership(calls, term) {
  const headline = tr(`The servers hold ${term} elections in three seconds`);
  const heartbeats = callsNamed(calls, "onHeartbeat");
  if (heartbeats.some(({ sent }) => new Set(sent.map(({ to }) => to)).size < 4)) {
    return {
      kind: "NoHeartbeat",
      headline,
      detail: tr("Their leader doesn't send each of them a message every 100 ms, so they give up on it."),
      cause: "onHeartbeat",
    };
  }
  return { kind: "Restless", headline, detail: tr("No leader lasts, although no message is lost."), suspects: ["AppendEntries"] };
}

/** @param {RecordedCall[]} calls @param {ServerState} leader @param {ServerState[]} running @returns {Failure | undefined} */
function unfinishedReplication(calls, leader, running) {
  const { me, log, commitIndex } = leader;
  const leaderCalls = calls.filter(({ server, before }) => server === me && before?.currentTerm === leader.currentTerm);
  if (!log.length) {
    const cause = callsNamed(leaderCalls, "onCommand").length ? "onCommand" : undefined;
    return {
      kind: "NoEntry",
      servers: [me],
      headline: tr(`S${me} leads, but its log stays empty`),
      detail: tr("Clients send it commands, and get no answer."),
      cause,
    };
  }
  const behind = running.find((serverState) => serverState.log.length < log.length);
  if (behind) {
    const headline = tr(`S${behind.me} never gets entry ${behind.log.length + 1}`);
    /** @type {Failure} */
    const found = {
      kind: "Behind",
      servers: [me, behind.me],
      entries: [behind.log.length + 1],
      headline,
      detail: tr(`S${me} leads, has the entry, and can reach S${behind.me}.`),
      suspects: ["onHeartbeat", "onAppended"],
    };
    if (holdsRecently(callsNamed(leaderCalls, "onHeartbeat"), ({ sent }) => sent.every(({ to }) => to !== behind.me))) {
      return {
        ...found,
        detail: tr(`S${me} leads and has the entry, but its heartbeats send nothing to S${behind.me}.`),
        cause: "onHeartbeat",
      };
    }
    const replies = callsNamed(leaderCalls, "onAppended").filter(({ peer }) => peer === behind.me);
    const index = replies.at(-1)?.args?.prevLogIndex;
    if (RECENT_CALLS <= replies.length && holdsRecently(replies, ({ reply, args }) => !reply?.success && args?.prevLogIndex === index)) {
      return {
        ...found,
        reason: Number(index) < Number(behind.lastIncludedIndex) ? "InSnapshot" : undefined,
        detail: tr(`S${behind.me} refuses \`${wording.field("prevLogIndex", index)}\` again and again, and S${me} keeps sending it.`),
        cause: "onAppended",
      };
    }
    return found;
  }
  if (commitIndex < log.length) {
    const detail = tr(`${running.length} of the 5 servers have it, but its client gets no answer.`);
    return {
      kind: "NoCommit",
      servers: [me],
      entries: [commitIndex + 1],
      headline: tr(`S${me} never commits entry ${commitIndex + 1}`),
      detail,
      suspects: ["onAppended"],
    };
  }
  const uninformed = running.find((serverState) => serverState.commitIndex < commitIndex);
  if (!uninformed) return undefined;
  const index = uninformed.commitIndex + 1;
  const gotLeaderCommit = calls.some(
    ({ server, args, result }) =>
      server === uninformed.me && result?.success && args && index <= Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length),
  );
  const leaderCommit = wording.name("leaderCommit");
  return {
    kind: "Uninformed",
    servers: [me, uninformed.me],
    entries: [index],
    headline: tr(`S${uninformed.me} never learns that entry ${index} is committed`),
    detail: gotLeaderCommit
      ? tr(`S${me} has committed it, and says so in \`${leaderCommit}\`.`)
      : tr(`S${me} has committed it, but no \`${leaderCommit}\` that arrives with this entry or after it says so.`),
    cause: gotLeaderCommit ? "AppendEntries" : undefined,
  };
}

/**
 * Adds remarks about needless messages in a run without faults.
 *
 * @param {Cluster} cluster
 */
export function remarkOnWaste(cluster) {
  /** @type {Map<number | undefined, number>} */
  const confirmed = new Map();
  let [repeated, messages] = [0, 0];
  for (const { peer, args, reply, sent } of cluster.calls) {
    if (reply?.success && args) confirmed.set(peer, Math.max(confirmed.get(peer) ?? 0, args.prevLogIndex + args.entries.length));
    const appends = sent.filter(({ name }) => name === "AppendEntries");
    repeated += appends.filter(({ to, args }) => args.entries.length && args.prevLogIndex < (confirmed.get(to) ?? 0)).length;
    messages += appends.length;
  }
  if (messages < 4 * repeated) {
    cluster.remark(
      "repeats",
      tr(
        `Without any fault, ${repeated} of ${messages} AppendEntries repeat entries that their follower has confirmed. \`${wording.name("nextIndex")}\` is there to avoid that (§5.3).`,
      ),
    );
  }
  const needed = 4 * cluster.calls.filter(({ name }) => ["onHeartbeat", "onCommand"].includes(name)).length;
  if (3 * needed < messages)
    cluster.remark("many", tr(`Without any fault, the leader sends ${messages} AppendEntries, where about ${needed} are enough.`));
}
