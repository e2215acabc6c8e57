//! Log entries and the commands they contain.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use core::ops::Deref;

use crate::{LogIndex, Membership, Term};

/// A log entry: a command, and the term in which the leader received it (§5.3).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    /// The entry's index in the log.
    pub index: LogIndex,
    /// The term of the leader that created the entry.
    pub term: Term,
    /// What to do when the entry is committed.
    pub command: Command,
}

impl Entry {
    /// Returns the copy of the entry that a witness stores. A witness is a voter that stores no client data, so client
    /// commands and session requests become `Command::Unknown`. The index, the term and any configuration are kept.
    #[must_use]
    pub fn witnessed(&self) -> Entry {
        let is_data = matches!(self.command, Command::Client(_) | Command::OpenSession(_));
        Entry { command: if is_data { Command::Unknown } else { self.command.clone() }, ..*self }
    }
}

/// The command of an entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Does nothing. A new leader appends a no-op entry to commit the entries of earlier terms (§8).
    Noop,
    /// A client's command for the state machine.
    Client(ClientCommand),
    /// Opens a session for a client, so that its commands take effect only once (thesis 6.3).
    OpenSession(ClientId),
    /// A new configuration. Each server uses the configuration as soon as the entry is in that server's log (thesis 4.1).
    Configure(Membership),
    /// A command whose content is unknown, so applying it does nothing. Either the entry comes from another Raft
    /// implementation whose log omits the command, or a witness (a voter that stores no client data) discarded the
    /// command.
    Unknown,
}

/// A client's command for the state machine. Raft does not interpret its bytes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClientCommand {
    /// The client that sent the command.
    pub client: ClientId,
    /// The session that the command belongs to, if the client has a session.
    pub session: Option<SessionId>,
    /// The serial number that the client gave the command. Within a session, later commands have higher numbers.
    pub serial: u64,
    /// The command, in the state machine's own encoding.
    pub bytes: Arc<[u8]>,
}

/// Identifies a client of the cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientId(pub u32);

/// Identifies a client's session by the index of the entry that opened the session, so ids are never reused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct SessionId(pub LogIndex);

/// A reference-counted slice of entries, shared by the messages and writes that contain them. An empty slice
/// needs no allocation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entries(Option<Arc<[Entry]>>);

impl Entries {
    /// No entries, as in a heartbeat.
    #[must_use]
    pub fn empty() -> Entries {
        Entries(None)
    }

    /// Returns the entries without the first `count`. If `count` is 0, which is the common case, nothing is copied.
    #[must_use]
    pub fn skip(self, count: usize) -> Entries {
        if count == 0 { self } else { self[count..].into() }
    }
}

impl Deref for Entries {
    type Target = [Entry];

    fn deref(&self) -> &[Entry] {
        self.0.as_deref().unwrap_or_default()
    }
}

/// Hashes like the slice of entries.
impl Hash for Entries {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (**self).hash(state);
    }
}

impl From<&[Entry]> for Entries {
    fn from(entries: &[Entry]) -> Entries {
        Entries((!entries.is_empty()).then(|| entries.into()))
    }
}

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Entries {
        let entries: Arc<[Entry]> = entries.into_iter().collect();
        Entries((!entries.is_empty()).then_some(entries))
    }
}

impl From<Entry> for Entries {
    fn from(entry: Entry) -> Entries {
        Entries(Some([entry].into()))
    }
}

impl From<Vec<Entry>> for Entries {
    fn from(entries: Vec<Entry>) -> Entries {
        Entries((!entries.is_empty()).then(|| entries.into()))
    }
}
