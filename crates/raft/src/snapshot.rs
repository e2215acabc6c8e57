//! Snapshots, which replace the entries that led to the state they contain (§7).

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::{LogIndex, Membership, Sessions, Term};

/// A snapshot of the state machine, with what a server needs to continue from it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Snapshot {
    /// What it covers.
    pub meta: Arc<SnapshotMeta>,
    /// The state machine's state, in its own encoding.
    pub data: Arc<[u8]>,
}

/// What a snapshot covers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SnapshotMeta {
    /// "The snapshot replaces all entries up through and including this index" (Figure 13).
    pub last_included_index: LogIndex,
    /// The term of that entry.
    pub last_included_term: Term,
    /// The latest configuration as of that index (§7).
    pub membership: Membership,
    /// The clients' sessions as of that index (thesis 6.3).
    pub sessions: Sessions,
}

impl Snapshot {
    /// The index of the last entry that the snapshot covers.
    #[must_use]
    pub fn index(&self) -> LogIndex {
        self.meta.last_included_index
    }

    /// The snapshot as a witness stores it: no data and no sessions.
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
