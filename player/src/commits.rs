//! Determines which entries are committed. A server forgets its commit index when it crashes, but the entries stay committed.

use check::Judges;
use experiment::Experiment;
use raft::{Entry, Flaw, LogIndex, ServerId, Term};
use sim::{Host, World};

/// The committed entries at a moment.
#[derive(Clone, Copy)]
pub struct Commits<'a> {
    world: &'a World,
    judges: &'a Judges,
}

impl<'a> Commits<'a> {
    /// The committed entries at a run's current moment.
    pub fn of(experiment: &'a Experiment) -> Commits<'a> {
        Commits { world: experiment.world(), judges: experiment.judges() }
    }

    /// The last entry that any server has known to be committed.
    pub fn last(self) -> LogIndex {
        let known = self.world.hosts().iter().map(|host| self.known_at(host));
        known.fold(self.world.highest_commit().max(self.judges.last_committed()), LogIndex::max)
    }

    /// A server's commit index. If the run replays the log file of another implementation, the result is capped at the commit index
    /// that the implementation logged.
    pub fn known_to(self, server: &raft::Server) -> LogIndex {
        let own = server.state().commit_index();
        self.world.logged_commit(server.state().id()).map_or(own, |logged| logged.min(own))
    }

    /// The index up to which a server knows its log to be committed. A crashed server keeps its last value until it restarts.
    pub fn known_at(self, host: &Host) -> LogIndex {
        let own = host.last_commit_index().min(host.log().last_index());
        self.world.logged_commit(host.id()).map_or(own, |logged| logged.min(own))
    }

    /// Whether an entry is committed, which means that the commit index of some server has reached it. Being stored on a majority is
    /// not enough (Figure 8).
    pub fn has(self, index: LogIndex, term: Term) -> bool {
        let knows = |host: &Host| index <= self.known_at(host) && host.log().term_at(index) == Some(term);
        self.judges.is_committed(index, term) || self.world.hosts().iter().any(knows)
    }

    /// The leader, and its newest entry that is on a majority but isn't committed, because it is from an earlier term (§5.4.2). Figure 8 (c)
    /// of the paper has such an entry.
    pub fn held_back(self) -> Option<(ServerId, &'a Entry)> {
        let leader = self.world.host(self.world.leader()?)?;
        if self.world.setup().flaws().has(Flaw::CommitOldTerm) {
            return None;
        }
        let is_on_majority = |entry: &&Entry| {
            let holders = scenario::holders(self.world, entry.index, entry.term);
            leader.membership().is_quorum(holders.on_disk.union(holders.in_memory))
        };
        let uncommitted = leader.log().iter().rev().take_while(|entry| !self.has(entry.index, entry.term));
        let entry = uncommitted.filter(|entry| entry.term < leader.term()).find(is_on_majority)?;
        Some((leader.id(), entry))
    }
}
