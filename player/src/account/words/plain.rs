//! Simplified descriptions of episodes (such as an election or a request), for beginners and for the start page. They don't mention term
//! numbers, logs or durations.

use experiment::Fate;
use language::tr;
use raft::{Reason, ServerId};

use super::election::in_vain;
use super::{Speaker, Words};
use crate::Situation;
use crate::account::{Election, ElectionOutcome, Kind};
use crate::explain::situation::have_crashed;
use crate::servers::has_entry;

impl Speaker<'_> {
    pub(super) fn for_beginner(&self) -> Words {
        let only = |headline| Words::new(headline, String::new());
        match &self.episode.kind {
            Kind::Election(election) => self.plain_election(election),
            Kind::Request(request)
                if request.receipt.fate == Fate::Done && request.commit.is_some() && !request.is_harmed() =>
            {
                only(tr!("{} is safe.", self.name(request.receipt.operation)))
            }
            Kind::Request(request) if request.receipt.fate == Fate::Waiting && !self.outlook.is_blocked() => {
                only(tr!("{} has no answer yet.", self.name(request.receipt.operation)))
            }
            Kind::Repair(repair) if self.episode.is_open() && !self.outlook.is_blocked() => {
                only(tr!("The leader sends {} what it missed.", repair.follower))
            }
            Kind::Repair(repair) if repair.is_complete => only(tr!("{} has caught up.", repair.follower)),
            Kind::StepDown { leader, reason: Reason::HigherTerm { .. }, .. } => {
                only(tr!("{leader} heard about a newer election and stepped down."))
            }
            Kind::Action { .. } => self.words(),
            _ => only(self.words().headline),
        }
    }

    fn plain_election(&self, election: &Election) -> Words {
        let only = |headline| Words::new(headline, String::new());
        let ((candidates, _), hopeless) = self.candidates();
        match election.outcome {
            Some(ElectionOutcome::Won { leader, .. }) => {
                Words::new(tr!("{leader} won the election."), self.has_all(leader))
            }
            Some(ElectionOutcome::Prevailed { leader, .. }) => only(tr!("{} is the leader.", leader)),
            None if election.is_leaderless() && self.outlook.is_blocked() => {
                match Situation::of(self.world) {
                    Situation::TooFew(..) => self.blocked(),
                    _ => only(self.blocked().headline),
                }
            }
            None if self.tie(election).is_some() => Words::new(
                tr!("The vote is split, so there is no winner."),
                tr!("The servers will try again."),
            ),
            // Too few servers are running for a majority, so a candidate can only win with votes that were sent before a crash.
            None if !candidates.is_empty() && matches!(Situation::of(self.world), Situation::TooFew(..)) => {
                only(tr!("{}.", Situation::Election(candidates).headline()))
            }
            None if !candidates.is_empty() => Words::new(
                tr!("{}.", Situation::Election(candidates).headline()),
                tr!("A candidate needs votes from a majority to become the leader."),
            ),
            None if !hopeless.is_empty() => only(in_vain(hopeless)),
            None if !election.is_leaderless() => only(crate::roles(self.world)),
            None => {
                let crashed = have_crashed(self.world.servers_where(&|host| host.server().is_none()));
                Words::new(
                    self.no_leader(),
                    crashed + &tr!("The first server whose timer runs out asks for votes."),
                )
            }
        }
    }

    /// A sentence saying that the new leader has every saved write (Leader Completeness, §5.4). Empty if nothing is committed yet or the
    /// claim may be false. Because of Log Matching, it is enough to check the last committed entry.
    fn has_all(&self, leader: ServerId) -> String {
        let (term, index) = self.run.chronicle().committed();

        let holds = index.0 > 0
            && self.run.judges().violations().is_empty()
            && self.world.host(leader).is_some_and(|host| has_entry(host, (term, index)));
        if holds { tr!("It has every write that was saved.") } else { String::new() }
    }
}
