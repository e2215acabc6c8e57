//! A server's disk: its contents and its pending writes.

use raft::{DiskWrite, Entry, LogIndex, Mark, Membership, Recovered, ServerId, Snapshot, Term, Time};

use crate::HostLog;

/// A server's disk, which completes writes in order.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    held: Recovered,
    writing: Vec<(Mark, DiskWrite)>,
    /// The record that a crash left half written. It stays on the disk until the restart discards it.
    torn: Option<DiskWrite>,
    /// What the disk contained before the last write that it reported as durable. `lose_last_write` uses this to undo that write.
    before: Option<BeforeWrite>,
    /// When the last pending write will complete.
    pub(crate) busy_until: Time,
    /// The index of the unreadable entry. If the snapshot is unreadable instead, the last index that the snapshot covers.
    pub(crate) corrupt: Option<LogIndex>,
}

/// The contents of a disk before a write. Most writes only append entries. To undo such a write, it is enough to know how many
/// entries the log had before.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum BeforeWrite {
    Fewer { current_term: Term, voted_for: Option<ServerId>, entries: usize },
    Other(Box<Recovered>),
}

impl Disk {
    pub(crate) fn empty(membership: Membership) -> Disk {
        Disk {
            held: Recovered::empty(membership),
            writing: Vec::new(),
            torn: None,
            before: None,
            busy_until: Time::ZERO,
            corrupt: None,
        }
    }

    /// The durable contents, which a server would find if it started now.
    #[must_use]
    pub fn held(&self) -> &Recovered {
        &self.held
    }

    /// The number of pending writes.
    #[must_use]
    pub fn writing(&self) -> usize {
        self.writing.len()
    }

    /// The sequence number (`Mark`) of the last pending write.
    #[must_use]
    pub fn last_writing(&self) -> Option<Mark> {
        self.writing.last().map(|(mark, _)| *mark)
    }

    /// The pending writes in order.
    pub fn under_way(&self) -> impl Iterator<Item = &DiskWrite> {
        self.writing.iter().map(|(_, write)| write)
    }

    /// When the last pending write will complete.
    #[must_use]
    pub fn busy_until(&self) -> Time {
        self.busy_until
    }

    /// The record that a crash left half written. It stays on the disk until the restart discards it.
    #[must_use]
    pub fn torn(&self) -> Option<&DiskWrite> {
        self.torn.as_ref()
    }

    /// The index of the unreadable entry, if there is one. If the snapshot is unreadable instead, the last index that the snapshot
    /// covers.
    #[must_use]
    pub fn corrupt(&self) -> Option<LogIndex> {
        self.corrupt
    }

    /// Whether the snapshot on the disk is unreadable.
    #[must_use]
    pub fn has_corrupt_snapshot(&self) -> bool {
        self.corrupt.is_some() && self.corrupt == self.held.snapshot.as_ref().map(Snapshot::index)
    }

    /// Returns `index` if the disk has an entry at that index. If `index` is `None`, the last index is used.
    pub(crate) fn entry_at(&self, index: Option<LogIndex>) -> Option<LogIndex> {
        let log = HostLog::OnDisk(&self.held);
        log.entry(index.unwrap_or(log.last_index())).map(|entry| entry.index)
    }

    /// Changes the disk's contents. Clears `corrupt` if the change deletes the corrupt entry, covers it with a snapshot, or replaces
    /// the corrupt snapshot.
    fn change(&mut self, change: impl FnOnce(&mut Recovered)) {
        let was_snapshot = self.has_corrupt_snapshot();
        change(&mut self.held);
        if !(was_snapshot && self.has_corrupt_snapshot()) {
            self.corrupt =
                self.corrupt.filter(|_| !was_snapshot).and_then(|index| self.entry_at(Some(index)));
        }
    }

    fn store(&mut self, write: DiskWrite) {
        self.change(|held| held.write(write));
    }

