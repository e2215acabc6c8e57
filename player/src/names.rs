//! Clients, values and requests in the words of a scenario's `name` lines, in the reader's language.

use language::{lesson_line, tr};
use raft::{ClientId, Command, Entry, LogIndex, Membership, ServerSet};
use scenario::{Scenario, Statement, Subject};
use sim::{Answer, Host, Key, KeyValue, Operation, World};

use crate::text;

/// The names of a scenario. Each method returns `None` for what has no name.
#[derive(Clone, Copy)]
pub struct Names<'a>(pub &'a Scenario);

impl Names<'_> {
    fn of(self, subject: Subject) -> Option<String> {
        self.0.name_of(subject).map(|name| lesson_line(name.as_str()))
    }

    /// Whether anything has a name.
    pub fn are_given(self) -> bool {
        self.0.names().next().is_some()
    }

    /// Whether a step has the paper's name for a joint configuration, so that the reader knows it.
    fn has_joint_name(self) -> bool {
        self.0.statements().filter_map(Statement::prose).any(|text| text.as_str().contains("C-old,new"))
    }

    /// The first key that has a named value.
    pub fn key(self) -> Option<Key> {
        self.0
            .names()
            .find_map(|(subject, _)| if let Subject::Value(key, _) = subject { Some(key) } else { None })
    }

    /// A client: *Ana*.
    pub fn client(self, client: ClientId) -> Option<String> {
        self.of(Subject::Client(client))
    }

    /// A value: *Ana*.
    pub fn value(self, key: Key, value: i64) -> Option<String> {
        self.of(Subject::Value(key, value))
    }

    /// What a client holds after a request has succeeded with this answer: *ticket*.
    pub fn answer(self, answer: Answer) -> Option<String> {
        let Answer::Done { value } = answer else { return None };
        self.of(Subject::Answer(value?))
    }

    /// The value that a request wants to write: *Ana*.
    pub fn written(self, operation: Operation) -> Option<String> {
        let (Operation::Set { key, value } | Operation::Swap { key, value, .. }) = operation else {
            return None;
        };
        self.value(key, value)
    }

    /// A request: *seat → Ana*. A read asks for the value 0: *Is the seat free?*
    pub fn request(self, operation: Operation) -> Option<String> {
        if let Operation::Get { key } = operation {
            return Some(tr!("Is the {} {}?", key_name(key), self.value(key, 0)?));
        }
        Some(format!("{} → {}", key_name(operation.key()), self.written(operation)?))
    }

    /// The request in an entry, or everyday words for one of Raft's own.
    pub fn entry(self, command: &Command) -> Option<String> {
        match command {
            _ if !self.are_given() => None,
            Command::Noop => Some(tr!("empty")),
            Command::OpenSession(_) => Some(tr!("sign-in")),
            Command::Configure(members) if members.is_joint() => Some(tr!("old + new")),
            Command::Configure(_) => Some(tr!("members")),
            _ => self.request(operation_in(command)?),
        }
    }

    /// A server's snapshot, by what it holds: *snapshot (seat: Ana)*.
    pub fn snapshot(self, host: &Host) -> Option<String> {
        let key = self.key()?;
        Some(tr!("snapshot ({})", self.state(key, KeyValue::from_bytes(&host.snapshot()?.data)?.get(key)?)))
    }

    /// A key with its value: *seat: Ana*.
    pub fn state(self, key: Key, value: i64) -> String {
        tr!("{}: {}", key_name(key), self.value(key, value).unwrap_or_else(|| value.to_string()))
    }
}

/// A key in the reader's language.
pub fn key_name(key: Key) -> String {
    lesson_line(&key.to_string())
}

/// What a client has asked for in an entry.
pub fn operation_in(command: &Command) -> Option<Operation> {
    if let Command::Client(command) = command { Operation::from_bytes(&command.bytes) } else { None }
}

