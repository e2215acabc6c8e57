//! What Raft's rules compare.

use std::cmp::Ordering;

use language::tr;
use raft::{Duration, LogIndex, Membership, ServerId, ServerSet, Term};

use crate::explain::variables::{EntryId, Value};
use crate::servers::halves;
use crate::text;

/// A check that a Raft rule requires a server to make, such as comparing two terms.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Check {
    /// The values that are compared.
    pub comparison: Comparison,
    /// Whether a flaw (a deliberate bug) makes the server skip this check.
    pub is_skipped: bool,
}

/// A question that a server asks itself, with the values that answer it. `own` is the deciding server's value before the step, and `theirs`
/// is the value in the message.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the fields are explained above")]
pub enum Comparison {
    /// Is the sender's term at least my own (§5.1)?
    Terms { sender: ServerId, theirs: Term, own: Term },
    /// Is my vote in the candidate's term either still free or already given to this candidate (§5.2)?
    Vote { sender: ServerId, own: Option<ServerId> },
    /// Is the candidate's log at least as up-to-date as mine (§5.4.1)?
    LastEntries { sender: ServerId, theirs: EntryId, own: EntryId },
    /// Is the candidate's log at least as long as mine? Only a server with the flaw `CompareLogByIndexOnly` asks this.
    Lengths { sender: ServerId, theirs: LogIndex, own: LogIndex },
    /// Do both logs have the same entry at `index` (§5.3)?
    Entries { sender: ServerId, index: LogIndex, theirs: Held, own: Held },
    /// Is my commit index behind the leader's?
    Commits { sender: ServerId, theirs: LogIndex, own: LogIndex },
    /// Are my votes a majority (§5.2)?
    Votes { granted: ServerSet, refused: ServerSet, members: Membership },
    /// Does a majority have the entry at `index` (§5.3)? `stored` holds each voter's matchIndex or, for the leader itself, the last index
    /// on its disk.
    Copies { index: LogIndex, stored: Vec<(ServerId, LogIndex)>, members: Membership },
    /// Is the entry that I want to commit from my own term (§5.4.2)?
    EntryTerm { entry: Term, own: Term },
    /// Has my election timeout elapsed (§5.2)?
    Timer { timeout: Duration },
}

/// What a log has at an index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Held {
    /// An entry of this term.
    Entry(Term),
    /// No entry, because the log ends before this index.
    Nothing,
    /// Either a different entry than the leader's, or no entry. In basic Raft (Figure 2), a follower's rejection doesn't say which.
    Other,
}

/// Two compared values, with the comparison sign (such as `<` or `=`) to show between them.
#[derive(PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the names say all")]
pub struct Pair {
    pub theirs: Side,
    pub sign: char,
    pub own: Side,
}

/// One of the two values in a `Pair`.
#[derive(PartialEq, Eq, Debug)]
pub struct Side {
    /// A label that says whose value this is, such as *S4's last*.
    pub label: String,
    /// The value as text, such as *term 1*.
    pub value: String,
    /// The term that determines the color in which the value is shown.
    pub term: Option<Term>,
    /// The log index that the value refers to, if any.
    pub index: Option<LogIndex>,
}

impl From<Option<Term>> for Held {
    fn from(term: Option<Term>) -> Held {
        term.map_or(Held::Nothing, Held::Entry)
    }
}

impl Comparison {
    /// Whether the answer to the comparison's question is yes.
    pub fn holds(&self) -> bool {
        match self {
            Comparison::Terms { theirs, own, .. } => theirs >= own,
            Comparison::Vote { sender, own } => own.is_none_or(|vote| vote == *sender),
            Comparison::LastEntries { theirs, own, .. } => theirs >= own,
            Comparison::Lengths { theirs, own, .. } => theirs >= own,
            Comparison::Entries { theirs, own, .. } => theirs == own,
            Comparison::Commits { theirs, own, .. } => theirs > own,
            Comparison::Votes { members, .. } | Comparison::Copies { members, .. } => {
                members.is_quorum(self.counted())
            }
            Comparison::EntryTerm { entry, own } => entry == own,
            Comparison::Timer { .. } => true,
        }
    }

    /// The servers that count toward a majority.
    pub fn counted(&self) -> ServerSet {
        match self {
            Comparison::Votes { granted, .. } => *granted,
            Comparison::Copies { index, stored, .. } => {
                stored.iter().filter(|(_, last)| last >= index).map(|(server, _)| *server).collect()
            }
            _ => ServerSet::EMPTY,
        }
    }

    /// The index of the deciding server's own entry, if the comparison is between two logs.
    pub fn own_index(&self) -> Option<LogIndex> {
        match *self {
            Comparison::LastEntries { own: EntryId { index, .. }, .. }
            | Comparison::Lengths { own: index, .. }
            | Comparison::Entries { index, .. } => Some(index),
            _ => None,
        }
    }

