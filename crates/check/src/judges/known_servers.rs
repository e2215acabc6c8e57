//! The checkers' own copy of the servers' logs, built from their disk writes.

use raft::{LogIndex, ServerId, Snapshot, Term};
use sim::{Host, World};

use crate::from_index::FromIndex;

/// The checkers' copy of the state of every server.
#[derive(Clone, Debug)]
pub(super) struct KnownServers {
    servers: Vec<KnownServer>,
}

/// The checkers' copy of one server's log and leadership.
#[derive(Clone, Debug)]
pub(super) struct KnownServer {
    /// The term of each log entry after the server's snapshot. Commands are not needed here, because [`Logs`](super::log::Logs)
    /// checks that entries with the same index and term have the same command.
    pub(super) log: FromIndex<Term>,
    /// The term of the entry just before the first entry in `log`.
    base_term: Term,
    /// The term in which this server is the leader, or `None` if it is not a leader.
    pub(super) leads: Option<Term>,
}

impl KnownServers {
    /// Copies the current state of the servers from `world`.
    pub(super) fn of(world: &World) -> KnownServers {
        KnownServers { servers: world.hosts().iter().map(KnownServer::of).collect() }
    }

    /// Adds new servers, which start empty.
    pub(super) fn grow(&mut self, servers: usize) {
        if self.servers.len() < servers {
            self.servers.resize_with(servers, KnownServer::new);
        }
    }

    /// Copies a server's current state from `world` again.
    pub(super) fn reload(&mut self, server: ServerId, world: &World) {
        if let Some(host) = world.host(server) {
            *self.server_mut(server) = KnownServer::of(host);
        }
    }

    pub(super) fn server(&self, server: ServerId) -> &KnownServer {
        &self.servers[usize::from(server.number()) - 1]
    }

    pub(super) fn server_mut(&mut self, server: ServerId) -> &mut KnownServer {
        &mut self.servers[usize::from(server.number()) - 1]
    }

    pub(super) fn leaders(&self) -> impl Iterator<Item = (ServerId, Term)> {
        let number = |position: usize| ServerId::new(position as u8 + 1);
        let leads = move |(position, known): (usize, &KnownServer)| Some((number(position), known.leads?));
        self.servers.iter().enumerate().filter_map(leads)
    }
}

impl KnownServer {
    fn new() -> KnownServer {
        KnownServer { log: FromIndex::new(LogIndex(1)), base_term: Term::ZERO, leads: None }
    }

    fn of(host: &Host) -> KnownServer {
        let mut known = KnownServer::new();
        if let Some(running) = host.server() {
            let log = running.state().log();
            known.begin_after(log.base_index(), log.term_at(log.base_index()).unwrap_or_default());
            log.iter().for_each(|entry| known.log.push_at(entry.index, entry.term));
            known.leads = running.is_leader().then(|| running.state().current_term());
        } else {
            let held = host.disk().held();
            if let Some(snapshot) = &held.snapshot {
                known.begin_after(snapshot.index(), snapshot.meta.last_included_term);
            }
            held.entries.iter().for_each(|entry| known.log.push_at(entry.index, entry.term));
        }
        known
    }

    pub(super) fn last_term(&self) -> Term {
        self.log.last().copied().unwrap_or(self.base_term)
    }

    /// The last index that a snapshot covers.
    fn base(&self) -> LogIndex {
        self.log.first_index().previous()
    }

    /// Whether the server has an entry with this index and term. An entry that the snapshot covers counts as present, because a
    /// snapshot contains only committed entries.
    pub(super) fn holds(&self, index: LogIndex, term: Term) -> bool {
        index <= self.base() || self.log.get(index) == Some(&term)
    }

    /// A snapshot replaces the entries that it covers. Later entries stay if the log has the snapshot's
    /// last entry (Figure 13, InstallSnapshot 6).
    pub(super) fn save(&mut self, snapshot: &Snapshot) {
        let (index, term) = (snapshot.index(), snapshot.meta.last_included_term);
        if self.log.get(index) == Some(&term) {
            self.log.forget_before(index.next());
            self.base_term = term;
        } else if (index, term) != (self.base(), self.base_term) {
            self.begin_after(index, term);
        }
    }

    fn begin_after(&mut self, index: LogIndex, term: Term) {
        self.log = FromIndex::new(index.next());
        self.base_term = term;
    }
}

/// The last index that every server has compacted, so that no server can send or apply that entry again. Empty servers are
/// ignored, because they will receive a snapshot instead of the compacted entries.
pub(super) fn lowest_base(world: &World) -> LogIndex {
    let base = |host: &Host| {
        let held = host.disk().held();
        let on_disk = held.snapshot.as_ref().map_or(LogIndex::ZERO, Snapshot::index);
        let log = host.server().map(|server| server.state().log());
        let is_blank = held.snapshot.is_none()
            && held.entries.is_empty()
            && log.is_none_or(|log| log.last_index() == LogIndex::ZERO);
        (!is_blank).then(|| log.map_or(on_disk, |log| log.base_index().min(on_disk)))
    };
    world.hosts().iter().filter_map(base).min().unwrap_or_default()
}