    pub(crate) fn truncate_at_corrupt(&mut self) {
        if let Some(index) = self.corrupt {
            self.store(DiskWrite::Truncate(index));
            self.before = None;
        }
    }

    /// Removes the state machine's data and the clients' commands, which a witness (a voter without data) doesn't need.
    pub(crate) fn forget_data(&mut self) {
        self.held.snapshot = self.held.snapshot.as_ref().map(Snapshot::witnessed);
        self.held.entries = self.held.entries.iter().map(Entry::witnessed).collect();
        self.before = None;
    }

    /// Whether `lose_last_write` has anything to undo: a write that the disk has reported as durable.
    pub(crate) fn can_lose(&self) -> bool {
        self.before.is_some()
    }

    pub(crate) fn write(&mut self, mark: Mark, write: DiskWrite) {
        self.writing.push((mark, write));
    }

    /// Completes all writes up to the sequence number `mark`.
    pub(crate) fn sync(&mut self, mark: Mark) {
        self.before = Some(self.before_writing(mark));
        let done = self.writing.partition_point(|(written, _)| *written <= mark);
        let mut writing = std::mem::take(&mut self.writing);
        writing.drain(..done).for_each(|(_, write)| self.store(write));
        self.writing = writing;
    }

    /// Completes all pending writes.
    pub(crate) fn sync_all(&mut self) {
        if let Some((last, _)) = self.writing.last() {
            self.sync(*last);
        }
    }

    fn before_writing(&self, mark: Mark) -> BeforeWrite {
        let adds = |write: &DiskWrite| matches!(write, DiskWrite::Vote { .. } | DiskWrite::Entries(_));
        let mut records = self.writing.iter().take_while(|(written, _)| *written <= mark);
        if !records.all(|(_, write)| adds(write)) {
            return BeforeWrite::Other(Box::new(self.held.clone()));
        }
        let Recovered { current_term, voted_for, ref entries, .. } = self.held;
        BeforeWrite::Fewer { current_term, voted_for, entries: entries.len() }
    }

    /// Replaces the contents and discards pending writes.
    pub(crate) fn replace(&mut self, held: Recovered, now: Time) {
        *self = Disk { held, writing: Vec::new(), torn: None, before: None, busy_until: now, corrupt: None };
    }

    /// Simulates a crash during a write: stores the first half of the pending records, and leaves the next record half written. Each
    /// log entry counts as one record.
    pub(crate) fn tear(&mut self) {
        let size = |write: &DiskWrite| match write {
            DiskWrite::Entries(entries) => entries.len(),
            _ => 1,
        };
        let mut left = self.writing.iter().map(|(_, write)| size(write)).sum::<usize>() / 2;
        for (_, write) in std::mem::take(&mut self.writing) {
            if size(&write) <= left {
                left -= size(&write);
                self.store(write);
                continue;
            }
            self.torn = Some(match write {
                DiskWrite::Entries(entries) => {
                    self.held.write(DiskWrite::Entries(entries[..left].into()));
                    DiskWrite::Entries(entries[left].clone().into())
                }
                other => other,
            });
            break;
        }
        self.before = None;
    }

    /// Loses the last write that was reported as durable.
    pub(crate) fn lose_last_write(&mut self) {
        let before = self.before.take();
        self.change(|held| match before {
            Some(BeforeWrite::Fewer { current_term, voted_for, entries }) => {
                (held.current_term, held.voted_for) = (current_term, voted_for);
                held.entries.truncate(entries);
            }
            Some(BeforeWrite::Other(other)) => *held = *other,
            None => {}
        });
    }

    /// Discards the record that a crash left half written. Called when the server restarts.
    pub(crate) fn discard_torn(&mut self) -> Option<DiskWrite> {
        self.torn.take()
    }

    /// Loses all pending writes in a crash.
    pub(crate) fn lose_unsynced(&mut self, now: Time) {
        self.writing.clear();
        self.busy_until = now;
    }
}