    /// The comparison, phrased as a question that the server asks itself.
    pub fn question(&self) -> String {
        match self {
            Comparison::Terms { .. } => tr!("Whose term is later?"),
            Comparison::Vote { .. } => tr!("Can I still vote?"),
            Comparison::LastEntries { .. } => tr!("Is its log up-to-date?"),
            Comparison::Lengths { .. } => tr!("Is its log as long as mine?"),
            Comparison::Entries { index, .. } => tr!("Is entry {index} the same?"),
            Comparison::Commits { .. } => tr!("Is my commit index behind?"),
            Comparison::Votes { .. } => tr!("Do I have a majority?"),
            Comparison::Copies { index, .. } => tr!("Is entry {index} on a majority?"),
            Comparison::EntryTerm { .. } => tr!("Is the entry from my term?"),
            Comparison::Timer { .. } => tr!("Has my timer run out?"),
        }
    }

    /// The two compared values, for comparisons that are shown as a pair.
    pub fn pair(&self) -> Option<Pair> {
        Some(match *self {
            Comparison::Terms { sender, theirs, own } => Pair {
                theirs: Side::term(tr!("{sender} has"), theirs),
                sign: sign(theirs.cmp(&own)),
                own: Side::term(tr!("I have"), own),
            },
            Comparison::LastEntries { sender, theirs, own } => {
                let has_same_term = theirs.term == own.term;
                Pair {
                    theirs: Side::last(tr!("{sender}'s last"), theirs, has_same_term),
                    sign: sign(theirs.cmp(&own)),
                    own: Side::last(tr!("my last"), own, has_same_term),
                }
            }
            Comparison::Entries { sender, index, theirs, own } => Pair {
                theirs: Side::held(tr!("{sender}'s log"), index, theirs),
                sign: if theirs == own { '=' } else { '≠' },
                own: Side::held(tr!("my log"), index, own),
            },
            Comparison::Lengths { sender, theirs, own } | Comparison::Commits { sender, theirs, own } => {
                Pair {
                    theirs: Side::plain(tr!("{sender} has"), tr!("up to {}", theirs)),
                    sign: sign(theirs.cmp(&own)),
                    own: Side::plain(tr!("I have"), tr!("up to {}", own)),
                }
            }
            _ => return None,
        })
    }

    /// The compared values, as one line of text.
    pub fn numbers(&self) -> String {
        match *self {
            Comparison::Vote { own, .. } => format!("votedFor = {}", Value::Server(own).words()),
            Comparison::Votes { members, .. } | Comparison::Copies { members, .. } => {
                share(self.counted(), members)
            }
            Comparison::EntryTerm { entry: term, own } => {
                format!("{} {} currentTerm {own}", tr!("term {term}"), sign(term.cmp(&own)))
            }
            Comparison::Timer { timeout } => tr!("waited {} ms", timeout.as_millis()),
            _ => self.pair().map_or_else(String::new, |Pair { theirs, sign, own }| {
                format!(
                    "{} {sign} {}",
                    tr!("{}: {}", theirs.label, theirs.value),
                    tr!("{}: {}", own.label, own.value)
                )
            }),
        }
    }
}

impl Side {
    fn plain(label: String, value: String) -> Side {
        Side { label, value, term: None, index: None }
    }

    fn term(label: String, term: Term) -> Side {
        Side { term: Some(term), ..Side::plain(label, tr!("term {term}")) }
    }

    /// Describes the last entry of a log. If both logs end in the same term, the index decides (§5.4.1), so show the index instead of the
    /// term.
    fn last(label: String, EntryId { term, index }: EntryId, has_same_term: bool) -> Side {
        if index == LogIndex::ZERO {
            return Side::plain(label, tr!("no entry"));
        }
        let value = if has_same_term { tr!("entry {index}") } else { tr!("term {term}") };
        Side { label, value, term: Some(term), index: Some(index) }
    }

    fn held(label: String, index: LogIndex, held: Held) -> Side {
        let side = match held {
            Held::Entry(term) => Side::term(label, term),
            Held::Nothing => Side::plain(label, tr!("no entry")),
            Held::Other => Side::plain(label, "?".to_owned()),
        };
        Side { index: Some(index), ..side }
    }
}

fn sign(order: Ordering) -> char {
    match order {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    }
}

/// Formats how many of the voters are in `servers`, as in *2 of 5, needs 3*. In a joint configuration, the old and the new voters are
/// counted separately (§6).
fn share(servers: ServerSet, members: Membership) -> String {
    let some = servers.intersection(members.voters).len();
    let all = members.voters.len();
    let majority = raft::majority(members.voters);
    match halves(servers, members) {
        Some(halves) => text::halves(halves).join(language::translated(", ")),
        None if some < majority => tr!("{some} of {all}, needs {majority}"),
        None => tr!("{} of {}", some, all),
    }
}
