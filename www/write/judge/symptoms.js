// Why a cluster gets nothing done, which no rule for a single decision forbids. A function is the `cause` only if its calls show it.
import { tr } from "../../language/tr.js";
/** @import { RecordedCall } from "./types.js" */
/** @import { Seen, Wrong } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */

/** How many of the latest calls show what a function keeps doing. */
const RECENT = 5;

/**
 * What is left to do in a cluster that has had enough time, if anything.
 *
 * @param {Cluster} cluster
 * @param {boolean} [isCalm] whether there were no faults
 * @param {boolean} [isBusy] whether clients keep asking, so that the newest entries prove nothing
 * @returns {Wrong | undefined}
 */
export function symptom({ servers, calls }, isCalm, isBusy) {
  const running = servers.flatMap((server) => server?.seen ?? []);
  const term = Math.max(...running.map(({ currentTerm }) => currentTerm));
  const latest = running.find(({ state, currentTerm }) => state === "leader" && currentTerm === term);
  const leader = latest && isBusy ? withoutNewEntries(calls, latest) : latest;
  const wasLed = calls.some(({ after }) => after?.state === "leader");
  const wrong = wasLed && isCalm && 4 < term ? restless(calls, term) : leader ? unfinished(calls, leader, running) : leaderless(calls);
  return wrong && { ...wrong, running: running.length };
}

/** @param {RecordedCall[]} calls @param {Seen} leader @returns {Seen} */
function withoutNewEntries(calls, leader) {
  const beats = calls.filter(({ server, name }) => server === leader.me && name === "onHeartbeat");
  const length = beats.at(-RECENT)?.after?.log.length ?? leader.log.length;
  return { ...leader, log: leader.log.slice(0, length), commitIndex: Math.min(leader.commitIndex, length) };
}

/** @type {(calls: RecordedCall[], name: string) => RecordedCall[]} */
const named = (calls, name) => calls.filter((call) => call.name === name);

/** @type {(calls: RecordedCall[], holds: (call: RecordedCall) => unknown) => boolean} */
const lately = (calls, holds) => 0 < calls.length && calls.slice(-RECENT).every(holds);

/** @param {RecordedCall[]} calls @returns {Wrong} */
function leaderless(calls) {
  const timeouts = named(calls, "onElectionTimeout");
  const cause = "onElectionTimeout";
  if (lately(timeouts, ({ sent }) => !sent.length)) {
    const headline = timeouts.some(({ sent }) => sent.length)
      ? tr("The servers have stopped asking for votes")
      : tr("No server ever asks for votes");
    return {
      sign: "NoElection",
      headline,
      detail: tr("The election timers elapse, but nothing is sent. Without a leader, no client gets an answer."),
      cause,
    };
  }
  if (lately(timeouts, ({ sent, after }) => after?.state === "follower" && !sent.some(({ isPreVote }) => isPreVote))) {
    return {
      sign: "NoCandidate",
      headline: tr("Servers ask for votes, but none becomes a candidate"),
      detail: tr("So no server wins, and no client gets an answer."),
      cause,
    };
  }
  if (
    lately(timeouts, ({ sent }) => sent.some(({ isPreVote }) => isPreVote)) &&
    !calls.slice(-500).some(({ after }) => after?.state === "candidate")
  )
    return {
      sign: "NoElection",
      headline: tr("There are pre-votes, but no election"),
      detail: tr("So no server wins, and no client gets an answer."),
    };
  const found = { sign: "NoLeader", headline: tr("There are elections, but no leader"), suspects: ["RequestVote", "onVote"] };
  const votes = named(calls, "onVote").filter(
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
    detail: tr(`S${last.server} has ${voters.size + 1} votes in term ${last.args?.term}, with its own, but stays a candidate.`),
    cause: "onVote",
  };
}

