//! Snapshots (§7). A snapshot stores the state that results from applying a prefix of the log, and replaces that prefix.

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::{LogIndex, Membership, Sessions, Term};

/// A snapshot of the state machine, with the metadata that a server needs to resume from the snapshot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Snapshot {
    /// The snapshot's metadata: its last included index and term, the configuration and the client sessions.
    pub meta: Arc<SnapshotMeta>,
    /// The state machine's state, in its own encoding.
    pub data: Arc<[u8]>,
}

/// A snapshot's metadata: the last entry that the snapshot covers, and the configuration and sessions as of that entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SnapshotMeta {
    /// "The snapshot replaces all entries up through and including this index" (Figure 13).
    pub last_included_index: LogIndex,
    /// The term of the entry at `last_included_index`.
    pub last_included_term: Term,
    /// The latest configuration as of `last_included_index` (§7).
    pub membership: Membership,
    /// The clients' sessions as of `last_included_index` (thesis 6.3).
    pub sessions: Sessions,
}

impl Snapshot {
    /// The index of the last entry that the snapshot covers.
    #[must_use]
    pub fn index(&self) -> LogIndex {
        self.meta.last_included_index
    }

    /// Returns a copy of the snapshot without the data and the sessions, for a witness (a voter that stores no client data).
    #[must_use]
    pub fn witnessed(&self) -> Snapshot {
        let meta = SnapshotMeta { sessions: Sessions::default(), ..*self.meta };
        Snapshot { meta: meta.into(), data: [].into() }
    }
}

/// A snapshot of which only some chunks have arrived.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Incoming {
    pub(crate) meta: Arc<SnapshotMeta>,
    pub(crate) bytes: Vec<u8>,
}
