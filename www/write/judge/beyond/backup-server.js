// The rules for a leader that backs up `nextIndex` by a whole term at a time, instead of one entry (§5.3).
import { tr } from "../../../language/tr.js";
import { Violation } from "../violation.js";
import { Server } from "../server.js";
/** @import { FinishedCall } from "../types.js" */
/** @import { FailureKind } from "../../kinds.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */

/** A leader may use one round trip for each conflicting term, and these: one for a log that is too short, and one to spare. */
const EXTRA_ROUND_TRIPS = 2;

export class BackupServer extends Server {
  /**
   * The unfinished searches for a follower's last matching entry, by term and peer. `calls` has one refusal for each index tried.
   *
   * @type {Map<string, { calls: FinishedCall[], terms: number }>}
   */
  #searches = new Map();

  /** @param {FinishedCall} call */
  check(call) {
    super.check(call);
    const { peer, message, args, reply, after } = call;
    if (!peer || !args?.entries || after.state !== "leader" || args.term !== after.currentTerm || !message?.receiver) return;
    const key = `${args.term} ${peer}`;
    if (reply?.success) return this.#endSearch(key);
    const followerLog = message.receiver.log.slice(0, args.prevLogIndex);
    const common = followerLog.findLastIndex((term, index) => term === after.log[index]) + 1;
    const search = this.#searches.get(key) ?? { calls: [], terms: new Set(followerLog.slice(common)).size };
    const isNeeded = Number(after.matchIndex?.[peer]) < args.prevLogIndex;
    if (isNeeded && search.calls.every((other) => other.args?.prevLogIndex !== args.prevLogIndex)) search.calls.push(call);
    if (isNeeded) this.#searches.set(key, search);
    this.#checkJump(call, peer, followerLog, common);
  }

  /** @param {string} key */
  #endSearch(key) {
    const { calls = [], terms = 0 } = this.#searches.get(key) ?? {};
    this.#searches.delete(key);
    if (calls.length <= terms + EXTRA_ROUND_TRIPS) return;
    const isShort = (/** @type {FinishedCall} */ { message, args }) => Number(message?.receiver?.log.length) < Number(args?.prevLogIndex);
    const call = calls.slice(1).find(isShort) ? calls[0] : calls[1];
    const conflict =
      terms === 1 ? tr("That log has entries of 1 term in conflict") : tr(`That log has entries of ${terms} terms in conflict`);
    const reason = terms ? conflict : tr("That log is just shorter");
    /** @type {TopicCluster} */ (this.cluster).note(
      call,
      tr(`S${this.me} needs ${calls.length} round trips to find its place in S${call.peer}'s log`),
      {
        kind: "Slow",
        reason: call === calls[0] ? "Short" : "Conflict",
        detail: tr(`${reason}, so ${terms + 1} would be enough. Until then, S${call.peer} can't help to commit anything.`),
        variable: "nextIndex",
        section: "§5.3",
      },
    );
  }

  /**
   * @param {FinishedCall} call
   * @param {number} peer
   * @param {number[]} followerLog the follower's terms when it refused, up to `prevLogIndex`
   * @param {number} common the index of the last entry that the follower shared with the leader
   */
  #checkJump({ args, before, after }, peer, followerLog, common) {
    const [[old, next], [oldMatch, match]] = /** @type {const} */ (["nextIndex", "matchIndex"]).map((name) =>
      [before, after].map((serverState) => /** @type {number} */ (serverState?.[name]?.[peer])),
    );
    const [tried, sets] = [Number(args?.prevLogIndex), tr(`S${this.me} sets \`nextIndex[${peer}]\` to ${next}`)];
    /** @type {(kind: FailureKind, headline: string, detail: string, entries?: number[]) => Violation} */
    const violation = (kind, headline, detail, entries) =>
      new Violation(headline, { kind, detail, servers: [this.me, peer], entries, variable: "nextIndex", section: "§5.3" });
    if (match !== oldMatch)
      throw violation("MatchChanged", tr(`S${this.me} changes \`matchIndex[${peer}]\` after a refusal`), tr("A no confirms nothing."));
    if (!Number.isInteger(next))
      throw violation(
        "NoNumber",
        tr(`S${this.me}'s \`nextIndex[${peer}]\` is no longer a number`),
        tr("Does the reply have the field that `goBack` reads?"),
      );
    if (next < 1 || after.log.length + 1 < next)
      throw violation("NoIndex", sets, tr(`It must be an index from 1 to ${after.log.length + 1}, the one after the leader's last entry.`));
    if (next <= match)
      throw violation(
        "BelowMatch",
        tr(`${sets}, although S${peer} has confirmed entry ${match}`),
        tr("It will resend entries that the follower already has."),
        [match],
      );
    if (old === tried + 1 && match < tried && tried < next)
      throw violation(
        "NoStep",
        tr(`${sets} after S${peer} has refused what follows entry ${tried}`),
        tr("So its next request is refused, too."),
        [tried],
      );
    // The leader may go back as far as the first entry of the follower's last term.
    const floor = Math.min(common, Math.max(followerLog.indexOf(Number(followerLog.at(-1))), 0)) + 1;
    if (next === old || floor <= next) return;
    if (next === floor - 1)
      return this.cluster.remark("jump", tr("The leader goes back one entry further than it needs to. That is safe, but wasteful."));
    const detail = tr("It resends entries that the follower already has. In a long log, that takes more time than the jump saved.");
    throw violation("PastMatch", tr(`${sets}, although S${peer}'s log matches up to entry ${common}`), detail, [common]);
  }
}
