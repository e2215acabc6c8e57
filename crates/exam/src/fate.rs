//! What can become of an entry: which logs future leaders can have.
//!
//! It isn't enough to ask who can win the next election. A leader can replace a follower's last entries with older ones, and
//! that follower then votes for a server that it had refused.

use std::collections::{BTreeSet, VecDeque};

use language::tr;
use raft::ServerSet;

use crate::logs::{Logs, can_win, common, has, names, rank};
use crate::round::Round;

/// The most states of the cluster that a search for a future looks at.
const MAX_STATES: usize = 20_000;

/// What can become of an entry, if no message is on its way, the members stay the same, and no disk loses anything.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fate {
    /// It is in the log of every future leader.
    Safe,
    /// It can go either way.
    Open {
        /// Rounds after which it is committed.
        kept: Vec<Round>,
        /// Rounds after which no server has it.
        lost: Vec<Round>,
    },
    /// No future leader has it, so it can never be committed.
    Doomed,
    /// That depends on logs that aren't given, or the search has reached its limit.
    Unknown,
}

impl Fate {
    /// Its name in JSON.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Fate::Safe => "safe",
            Fate::Open { .. } => "open",
            Fate::Doomed => "doomed",
            Fate::Unknown => "unknown",
        }
    }

    /// What it means for an entry.
    #[must_use]
    pub fn sentence(&self) -> String {
        match self {
            Fate::Safe => tr!(
                "This entry is safe. Only servers that have the entry can be elected, so every future leader will have it."
            ),
            Fate::Open { .. } => {
                tr!(
                    "This entry isn't committed, so no server may apply it yet. Depending on which server becomes the leader, the entry could be either committed or replaced."
                )
            }
            Fate::Doomed => {
                tr!(
                    "This entry can never be committed, because none of the servers that have it can become the leader."
                )
            }
            Fate::Unknown => tr!("We can't tell. It may depend on a log that isn't given."),
        }
    }

    /// What all fates rest on.
    #[must_use]
    pub fn assumptions() -> String {
        tr!(
            "The logs alone don't show whether a safe entry has already been committed. These answers assume that no messages are in flight, the members stay the same, no disk loses data, and no crash interrupts a write."
        )
    }
}

/// Entries in a row that have the same term, servers and fate.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outlook {
    /// The index of the first.
    pub first: usize,
    /// The index of the last.
    pub last: usize,
    /// Their term.
    pub term: u64,
    /// The servers that have them.
    pub holders: ServerSet,
    /// What can become of them. The rounds are those of the first.
    pub fate: Fate,
}

impl Outlook {
    /// Which entries they are.
    #[must_use]
    pub fn name(&self) -> String {
        let (Outlook { first, last, term, .. }, holders) = (self, names(self.holders));
        match first == last {
            true => tr!("Entry {first} from term {term}, on {holders}"),
            false => tr!("Each of entries {first} to {last} from term {term}, on {holders}"),
        }
    }
}

impl Logs {
    /// What can become of all entries.
    #[must_use]
    pub fn outlooks(&self) -> Vec<Outlook> {
        let mut all: Vec<Outlook> = Vec::new();
        for (index, term) in self.entries() {
            let holders = self.holders((index, term));
            match all
                .iter_mut()
                .find(|other| (other.last + 1, other.term, other.holders) == (index, term, holders))
            {
                // A future leader builds on one of the given logs, so they share their fate.
                Some(before) => before.last = index,
                None => all.push(Outlook {
                    first: index,
                    last: index,
                    term,
                    holders,
                    fate: self.fate((index, term)),
                }),
            }
        }
        all
    }