/** @param {RecordedCall[]} calls @param {number} term @returns {Wrong} */
function restless(calls, term) {
  const headline = tr(`The servers hold ${term} elections in three seconds`);
  const beats = named(calls, "onHeartbeat");
  if (beats.some(({ sent }) => new Set(sent.map(({ to }) => to)).size < 4)) {
    return {
      sign: "NoHeartbeat",
      headline,
      detail: tr("Their leader doesn't send each of them a message every 100 ms, so they give up on it."),
      cause: "onHeartbeat",
    };
  }
  return { sign: "Restless", headline, detail: tr("No leader lasts, although no message is lost."), suspects: ["AppendEntries"] };
}

/** @param {RecordedCall[]} calls @param {Seen} leader @param {Seen[]} running @returns {Wrong | undefined} */
function unfinished(calls, leader, running) {
  const { me, log, commitIndex } = leader;
  const own = calls.filter(({ server, before }) => server === me && before?.currentTerm === leader.currentTerm);
  if (!log.length) {
    const cause = named(own, "onCommand").length ? "onCommand" : undefined;
    return {
      sign: "NoEntry",
      headline: tr(`S${me} leads, but its log stays empty`),
      detail: tr("Clients send it commands, and get no answer."),
      cause,
    };
  }
  const behind = running.find((seen) => seen.log.length < log.length);
  if (behind) {
    const headline = tr(`S${behind.me} never gets entry ${behind.log.length + 1}`);
    const found = {
      sign: "Behind",
      headline,
      detail: tr(`S${me} leads, has the entry, and can reach S${behind.me}.`),
      suspects: ["onHeartbeat", "onAppended"],
    };
    if (lately(named(own, "onHeartbeat"), ({ sent }) => sent.every(({ to }) => to !== behind.me))) {
      return {
        ...found,
        detail: tr(`S${me} leads and has the entry, but its heartbeats send nothing to S${behind.me}.`),
        cause: "onHeartbeat",
      };
    }
    const replies = named(own, "onAppended").filter(({ peer }) => peer === behind.me);
    const index = replies.at(-1)?.args?.prevLogIndex;
    if (RECENT <= replies.length && lately(replies, ({ reply, args }) => !reply?.success && args?.prevLogIndex === index)) {
      return {
        ...found,
        sign: Number(index) < Number(behind.lastIncludedIndex) ? "Behind InSnapshot" : "Behind",
        detail: tr(`S${behind.me} refuses \`prevLogIndex: ${index}\` again and again, and S${me} keeps sending it.`),
        cause: "onAppended",
      };
    }
    return found;
  }
  if (commitIndex < log.length) {
    const detail = tr(`${running.length} of the 5 servers have it, but its client gets no answer.`);
    return { sign: "NoCommit", headline: tr(`S${me} never commits entry ${commitIndex + 1}`), detail, suspects: ["onAppended"] };
  }
  const uninformed = running.find((seen) => seen.commitIndex < commitIndex);
  if (!uninformed) return undefined;
  const index = uninformed.commitIndex + 1;
  const wasTold = calls.some(
    ({ server, args, result }) =>
      server === uninformed.me && result?.success && args && index <= Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length),
  );
  return {
    sign: "Uninformed",
    headline: tr(`S${uninformed.me} never learns that entry ${index} is committed`),
    detail: wasTold
      ? tr(`S${me} has committed it, and says so in \`leaderCommit\`.`)
      : tr(`S${me} has committed it, but no \`leaderCommit\` that arrives with this entry or after it says so.`),
    cause: wasTold ? "AppendEntries" : undefined,
  };
}

/**
 * Remarks on what a cluster wastes in a run without faults.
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
        `Without any fault, ${repeated} of ${messages} AppendEntries repeat entries that their follower has confirmed. \`nextIndex\` is there to avoid that (§5.3).`,
      ),
    );
  }
  const needed = 4 * cluster.calls.filter(({ name }) => ["onHeartbeat", "onCommand"].includes(name)).length;
  if (3 * needed < messages)
    cluster.remark("many", tr(`Without any fault, the leader sends ${messages} AppendEntries, where about ${needed} are enough.`));
}
