//! Text about logs that don't match, and about commits.

use language::tr;
use raft::{LogIndex, Membership, ServerId, ServerSet, Term};

use super::words::{self, share};

/// Where two logs differ.
pub(super) fn mismatch(
    s: ServerId,
    leader: ServerId,
    index: LogIndex,
    leader_term: Term,
    own_term: Option<Term>,
) -> String {
    let theirs = tr!("{leader}'s entry {index} is from term {leader_term}");
    match own_term {
        Some(own) => tr!("{theirs}, {s}'s from term {own}."),
        None => tr!("{theirs}, but {s}'s log ends before that."),
    }
}

pub(super) fn why_committed(
    leader: ServerId,
    entry_term: Term,
    term: Term,
    holders: ServerSet,
    membership: Membership,
) -> String {
    let whose = if entry_term == term {
        tr!("The entry is from its own term, {term}")
    } else {
        tr!("The entry is from term {entry_term}, not from its own term {term}, but it ignores that")
    };
    tr!("{}. {whose}.", held_by(leader, holders, membership))
}

/// Names the voters that have an entry, and says whether they are a majority.
pub(super) fn held_by(leader: ServerId, holders: ServerSet, membership: Membership) -> String {
    tr!("As far as it knows, {}: {}", words::held_by(leader, holders, membership), share(membership, holders))
}
