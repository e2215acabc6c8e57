//! The short names of episodes, for the list and the timeline. Both also show the episodes after the cursor.

use experiment::Experiment;
use language::tr;

use super::{Voice, Words};
use crate::account::{Account, ElectionOutcome, Episode, Kind};
use crate::text::{capitalize, operation};

impl Episode {
    /// A word or two.
    pub fn name(&self) -> String {
        match &self.kind {
            Kind::Election(election) => match election.outcome {
                Some(ElectionOutcome::Won { leader, .. }) => tr!("{leader} won"),
                _ => capitalize(&tr!("election")),
            },
            Kind::Request(request) if request.receipt.operation.is_read() => tr!("Read"),
            Kind::Request(request) => operation(request.receipt.operation),
            Kind::Repair(repair) => tr!("Repair of {}'s log", repair.follower),
            Kind::Membership(_) => tr!("Membership change"),
            Kind::Violation { .. } => tr!("Broken guarantee"),
            Kind::Message(_) => capitalize(&tr!("message")),
            Kind::StepDown { .. } | Kind::Action { .. } | Kind::Failure { .. } => String::new(),
        }
    }

    /// Its words in the list. It may be from the end of the branch, but an outlook and a verdict are only known up to the cursor.
    pub fn listed_words(&self, run: &Experiment) -> Words {
        let needs_cursor = self.is_open() || matches!(self.kind, Kind::Violation { .. });
        let known = if needs_cursor {
            Account::of(run).and_then(|account| account.episode(self.number))
        } else {
            Some(self)
        };
        let mut words = known.map_or_else(
            || Words::new(self.name(), String::new()),
            |episode| episode.words(run, Voice::Visitor),
        );
        // The list has the duration in a column of its own.
        if let Some(ElectionOutcome::Won { leader, term, .. }) =
            self.election().and_then(|election| election.outcome)
        {
            words.headline = tr!("{leader} won the election for term {term}.");
        }
        words
    }
}
