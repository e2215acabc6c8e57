//! Who would vote for whom in the next election (§5.4.1).

use language::tr;
use raft::{ServerId, ServerSet};

use crate::logs::{Logs, id, names, rank};

/// Whether a server can win.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Chance {
    /// A majority would vote for it.
    Can,
    /// Too many would refuse.
    Cannot,
    /// That depends on logs that aren't given.
    Depends,
}

/// The answer of a voter whose log is given.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ballot {
    /// The voter.
    pub voter: ServerId,
    /// Whether it would vote for the candidate.
    pub is_yes: bool,
    /// The comparison that decides.
    pub reason: String,
}

/// How a server would fare, if it asked first in a term that is new to all.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidacy {
    /// The server.
    pub candidate: ServerId,
    /// Whether it can win.
    pub chance: Chance,
    /// The answers of the other servers.
    pub ballots: Vec<Ballot>,
}

impl Ballot {
    /// The answer, with its reason.
    #[must_use]
    pub fn sentence(&self) -> String {
        let Ballot { voter, reason, .. } = self;
        if self.is_yes { tr!("{voter} votes for it. {reason}") } else { tr!("{voter} refuses. {reason}") }
    }
}

impl Candidacy {
    /// The servers that would vote for it, itself included.
    #[must_use]
    pub fn voters(&self) -> ServerSet {
        self.ballots
            .iter()
            .filter(|ballot| ballot.is_yes)
            .map(|ballot| ballot.voter)
            .chain([self.candidate])
            .collect()
    }

    /// Its chance, in a sentence.
    #[must_use]
    pub fn sentence(&self, logs: &Logs) -> String {
        let (candidate, votes, all) = (self.candidate, self.voters().len(), logs.0.len());
        match self.chance {
            Chance::Can => tr!("{candidate} can win: {} would vote for it.", names(self.voters())),
            Chance::Cannot => {
                tr!(
                    "{candidate} can't win: {} of the {all} servers would refuse to vote for it.",
                    self.ballots.len() + 1 - votes as usize
                )
            }
            Chance::Depends => tr!("Whether {candidate} can win depends on logs that aren't given."),
        }
    }
}

impl Logs {
    /// How each server would fare in the next election.
    #[must_use]
    pub fn candidacies(&self) -> Vec<Candidacy> {
        let candidacy = |(place, server): (usize, &crate::GivenServer)| {
            let candidate = id(place);
            let others = self.known().filter(|(voter, _)| *voter != candidate);
            let ballots: Vec<Ballot> =
                others.filter_map(|voter| Some(ballot((candidate, server.log.as_deref()?), voter))).collect();
            let yes = ballots.iter().filter(|ballot| ballot.is_yes).count();
            let chance = match () {
                () if self.majority() <= yes + 1 => Chance::Can,
                () if self.0.len() - (ballots.len() - yes) < self.majority() => Chance::Cannot,
                () => Chance::Depends,
            };
            Candidacy { candidate, chance, ballots }
        };
        self.0.iter().enumerate().map(candidacy).collect()
    }
}

fn ballot((candidate, theirs): (ServerId, &[u64]), (voter, own): (ServerId, &[u64])) -> Ballot {
    let [(their_term, their_length), (term, length)] = [theirs, own].map(rank);
    let reason = match () {
        () if own.is_empty() => tr!("Its log is empty."),
        () if theirs.is_empty() => tr!("{candidate}'s log is empty, but this server's log isn't."),
        () if term != their_term => {
            tr!("Its log ends in term {term}, and {candidate}'s log ends in term {their_term}.")
        }
        () if length != their_length => {
            tr!(
                "Both logs end in term {term}. Its log ends at entry {length}, and {candidate}'s log ends at entry \
                 {their_length}."
            )
        }
        () => tr!("The logs are equal."),
    };
    Ballot { voter, is_yes: rank(own) <= rank(theirs), reason }
}
