//! Checks linearizability (§8): operations seem to take effect one after the other, each at one moment
//! between its call and its answer.
//!
//! A history is linearizable if and only if the history of each key is, so each key is checked alone. The
//! method is *just-in-time linearization*: it tracks all possible states of the key, and lets an open
//! operation take effect only when an answer requires it.
//!
//! After a violation, `contradiction` removes operations until only a small set of contradictory answers is left.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod comparison;
mod contradiction;
mod history;
mod possibility;
#[cfg(test)]
mod tests;

use raft::ClientId;
use sim::{Answer, Key, Operation};

pub use contradiction::{Exchange, contradiction};

use crate::sorted::entry;
use history::KeyHistory;

/// Checks the clients' history as it happens.
///
/// It keeps only the possible states, not the answered operations, so its cost does not grow with the
/// history.
#[derive(Clone, Default, Debug)]
pub struct Linearizability {
    /// By key.
    keys: Vec<(Key, KeyHistory)>,
}

/// A linearizability violation: an answer that no order of the operations explains.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Misplaced {
    /// The client.
    pub client: ClientId,
    /// The client's number for the operation.
    pub serial: u64,
    /// The operation.
    pub operation: Operation,
    /// The answer.
    pub answer: Answer,
    /// The event of the call.
    pub called: u64,
    /// The event of the answer.
    pub answered: u64,
    /// What contradicts the answer: the event in which the previous operation on the key was answered. None
    /// if there was none, so that the key can't have had this value yet.
    pub against: Option<u64>,
}

/// Why client answers about a key are no longer checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unjudged {
    /// They were not linearizable.
    Broken,
    /// A command was sent twice without a session: it may take effect twice, which the paper allows (§8).
    SentTwice,
    /// A session ended, so it is unknown whether a command that was sent twice in it took effect.
    SessionEnded,
    /// A server's state was set by hand.
    StateSet,
    /// More than [`Linearizability::MAX_OPEN`] operations on it can still take effect.
    TooManyOpen,
    /// There are more than [`Linearizability::MAX_POSSIBILITIES`] possible states.
    TooMuchPossible,
}

impl Linearizability {
    /// The maximum number of open operations on a key.
    pub const MAX_OPEN: usize = 12;

    /// The maximum number of possible states of a key.
    pub const MAX_POSSIBILITIES: usize = 4_096;

    /// The maximum number of values that a waiting read may have seen.
    pub const MAX_SEEN: usize = 200;

    /// A client calls.
    pub fn call(&mut self, client: ClientId, serial: u64, operation: Operation, event: u64) {
        self.history(operation.key()).call(client, serial, operation, event);
    }

    /// A client gets an answer. Returns the answer if it contradicts an earlier one. Then the key is no
    /// longer checked.
    pub fn returned(
        &mut self,
        client: ClientId,
        serial: u64,
        operation: Operation,
        answer: Option<i64>,
        event: u64,
    ) -> Option<Misplaced> {
        self.history(operation.key()).returned(client, serial, Some(answer), event)
    }

    /// A client is told that its command took effect, and not what the result was.
    pub fn accepted(
        &mut self,
        client: ClientId,
        serial: u64,
        operation: Operation,
        event: u64,
    ) -> Option<Misplaced> {
        self.history(operation.key()).returned(client, serial, accepted(operation), event)
    }

    /// A client is told that its operation had no effect and never will. Returns this answer if the
    /// operation must have had an effect. Then the key is no longer checked.
    pub fn withdraw(
        &mut self,
        client: ClientId,
        serial: u64,
        operation: Operation,
        event: u64,
    ) -> Option<Misplaced> {
        self.history(operation.key()).withdraw(client, serial, event)
    }

    /// A client will never get the answer to a read. (A command without an answer stays open, because it
    /// can still take effect.)
    pub fn abandon(&mut self, client: ClientId, serial: u64, read: Operation) {
        self.history(read.key()).abandon(client, serial);
    }

    /// Stops checking a key.
    pub fn give_up(&mut self, key: Key, why: Unjudged) {
        self.history(key).give_up(why);
    }

    /// Stops checking all keys that were used so far.
    pub fn give_up_all(&mut self, why: Unjudged) {
        self.keys.iter_mut().for_each(|(_, history)| history.give_up(why));
    }

    /// All keys that were used, in order. With each, why it is no longer checked, if so.
    pub fn keys(&self) -> impl Iterator<Item = (Key, Option<Unjudged>)> {
        self.keys.iter().map(|(key, history)| (*key, history.unjudged))
    }

    /// The keys that are no longer checked.
    pub fn unjudged(&self) -> impl Iterator<Item = Key> {
        self.keys().filter(|(_, why)| why.is_some()).map(|(key, _)| key)
    }

    /// The keys of the reads whose answer was not checked, because of [`Linearizability::MAX_SEEN`].
    pub(crate) fn skipped_reads(&self) -> Vec<Key> {
        self.keys.iter().filter(|(_, history)| history.has_skipped_read).map(|(key, _)| *key).collect()
    }

    fn history(&mut self, key: Key) -> &mut KeyHistory {
        entry(&mut self.keys, key, KeyHistory::new)
    }
}

/// What an operation returns if it succeeds, as far as that is known.
fn accepted(operation: Operation) -> Option<Option<i64>> {
    if let Operation::Swap { expected, .. } = operation { Some(Some(expected)) } else { None }
}
