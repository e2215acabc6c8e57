//! Starting a new cluster when a majority is gone for ever. This is not Raft: it is what operators do with etcd's
//! `--force-new-cluster`, the `peers.json` of hashicorp/raft, dqlite's `raft_recover`, or `etcdutl snapshot restore`.

use raft::{Command, DiskWrite, Entry, LogIndex, Membership, Recovered, ServerId, Snapshot, SnapshotMeta};

use super::World;
use crate::{Event, EventKind, Host, HostLog};

impl World {
    pub(super) fn back_up(&mut self, server: ServerId) {
        let Some((host, running)) = self.host(server).zip(self.server(server)) else { return };
        let (state, index) = (running.state(), running.state().last_applied());
        let meta = SnapshotMeta {
            last_included_index: index,
            last_included_term: state.log().term_at(index).unwrap_or_default(),
            // It is restored into another cluster.
            membership: Membership::default(),
            sessions: state.sessions().clone(),
        };
        self.backup = Some(Snapshot { meta: meta.into(), data: host.key_value().to_bytes() });
    }

    /// The latest backup, if one was made.
    #[must_use]
    pub fn backup(&self) -> Option<&Snapshot> {
        self.backup.as_ref()
    }

    /// Whether a new cluster was started at some time.
    #[must_use]
    pub fn has_new_cluster(&self) -> bool {
        self.hosts.iter().any(|host| host.is_left_over)
    }

    pub(super) fn restore_backup(&mut self, server: ServerId, out: &mut Vec<Event>) {
        let held = Recovered { snapshot: self.backup.clone(), ..Recovered::empty(Membership::default()) };
        self.start_new_cluster(server, held, out);
    }

    /// Restarts a server with this disk, as the only voter. The commit index isn't on disk, so it keeps its whole log.
    pub(super) fn start_new_cluster(&mut self, server: ServerId, mut held: Recovered, out: &mut Vec<Event>) {
        let (now, kept) = (self.now, HostLog::OnDisk(&held).last_index());
        let log = HostLog::OnDisk(&held);
        let missing = self.missing_in(log);
        let is_lost =
            |(term, index): &(_, LogIndex)| log.base_index() < *index && log.term_at(*index) != Some(*term);
        let lost = self.committed.filter(is_lost).map(|(_, index)| index);
        // The terms of the two clusters have nothing to do with each other. With a term that is new to all, the new
        // cluster's entries can't be mistaken for any that exist.
        let term =
            self.hosts.iter().map(Host::term).fold(HostLog::OnDisk(&held).last_term(), Ord::max).next();
        let command = Command::Configure(Membership::of([server].into_iter().collect()));
        held.write(DiskWrite::Vote { term, voted_for: Some(server) });
        held.write(DiskWrite::Entries(Entry { index: kept.next(), term, command }.into()));
        self.host_mut(server).disk_mut().replace(held, now);
        self.hosts.iter_mut().for_each(|host| host.is_left_over = true);
        self.record(EventKind::StartedNewCluster { server, kept, missing, lost }, out);
        self.restart(server, out);
    }

    /// The first and the last entry of the most up-to-date log that `own` is missing. Any of them may be committed
    /// (§5.4.1).
    fn missing_in(&self, own: HostLog<'_>) -> Option<(LogIndex, LogIndex)> {
        let best = self
            .hosts
            .iter()
            .map(Host::log)
            .max_by_key(|log| log.end())
            .filter(|best| own.end() < best.end())?;
        // A snapshot doesn't contain the terms of its entries, so nothing is claimed about those.
        let shares =
            |index: &LogIndex| *index < best.base_index() || own.term_at(*index) == best.term_at(*index);
        let shared = (own.base_index().0..=own.last_index().0).rev().map(LogIndex).find(shares);
        Some((shared.unwrap_or(own.base_index()).next().min(best.last_index()), best.last_index()))
    }
}
