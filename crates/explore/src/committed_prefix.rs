//! What was committed before a search. It is the same in all states, so they don't contain it.

use raft::Term;

use crate::fingerprints::{entry_key, extend_prefix};
use crate::host::HostState;

/// The entries that were committed before the search. It isn't known in which terms, so only later leaders must have them.
#[derive(Clone, Default)]
pub(crate) struct CommittedPrefix {
    pub(crate) entries: Vec<(Term, u64)>,
    /// The fingerprint of all these entries.
    prefix: u64,
    pub(crate) in_term: Term,
}

impl CommittedPrefix {
    /// What the servers know when a search begins.
    pub(crate) fn of(hosts: &[HostState]) -> CommittedPrefix {
        let furthest = hosts.iter().map(|host| host.server.state()).max_by_key(|state| state.commit_index());
        let entries: Vec<(Term, u64)> = furthest
            .into_iter()
            .flat_map(|state| state.log().iter().take_while(|entry| entry.index <= state.commit_index()))
            .map(entry_key)
            .collect();
        let prefix = entries.iter().copied().fold(0, extend_prefix);
        CommittedPrefix {
            entries,
            prefix,
            in_term: hosts.iter().map(HostState::term).max().unwrap_or_default(),
        }
    }

    /// Whether a log, given by the fingerprints of its prefixes, starts with these entries.
    pub(crate) fn are_in(&self, log: &[u64]) -> bool {
        self.entries.len().checked_sub(1).is_none_or(|last| log.get(last) == Some(&self.prefix))
    }
}
