//! A server's state variables from Figure 2, plus its role and the leader that it knows of.

use language::{tr, translated};
use raft::{LogIndex, ServerId, Term};
use sim::{Host, HostLog, Status};

use crate::text;

/// The term and the index, which together identify an entry (§5.3). If you compare the last entries of two logs, the greater `EntryId`
/// belongs to the more up-to-date log (§5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct EntryId {
    /// The term in which the entry was created.
    pub term: Term,
    /// The entry's index. The last index of an empty log is 0.
    pub index: LogIndex,
}

impl EntryId {
    pub(super) fn last_of(log: HostLog<'_>) -> EntryId {
        EntryId { term: log.last_term(), index: log.last_index() }
    }
}

/// A variable of a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the names are those of the paper")]
pub enum Variable {
    Role,
    CurrentTerm,
    VotedFor,
    Log,
    MatchIndex(ServerId),
    NextIndex(ServerId),
    CommitIndex,
    LastApplied,
    Leader,
}

/// The value of a variable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Value {
    /// A role.
    Role(Status),
    /// A term or an index.
    Number(u64),
    /// A server, or none.
    Server(Option<ServerId>),
    /// A log, represented by its last entry.
    Log(EntryId),
}

/// A variable whose value changed in a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the names say all")]
pub struct Change {
    pub variable: Variable,
    pub old: Value,
    pub new: Value,
}

impl Variable {
    /// The variable's value on the simulated machine `host`, or `None` if the server there doesn't have the variable. A crashed server only
    /// has the variables that are stored on its disk.
    pub fn of(self, host: &Host) -> Option<Value> {
        let progress = |id| Some(host.leading()?.1.followers().find(|(follower, _)| *follower == id)?.1);
        Some(match self {
            Variable::Role => Value::Role(host.status()),
            Variable::CurrentTerm => Value::Number(host.term().0),
            Variable::VotedFor => Value::Server(host.vote()),
            Variable::Log => Value::Log(EntryId::last_of(host.log())),
            Variable::MatchIndex(follower) => Value::Number(progress(follower)?.match_index.0),
            Variable::NextIndex(follower) => Value::Number(progress(follower)?.next_index.0),
            Variable::CommitIndex => Value::Number(host.server()?.state().commit_index().0),
            Variable::LastApplied => Value::Number(host.server()?.state().last_applied().0),
            Variable::Leader => Value::Server(host.server()?.leader()),
        })
    }

    /// Whether the variable is persistent state, and its current value hasn't been written to the disk yet.
    pub fn is_unsaved(self, host: &Host) -> bool {
        let disk = host.disk().held();
        match self {
            Variable::CurrentTerm => disk.current_term != host.term(),
            Variable::VotedFor => disk.voted_for != host.vote(),
            Variable::Log => HostLog::OnDisk(disk).end() != host.log().end(),
            _ => false,
        }
    }

    /// The variable's display name, which is its name in Figure 2 if it appears there.
    pub fn name(self) -> String {
        match self {
            Variable::Role => tr!("role"),
            Variable::CurrentTerm => "currentTerm".to_owned(),
            Variable::VotedFor => "votedFor".to_owned(),
            Variable::Log => "log[ ]".to_owned(),
            Variable::MatchIndex(follower) => format!("matchIndex[{follower}]"),
            Variable::NextIndex(follower) => format!("nextIndex[{follower}]"),
            Variable::CommitIndex => "commitIndex".to_owned(),
            Variable::LastApplied => "lastApplied".to_owned(),
            Variable::Leader => tr!("leader"),
        }
    }
}

impl Value {
    /// The value as a single word or number. A log is shown as its length.
    pub fn words(self) -> String {
        match self {
            Value::Role(role) => translated(role.name()).to_owned(),
            Value::Number(number) => number.to_string(),
            Value::Server(server) => translated(&text::server(server)).to_owned(),
            Value::Log(last) => last.index.to_string(),
        }
    }
}

impl Change {
    /// How a variable differs between two states of a server. `None` if it is unchanged, or if either state lacks the variable.
    pub fn of(variable: Variable, before: &Host, after: &Host) -> Option<Change> {
        let old = variable.of(before)?;
        let new = variable.of(after)?;
        (old != new).then_some(Change { variable, old, new })
    }

    /// All variables that differ between two states of a server, ordered so that causes come before their effects.
    pub(super) fn all(before: &Host, after: &Host) -> Vec<Change> {
        let mut variables = vec![Variable::Role, Variable::CurrentTerm, Variable::VotedFor, Variable::Log];
        for follower in after.membership().all().iter() {
            variables.extend([Variable::MatchIndex(follower), Variable::NextIndex(follower)]);
        }
        variables.extend([Variable::CommitIndex, Variable::LastApplied, Variable::Leader]);
        variables.into_iter().filter_map(|variable| Change::of(variable, before, after)).collect()
    }

    /// Formats the change, as in *3 → 4*.
    pub fn words(self) -> String {
        match (self.old, self.new) {
            (Value::Log(old), Value::Log(new)) if old.index == new.index => {
                tr!("term {} → {}", old.term, new.term)
            }
            (old, new) => format!("{} → {}", old.words(), new.words()),
        }
    }
}
