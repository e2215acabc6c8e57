// What the names in the given code mean. Each exercise lists those that it needs below the editor.
import { tr } from "../../language/tr.js";
/** @import { Fact } from "../types.js" */

/** @satisfies {Record<string, Fact>} */
export const NAME = {
  currentTerm: ["currentTerm", tr("This server's term")],
  votedFor: ["votedFor", tr("The candidate that it voted for in this term, or null")],
  state: ["state", tr('"follower", "candidate" or "leader"')],
  votes: ["votes", tr("The set of servers that voted for it in this election, including itself")],
  peers: ["me, peers", tr("This server's id, and the other servers' ids")],
  isMajority: ["isMajority(n)", tr("Whether n servers are a majority")],
  log: ["log[i]", tr("The entry at index i, with its term")],
  last: ["lastIndex(), lastTerm()", tr("The index and the term of this server's last entry")],
  previous: ["prevLogIndex, prevLogTerm", tr("The index and the term of the entry before the new ones")],
  commitIndex: ["commitIndex", tr("The last entry that this server knows is committed")],
  nextIndex: ["nextIndex[peer]", tr("The next entry to send to a follower")],
  matchIndex: ["matchIndex[peer]", tr("The last entry that a follower has confirmed")],
};
