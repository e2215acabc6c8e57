//! Which entries are committed. Servers only remember it until they crash, but it stays true.

use check::Judges;
use experiment::Experiment;
use raft::{LogIndex, Term};
use sim::{Host, World};

/// The committed entries at a moment.
#[derive(Clone, Copy)]
pub struct Commits<'a> {
    world: &'a World,
    judges: &'a Judges,
}

impl<'a> Commits<'a> {
    /// The committed entries at the cursor of a run.
    pub fn of(experiment: &'a Experiment) -> Commits<'a> {
        Commits { world: experiment.world(), judges: experiment.judges() }
    }

    /// The last entry that any server has known to be committed.
    pub fn last(self) -> LogIndex {
        let known = self.world.hosts().iter().map(|host| self.known_at(host));
        known.fold(self.world.highest_commit().max(self.judges.last_committed()), LogIndex::max)
    }

    /// A server's commit index; in the log of another implementation, at most the one that it has logged.
    pub fn known_to(self, server: &raft::Server) -> LogIndex {
        let own = server.state().commit_index();
        self.world.logged_commit(server.state().id()).map_or(own, |logged| logged.min(own))
    }

    /// How much of its log a server knows to be committed. A crash doesn't change that, but a restart does.
    pub fn known_at(self, host: &Host) -> LogIndex {
        let own = host.last_commit_index().min(host.log().last_index());
        self.world.logged_commit(host.id()).map_or(own, |logged| logged.min(own))
    }

    /// Whether the commit index of any server has reached an entry. The number of its copies doesn't decide that (Figure 8).
    pub fn has(self, index: LogIndex, term: Term) -> bool {
        let knows = |host: &Host| index <= self.known_at(host) && host.log().term_at(index) == Some(term);
        self.judges.is_committed(index, term) || self.world.hosts().iter().any(knows)
    }
}
