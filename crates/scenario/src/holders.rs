//! Which servers have an entry.

use raft::{Leader, LogIndex, ServerSet, State, Term};
use sim::{Host, World};

/// The servers that have an entry.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Holders {
    /// The servers that have the entry on disk.
    pub on_disk: ServerSet,
    /// The servers that have the entry only in memory, because their disk is still writing it.
    pub in_memory: ServerSet,
}

/// The servers that have the entry with this index and term, regardless of what the leader knows.
#[must_use]
pub fn holders(world: &World, index: LogIndex, term: Term) -> Holders {
    let mut holders = Holders::default();
    for host in world.hosts() {
        let is_durable = host.server().is_none_or(|server| index <= server.state().log().durable_index());
        if holds(host, index, term) {
            let list = if is_durable { &mut holders.on_disk } else { &mut holders.in_memory };
            list.insert(host.id());
        }
    }
    holders
}

pub(crate) fn holds(host: &Host, index: LogIndex, term: Term) -> bool {
    let log = host.log();
    index <= log.last_index() && (index < log.base_index() || log.term_at(index) == Some(term))
}

/// The voters that a leader counts as having an entry: the followers that acknowledged the entry, and the leader itself if the
/// entry is on its own disk.
pub(crate) fn counted_holders(state: &State, leader: &Leader, index: LogIndex) -> ServerSet {
    let mut holders: ServerSet = leader
        .followers()
        .filter(|(_, progress)| index <= progress.match_index)
        .map(|(follower, _)| follower)
        .collect();
    if index <= state.log().durable_index() {
        holders.insert(state.id());
    }
    let membership = state.membership();
    holders.intersection(membership.voters.union(membership.outgoing))
}
