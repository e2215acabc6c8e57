//! Runs a scenario to its end.

use raft::Time;
use scenario::Scenario;
use sim::SetupError;

use crate::{Experiment, Item, Outcome};

/// Runs a scenario to its end, and passes each item of the event log to `watch` as it happens. Then runs the scenario's
/// [asides](Experiment::asides) (its side runs) without calling `watch`, and adds their failures to the outcome.
///
/// # Errors
///
/// If the setup is invalid. A parsed scenario always has a valid one.
pub fn run(scenario: &Scenario, watch: &mut dyn FnMut(&Experiment, &Item)) -> Result<Outcome, SetupError> {
    let mut experiment = Experiment::new(scenario.clone())?;
    let mut reported = 0;
    let mut has_ended = |now: &Experiment| {
        now.feed().since(reported, true).into_iter().for_each(|item| watch(now, item));
        reported = now.feed().count();
        now.director().has_ended()
    };
    if !has_ended(&experiment) {
        experiment.run(Time::from_micros(u64::MAX), u64::MAX, has_ended);
    }
    let mut outcome = experiment.outcome();
    outcome.failures.extend(experiment.failures_of_asides());
    Ok(outcome)
}
