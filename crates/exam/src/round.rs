//! What happens in one term.

use language::{gap, tr};
use raft::{ServerId, ServerSet};

use crate::logs::{common, id, names, place, rank};

/// A server is elected, adds entries, and copies its log up to some index to some followers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Round {
    /// The term.
    pub term: u64,
    /// The leader.
    pub leader: ServerId,
    /// The other servers that vote for it.
    pub voters: ServerSet,
    /// The length of its log when it is elected.
    pub inherits: usize,
    /// The number of entries that it adds.
    pub adds: usize,
    /// The followers whose logs change, each with its new length.
    pub copies: Vec<(ServerId, usize)>,
}

impl Round {
    /// Plays a round on these logs. The leader gets the votes of the first servers that may vote, and would.
    pub(crate) fn play(
        logs: &mut [Vec<u64>],
        (term, leader, adds): (u64, usize, usize),
        may_vote: impl Fn(usize) -> bool,
        copies: impl IntoIterator<Item = (usize, usize)>,
    ) -> Round {
        let inherits = logs[leader].len();
        let votes = |voter: &usize| {
            *voter != leader && may_vote(*voter) && rank(&logs[*voter]) <= rank(&logs[leader])
        };
        let voters = (0..logs.len()).filter(votes).take(logs.len() / 2).map(id).collect();
        logs[leader].resize(inherits + adds, term);
        let mut round = Round { term, leader: id(leader), voters, inherits, adds, copies: Vec::new() };
        for (follower, length) in copies {
            // A follower deletes nothing without a conflict (§5.3).
            if common(&logs[follower], &logs[leader]) < length {
                logs[follower] = logs[leader][..length].to_vec();
                round.copies.push((id(follower), length));
            }
        }
        round
    }

    /// Changes the logs as this round does.
    pub(crate) fn apply(&self, logs: &mut [Vec<u64>]) {
        let copies = self.copies.iter().map(|(server, length)| (place(*server), *length));
        Round::play(logs, (self.term, place(self.leader), self.adds), |_| true, copies);
    }

    /// The logs after these rounds, in a cluster of this size.
    #[must_use]
    pub fn replay(rounds: &[Round], servers: usize) -> Vec<Vec<u64>> {
        let mut logs = vec![Vec::new(); servers];
        rounds.iter().for_each(|round| round.apply(&mut logs));
        logs
    }

    /// The election and the new entries, in words.
    pub(crate) fn election(&self) -> String {
        let (Round { term, leader, .. }, voters) = (self, names(self.voters));
        let (first, last) = (self.inherits + 1, self.inherits + self.adds);
        match self.adds {
            0 => tr!("{leader} wins term {term} with the support of {voters}, and adds no entry."),
            1 => tr!("{leader} wins term {term} with the support of {voters}, and adds entry {last}."),
            _ => tr!(
                "{leader} wins term {term} with the support of {voters}, and adds entries {first} to {last}."
            ),
        }
    }

    /// The copies, in words. There may be none.
    pub(crate) fn replication(&self) -> Option<String> {
        let mut lengths: Vec<usize> = self.copies.iter().map(|(_, length)| *length).collect();
        lengths.sort_unstable();
        lengths.dedup();
        let part = |&length: &usize| {
            let followers = self.copies.iter().filter(|copy| copy.1 == length).map(|copy| copy.0).collect();
            tr!("to {} up to entry {length}", names(followers))
        };
        let parts: Vec<String> = lengths.iter().rev().map(part).collect();
        (!parts.is_empty()).then(|| tr!("{} copies its log {}.", self.leader, parts.join(&tr!(", and "))))
    }

    /// All of it, in words.
    #[must_use]
    pub fn sentence(&self) -> String {
        [Some(self.election()), self.replication()].into_iter().flatten().collect::<Vec<_>>().join(gap())
    }
}
