// Checks the rules of Figure 2 that a run's log doesn't show, because they are about timers or a single call. crates/sim checks the rest.
import { tr } from "../../language/tr.js";
import { Violation } from "./violation.js";
import { wording } from "./wording.js";
/** @import { FinishedCall } from "./types.js" */
/** @import { FailureKind } from "../kinds.js" */
/** @import { Server } from "./server.js" */

export const [MIN_TIMEOUT_US, MAX_TIMEOUT_US] = [300_000, 600_000];
/** Allows for code that reads `Date.now()`, which rounds to milliseconds. */
export const LEEWAY_US = 2_000;

/**
 * Throws if a call breaks a rule.
 *
 * @param {Server} server
 * @param {FinishedCall} call
 */
export function checkRules(server, call) {
  checkStepDown(call);
  checkTimer(server, call);
  if (!server.cluster.usesLegacyTopicCheck) checkOlderTerm(call);
  checkCommit(call);
  remarkOnReply(server, call);
  const { before, after, sent } = call;
  if (after.state === "leader" && before?.state !== "leader" && !sent.length) {
    server.cluster.remark(
      "late",
      tr("A new leader waits 100 ms for its first heartbeat. If it sends one at once, fewer others start an election (§5.2)."),
    );
  }
  const isStray = after.state !== "leader" && before?.state !== "leader" && sent.some(({ name }) => name === "AppendEntries");
  if (isStray) {
    const detail = tr("Other servers treat the sender as the leader of that term.");
    const headline =
      after.state === "candidate"
        ? tr(`S${after.me} sends AppendEntries, but is a candidate`)
        : tr(`S${after.me} sends AppendEntries, but is a follower`);
    throw new Violation(headline, { kind: "NotLeader", detail, section: "§5.2" });
  }
}

/** A run with late refusals and reordered replies. Some remarks need those, and random faults seldom cause them. */
export const RUN_FOR_REMARKS = {
  seed: 1,
  actions: [
    [0, "crash S5"],
    [1_200, "request C1 set x 1"],
    [1_400, "partition S1 | S2 | S3 | S4"],
    [2_100, "heal"],
    [3_200, "intercept hold from S5"],
    [3_200, "restart S5"],
    [3_400, "intercept off"],
    [3_900, "release all"],
    [4_000, "latency 1ms..60ms"],
    ...Array.from({ length: 9 }, (_, index) => [4_000 + 15 * index, `request C${index + 1} set x ${index + 2}`]),
  ].map(([ms, statement]) => `${ms}000 ${statement}`),
  end: 4_600_000,
};

/**
 * Adds a remark if a server handles a reply in a way that is safe, but slow.
 *
 * @param {Server} server
 * @param {FinishedCall} call
 */
function remarkOnReply({ cluster, me, peers }, { peer, message, args, reply, before, after }) {
  if (!peer || !reply || message?.isPreVote || args?.term !== after.currentTerm) return;
  if (before?.state === "candidate" && after.state === "follower" && reply.voteGranted === false) {
    const refusals = cluster.calls.filter(
      (call) => call.server === me && call.args?.term === args.term && call.reply?.voteGranted === false,
    );
    if (new Set(refusals.map(({ peer }) => peer)).size < 3)
      cluster.remark(
        "givesUp",
        tr("A candidate gives up after a no, although the others could still elect it. That can cost another election (§5.2)."),
      );
  }
  const { state, matchIndex, commitIndex, log } = after;
  if (state !== "leader" || !matchIndex || !args.entries) return;
  if (!reply.success && (before?.matchIndex?.[peer] ?? 0) !== (matchIndex[peer] ?? 0))
    cluster.remark(
      "match",
      tr(
        `A refusal changes \`${wording.name("matchIndex")}\`. A no confirms nothing and takes nothing back, so only \`${wording.name("nextIndex")}\` should move (§5.3).`,
      ),
    );
  if (!reply.success || commitIndex === log.length) return;
  const [, shared] = peers.map((peer) => matchIndex[peer] ?? 0).sort((one, other) => other - one);
  if (commitIndex < shared && log[shared - 1] === after.currentTerm)
    cluster.remark(
      "commit",
      tr(
        `A majority has confirmed an entry of the leader's term, but the leader doesn't commit it yet, so its client waits. After each reply, count every follower with \`${wording.name("matchIndex")}[peer] >= n\` (Figure 2).`,
      ),
    );
}

/**
 * Checks that `commitIndex` "increases monotonically", except where Figure 2 itself lowers it: for a short message with a higher
 * `leaderCommit`.
 *
 * @param {FinishedCall} call
 */
function checkCommit({ server, args, result, before, after }) {
  if (!before || before.commitIndex <= after.commitIndex || (result && args && before.commitIndex < args.leaderCommit)) return;
  const detail = tr("What is committed stays committed. A late message or a new leader may know less than this server.");
  throw new Violation(tr(`S${server} lowers \`${wording.name("commitIndex")}\` from ${before.commitIndex} to ${after.commitIndex}`), {
    kind: "CommittedLess",
    variable: "commitIndex",
    detail,
    section: tr("Figure 2"),
  });
}

