// The rules for a server that asks for pre-votes before it raises its term (thesis 9.6).
import { tr } from "../../../language/tr.js";
import { LEEWAY_US, MIN_TIMEOUT_US } from "../rules.js";
import { isUpToDate, Server } from "../server.js";
/** @import { FinishedCall } from "../types.js" */
/** @import { FailureKind } from "../../kinds.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */

export class PreVoteServer extends Server {
  /** @type {Set<number>} The peers that have granted a pre-vote since the last election timeout or message from a leader. */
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
      const headline = tr(`S${this.me} stays in term ${after.currentTerm}, but S${peer}'s reply has term ${reply?.term}`);
      this.#note("IgnoredReply", headline, tr("It would keep asking about an old term, even if it is the only server whose log can win."));
    }
    const raises = before.currentTerm < after.currentTerm && (name === "onElectionTimeout" || after.state !== "follower");
    // This isn't reported before there has been a leader, because only a deposed leader shows the harm.
    if (!raises || 2 <= this.#voters.size || !this.cluster.calls.some((call) => call.after?.state === "leader")) return;
    const headline = this.#voters.size
      ? tr(`S${this.me} raises its term to ${after.currentTerm}, although only one other server has said yes in this round`)
      : tr(`S${this.me} raises its term to ${after.currentTerm}, although no other server has said yes in this round`);
    const detail = tr(
      "It can't win. But its term deposes the leader as soon as they hear from each other, and clients wait for a new election.",
    );
    this.#note("NoPreVote", headline, detail);
  }

  /** @param {FinishedCall} call @param {FinishedCall["after"]} before */
  #checkAnswer({ now, message, args, result, after, restartsTimer }, before) {
    if (!args) return;
    const [me, asker] = [`S${this.me}`, `S${message?.from}`];
    const hasVoted = after.votedFor !== null && after.votedFor !== before.votedFor;
    const hasEntered = before.currentTerm < after.currentTerm && args.term <= after.currentTerm;
    const headline = hasEntered
      ? tr(`${me} enters term ${after.currentTerm} for ${asker}'s pre-vote`)
      : hasVoted
        ? tr(`${me} gives its vote away for ${asker}'s pre-vote`)
        : restartsTimer && tr(`${me} restarts its election timer for ${asker}'s pre-vote`);
    if (headline) this.#note("Bound", headline, tr("A pre-vote is only a question. It changes nothing on the server that answers it."));
    if (!result?.voteGranted) return;
    const silence = now - this.#heardAt;
    if (before.state === "leader" || silence < MIN_TIMEOUT_US - LEEWAY_US) {
      const why = before.state === "leader" ? tr("it is the leader") : tr(`it heard from its leader ${Math.round(silence / 1_000)} ms ago`);
      this.#note(
        "GrantedWithLeader",
        tr(`${me} would vote for ${asker}, although ${why}`),
        tr("With such answers, a single broken link can depose a healthy leader."),
      );
    }
    if (!isUpToDate(args, before)) {
      const detail = tr("It would have to say no in the real election, which would raise the terms for nothing.");
      this.#note("GrantedBehind", tr(`${me} would vote for ${asker}, whose log is behind its own`), detail);
    }
  }

  /** @param {FailureKind} kind @param {string} headline @param {string} detail */
  #note(kind, headline, detail) {
    /** @type {TopicCluster} */ (this.cluster).note(this.call, headline, {
      kind,
      detail,
      variable: "currentTerm",
      section: tr("thesis 9.6"),
    });
  }
}
