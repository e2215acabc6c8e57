//! What Raft's rules compare.

use std::cmp::Ordering;

use language::tr;
use raft::{Duration, LogIndex, Membership, ServerId, ServerSet, Term};

use crate::explain::variables::{EntryId, Value};
use crate::servers::halves;
use crate::text;

/// A comparison that a rule asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Check {
    /// Its numbers.
    pub comparison: Comparison,
    /// Whether a flaw makes the server go on without it.
    pub is_skipped: bool,
}

/// A question with its numbers. `own` is the deciding server's from before the step, and `theirs` is from the message.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the fields are explained above")]
pub enum Comparison {
    /// Is the sender's term at least my own (§5.1)?
    Terms { sender: ServerId, theirs: Term, own: Term },
    /// Is my vote in the candidate's term free, or already its own (§5.2)?
    Vote { sender: ServerId, own: Option<ServerId> },
    /// Is the candidate's log at least as up-to-date (§5.4.1)?
    LastEntries { sender: ServerId, theirs: EntryId, own: EntryId },
    /// Is it at least as long? Only a flaw asks that.
    Lengths { sender: ServerId, theirs: LogIndex, own: LogIndex },
    /// Do both logs have the same entry there (§5.3)?
    Entries { sender: ServerId, index: LogIndex, theirs: Held, own: Held },
    /// Is my commit index behind?
    Commits { sender: ServerId, theirs: LogIndex, own: LogIndex },
    /// Are my votes a majority (§5.2)?
    Votes { granted: ServerSet, refused: ServerSet, members: Membership },
    /// Does a majority have this entry (§5.3)? `stored` has each voter's matchIndex, and what the leader's own disk has.
    Copies { index: LogIndex, stored: Vec<(ServerId, LogIndex)>, members: Membership },
    /// Is that entry from my own term (§5.4.2)?
    EntryTerm { entry: Term, own: Term },
    /// Has my election timeout elapsed (§5.2)?
    Timer { timeout: Duration },
}

/// What a log has at an index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Held {
    /// An entry of this term.
    Entry(Term),
    /// It ends before.
    Nothing,
    /// Not the leader's entry. A refusal of Figure 2 tells no more.
    Other,
}

/// Two values with the sign between them.
#[derive(PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the names say all")]
pub struct Pair {
    pub theirs: Side,
    pub sign: char,
    pub own: Side,
}

/// One of two values.
#[derive(PartialEq, Eq, Debug)]
pub struct Side {
    /// Whose it is: *S4's last*.
    pub label: String,
    /// *term 1*.
    pub value: String,
    /// The term whose color it has.
    pub term: Option<Term>,
    /// Its place in a log.
    pub index: Option<LogIndex>,
}

impl From<Option<Term>> for Held {
    fn from(term: Option<Term>) -> Held {
        term.map_or(Held::Nothing, Held::Entry)
    }
}

impl Comparison {
    /// Whether the answer is Yes.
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

    /// The index of the server's own entry that it compares with another log's.
    pub fn own_index(&self) -> Option<LogIndex> {
        match *self {
            Comparison::LastEntries { own: EntryId { index, .. }, .. }
            | Comparison::Lengths { own: index, .. }
            | Comparison::Entries { index, .. } => Some(index),
            _ => None,
        }
    }

    /// What the server asks itself.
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

    /// Its two values, if it has two.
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

    /// Its numbers in one line.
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

    /// Between equal terms, the index decides (§5.4.1).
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

/// *2 of 5, needs 3*. A joint configuration counts its old and its new voters (§6).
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
