//! Snapshots and clients.

use super::Claims;
use raft::{LogIndex, ReadProof, Reason, Role, ServerId, ServerSet};

impl Claims<'_> {
    pub(super) fn of_snapshots_and_clients(&mut self, s: ServerId, reason: &Reason) {
        match *reason {
            Reason::SkippedSnapshot { .. } => {
                self.says("Its latest snapshot covers", self.after(s).state().snapshot().is_some());
            }
            Reason::TookSnapshot { index, dropped } => {
                let was = self.before(s).map_or(LogIndex::ZERO, |server| server.state().log().base_index());
                let now = self.after(s).state().log().base_index();
                self.is("what a snapshot covers", index <= now && was.0 + dropped <= index.0);
            }
            Reason::InstalledSnapshot { index, keeps_suffix, .. } => {
                let was = self.before(s).map(|server| server.state().log().clone());
                let reaches =
                    was.is_some_and(|was| index <= was.last_index() && was.term_at(index).is_none());
                self.says("doesn't have the snapshot's last entry", !reaches || keeps_suffix);
            }
            Reason::SentSnapshot { index, offset, .. } => {
                let snapshot = self.after(s).state().snapshot();
                let fits = snapshot.is_some_and(|it| index <= it.index() && offset <= it.data.len() as u64);
                self.is("what a snapshot covers", fits);
            }
            Reason::IgnoredOldSnapshot { index, commit_index, .. } => {
                let own = self.after(s).state().commit_index();
                self.is("what it has committed", index <= commit_index && commit_index == own);
            }
            Reason::RefusedCommand { leader: Some(leader), .. }
            | Reason::RefusedRequest { leader: Some(leader) } => {
                let known = self.after(s).leader();
                self.says(&format!("As far as it knows, {leader} is the leader"), known == Some(leader));
            }
            Reason::DelayedRead { term, .. } => {
                let state = self.after(s).state();
                let committed = state.log().term_at(state.commit_index()) == Some(term);
                self.says("It has not committed an entry in term", !committed);
            }
            Reason::BeganRead { read_index, .. } => {
                let commit = self.after(s).state().commit_index();
                self.is("how far the log is committed", read_index <= commit);
            }
            Reason::ServedRead { read_index, proof, .. } => self.of_answered_read(s, read_index, proof),
            Reason::SkippedDuplicate { client, serial, index } => {
                let since = (client, serial, LogIndex::ZERO)..=(client, u64::MAX, index);
                let executed = self.watch.past.executed.range(since).any(|(.., at)| *at < index);
                // After a wiped disk, another client's session may have the same id.
                let is_so = executed || self.watch.past.wiped;
                self.says("or a later one, has already taken effect", is_so);
            }
            _ => {}
        }
    }

    fn of_answered_read(&mut self, s: ServerId, read_index: LogIndex, proof: ReadProof) {
        let server = self.after(s);
        let applied = server.state().last_applied();
        let mut answered: ServerSet = [s].into_iter().collect();
        if let (Role::Leader(leader), ReadProof::Round(round)) = (server.role(), proof) {
            let who = leader.followers().filter(|(_, p)| round <= p.round).map(|(id, _)| id);
            answered = answered.union(who.collect());
        }
        let confirmed = !server.is_leader() || server.state().membership().is_quorum(answered);
        self.says("A majority has answered heartbeat round", confirmed);
        self.is("how far its state machine has come", read_index <= applied);
    }
}
