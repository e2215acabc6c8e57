//! Checks that client answers are linearizable (§8), in the cases where Raft guarantees linearizability.
//!
//! If a command was sent twice without a session, its key is no longer checked, because "as described so far Raft can execute a
//! command multiple times" (§8). Reads may be sent any number of times.

use raft::ClientId;
use sim::{Answer, Key, Operation};

use crate::{Gap, Linearizability, Misplaced, Unjudged};

/// Tracks the clients' calls and passes them to the linearizability checker.
#[derive(Clone, Default, Debug)]
pub(super) struct Clients {
    history: Linearizability,
    /// The calls that have no answer yet, including calls for which the client has stopped waiting.
    calls: Vec<WatchedCall>,
    /// Whether the checkers were ever reset, for example because a log was set by hand. Such a log contains commands that no client
    /// sent.
    placed: bool,
}

#[derive(Clone, Copy, Debug)]
struct WatchedCall {
    client: ClientId,
    serial: u64,
    operation: Operation,
    /// The number of requests that were sent for this call and may still take effect.
    attempts: u32,
    given_up: bool,
}

impl Clients {
    pub(super) fn keys(&self) -> impl Iterator<Item = (Key, Option<Unjudged>)> {
        self.history.keys()
    }

    pub(super) fn unjudged(&self) -> impl Iterator<Item = Key> {
        self.history.unjudged()
    }

    /// Describes the answers that were not checked. Returns one `Gap` for each reason why checking was skipped.
    pub(super) fn gaps(&self) -> Vec<Gap> {
        let mut gaps = Vec::new();
        for (key, why) in self.history.keys() {
            let Some(why) = why.filter(|why| *why != Unjudged::Broken) else { continue };
            let same_reason = gaps.iter_mut().find_map(|gap| match gap {
                Gap::Answers { keys, why: known } if *known == why => Some(keys),
                _ => None,
            });
            match same_reason {
                Some(keys) => keys.push(key),
                None => gaps.push(Gap::Answers { keys: vec![key], why }),
            }
        }
        let keys = self.history.skipped_reads();
        if !keys.is_empty() {
            gaps.push(Gap::SlowReads { keys });
        }
        gaps
    }

    pub(super) fn on_call(&mut self, client: ClientId, serial: u64, operation: Operation, event: u64) {
        self.calls.push(WatchedCall { client, serial, operation, attempts: 0, given_up: false });
        self.history.call(client, serial, operation, event);
        if self.placed && is_placed(operation.key()) {
            self.history.give_up(operation.key(), Unjudged::StateSet);
        }
    }

    /// Counts a request that a client sends, whether it is the first attempt or a retry.
    pub(super) fn on_request(&mut self, client: ClientId, serial: u64, sessions: bool) {
        let Some(call) = self.call(client, serial) else {
            return;
        };
        call.attempts += 1;
        let WatchedCall { operation, attempts, .. } = *call;
        if 1 < attempts && !sessions && !operation.is_read() {
            self.history.give_up(operation.key(), Unjudged::SentTwice);
        }
    }

    /// Records that a request was rejected or lost, so it can no longer take effect.
    pub(super) fn on_no_effect(&mut self, client: ClientId, serial: u64) {
        if let Some(call) = self.call(client, serial) {
            call.attempts = call.attempts.saturating_sub(1);
        }
    }

    /// Checks the answer that a client receives. Returns the violation if the answer is impossible.
    pub(super) fn on_return(
        &mut self,
        client: ClientId,
        serial: u64,
        operation: Operation,
        answer: Answer,
        event: u64,
    ) -> Option<Misplaced> {
        let position = self.calls.iter().position(|call| (call.client, call.serial) == (client, serial))?;
        let WatchedCall { attempts, .. } = self.calls.swap_remove(position);
        match answer {
            Answer::Done { value } => self.history.returned(client, serial, operation, value, event),
            Answer::Accepted => self.history.accepted(client, serial, operation, event),
            Answer::NoSession | Answer::Refused if attempts <= 1 => {
                self.history.withdraw(client, serial, operation, answer, event)
            }
            // The server rejected this attempt, but the client sent the same call more than once, and another attempt may have taken
            // effect. If the client's session has ended, the call may even have taken effect more than once. So stop checking the key.
            _ => {
                self.history.give_up(operation.key(), Unjudged::SessionEnded);
                None
            }
        }
    }

    /// Records that a client has stopped waiting for an answer. An abandoned read can be forgotten. An abandoned command can
    /// still take effect, and the network can duplicate its requests, so the command is tracked for as long as its key is
    /// checked.
    pub(super) fn on_give_up(&mut self, client: ClientId, serial: u64, operation: Operation) {
        if let Some(call) = self.call(client, serial) {
            call.given_up = true;
        }
        if operation.is_read() {
            self.history.abandon(client, serial, operation);
        }
        let history = &self.history;
        let is_over = |call: &WatchedCall| {
            call.operation.is_read() || history.unjudged().any(|key| key == call.operation.key())
        };
        self.calls.retain(|call| !(call.given_up && is_over(call)));
    }

    /// Stops checking all keys used so far, because they can have any value after the checkers are reset.
    pub(super) fn give_up(&mut self) {
        self.history.give_up_all(Unjudged::StateSet);
        self.placed = true;
    }

    fn call(&mut self, client: ClientId, serial: u64) -> Option<&mut WatchedCall> {
        self.calls.iter_mut().find(|call| (call.client, call.serial) == (client, serial))
    }
}

/// Whether a command in a log that was set by hand could write to this key. Such commands use keys that are named after a log
/// index, such as `i7`.
fn is_placed(key: Key) -> bool {
    key.name().strip_prefix('i').is_some_and(|index| index.parse::<u64>().is_ok())
}