/// An entry in a sentence: by its request if that means something, and else by its index.
pub fn entry_name(entry: &Entry) -> String {
    match operation_in(&entry.command) {
        Some(operation @ Operation::Set { .. }) if !World::is_filler(&entry.command) => {
            text::operation(operation)
        }
        _ => tr!("entry {}", entry.index),
    }
}

/// Whether a request had no effect. A `cas` is answered with the value that it has found.
pub fn is_refused(operation: Operation, answer: Answer) -> bool {
    match (operation, answer) {
        (Operation::Swap { expected, .. }, Answer::Done { value }) => value != Some(expected),
        _ => !matches!(answer, Answer::Done { .. }),
    }
}

/// Whether a server has applied an entry, and the request in it had no effect.
pub fn was_refused(host: &Host, index: LogIndex) -> bool {
    let operation_at = |index| operation_in(&host.log().entry(LogIndex(index))?.command);
    let Some(Operation::Swap { key, expected, .. }) = operation_at(index.0) else { return false };
    let mut before = KeyValue::default();
    (1..index.0).filter_map(operation_at).for_each(|operation| _ = before.apply(ClientId(0), operation));
    // The entries in a snapshot can't be replayed.
    let is_known = host.log().base_index() == LogIndex::ZERO;
    is_known
        && host.server().is_some_and(|server| index <= server.state().last_applied())
        && before.get(key) != Some(expected)
}

/// The label of a cell. There is no room for all members of a configuration.
pub fn label(entry: &Entry, host: Option<&Host>, names: Names<'_>) -> String {
    let command = &entry.command;
    match command {
        _ if let Some(value) = operation_in(command).and_then(|operation| names.written(operation)) => {
            format!(
                "{}{value}",
                if host.is_some_and(|host| was_refused(host, entry.index)) { "✕ " } else { "→" }
            )
        }
        _ if let Some(words) = names.entry(command) => words,
        Command::Configure(members) if names.has_joint_name() => {
            if members.is_joint() { "C-old,new" } else { "C-new" }.to_owned()
        }
        Command::Configure(members) if members.is_joint() => tr!("old + new"),
        Command::Configure(new) => {
            host.and_then(|host| change(entry, *new, host, names.0)).unwrap_or_else(|| tr!("members"))
        }
        // The command of a given entry means nothing.
        command if *command == Command::Unknown || World::is_filler(command) => String::new(),
        // In free play, a cell has the request as it was typed.
        _ if let Some(Operation::Add { key, by }) = operation_in(command)
            && !names.0.lines.is_empty() =>
        {
            let is_usual_key = names.key() == Some(key) || key.to_string() == "x";
            if is_usual_key { tr!("add {by}") } else { tr!("add {by} to {key}") }
        }
        command => text::entry_label(command),
    }
}

/// What a configuration changes, if that is short: *add S6*, or *+S6* in the narrow cells of free play.
fn change(entry: &Entry, new: Membership, host: &Host, scenario: &Scenario) -> Option<String> {
    let earlier = host.log().iter().rev().filter(|other| other.index < entry.index).find_map(|other| {
        match other.command {
            Command::Configure(old) => Some(old),
            _ => None,
        }
    });
    let first = ServerSet::first(scenario.setup.servers);
    let (old, old_voters) = earlier
        .or(host.snapshot().map(|snapshot| snapshot.meta.membership))
        .map_or((first, first), |old| (old.all(), old.voters));
    let (added, removed) = (new.all().difference(old), old.difference(new.all()));
    let changed = added.union(removed).union(new.voters.difference(old_voters));
    let server = text::names(changed);
    let is_told = !scenario.lines.is_empty();
    Some(match changed.len() {
        1 | 2 if changed == added && is_told => tr!("add {server}"),
        1 if changed == added => format!("+{server}"),
        1 if changed == removed && is_told => tr!("{server} out"),
        1 if changed == removed => format!("−{server}"),
        1 => tr!("voter {server}"),
        _ => return None,
    })
}
