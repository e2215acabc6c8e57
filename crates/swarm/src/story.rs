//! A failing run as a scenario, and its failure in words.

use language::tr;
use scenario::{Claim, ClientFact, Condition, Fact, Scenario, Statement, Text, narrate_verdict, scenario_of};
use sim::{Action, ClusterAction};

use crate::{TrialFailure, TrialOutcome};

impl TrialFailure {
    /// The error message for the failure.
    #[must_use]
    pub fn told(&self) -> String {
        match self {
            TrialFailure::Violation(verdict) => {
                let sentence = narrate_verdict(verdict);
                tr!("{}: {}", sentence.headline, sentence.detail)
            }
            TrialFailure::Stuck { waited } => {
                tr!("no client got an answer within {} ms after healing", waited.as_millis())
            }
            TrialFailure::WaitsInVain { leader, to } => {
                tr!(
                    "{leader} keeps transferring leadership to {to}, which is not a voter, and doesn't accept requests"
                )
            }
            TrialFailure::LeftBehind { server, waited } => {
                tr!("{server} did not catch up within {} ms after healing", waited.as_millis())
            }
            TrialFailure::Guests { told, .. } => told.clone(),
            TrialFailure::LatePreVote { candidate, voter } => {
                tr!("{candidate} starts an election, but {voter} has not granted its last pre-vote")
            }
        }
    }
}

impl TrialOutcome {
    /// The scenario of a failing run. With a flaw, the scenario expects the failure. Without one, it fails like the run.
    #[must_use]
    pub fn scenario(&self, title: &str) -> Option<Scenario> {
        let failure = self.failure.as_ref()?;
        let deeds = self.exact();
        let mut scenario = scenario_of(&self.setup, &deeds, (self.events, self.end));
        let is_flawed = !self.setup.config.flaws.is_empty();
        let expected: Vec<Fact> = match failure {
            TrialFailure::Violation(_) if is_flawed => {
                self.broken.iter().copied().map(Fact::Violation).collect()
            }
            TrialFailure::Violation(_)
            | TrialFailure::WaitsInVain { .. }
            | TrialFailure::LeftBehind { .. }
            | TrialFailure::Guests { .. }
            | TrialFailure::LatePreVote { .. } => Vec::new(),
            TrialFailure::Stuck { .. } => {
                let waits = if is_flawed { ClientFact::Waits } else { ClientFact::Answered };
                last_client(&deeds).map(|client| Fact::Client(client, waits)).into_iter().collect()
            }
        };
        let mut statements: Vec<Statement> = scenario.lines.drain(..).map(|line| line.statement).collect();
        if !expected.is_empty() {
            let claims = expected.into_iter().map(|fact| Claim { not: false, fact }).collect();
            statements.push(Statement::Expect(Condition(claims)));
        }
        Some(Scenario::new(Text::new(title), scenario.setup, statements))
    }
}

/// The client of the last request, which is sent after healing.
fn last_client(deeds: &[(u64, raft::Time, Action)]) -> Option<raft::ClientId> {
    deeds.iter().rev().find_map(|(_, _, action)| match action {
        Action::Cluster(ClusterAction::Request { client, .. }) => Some(*client),
        _ => None,
    })
}
