//! Prints a failing run as a scenario.

use swarm::TrialOutcome;

use crate::screen::{Terminal, Tone, harmless};

/// Prints the failure, the command to rerun it, and the scenario that shows it. Everything except the
/// scenario is a comment, so that the output is a valid scenario.
pub(super) fn tell(shrunk: &TrialOutcome, who: &str, again: &str, screen: &mut Terminal<'_>) {
    let Some(failure) = &shrunk.failure else { return };
    let headline = format!("{who}: {}", failure.told());
    screen.say(&format!("# {}", screen.paint(Tone::Bad, harmless(&headline))));
    screen.say(&format!("# Rerun: {again}"));
    if let Some(scenario) = shrunk.scenario(&format!("{who}: {}", failure.name())) {
        screen.say(&scenario.to_string());
    }
}
