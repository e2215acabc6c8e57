//! Checks linearizability (§8): operations seem to take effect one after the other, each at one moment
//! between its call and its answer.
//!
//! A history is linearizable if and only if the history of each key is linearizable, so each key is checked separately. The
//! method is *just-in-time linearization*: the checker tracks all possible states of the key, and lets an open operation (one
//! that has no answer yet) take effect only when an answer requires it.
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

/// Checks incrementally that the clients' calls and answers are linearizable.
///
/// The checker keeps only the possible states of each key, not the answered operations, so its cost does not grow with the
/// history.
#[derive(Clone, Default, Debug)]
pub struct Linearizability {
    /// The history of each key, sorted by key.
    keys: Vec<(Key, KeyHistory)>,
}

/// A linearizability violation: an answer that no order of the operations explains.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Misplaced {
    /// The client that received the impossible answer.
    pub client: ClientId,
    /// The serial number that the client gave to the operation.
    pub serial: u64,
    /// The operation that the client requested.
    pub operation: Operation,
    /// The answer that no order of the operations explains.
    pub answer: Answer,
    /// The number of the event in which the client called the operation.
    pub called: u64,
    /// The number of the event in which the client received the answer.
    pub answered: u64,
    /// The event number of the earlier answer that `answer` contradicts. Normally, that is the last answer for this key before the client
    /// called the operation. If there is no such answer, the last answer after the call is used.
    ///
    /// `None` if no other operation on the key was answered. In that case, `answer` reports a value that the key can't have had yet.
    pub against: Option<u64>,
}

/// Why client answers about a key are no longer checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unjudged {
    /// The answers for the key were not linearizable.
    Broken,
    /// A client without a client session sent a command twice. The command may take effect twice, which the paper allows (§8).
    SentTwice,
    /// A client sent a command twice, and then its client session ended. It is therefore unknown whether the command took effect.
    SessionEnded,
    /// The visitor or a scenario replaced a server's state, so the key may have a value that no client wrote.
    StateSet,
    /// More than [`Linearizability::MAX_OPEN`] operations on the key can still take effect.
    TooManyOpen,
    /// The key has more than [`Linearizability::MAX_POSSIBILITIES`] possible states.
    TooMuchPossible,
}

impl Linearizability {
    /// The maximum number of open (unanswered) operations on a key. Beyond this limit, the key is no longer checked.
    pub const MAX_OPEN: usize = 12;

    /// The maximum number of possible states of a key. Beyond this limit, the key is no longer checked.
    pub const MAX_POSSIBILITIES: usize = 4_096;

    /// The limit on the number of possible answers that the checker tracks for one key, summed over all unanswered operations. An
    /// unanswered read has one possible answer for each value that it may have seen. If the limit is exceeded, those reads are not checked.
    pub const MAX_SEEN: usize = 200;

    /// Records that a client called an operation in the event with the number `event`.
    pub fn call(&mut self, client: ClientId, serial: u64, operation: Operation, event: u64) {
        self.history(operation.key()).call(client, serial, operation, event);
    }

    /// Records the answer that a client received. If no order of the operations explains the answer, returns the violation and
    /// stops checking the key.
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

    /// Records that a client was told that its command took effect, without being told the result. Returns the violation if that
    /// is impossible.
    pub fn accepted(
        &mut self,
        client: ClientId,
        serial: u64,
        operation: Operation,
        event: u64,
    ) -> Option<Misplaced> {
        self.history(operation.key()).returned(client, serial, accepted(operation), event)
    }

    /// Records that a client was told that its operation had no effect and never will. If earlier answers prove that the
    /// operation did take effect, returns the violation and stops checking the key.
    pub fn withdraw(
        &mut self,
        client: ClientId,
        serial: u64,
        operation: Operation,
        answer: sim::Answer,
        event: u64,
    ) -> Option<Misplaced> {
        self.history(operation.key()).withdraw(client, serial, answer, event)
    }

    /// Forgets a read whose answer the client will never receive. This is only for reads: an unanswered command must stay open,
    /// because it can still take effect.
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

    /// All keys that were used, sorted. Each key comes with the reason why it is no longer checked, or with `None` if it still
    /// is.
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

/// The result that is implied when a client is only told that `operation` succeeded. A successful swap must have found the
/// expected value. For other operations the result is unknown, so this returns `None`.
fn accepted(operation: Operation) -> Option<Option<i64>> {
    if let Operation::Swap { expected, .. } = operation { Some(Some(expected)) } else { None }
}
