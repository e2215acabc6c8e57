// The initial file of All of Raft in Python.
import { tr } from "../../language/tr.js";

/** Makes a docstring. Its translation has as many lines, so line numbers are the same in all languages. @param {string} text */
const doc = (text, indent = "        ") => `"""${text}${text.includes("\n") ? "\n" : ""}"""`.replace(/\n(?=.)/g, `\n${indent}`);

export const START = `\
${doc(tr("Each of the five servers runs this file. It has:\n  self.me                        its number, from 1 to 5\n  self.peers                     the numbers of the other four\n  self.send(peer, request)       sends a RequestVote or an AppendEntries\n  self.restart_election_timer()  with a new random time, 300 to 600 ms\nRequests and replies can be lost, come late, or arrive twice. They and the\nentries may be dataclasses of your own, with the same fields and more.\nWhen commit_index rises, the entries are applied and the clients answered."), "")}

from raft import AppendEntries, AppendEntriesReply, Command, Entry
from raft import RequestVote, RequestVoteReply, Server


class Raft(Server):
    # ${tr("The names of the variables that survive a crash.")}
    on_disk: list[str] = []

    def __init__(self) -> None:
        ${doc(tr("Runs at each start. After a crash, `on_disk` is then restored."))}
        self.current_term: int = 0
        self.voted_for: int | None = None
        # ${tr("log[1] is the first entry: `Entry(term, command)`")}
        self.log: list[Entry] = [Entry(0, None)]
        # ${tr('Or "candidate", or "leader". An Enum with these names works, too.')}
        self.state: str = "follower"
        self.commit_index: int = 0

    def on_election_timeout(self) -> None:
        ${doc(tr("The election timer has elapsed. A leader has none."))}

    def on_request_vote(self, args: RequestVote) -> RequestVoteReply:
        ${doc(tr("Gets `RequestVote(term, candidate_id, last_log_index, last_log_term)`.\nReturn `RequestVoteReply(term, vote_granted)`."))}

    def on_request_vote_reply(
        self, peer: int, args: RequestVote, reply: RequestVoteReply
    ) -> None:
        ${doc(tr("`peer` has replied to the RequestVote `args`."))}

    def on_command(self, command: Command) -> None:
        ${doc(tr("A client asks the leader."))}

    def on_heartbeat(self) -> None:
        ${doc(tr("Called on the leader every 100 ms."))}

    def on_append_entries(self, args: AppendEntries) -> AppendEntriesReply:
        ${doc(tr("Gets `AppendEntries(term, leader_id, prev_log_index, prev_log_term,\nentries, leader_commit)`. Return `AppendEntriesReply(term, success)`."))}

    def on_append_entries_reply(
        self, peer: int, args: AppendEntries, reply: AppendEntriesReply
    ) -> None:
        ${doc(tr("`peer` has replied to the AppendEntries `args`."))}
`;
