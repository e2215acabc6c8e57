//! Replication and commits.

use super::{Claims, all_voters, progress};
use raft::{
    AppendEntries, Command, LogIndex, Membership, Message, Reason, Server, ServerId, ServerSet, Term,
};

impl Claims<'_> {
    pub(super) fn of_replication(&mut self, s: ServerId, reason: &Reason) {
        let log = self.after(s).state().log().clone();
        let appends: Vec<AppendEntries> = self.watch.appends(s).cloned().collect();
        match *reason {
            Reason::SentEntries { to, first, last } => {
                let lacks = self.progress(s, to).is_none_or(|(_, matched)| matched < first);
                self.is("entries that it has", last <= log.last_index());
                self.says("does not have this part", lacks);
            }
            Reason::AppendedCommand { client, serial, index, .. } => {
                let entry = log.entry(index).map(|entry| entry.command.clone());
                let is_it =
                    |c: &Command| matches!(c, Command::Client(c) if (c.client, c.serial) == (client, serial));
                self.is("where a command is", index <= log.base_index() || entry.as_ref().is_some_and(is_it));
            }
            Reason::AppendedNoop { index, .. } => {
                self.is("where the empty entry is", index <= log.last_index());
            }
            Reason::FollowerMatched { follower, match_index } => {
                let reached = self.progress(s, follower).is_none_or(|(_, matched)| match_index <= matched);
                let known = self.watch.world.server(follower).is_none_or(|other| {
                    self.watch.past.wiped || match_index <= other.state().log().last_index()
                });
                self.is("how far a follower came", reached);
                self.says("answered that the logs match up to", known || self.flawed());
            }
            Reason::SteppedBack { follower, next_index } => {
                let was = self.before(s).and_then(|leader| progress(leader, follower));
                self.says(
                    "tries again from an earlier entry",
                    was.is_some_and(|(next, _)| next_index < next),
                );
            }
            Reason::RefusedStaleLeader { leader, leader_term, term, is_snapshot } => {
                let of_old = |m: &Message| {
                    (m.from, m.term) == (leader, leader_term)
                        && is_snapshot == matches!(m.body, raft::Body::InstallSnapshot(_))
                };
                let current = self.after(s).state().current_term();
                let stale = leader_term < term && term == current;
                self.is(
                    "a leader whose term is over",
                    stale && self.watch.arrived.as_ref().is_some_and(of_old),
                );
            }
            Reason::RefusedMismatch { prev_log_index, prev_log_term, own_term, .. } => {
                let asked = |append: &&AppendEntries| {
                    (append.prev_log_index, append.prev_log_term) == (prev_log_index, prev_log_term)
                };
                let append = appends.iter().find(asked);
                self.is("what the leader has there", append.is_some());
                self.is("a mismatch", own_term != Some(prev_log_term));
                // Early entries that the server had kept may have been appended since.
                let before = self.before(s).map(|server| server.state().log().clone());
                let log = before.filter(|before| before.term_at(prev_log_index) == own_term).unwrap_or(log);
                self.is("its own term there", log.term_at(prev_log_index) == own_term);
                self.says("log ends before", log.last_index() < prev_log_index);
            }
            Reason::DeletedConflict { from, own_term, last, .. } => {
                let was = self.before(s).map(|server| server.state().log().clone());
                let held =
                    was.is_some_and(|was| was.last_index() == last && was.term_at(from) == Some(own_term));
                self.is("what is deleted", held);
            }
            Reason::AppendedEntries { first, last, .. } => {
                self.is("what is stored", last <= log.last_index() || self.flawed());
                let before = appends.iter().any(|append| self.is_held_before(s, append));
                self.is("logs that match", before || self.flawed());
                self.is("entries in their order", first <= last);
            }
            Reason::MatchedLeader { match_index, .. } => {
                let before = appends.iter().any(|append| self.is_held_before(s, append));
                self.is("logs that match", before || self.flawed());
                self.is(
                    "what is matched",
                    match_index <= log.last_index() || match_index <= log.base_index(),
                );
            }
            _ => {}
        }
    }

    /// Whether the server held the entry before the new ones, or got it in this event, before early ones that
    /// it had kept.
    fn is_held_before(&self, s: ServerId, append: &AppendEntries) -> bool {
        let held = |server: &Server| server.state().log().holds(append.prev_log_index, append.prev_log_term);
        let is_kept = self.watch.appends(s).nth(1).is_some();
        self.before(s).is_some_and(held) || is_kept && held(self.after(s))
    }

    pub(super) fn progress(&self, leader: ServerId, follower: ServerId) -> Option<(LogIndex, LogIndex)> {
        progress(self.after(leader), follower)
    }

    pub(super) fn of_commitment(&mut self, s: ServerId, reason: &Reason) {
        match *reason {
            Reason::Committed { index, entry_term, term, holders, membership, .. } => {
                let state = self.after(s).state();
                let there = state.log().term_at(index).is_none_or(|there| there == entry_term);
                self.is("whose entry is committed", there && term == state.current_term());
                self.says("its own term", entry_term == term || self.flawed());
                self.of_share(s, holders, membership);
                self.of_holders(index, entry_term, holders);
            }
            Reason::WithheldCommit { index, entry_term, term, holders, membership, .. } => {
                self.is("an entry of an earlier term", entry_term < term);
                self.of_share(s, holders, membership);
                self.of_holders(index, entry_term, holders);
            }
            Reason::LearnedCommit { commit_index, leader_commit, last_new } => {
                let is_it = |append: &&AppendEntries| {
                    let end = append.prev_log_index.0 + append.entries.len() as u64;
                    (append.leader_commit, end) == (leader_commit, last_new.0)
                };
                let is_known = self.watch.appends(s).any(|append| is_it(&append));
                self.is("how far the leader has committed", is_known);
                self.says("learns that", commit_index <= last_new);
            }
            Reason::Applied { index, .. } => {
                let state = self.after(s).state();
                let was = self.before(s).map_or(LogIndex::ZERO, |server| server.state().last_applied());
                let (applied, committed) = (state.last_applied(), state.commit_index());
                self.is("what is applied", was < index && index <= applied);
                self.is("what is applied is committed", index <= committed);
            }
            _ => {}
        }
    }

    /// Checks that the named servers are voters, that their number is correct, and that a majority is one.
    pub(super) fn of_share(&mut self, s: ServerId, servers: ServerSet, membership: Membership) {
        self.is("the configuration that decides", self.share_base(s).contains(&membership));
        self.is("only voters are counted", servers.difference(all_voters(membership)).is_empty());
        let is_quorum = membership.is_quorum(servers);
        self.says(", a majority", is_quorum);
        self.says("a majority, but it ignores that", self.flawed() && !is_quorum);
        self.says("a majority of each", membership.is_joint());
        let of = |half: ServerSet| format!("{} of {}", servers.intersection(half).len(), half.len());
        let (old, new) = (of(membership.outgoing), of(membership.voters));
        let count = if membership.is_joint() { format!("{old} old voters and {new} new ones") } else { new };
        self.is("how many of the voters", self.text.contains(&count));
    }

    /// The configurations that a server used in the event: leaving a joint one is a part of its commit.
    fn share_base(&self, s: ServerId) -> Vec<Membership> {
        let state = self.after(s).state();
        let before = self.before(s).map(|server| server.state().membership());
        before.into_iter().chain([state.membership()]).collect()
    }

    /// Without flaws and wiped disks, the servers that are said to hold an entry do hold it.
    fn of_holders(&mut self, index: LogIndex, term: Term, holders: ServerSet) {
        if self.flawed() || self.watch.past.wiped {
            return;
        }
        for holder in holders.iter() {
            let Some(host) = self.watch.world.host(holder) else { continue };
            let on_disk = || {
                let disk = host.disk().held();
                let covered = disk.snapshot.as_ref().is_some_and(|snapshot| index <= snapshot.index());
                covered || disk.entries.iter().any(|entry| (entry.index, entry.term) == (index, term))
            };
            let holds = host.server().map_or_else(on_disk, |server| server.state().log().holds(index, term));
            self.is("the servers that hold an entry", holds);
        }
    }
}
