//! A server's log, whether the server is running or not.

use raft::{Chunked, Entry, Log, LogIndex, Recovered, Snapshot, Term};

/// A server's log in memory or on disk.
#[derive(Clone, Copy, Debug)]
pub enum HostLog<'a> {
    /// The log of a running server.
    InMemory(&'a Log),
    /// The disk of a crashed server.
    OnDisk(&'a Recovered),
}

impl<'a> HostLog<'a> {
    /// An iterator over the entries after the snapshot.
    pub fn iter(self) -> impl DoubleEndedIterator<Item = &'a Entry> + ExactSizeIterator {
        self.entries().iter()
    }

    fn entries(self) -> &'a Chunked<Entry> {
        match self {
            HostLog::InMemory(log) => log.entries(),
            HostLog::OnDisk(held) => &held.entries,
        }
    }

    /// The number of entries after the snapshot.
    #[must_use]
    pub fn len(self) -> usize {
        self.entries().len()
    }

    /// Whether there is no entry after the snapshot.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// The last index covered by the snapshot, or zero if there is none.
    #[must_use]
    pub fn base_index(self) -> LogIndex {
        match self {
            HostLog::InMemory(log) => log.base_index(),
            HostLog::OnDisk(held) => held.snapshot.as_ref().map_or(LogIndex::ZERO, Snapshot::index),
        }
    }

    /// The index of the last entry, or of the snapshot if no entry follows it.
    #[must_use]
    pub fn last_index(self) -> LogIndex {
        self.entries().last().map_or(self.base_index(), |entry| entry.index)
    }

    /// The term of the last entry, or of the snapshot if no entry follows it.
    #[must_use]
    pub fn last_term(self) -> Term {
        self.term_at(self.last_index()).unwrap_or_default()
    }

    /// The term and index of the last entry. Of two logs, the log with the greater pair is more up-to-date (§5.4.1).
    #[must_use]
    pub fn end(self) -> (Term, LogIndex) {
        (self.last_term(), self.last_index())
    }

    /// The entry at `index`, if the log contains it.
    #[must_use]
    pub fn entry(self, index: LogIndex) -> Option<&'a Entry> {
        match self {
            HostLog::InMemory(log) => log.entry(index),
            HostLog::OnDisk(held) => {
                let first = held.entries.first()?.index;
                held.entries.get(index.0.checked_sub(first.0)? as usize)
            }
        }
    }

    /// The term of the entry at `index`, which may be the last one covered by the snapshot.
    #[must_use]
    pub fn term_at(self, index: LogIndex) -> Option<Term> {
        let held = match self {
            HostLog::InMemory(log) => return log.term_at(index),
            HostLog::OnDisk(held) => held,
        };
        let covered = held.snapshot.as_ref().map(|snapshot| &snapshot.meta);
        let covered = covered.filter(|meta| meta.last_included_index == index);
        self.entry(index).map(|entry| entry.term).or(covered.map(|meta| meta.last_included_term))
    }
}
