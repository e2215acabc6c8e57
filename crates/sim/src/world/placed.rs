//! Builds a server's disk contents from a `PlacedState`, a state that is set by hand.

use std::sync::Arc;

use raft::{
    ClientCommand, ClientId, Command, Entry, LogIndex, Membership, Recovered, Sessions, Snapshot,
    SnapshotMeta, Term,
};

use crate::{Key, KeyValue, Operation, PlacedState};

/// The maximum number of entries in a log that is set by hand.
pub(super) const MAX_PLACED: usize = 1_000;

/// The dummy client that is named in the entries of a log that was set by hand. This client has no session.
const PLACER: ClientId = ClientId(0);

impl crate::World {
    /// Whether a command is a placeholder in a log that was set by hand, and not a request from a real client.
    #[must_use]
    pub fn is_filler(command: &Command) -> bool {
        matches!(command, Command::Client(command) if command.client == PLACER && command.session.is_none())
    }
}

/// Builds the disk contents for `state`. `usual` is the configuration to use if `state` has none. The entries hold placeholder commands
/// that belong to no client session. If client sessions are enabled (`sessions`), such commands have no effect, so they aren't applied to
/// the snapshot.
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

/// A placeholder entry for a log that is set by hand. Its content depends only on the index and term, so that entries with the same
/// index and term are identical on all servers.
fn entry(index: LogIndex, term: Term) -> Entry {
    let bytes = operation(index, term).to_bytes();
    let command = ClientCommand { client: PLACER, session: None, serial: index.0, bytes };
    Entry { index, term, command: Command::Client(command) }
}

fn operation(index: LogIndex, term: Term) -> Operation {
    let key = Key::new(&format!("i{index}")).expect("a given log is short enough for such keys");
    Operation::Set { key, value: term.0 as i64 }
}
