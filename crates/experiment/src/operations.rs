//! The clients' operations: when they were sent and to whom, when they took effect, and their answers.

use std::sync::Arc;

use check::{Exchange, Misplaced, contradiction};
use raft::{Chunked, ClientId, Command, Entry, LogIndex, Reason, ServerId};
use sim::{Answer, Ask, Event, EventKind, Key, Moment, Operation, Packet};

use crate::feed::moment_of;

/// The most recent client operations. At any given moment of a run, the list is the same no matter how that moment was reached, for example
/// by playing or by seeking.
#[derive(Clone, Default, Debug)]
pub struct Operations {
    /// Finished operations, in the order in which they ended.
    finished: Chunked<Arc<Asked>>,
    /// Pending operations, and abandoned operations that can still take effect.
    open: Vec<Arc<Asked>>,
    called: u64,
    answered: u64,
    /// Old operations are dropped from these lists. For each key, this stores the number of the last event in which a dropped
    /// operation may have taken effect.
    forgotten: Vec<(Key, u64)>,
    contradictions: Vec<Arc<Contradiction>>,
}

/// The record of a client's operation, from its call to its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Asked {
    /// The operation's sequence number, starting at 1. The operations of all clients are numbered together.
    pub number: u64,
    /// The client that called the operation.
    pub client: ClientId,
    /// The serial number that the client gave the operation.
    pub serial: u64,
    /// What the client asked for.
    pub operation: Operation,
    /// When the client first sent the operation.
    pub called: Moment,
    /// How many times the client has sent the operation.
    pub times: u32,
    /// The requests sent for this operation. If there are many, only the first and the most recent requests are kept.
    pub attempts: Vec<Attempt>,
    /// Each time the operation took effect. This happens at most once, unless there is a fault or the client has no session.
    pub effects: Vec<Execution>,
    /// When and how the operation ended for the client. `None` while the client is waiting.
    pub end: Option<(Moment, End)>,
}

/// A request that a client sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Attempt {
    /// The moment just after the request was sent.
    pub moment: Moment,
    /// The server that the request was sent to.
    pub server: ServerId,
    /// Whether the request asked to open a client session.
    pub is_for_session: bool,
}

/// The point where an operation took effect. For a command, that is when the first server executes its log entry. For a read,
/// it is when a server answers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Execution {
    /// The moment just after the operation took effect.
    pub moment: Moment,
    /// The server that executed the command or answered the read.
    pub server: ServerId,
    /// The log index of the command. `None` for a read that was served without a log entry.
    pub index: Option<LogIndex>,
}

/// How an operation ended for its client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    /// The client got an answer.
    Answered(Answer),
    /// The client gave up waiting. If the operation is a command, it can still take effect.
    GaveUp,
}

/// Why the answers about a key are not linearizable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contradiction {
    /// The answer that violates linearizability.
    pub misplaced: Misplaced,
    /// When that answer was given.
    pub moment: Moment,
    /// The smallest set of operations that contradict each other, in the order of their calls. Empty if
    /// unknown.
    pub operations: Vec<Arc<Asked>>,
}

impl Operations {
    /// The maximum number of finished operations to keep.
    pub const KEPT: usize = 500;
    /// The maximum number of pending or abandoned operations to keep. There are 40 clients, each with at most one pending operation.
    const MAX_OPEN: usize = 64;
    /// The maximum length of `Asked::attempts` and of `Asked::effects`.
    const MAX_ATTEMPTS: usize = 8;

