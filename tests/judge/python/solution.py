"""Our solution of All of Raft. It does what the one in JavaScript does, step by step."""

from raft import AppendEntries, AppendEntriesReply, Command, Entry, RequestVote, RequestVoteReply, Server


class Raft(Server):
    on_disk = ["current_term", "voted_for", "log"]

    def __init__(self) -> None:
        self.current_term = 0
        self.voted_for = None
        self.log = [Entry(0, None)]
        self.state = "follower"
        self.commit_index = 0
        self.votes = set()
        self.next_index = {}
        self.match_index = {}

    def last_index(self) -> int:
        return len(self.log) - 1

    def is_majority(self, servers: int) -> bool:
        return servers >= (len(self.peers) + 1) // 2 + 1

    def see_term(self, term: int) -> None:
        if term > self.current_term:
            self.current_term = term
            self.voted_for = None
            self.state = "follower"

    def on_election_timeout(self) -> None:
        self.state = "candidate"
        self.current_term += 1
        self.voted_for = self.me
        self.votes = {self.me}
        for peer in self.peers:
            self.send(peer, RequestVote(self.current_term, self.me, self.last_index(), self.log[-1].term))

    def on_request_vote(self, args: RequestVote) -> RequestVoteReply:
        self.see_term(args.term)
        granted = self.is_up_to_date(args) and self.vote(args)
        if granted:
            self.restart_election_timer()
        return RequestVoteReply(self.current_term, granted)

    def vote(self, args: RequestVote) -> bool:
        if args.term < self.current_term:
            return False
        if self.voted_for not in (None, args.candidate_id):
            return False
        self.voted_for = args.candidate_id
        return True

    def is_up_to_date(self, args: RequestVote) -> bool:
        if args.last_log_term != self.log[-1].term:
            return args.last_log_term > self.log[-1].term
        return args.last_log_index >= self.last_index()

    def on_request_vote_reply(self, peer: int, args: RequestVote, reply: RequestVoteReply) -> None:
        self.see_term(reply.term)
        if self.state != "candidate" or args.term != self.current_term or not reply.vote_granted:
            return
        self.votes.add(peer)
        if self.is_majority(len(self.votes)):
            self.state = "leader"
            self.next_index = dict.fromkeys(self.peers, len(self.log))
            self.match_index = dict.fromkeys(self.peers, 0)
            self.on_heartbeat()

    def on_command(self, command: Command) -> None:
        self.log.append(Entry(self.current_term, command))
        self.on_heartbeat()

    def on_heartbeat(self) -> None:
        for peer in self.peers:
            previous = self.next_index[peer] - 1
            entries = self.log[previous + 1 :]
            term = self.log[previous].term
            self.send(peer, AppendEntries(self.current_term, self.me, previous, term, entries, self.commit_index))

    def on_append_entries(self, args: AppendEntries) -> AppendEntriesReply:
        self.see_term(args.term)
        success = self.follow(args.term) and self.fits(args)
        if success:
            self.store(args)
            last_new = args.prev_log_index + len(args.entries)
            self.commit_index = max(self.commit_index, min(args.leader_commit, last_new))
        return AppendEntriesReply(self.current_term, success)

    def follow(self, term: int) -> bool:
        if term < self.current_term:
            return False
        self.state = "follower"
        self.restart_election_timer()
        return True

    def fits(self, args: AppendEntries) -> bool:
        return args.prev_log_index < len(self.log) and self.log[args.prev_log_index].term == args.prev_log_term

    def store(self, args: AppendEntries) -> None:
        for index, entry in enumerate(args.entries, args.prev_log_index + 1):
            if index < len(self.log) and self.log[index].term == entry.term:
                continue
            del self.log[index:]
            self.log.append(entry)

    def on_append_entries_reply(self, peer: int, args: AppendEntries, reply: AppendEntriesReply) -> None:
        self.see_term(reply.term)
        if self.state != "leader" or args.term != self.current_term:
            return
        if reply.success:
            last = args.prev_log_index + len(args.entries)
            self.match_index[peer] = max(self.match_index[peer], last)
            self.next_index[peer] = self.match_index[peer] + 1
        else:
            self.next_index[peer] = max(self.match_index[peer] + 1, args.prev_log_index)
        self.commit()

    def commit(self) -> None:
        for n in range(self.commit_index + 1, len(self.log)):
            others = sum(self.match_index[peer] >= n for peer in self.peers)
            if self.log[n].term == self.current_term and self.is_majority(others + 1):
                self.commit_index = n
