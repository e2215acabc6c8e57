// A leader that goes back a term at a time, and not an entry (§5.3).
import { tr } from "../../../language/tr.js";
import { Fault } from "../fault.js";
import { Server } from "../server.js";
/** @import { FinishedCall } from "../types.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */

/** Besides one for each term in conflict: one for a log that is too short, and one to spare. */
const MORE_TRIPS = 2;

export class BackupServer extends Server {
  /** @type {Map<string, { calls: FinishedCall[], terms: number }>} By term and peer: a refusal for each place that was tried. */
  #searches = new Map();

  /** @param {FinishedCall} call */
  check(call) {
    super.check(call);
    const { peer, message, args, reply, after } = call;
    if (!peer || !args?.entries || after.state !== "leader" || args.term !== after.currentTerm || !message?.receiver) return;
    const key = `${args.term} ${peer}`;
    if (reply?.success) return this.#endSearch(key);
    const theirs = message.receiver.log.slice(0, args.prevLogIndex);
    const common = theirs.findLastIndex((term, at) => term === after.log[at]) + 1;
    const search = this.#searches.get(key) ?? { calls: [], terms: new Set(theirs.slice(common)).size };
    const isNeeded = Number(after.matchIndex?.[peer]) < args.prevLogIndex;
    if (isNeeded && search.calls.every((other) => other.args?.prevLogIndex !== args.prevLogIndex)) search.calls.push(call);
    if (isNeeded) this.#searches.set(key, search);
    this.#checkJump(call, peer, theirs, common);
  }

  /** @param {string} key */
  #endSearch(key) {
    const { calls = [], terms = 0 } = this.#searches.get(key) ?? {};
    this.#searches.delete(key);
    if (calls.length <= terms + MORE_TRIPS) return;
    const isShort = (/** @type {FinishedCall} */ { message, args }) => Number(message?.receiver?.log.length) < Number(args?.prevLogIndex);
    const call = calls.slice(1).find(isShort) ? calls[0] : calls[1];
    const conflict =
      terms === 1 ? tr("That log has entries of 1 term in conflict") : tr(`That log has entries of ${terms} terms in conflict`);
    const reason = terms ? conflict : tr("That log is only shorter");
    /** @type {TopicCluster} */ (this.cluster).note(
      call,
      tr(`S${this.me} needs ${calls.length} round trips to find its place in S${call.peer}'s log`),
      {
        sign: call === calls[0] ? "Slow Short" : "Slow Conflict",
        detail: tr(`${reason}, so ${terms + 1} would be enough. Until then, S${call.peer} can't help to commit anything.`),
        variable: "nextIndex",
        section: "§5.3",
      },
    );
  }

  /**
   * @param {FinishedCall} call
   * @param {number} peer
   * @param {number[]} theirs the follower's log when it refused, up to the entry that it was asked for
   * @param {number} common the last entry that it shared with the leader
   */
  #checkJump({ args, before, after }, peer, theirs, common) {
    const [[old, next], [oldMatch, match]] = /** @type {const} */ (["nextIndex", "matchIndex"]).map((name) =>
      [before, after].map((seen) => /** @type {number} */ (seen?.[name]?.[peer])),
    );
    const [tried, sets] = [Number(args?.prevLogIndex), tr(`S${this.me} sets \`nextIndex[${peer}]\` to ${next}`)];
    /** @type {(sign: string, headline: string, detail: string) => Fault} */
    const fault = (sign, headline, detail) => new Fault(headline, { sign, detail, variable: "nextIndex", section: "§5.3" });
    if (match !== oldMatch)
      throw fault("MatchChanged", tr(`S${this.me} changes \`matchIndex[${peer}]\` after a refusal`), tr("A no confirms nothing."));
    if (!Number.isInteger(next))
      throw fault(
        "NoNumber",
        tr(`S${this.me}'s \`nextIndex[${peer}]\` is no longer a number`),
        tr("Does the reply have the field that `goBack` reads?"),
      );
    if (next < 1 || after.log.length + 1 < next)
      throw fault("NoIndex", sets, tr(`It must be an index from 1 to ${after.log.length + 1}, the one after the leader's last entry.`));
    if (next <= match)
      throw fault(
        "BelowMatch",
        tr(`${sets}, although S${peer} has confirmed entry ${match}`),
        tr("It will send entries again that the follower has."),
      );
    if (old === tried + 1 && match < tried && tried < next)
      throw fault(
        "NoStep",
        tr(`${sets} after S${peer} has refused what follows entry ${tried}`),
        tr("So its next request is refused, too."),
      );
    // Not further than the first entry of the follower's last term.
    const floor = Math.min(common, Math.max(theirs.indexOf(Number(theirs.at(-1))), 0)) + 1;
    if (next === old || floor <= next) return;
    if (next === floor - 1)
      return this.cluster.remark("jump", tr("The leader goes back one entry further than it needs to. That is only wasteful."));
    const detail = tr("It sends entries again that the follower has. In a long log, that takes more time than the jump has saved.");
    throw fault("PastMatch", tr(`${sets}, although S${peer}'s log matches up to entry ${common}`), detail);
  }
}