    /// The kept operations. Finished operations come first, in the order in which they ended. Pending and abandoned operations
    /// follow, in the order in which they were sent.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Arc<Asked>> + Clone {
        self.finished.iter().chain(&self.open)
    }

    /// The latest operation of a client.
    #[must_use]
    pub fn latest(&self, client: ClientId) -> Option<&Asked> {
        self.iter()
            .filter(|asked| asked.client == client)
            .max_by_key(|asked| asked.number)
            .map(|asked| &**asked)
    }

    /// The total number of operations so far, including operations that are no longer kept.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.called
    }

    /// The number of answered operations.
    #[must_use]
    pub fn answered(&self) -> u64 {
        self.answered
    }

    /// The known contradictions, one per key, oldest first.
    #[must_use]
    pub fn contradictions(&self) -> &[Arc<Contradiction>] {
        &self.contradictions
    }

    pub(crate) fn note(&mut self, happened: &[Event]) {
        for event in happened {
            let moment = moment_of(event);
            match &event.kind {
                EventKind::Called { client, serial, operation } => {
                    self.call(*client, *serial, *operation, moment);
                }
                EventKind::Sent {
                    packet: Packet::Request { client, to, ask, .. }, copy_of: None, ..
                } => {
                    let is_for_session = *ask == Ask::Session;
                    self.attempt(*client, Attempt { moment, server: *to, is_for_session });
                }
                EventKind::Applied { server, entry, executed: true } => {
                    if let Command::Client(command) = &entry.command {
                        let effect = Execution { moment, server: *server, index: Some(entry.index) };
                        self.take_effect(command.client, command.serial, effect);
                    }
                }
                EventKind::Explained { server, reason: Reason::ServedRead { client, serial, .. } } => {
                    self.take_effect(*client, *serial, Execution { moment, server: *server, index: None });
                }
                EventKind::Returned { client, serial, answer, .. } => {
                    self.answered += 1;
                    self.end(*client, *serial, moment, End::Answered(*answer));
                }
                EventKind::GaveUp { client, serial, .. } => {
                    self.end(*client, *serial, moment, End::GaveUp);
                }
                _ => {}
            }
        }
    }

    fn call(&mut self, client: ClientId, serial: u64, operation: Operation, called: Moment) {
        self.called += 1;
        self.open.push(Arc::new(Asked {
            number: self.called,
            client,
            serial,
            operation,
            called,
            times: 0,
            attempts: Vec::new(),
            effects: Vec::new(),
            end: None,
        }));
        if Operations::MAX_OPEN < self.open.len() {
            self.close(0);
        }
    }

    fn attempt(&mut self, client: ClientId, attempt: Attempt) {
        let asks = |asked: &&mut Arc<Asked>| asked.client == client && asked.end.is_none();
        if let Some(asked) = self.open.iter_mut().find(asks).map(Arc::make_mut) {
            asked.times += 1;
            if asked.attempts.len() == Operations::MAX_ATTEMPTS {
                asked.attempts.remove(1);
            }
            asked.attempts.push(attempt);
        }
    }

    fn take_effect(&mut self, client: ClientId, serial: u64, effect: Execution) {
        let Some(position) = self.open_position(client, serial) else { return };
        let known = &self.open[position].effects;
        // Every server executes the same entry, so count only the first execution at each index.
        let is_known = effect.index.is_some() && known.iter().any(|known| known.index == effect.index);
        if !is_known && known.len() < Operations::MAX_ATTEMPTS {
            let asked = Arc::make_mut(&mut self.open[position]);
            asked.effects.push(effect);
            if asked.end.is_some() {
                self.close(position);
            }
        }
    }

    fn end(&mut self, client: ClientId, serial: u64, moment: Moment, end: End) {
        let Some(position) = self.open_position(client, serial) else { return };
        let asked = Arc::make_mut(&mut self.open[position]);
        asked.end = Some((moment, end));
        if end != End::GaveUp || asked.operation.is_read() || !asked.effects.is_empty() {
            self.close(position);
        }
    }

    fn open_position(&self, client: ClientId, serial: u64) -> Option<usize> {
        self.open.iter().position(|asked| (asked.client, asked.serial) == (client, serial))
    }

    fn close(&mut self, position: usize) {
        let asked = self.open.remove(position);
        self.finished.push(asked);
        if Operations::KEPT < self.finished.len()
            && let Some(oldest) = self.finished.first().cloned()
        {
            self.finished.drop_front(1);
            self.forget(&oldest);
        }
    }

    fn forget(&mut self, asked: &Asked) {
        let until = match asked.end {
            Some((moment, End::Answered(_))) => moment.events,
            Some((_, End::GaveUp)) if asked.operation.is_read() => return,
            _ => asked.effects.last().map_or(u64::MAX, |effect| effect.moment.events),
        };
        let key = asked.operation.key();
        match self.forgotten.iter_mut().find(|(known, _)| *known == key) {
            Some((_, known)) => *known = until.max(*known),
            None => self.forgotten.push((key, until)),
        }
    }

    /// Takes an answer that violates linearizability, and records the operations that contradict it.
    pub(crate) fn contradict(&mut self, misplaced: &Misplaced, moment: Moment) {
        let key = misplaced.operation.key();
        let of_key: Vec<&Arc<Asked>> = self.iter().filter(|asked| asked.operation.key() == key).collect();
        let exchanges: Vec<Exchange> = of_key.iter().map(|asked| asked.exchange()).collect();
        let forgotten = self.forgotten.iter().find(|(known, _)| *known == key).map(|(_, until)| *until);
        let found = contradiction(&exchanges, forgotten).unwrap_or_default();
        let operations = found.into_iter().map(|position| of_key[position].clone()).collect();
        let found = Contradiction { misplaced: *misplaced, moment, operations };
        self.contradictions.push(Arc::new(found));
    }
}

impl Asked {
    /// Whether `entry` contains this operation. If the client retries, several entries can contain the same operation.
    #[must_use]
    pub fn is_in(&self, entry: &Entry) -> bool {
        matches!(&entry.command, Command::Client(command) if (command.client, command.serial) == (self.client, self.serial))
    }

    /// Converts the operation to the form that the linearizability check uses.
    #[must_use]
    pub fn exchange(&self) -> Exchange {
        let Asked { client, serial, operation, called, .. } = *self;
        let answered = match self.end {
            Some((moment, End::Answered(answer))) => Some((moment.events, answer)),
            Some((_, End::GaveUp)) | None => None,
        };
        Exchange { client, serial, operation, called: called.events, answered }
    }

    /// When the operation ended, or when it was first sent if it hasn't ended yet.
    #[must_use]
    pub fn moment(&self) -> Moment {
        self.end.map_or(self.called, |(moment, _)| moment)
    }
}
