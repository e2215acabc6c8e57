//! Checks the calls and answers on a single key for linearizability.

use raft::ClientId;
use sim::{Answer, Operation};

use super::possibility::{OpenOperation, Possibilities};
use super::{Linearizability, Misplaced, Unjudged};

/// The open (unanswered) operations and the possible states of one key.
#[derive(Clone, Debug)]
pub(super) struct KeyHistory {
    /// Why the key is no longer checked, or `None` if it still is.
    pub(super) unjudged: Option<Unjudged>,
    /// Whether the answer to some read wasn't checked. This happens if the checker has stopped tracking that read, in order to stay
    /// within [`Linearizability::MAX_SEEN`].
    pub(super) has_skipped_read: bool,
    /// The operations that can still take effect. An operation's index in this list is its *slot*. Free slots are `None` and are
    /// reused.
    open: Vec<Option<OpenCall>>,
    pub(super) possibilities: Possibilities,
    /// The number of the event in which an operation on this key was last answered.
    last_answer: Option<u64>,
}

/// An operation that was called but not answered yet.
#[derive(Clone, Copy, Debug)]
struct OpenCall {
    client: ClientId,
    serial: u64,
    operation: Operation,
    called: u64,
    /// The value of `KeyHistory::last_answer` when this operation was called.
    after: Option<u64>,
}

impl KeyHistory {
    pub(super) fn new() -> KeyHistory {
        let possibilities = Possibilities::initial();
        KeyHistory {
            unjudged: None,
            has_skipped_read: false,
            open: Vec::new(),
            possibilities,
            last_answer: None,
        }
    }

    pub(super) fn give_up(&mut self, why: Unjudged) {
        let possibilities = Possibilities::default();
        let unjudged = self.unjudged.or(Some(why));
        *self = KeyHistory { unjudged, open: Vec::new(), possibilities, last_answer: None, ..*self };
    }

    pub(super) fn call(&mut self, client: ClientId, serial: u64, operation: Operation, event: u64) {
        if self.unjudged.is_some() {
            return;
        }
        let after = self.last_answer;
        let call = Some(OpenCall { client, serial, operation, called: event, after });
        if let Some(free) = self.open.iter_mut().find(|slot| slot.is_none()) {
            *free = call;
        } else if self.open.len() < Linearizability::MAX_OPEN {
            self.open.push(call);
        } else {
            self.give_up(Unjudged::TooManyOpen);
        }
    }

    /// Checks the answer that a client received. `answer` is `None` if the client was told that the operation succeeded, but not
    /// its result.
    pub(super) fn returned(
        &mut self,
        client: ClientId,
        serial: u64,
        answer: Option<Option<i64>>,
        event: u64,
    ) -> Option<Misplaced> {
        let Some((slot, call)) = self.find(client, serial) else {
            self.has_skipped_read |= self.unjudged.is_none();
            return None;
        };
        let open: Vec<OpenOperation> = self.slots().map(|(slot, call)| (slot, call.operation)).collect();
        let Some(left) = self.possibilities.after_answer(&open, (slot, call.operation), answer) else {
            self.give_up(Unjudged::TooMuchPossible);
            return None;
        };
        let answer = answer.map_or(Answer::Accepted, |value| Answer::Done { value });
        self.complete(slot, call, left, answer, event)
    }

    pub(super) fn withdraw(
        &mut self,
        client: ClientId,
        serial: u64,
        answer: Answer,
        event: u64,
    ) -> Option<Misplaced> {
        let (slot, call) = self.find(client, serial)?;
        let left = if call.operation.is_read() {
            self.possibilities.without_read(slot)
        } else {
            self.possibilities.without_command(slot)
        };
        self.complete(slot, call, left, answer, event)
    }

    pub(super) fn abandon(&mut self, client: ClientId, serial: u64) {
        if let Some((slot, _)) = self.find(client, serial) {
            self.open[usize::from(slot)] = None;
            self.possibilities.forget(slot);
        }
    }

    /// Completes an operation that has been answered. `left` holds the key's possible states that are consistent with the answer.
    /// If `left` is empty, the history isn't linearizable, so this returns the violation and stops checking the key.
    fn complete(
        &mut self,
        slot: u8,
        call: OpenCall,
        left: Possibilities,
        answer: Answer,
        event: u64,
    ) -> Option<Misplaced> {
        if left.is_empty() {
            let OpenCall { client, serial, operation, called, after } = call;
            let against = after.or(self.last_answer);
            self.give_up(Unjudged::Broken);
            return Some(Misplaced { client, serial, operation, answer, called, answered: event, against });
        }
        self.possibilities = left;
        self.open[usize::from(slot)] = None;
        self.last_answer = Some(event);
        self.give_up_reads();
        None
    }

    /// Limits memory use. Each possible state of the key lists the answers that the unanswered operations could still return. If
    /// any such list is longer than `MAX_SEEN`, this stops tracking all unanswered reads.
    fn give_up_reads(&mut self) {
        if self.possibilities.max_answers() <= Linearizability::MAX_SEEN {
            return;
        }
        for (slot, open) in (0..).zip(&mut self.open) {
            if open.take_if(|call| call.operation.is_read()).is_some() {
                self.possibilities.forget(slot);
            }
        }
    }

    fn find(&self, client: ClientId, serial: u64) -> Option<(u8, OpenCall)> {
        let is = |call: &OpenCall| (call.client, call.serial) == (client, serial);
        self.slots().find(|(_, call)| is(call)).map(|(slot, call)| (slot, *call))
    }

    fn slots(&self) -> impl Iterator<Item = (u8, &OpenCall)> {
        (0..).zip(&self.open).filter_map(|(slot, open)| Some((slot, open.as_ref()?)))
    }
}
