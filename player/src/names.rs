//! Describes clients, values and requests with the names from a scenario's `name` lines, translated into the reader's language.

use language::{lesson_line, tr};
use raft::{ClientId, Command, Entry, LogIndex, Membership, ServerSet};
use scenario::{Scenario, Statement, Subject};
use sim::{Answer, Host, Key, KeyValue, Operation, World};

use crate::text;

/// Looks up the names that a scenario defines. The methods return `None` for anything that has no name.
#[derive(Clone, Copy)]
pub struct Names<'a>(pub &'a Scenario);

impl Names<'_> {
    fn of(self, subject: Subject) -> Option<String> {
        self.0.name_of(subject).map(|name| lesson_line(name.as_str()))
    }

    /// Whether the scenario defines any display names, such as *Ana* for a client.
    pub fn are_given(self) -> bool {
        self.0.names().next().is_some()
    }

    /// Whether the text of any step contains *C-old,new*, the paper's name for a joint configuration. If so, the reader knows that name.
    fn has_joint_name(self) -> bool {
        self.0.statements().filter_map(Statement::prose).any(|text| text.as_str().contains("C-old,new"))
    }

    /// The first key for which the scenario gives a name to a value.
    pub fn key(self) -> Option<Key> {
        self.0
            .names()
            .find_map(|(subject, _)| if let Subject::Value(key, _) = subject { Some(key) } else { None })
    }

    /// The name of a client, such as *Ana*.
    pub fn client(self, client: ClientId) -> Option<String> {
        self.of(Subject::Client(client))
    }

    /// The name that the scenario gives to this `value` of `key`, such as *Ana*.
    pub fn value(self, key: Key, value: i64) -> Option<String> {
        self.of(Subject::Value(key, value))
    }

    /// The scenario's name for a successful answer. The name says what the client gets, such as *ticket*.
    pub fn answer(self, answer: Answer) -> Option<String> {
        let Answer::Done { value } = answer else { return None };
        self.of(Subject::Answer(value?))
    }

    /// The name of the value that a request tries to write, such as *Ana*.
    pub fn written(self, operation: Operation) -> Option<String> {
        let (Operation::Set { key, value } | Operation::Swap { key, value, .. }) = operation else {
            return None;
        };
        self.value(key, value)
    }

    /// Describes a request, such as *seat → Ana*. A read becomes a question such as *Is the seat free?*, where *free* is the name of
    /// the value 0.
    pub fn request(self, operation: Operation) -> Option<String> {
        if let Operation::Get { key } = operation {
            return Some(tr!("Is the {} {}?", key_name(key), self.value(key, 0)?));
        }
        Some(format!("{} → {}", key_name(operation.key()), self.written(operation)?))
    }

    /// Describes an entry's command: either the client's request, or an everyday word for an entry that Raft creates itself.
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

    /// Describes a server's snapshot by its content, such as *snapshot (seat: Ana)*.
    pub fn snapshot(self, host: &Host) -> Option<String> {
        let key = self.key()?;
        Some(tr!("snapshot ({})", self.state(key, KeyValue::from_bytes(&host.snapshot()?.data)?.get(key)?)))
    }

    /// A key with its value: *seat: Ana*.
    pub fn state(self, key: Key, value: i64) -> String {
        tr!("{}: {}", key_name(key), self.value(key, value).unwrap_or_else(|| value.to_string()))
    }
}

/// The name of a key, translated into the reader's language.
pub fn key_name(key: Key) -> String {
    lesson_line(&key.to_string())
}

/// The client operation in an entry's command, if it contains one.
pub fn operation_in(command: &Command) -> Option<Operation> {
    if let Command::Client(command) = command { Operation::from_bytes(&command.bytes) } else { None }
}

/// The words that a sentence uses for an entry. An entry that holds a real `set` request is named by that operation. Any other entry,
/// including a placeholder in a log that was set by hand, is named by its index.
pub fn entry_name(entry: &Entry) -> String {
    match operation_in(&entry.command) {
        Some(operation @ Operation::Set { .. }) if !World::is_filler(&entry.command) => {
            text::operation(operation)
        }
        _ => tr!("entry {}", entry.index),
    }
}

/// Whether a request had no effect. The answer to a `cas` (compare-and-swap) contains the value that the key had. If that differs from the
/// expected value, the `cas` failed.
pub fn is_refused(operation: Operation, answer: Answer) -> bool {
    match (operation, answer) {
        (Operation::Swap { expected, .. }, Answer::Done { value }) => value != Some(expected),
        _ => !answer.took_effect(),
    }
}

/// Whether a server has applied the entry at `index`, and that entry is a `cas` that had no effect.
pub fn was_refused(host: &Host, index: LogIndex) -> bool {
    let operation_at = |index| operation_in(&host.log().entry(LogIndex(index))?.command);
    let Some(Operation::Swap { key, expected, .. }) = operation_at(index.0) else { return false };
    let mut before = KeyValue::default();
    (1..index.0).filter_map(operation_at).for_each(|operation| _ = before.apply(ClientId(0), operation));
    // If a snapshot has replaced earlier entries, they can't be replayed, so the key's previous value is unknown.
    let is_known = host.log().base_index() == LogIndex::ZERO;
    is_known
        && host.server().is_some_and(|server| index <= server.state().last_applied())
        && before.get(key) != Some(expected)
}

/// The label of an entry's cell in the table of logs. Configurations get a short label, because a cell has no room for all members.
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
        // An entry that was placed directly into a log has no meaningful command.
        command if *command == Command::Unknown || World::is_filler(command) => String::new(),
        // Spell out an `add` operation in words only if a scenario is open. In free play, the cell shows the request as it was typed.
        _ if let Some(Operation::Add { key, by }) = operation_in(command)
            && !names.0.lines.is_empty() =>
        {
            let is_usual_key = names.key() == Some(key) || key.to_string() == "x";
            if is_usual_key { tr!("add {by}") } else { tr!("add {by} to {key}") }
        }
        command => text::entry_label(command),
    }
}

/// Describes what a configuration entry changes, such as *add S6*, or *+S6* in the narrow cells of free play. Returns `None` if there
/// is no short description.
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
