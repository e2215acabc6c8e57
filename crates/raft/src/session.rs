//! Client sessions, which make a command that arrives twice take effect once (§8, thesis 6.3).

use alloc::vec::Vec;

use crate::{ClientId, LogIndex, SessionId};

/// The open sessions. They change only when an entry is applied, so they are the same on all servers that
/// have applied the same entries.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Sessions {
    /// The sessions, ordered by id, which puts the oldest first.
    open: Vec<(SessionId, ClientSession)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct ClientSession {
    client: ClientId,
    /// The serial number of the last command that took effect.
    last_serial: Option<u64>,
    /// The index of the last entry that used the session.
    last_used: LogIndex,
}

/// Whether a client's command should be executed, according to the client's session.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Admission {
    /// The command is new. Execute it.
    Fresh,
    /// The command already took effect.
    Duplicate,
    /// The command has no session, or its session expired.
    NoSession,
}

impl Sessions {
    /// Opens a session for `client`. If there are then more than `limit` sessions, the least recently used session
    /// expires, and the method returns the client of the expired session.
    ///
    /// A client that requests a session twice gets two sessions, because only the client knows which of them it will use.
    pub fn open(&mut self, id: SessionId, client: ClientId, at: LogIndex, limit: u32) -> Option<ClientId> {
        match self.position(id) {
            Ok(position) => self.open[position].1.last_used = at,
            Err(position) => {
                self.open.insert(position, (id, ClientSession { client, last_serial: None, last_used: at }));
            }
        }
        if self.open.len() <= limit as usize {
            return None;
        }
        let ages = self.open.iter().enumerate();
        let (oldest, _) = ages.min_by_key(|(_, (_, session))| session.last_used)?;
        Some(self.open.remove(oldest).1.client)
    }

    /// Decides whether a command takes effect. If it does, records the command's serial number in the session.
    pub fn admit(&mut self, id: Option<SessionId>, serial: u64, at: LogIndex) -> Admission {
        let Some(position) = id.and_then(|id| self.position(id).ok()) else {
            return Admission::NoSession;
        };
        let (_, session) = &mut self.open[position];
        session.last_used = at;
        if session.last_serial.is_some_and(|last| serial <= last) {
            return Admission::Duplicate;
        }
        session.last_serial = Some(serial);
        Admission::Fresh
    }

    /// Whether `client` has a session.
    #[must_use]
    pub fn has(&self, client: ClientId) -> bool {
        self.open.iter().any(|(_, session)| session.client == client)
    }

    /// The number of open sessions.
    #[must_use]
    pub fn len(&self) -> usize {
        self.open.len()
    }

    /// Whether no session is open.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    fn position(&self, id: SessionId) -> Result<usize, usize> {
        self.open.binary_search_by_key(&id, |(id, _)| *id)
    }
}
