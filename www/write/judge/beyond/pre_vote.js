// A server that asks for pre-votes before it raises its term (thesis 9.6).
import { MIN_TIMEOUT_US } from "../rules.js";
import { isUpToDate, Server } from "../server.js";
/** @import { FinishedCall } from "../types.js" */
/** @import { TopicCluster } from "./cluster.js" */

/** `Date.now()` rounds. */
const LEEWAY_US = 2_000;

export class PreVoteServer extends Server {
  /** @type {Set<number>} The others that would vote for it, since its timer elapsed or it heard from a leader. */
  #voters = new Set();
  /** The term in its latest request for pre-votes. */
  #askedFor = -1;
  #heardAt = -Infinity;

  /** @param {FinishedCall} call */
  check(call) {
    super.check(call);
    const { name, peer, message, args, reply, before, after, sent } = call;
    if (!before) return;
    const hearsLeader = name === "AppendEntries" && args?.term === after.currentTerm;
    if (hearsLeader) [this.#heardAt, this.#askedFor] = [call.now, -1];
    if (hearsLeader || name === "onElectionTimeout") this.#voters.clear();
    this.#askedFor = sent.find(({ isPreVote }) => isPreVote)?.args.term ?? this.#askedFor;
    if (message?.isPreVote && !peer) return this.#checkAnswer(call, before);
    const isAwaited = peer && message?.isPreVote && args?.term === this.#askedFor;
    if (isAwaited && reply?.voteGranted) this.#voters.add(peer);
    if (isAwaited && !reply?.voteGranted && after.currentTerm < Number(reply?.term)) {
      const headline = `S${this.me} stays in term ${after.currentTerm}, but S${peer}'s reply has term ${reply?.term}`;
      this.#note("IgnoredReply", headline, "It would ask for a term that is over, again and again, even if only its log can win.");
    }
    const raises = before.currentTerm < after.currentTerm && (name === "onElectionTimeout" || after.state !== "follower");
    // The first election deposes no leader, so a later one shows the harm better.
    if (!raises || 2 <= this.#voters.size || !this.cluster.calls.some((call) => call.after?.state === "leader")) return;
    const who = this.#voters.size ? "only one other server has" : "no other server has";
    const detail =
      "It can't win. But its term deposes the leader as soon as they hear from each other, and clients wait for a new election.";
    this.#note("NoPreVote", `S${this.me} raises its term to ${after.currentTerm}, although ${who} said yes in this round`, detail);
  }

  /** @param {FinishedCall} call @param {FinishedCall["after"]} before */
  #checkAnswer({ now, message, args, result, after, restartsTimer }, before) {
    if (!args) return;
    const [me, asker] = [`S${this.me}`, `S${message?.from}`];
    const hasVoted = after.votedFor !== null && after.votedFor !== before.votedFor;
    const hasEntered = before.currentTerm < after.currentTerm && args.term <= after.currentTerm;
    const does = hasEntered
      ? `enters term ${after.currentTerm}`
      : hasVoted
        ? "gives its vote away"
        : restartsTimer && "restarts its election timer";
    if (does)
      this.#note(
        "Bound",
        `${me} ${does} for ${asker}'s pre-vote`,
        "A pre-vote is only a question. It changes nothing on the server that answers it.",
      );
    if (!result?.voteGranted) return;
    const silence = now - this.#heardAt;
    if (before.state === "leader" || silence < MIN_TIMEOUT_US - LEEWAY_US) {
      const why = before.state === "leader" ? "it is the leader" : `it heard from its leader ${Math.round(silence / 1_000)} ms ago`;
      this.#note(
        "GrantedWithLeader",
        `${me} would vote for ${asker}, although ${why}`,
        "With such answers, a single broken link can depose a healthy leader.",
      );
    }
    if (!isUpToDate(args, before)) {
      const detail = "In the real election, it must say no. That election would raise the terms for nothing.";
      this.#note("GrantedBehind", `${me} would vote for ${asker}, whose log is behind its own`, detail);
    }
  }

  /** @param {string} sign @param {string} headline @param {string} detail */
  #note(sign, headline, detail) {
    /** @type {TopicCluster} */ (this.cluster).note(this.call, headline, { sign, detail, variable: "currentTerm", section: "thesis 9.6" });
  }
}
