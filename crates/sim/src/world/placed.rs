//! Building the disk of a server from a given state.

use std::sync::Arc;

use raft::{
    ClientCommand, ClientId, Command, Entry, LogIndex, Membership, Recovered, Sessions, Snapshot,
    SnapshotMeta, Term,
};

use crate::{Key, KeyValue, Operation, PlacedState};

/// The maximum number of entries in a given log.
pub(super) const MAX_PLACED: usize = 1_000;

/// The client named in the entries of a given log. It has no session.
const PLACER: ClientId = ClientId(0);

impl crate::World {
    /// Whether a command only fills an entry of a given log, so that nobody has asked for it.
    #[must_use]
    pub fn is_filler(command: &Command) -> bool {
        matches!(command, Command::Client(command) if command.client == PLACER && command.session.is_none())
    }
}

/// A disk that contains a given state. `usual` is the configuration if the state has none. With sessions,
/// commands without one have no effect, so the snapshot leaves them out.
pub(super) fn placed(state: &PlacedState, usual: Membership, sessions: bool) -> Recovered {
    let membership = state.membership.unwrap_or(usual);
    let covered = state.snapshot.0 as usize;
    let entries = || (1..).zip(&state.log).map(|(index, term)| (LogIndex(index), *term));
    let mut machine = KeyValue::default();
    for (index, term) in entries().take(covered).filter(|_| !sessions) {
        machine.apply(PLACER, operation(index, term));
    }
    let snapshot = state.log[..covered].last().map(|term| Snapshot {
        meta: Arc::new(SnapshotMeta {
            last_included_index: state.snapshot,
            last_included_term: *term,
            membership,
            sessions: Sessions::default(),
        }),
        data: machine.to_bytes(),
    });
    Recovered {
        membership,
        current_term: state.term,
        voted_for: state.voted_for,
        snapshot,
        entries: entries().skip(covered).map(|(index, term)| entry(index, term)).collect(),
    }
}

/// An entry of a given log. Its content depends only on index and term, so that the same entry is the same on all servers.
fn entry(index: LogIndex, term: Term) -> Entry {
    let bytes = operation(index, term).to_bytes();
    let command = ClientCommand { client: PLACER, session: None, serial: index.0, bytes };
    Entry { index, term, command: Command::Client(command) }
}

fn operation(index: LogIndex, term: Term) -> Operation {
    let key = Key::new(&format!("i{index}")).expect("a given log is short enough for such keys");
    Operation::Set { key, value: term.0 as i64 }
}
