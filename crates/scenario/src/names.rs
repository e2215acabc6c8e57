//! Keywords and their values, for parsing and printing.

use crate::{Compare, MessageKind, QuizAnswer, ServerRole, Servers, Symbol};

pub(crate) const SERVERS: [(&str, Servers); 6] = [
    ("leader", Servers::Leader),
    ("followers", Servers::Followers),
    ("minority", Servers::Minority),
    ("majority", Servers::Majority),
    ("members", Servers::Members),
    ("all", Servers::All),
];

pub(crate) const ROLES: [(&str, ServerRole); 6] = [
    ("follower", ServerRole::Follower),
    ("candidate", ServerRole::Candidate),
    ("leader", ServerRole::Leader),
    ("running", ServerRole::Running),
    ("crashed", ServerRole::Crashed),
    ("paused", ServerRole::Paused),
];

pub(crate) const SYMBOLS: [(&str, Symbol); 9] = [
    ("timers", Symbol::Timers),
    ("commits", Symbol::Commits),
    ("indexes", Symbol::Indexes),
    ("delays", Symbol::Delays),
    ("logs", Symbol::Logs),
    ("disks", Symbol::Disks),
    ("matches", Symbol::Matches),
    ("majorities", Symbol::Majorities),
    ("serials", Symbol::Serials),
];

pub(crate) const KINDS: [(&str, MessageKind); 13] = [
    ("RequestVote", MessageKind::RequestVote),
    ("PreVote", MessageKind::PreVote),
    ("RequestVoteReply", MessageKind::RequestVoteReply),
    ("PreVoteReply", MessageKind::PreVoteReply),
    ("AppendEntries", MessageKind::AppendEntries),
    ("Heartbeat", MessageKind::Heartbeat),
    ("Entries", MessageKind::Entries),
    ("AppendEntriesReply", MessageKind::AppendEntriesReply),
    ("InstallSnapshot", MessageKind::InstallSnapshot),
    ("InstallSnapshotReply", MessageKind::InstallSnapshotReply),
    ("TimeoutNow", MessageKind::TimeoutNow),
    ("Request", MessageKind::Request),
    ("Answer", MessageKind::Answer),
];

pub(crate) const COMPARISONS: [(&str, Compare); 5] = [
    ("=", Compare::Equal),
    ("<", Compare::Less),
    ("<=", Compare::AtMost),
    (">", Compare::More),
    (">=", Compare::AtLeast),
];

pub(crate) const ANSWERS: [(&str, QuizAnswer); 3 + QuizAnswer::MAX_CHOICES] = [
    ("yes", QuizAnswer::Yes),
    ("no", QuizAnswer::No),
    ("none", QuizAnswer::None),
    ("A", QuizAnswer::Choice(0)),
    ("B", QuizAnswer::Choice(1)),
    ("C", QuizAnswer::Choice(2)),
    ("D", QuizAnswer::Choice(3)),
    ("E", QuizAnswer::Choice(4)),
    ("F", QuizAnswer::Choice(5)),
    ("G", QuizAnswer::Choice(6)),
    ("H", QuizAnswer::Choice(7)),
];

/// Looks up a keyword in `table`, and returns its value.
pub(crate) fn value_of<T: Clone>(table: &[(&'static str, T)], word: &str) -> Option<T> {
    table.iter().find(|(name, _)| *name == word).map(|(_, value)| value.clone())
}

/// The word for a value.
pub(crate) fn name_of<T: Copy + PartialEq>(table: &[(&'static str, T)], value: T) -> &'static str {
    table.iter().find(|(_, other)| *other == value).map_or("none", |(name, _)| name)
}

/// The words of a table.
pub(crate) fn words_of<T>(table: &[(&'static str, T)]) -> Vec<&'static str> {
    table.iter().map(|(name, _)| *name).collect()
}