/**
 * "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (§5.1).
 *
 * @param {FinishedCall} call
 */
function checkStepDown({ server, peer, message, args, reply, before, after, sent }) {
  if (!before) return;
  const detail = tr("A server that sees a higher term must adopt it and become a follower.");
  if (before.currentTerm < after.currentTerm && after.state === "candidate" && after.votedFor !== server) {
    if (sent.some(({ name }) => name === "RequestVote")) {
      const detail = tr("It counts its own vote, so it must not also vote for another candidate.");
      throw new Violation(tr(`S${server} starts an election, but doesn't vote for itself`), {
        kind: "NoOwnVote",
        variable: "votedFor",
        detail,
        section: "§5.2",
      });
    }
    throw new Violation(tr(`S${server} enters term ${after.currentTerm}, but stays a candidate`), {
      kind: "KeptRole",
      variable: "state",
      detail,
      section: "§5.1",
    });
  }
  if (!args) return;
  // A server may drop a reply that it no longer waits for, without looking at its term.
  const isAwaited = args.term === before.currentTerm && before.state === (args.entries ? "leader" : "candidate") && !message?.isPreVote;
  if (reply && isAwaited && after.currentTerm < reply.term) {
    const headline = tr(`S${server} stays in term ${after.currentTerm}, but S${peer}'s reply has term ${reply.term}`);
    throw new Violation(headline, { kind: "IgnoredReply", variable: "currentTerm", detail, section: "§5.1" });
  }
}

/**
 * "If a server receives a request with a stale term number, it rejects the request" (§5.1), and so it keeps its role (§5.2).
 *
 * @param {FinishedCall} call
 */
function checkOlderTerm({ server, args, result, before, after }) {
  if (!before || !args || !result || before.currentTerm <= args.term || before.state === after.state) return;
  const headline =
    before.state === "leader"
      ? tr(`S${server} leads term ${before.currentTerm}, but steps down for a request from term ${args.term}`)
      : tr(`S${server} is in term ${before.currentTerm}, but changes its role for a request from term ${args.term}`);
  const detail = tr("A request from an older term is out of date. The server refuses it, and changes nothing.");
  throw new Violation(headline, { kind: "YieldedToOlderTerm", variable: "state", detail, section: "§5.1" });
}

/**
 * "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to candidate: convert to
 * candidate" (§5.2).
 *
 * @param {Server} server
 * @param {FinishedCall} call
 */
function checkTimer(server, call) {
  const { name, message, args, result, before, after, restartsTimer } = call;
  const { me, timerResetCall } = server;
  /** @type {(headline: string, kind: FailureKind, detail: string) => Violation} */
  const violation = (headline, kind, detail) => new Violation(headline, { kind, detail, section: "§5.2" });
  if (name === "onElectionTimeout" && call.sent.length && timerResetCall && call.now - timerResetCall.now < MIN_TIMEOUT_US - LEEWAY_US) {
    const time = Math.round((call.now - timerResetCall.now) / 1_000);
    const [headline, detail] =
      timerResetCall.name === "AppendEntries"
        ? [
            tr(`S${me} starts an election ${time} ms after it has heard from its leader`),
            tr("Every AppendEntries from the current leader restarts the election timer, even one whose entries don't fit."),
          ]
        : [
            tr(`S${me} starts an election ${time} ms after it has voted`),
            tr("A server that grants its vote restarts its election timer, so that the candidate has time to win."),
          ];
    throw new Violation(headline, { kind: "TimerNotRestarted", detail, section: "§5.2", call: timerResetCall });
  }
  if (!before || !args || !result || message?.isPreVote) return;
  const isNewVote = result.voteGranted && (before.votedFor !== after.votedFor || before.currentTerm !== after.currentTerm);
  // An InstallSnapshot also has `entries` here (beyond/snapshot-server.js). It may restart the timer, but doesn't have to.
  if (args.entries ? before.currentTerm <= args.term : isNewVote)
    server.timerResetCall = name === "InstallSnapshot" ? timerResetCall : call;
  else if (!restartsTimer || result.voteGranted) return;
  else if (args.entries) {
    const detail = tr(
      `S${args.leaderId}'s message is from term ${args.term}, but S${me} is in term ${before.currentTerm}. Only the current leader postpones an election.`,
    );
    throw violation(tr(`S${me} restarts its election timer for a deposed leader`), "TimerForDeposed", detail);
  } else if (before.currentTerm === after.currentTerm) {
    const detail = tr(
      "Only a vote that is granted postpones an election. Otherwise, a candidate that can't win keeps the others from starting theirs.",
    );
    throw violation(tr(`S${me} refuses its vote to S${args.candidateId}, but restarts its election timer`), "TimerForRefused", detail);
  } else if (before.state !== "leader") {
    // This is only a remark, because many implementations do it, etcd among them.
    server.cluster.remark(
      "timer",
      tr(
        "A higher term restarts your election timer even if the vote is refused. A candidate that can't win then delays the others (§5.2).",
      ),
    );
  }
}
