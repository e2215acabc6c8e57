//! Summarizes the log entries that exist when a server's state is set by hand. Setting the state resets the property checkers, so they have
//! no other record of these entries.

use raft::{LogIndex, Term};
use sim::{Host, HostLog, World};

/// A summary of the entries that were set by hand. The checkers didn't see how these entries were written and committed.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Preset {
    /// The highest term of any entry that was set by hand, or `None` if all logs were empty.
    pub(super) last_term: Option<Term>,
    /// The highest commit index of any running server when the checkers were reset.
    pub(super) commit_index: LogIndex,
}

impl Preset {
    pub(super) fn of(world: &World) -> Preset {
        let logs = world.hosts().iter().map(Host::log).filter(|log| LogIndex::ZERO < log.last_index());
        let running = world.hosts().iter().filter_map(Host::server);
        Preset {
            last_term: logs.map(HostLog::last_term).max(),
            commit_index: running.map(|server| server.state().commit_index()).max().unwrap_or_default(),
        }
    }
}
