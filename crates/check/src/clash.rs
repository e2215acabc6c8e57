//! Finds contradictions between server states that were set by hand.

use raft::{LogIndex, ServerId, ServerSet, Term};
use sim::{Host, World};

/// A contradiction between the servers' states. No run of Raft can produce such a contradiction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Clash {
    /// Two logs violate Log Matching: "If two logs contain an entry with the same index and term, then the logs are identical in
    /// all entries up through the given index" (§5.3).
    Logs {
        /// The two servers whose logs contradict each other.
        servers: [ServerId; 2],
        /// The last index at which both logs have an entry of the same term.
        common: LogIndex,
        /// The term of the entry at `common`.
        term: Term,
        /// The first index at which the two logs have different entries. It is at most `common`.
        differs: LogIndex,
    },
    /// A server considers an entry committed, but no majority has the entry. "A log entry is committed once the leader that
    /// created the entry has replicated it on a majority of the servers" (§5.3).
    Commit {
        /// The server that considers the entry committed.
        server: ServerId,
        /// The index of the entry.
        index: LogIndex,
        /// The servers that have the entry in their log or snapshot.
        holders: ServerSet,
    },
}

impl Clash {
    /// Finds all contradictions in the world. The logs of crashed servers are compared too.
    pub fn all(world: &World) -> impl Iterator<Item = Clash> {
        let hosts = world.hosts();
        let pairs =
            hosts.iter().enumerate().flat_map(|(n, one)| hosts[..n].iter().map(move |two| (two, one)));
        let logs = pairs.filter_map(|(one, two)| Clash::between(one, two));
        logs.chain(hosts.iter().filter_map(|host| Clash::commit(host, world)))
    }

    fn between(one: &Host, two: &Host) -> Option<Clash> {
        let (a, b) = (one.log(), two.log());
        let first = a.base_index().max(b.base_index()).0 + 1;
        let last = a.last_index().min(b.last_index()).0;
        let mut shared = (first..=last).rev().map(LogIndex);
        let common = shared.find(|index| a.term_at(*index) == b.term_at(*index))?;
        let differs = (first..=common.0).map(LogIndex).find(|index| a.entry(*index) != b.entry(*index))?;
        Some(Clash::Logs { servers: [one.id(), two.id()], common, term: a.term_at(common)?, differs })
    }

    fn commit(host: &Host, world: &World) -> Option<Clash> {
        let state = host.server()?.state();
        let index = state.commit_index();
        let term = state.log().term_at(index)?;
        let holds = |other: &&Host| {
            let log = other.log();
            index < log.base_index() || log.term_at(index) == Some(term)
        };
        let holders: ServerSet = world.hosts().iter().filter(holds).map(Host::id).collect();
        // If the server's latest configuration is not committed yet, a majority of the previous configuration may have committed
        // the entry. In that case, no contradiction is reported.
        let membership = state.membership();
        let is_decided = LogIndex::ZERO < index
            && state.log().membership_index() <= index
            && !membership.voters.is_empty();
        (is_decided && !membership.is_quorum(holders)).then_some(Clash::Commit {
            server: host.id(),
            index,
            holders,
        })
    }
}
