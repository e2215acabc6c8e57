//! Which entries are committed. Servers only remember it until they crash, but it stays true.

use check::Judges;
use experiment::Experiment;
use raft::{Entry, LogIndex};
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
        self.world.highest_commit().max(self.judges.last_committed())
    }

    /// A server's commit index; in the log of another implementation, at most the one that it has logged.
    pub fn known_to(self, server: &raft::Server) -> LogIndex {
        let own = server.state().commit_index();
        self.world.logged_commit(server.state().id()).map_or(own, |logged| logged.min(own))
    }

    /// A predicate for the entries in a server's log: whether one is committed, as far as the server knows. A crashed server
    /// knows nothing, so what any other has known counts.
    pub fn in_log_of(self, host: &'a Host) -> impl Fn(&Entry) -> bool + 'a {
        let own = host.server().map(|server| self.known_to(server));
        let others = self.world.hosts().iter().filter_map(Host::server).filter(|_| own.is_none());
        let others: Vec<_> = others.map(|other| (other.state().log(), self.known_to(other))).collect();
        move |entry| match own {
            Some(known) => entry.index <= known,
            None => {
                self.judges.is_committed(entry.index, entry.term)
                    || others
                        .iter()
                        .any(|(log, known)| entry.index <= *known && log.holds(entry.index, entry.term))
            }
        }
    }
}
