//! Short names for episodes (groups of related events, such as an election or a write), for use on the timeline. The timeline also shows
//! episodes that lie after the run's current moment.

use language::tr;

use crate::account::{ElectionOutcome, Episode, Kind};
use crate::text::{capitalize, operation};

impl Episode {
    /// A label of a few words for the episode, such as *S1 won*. The label is empty if the episode is a leader stepping down, an action on
    /// the cluster, or a disk failure.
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
}