    /// What can become of the entry with this index and term. The logs must be ones that can occur.
    #[must_use]
    pub fn fate(&self, entry: (usize, u64)) -> Fate {
        let Some(logs) = self.0.iter().map(|server| server.log.as_deref()).collect::<Option<Vec<_>>>() else {
            return Fate::Unknown;
        };
        let leaders = possible_leaders(&logs);
        match [true, false].map(|has_it| leaders.iter().any(|log| has(log, entry) == has_it)) {
            [_, false] => Fate::Safe,
            [false, _] => Fate::Doomed,
            _ => match [true, false].map(|has_it| future(&logs, self.highest_term(), entry, has_it)) {
                [Some(kept), Some(lost)] => Fate::Open { kept, lost },
                _ => Fate::Unknown,
            },
        }
    }
}

/// The least up-to-date log that a leader can leave a follower with: it sends only the first entry that differs (§5.3).
fn lowered<'a>(follower: &'a [u64], leader: &'a [u64]) -> &'a [u64] {
    leader.get(..=common(follower, leader)).filter(|log| rank(log) < rank(follower)).unwrap_or(follower)
}

/// All given logs that a future leader can build on, and perhaps more: it pretends that each server keeps its log as a
/// candidate, and has the least up-to-date one that it can get as a voter.
fn possible_leaders<'a>(logs: &[&'a [u64]]) -> Vec<&'a [u64]> {
    let mut voters = logs.to_vec();
    loop {
        let leaders: Vec<&[u64]> = logs.iter().copied().filter(|log| can_win(log, &voters)).collect();
        let before = voters.clone();
        for (voter, own) in voters.iter_mut().zip(logs) {
            // By way of another leader's log, a server can lose any entry that some leader lacks.
            let kept = leaders.iter().map(|leader| common(own, leader)).min().unwrap_or(own.len());
            let lowest = leaders.iter().filter_map(|leader| leader.get(..=kept)).min_by_key(|log| rank(log));
            *voter = lowest.filter(|log| rank(log) < rank(voter)).unwrap_or(voter);
        }
        if before == voters {
            return leaders;
        }
    }
}

/// The fewest rounds that end with a leader that has the entry or lacks it, and that copies its log to all.
fn future(logs: &[&[u64]], term: u64, entry: (usize, u64), has_it: bool) -> Option<Vec<Round>> {
    let (mut seen, mut waiting) =
        (BTreeSet::from([logs.to_vec()]), VecDeque::from([(logs.to_vec(), Vec::new())]));
    while let Some((now, moves)) = waiting.pop_front() {
        let winners = || (0..now.len()).filter(|server| can_win(now[*server], &now));
        if let Some(last) = winners().find(|server| has(now[*server], entry) == has_it) {
            return Some(rounds(logs, term, &moves, last));
        }
        for leader in winners() {
            let lower: Vec<usize> =
                (0..now.len()).filter(|server| lowered(now[*server], now[leader]) != now[*server]).collect();
            for chosen in 1..1_usize << lower.len() {
                let (mut next, mut copies) = (now.clone(), Vec::new());
                for (_, &server) in lower.iter().enumerate().filter(|(bit, _)| chosen >> bit & 1 == 1) {
                    next[server] = lowered(now[server], now[leader]);
                    copies.push((server, next[server].len()));
                }
                if seen.len() < MAX_STATES && seen.insert(next.clone()) {
                    waiting.push_back((next, [moves.clone(), vec![(leader, copies)]].concat()));
                }
            }
        }
    }
    None
}

/// The rounds after `term` in which these leaders make these copies, and `last` then commits an entry of its own (§5.4.2).
fn rounds(logs: &[&[u64]], term: u64, moves: &[(usize, Vec<(usize, usize)>)], last: usize) -> Vec<Round> {
    let (mut logs, mut terms) = (logs.iter().map(|log| log.to_vec()).collect::<Vec<_>>(), term + 1..);
    let mut rounds: Vec<Round> = (moves.iter().zip(&mut terms))
        .map(|((leader, copies), term)| {
            Round::play(&mut logs, (term, *leader, 0), |_| true, copies.iter().copied())
        })
        .collect();
    let (servers, length) = (logs.len(), logs[last].len() + 1);
    rounds.push(Round::play(
        &mut logs,
        (terms.start, last, 1),
        |_| true,
        (0..servers).map(|server| (server, length)),
    ));
    rounds
}
