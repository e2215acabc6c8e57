//! Prints a failing run as a scenario.

use swarm::TrialOutcome;

use crate::terminal::{Style, Terminal, sanitize};

/// Prints the failure, the command to rerun it, and the scenario that shows it. Everything except the
/// scenario is a comment, so that the output is a valid scenario.
pub(super) fn print_failure(
    shrunk: &TrialOutcome,
    label: &str,
    rerun_command: &str,
    terminal: &mut Terminal<'_>,
) {
    let Some(failure) = &shrunk.failure else { return };
    let headline = format!("{label}: {}", failure.told());
    terminal.print(&format!("# {}", terminal.paint(Style::Failure, sanitize(&headline))));
    terminal.print(&format!("# Rerun: {rerun_command}"));
    if let Some(scenario) = shrunk.scenario(&format!("{label}: {}", failure.name())) {
        terminal.print(&scenario.to_string());
    }
}
