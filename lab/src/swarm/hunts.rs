//! Hunts for flaws: finds the first seed on which a flaw breaks something.

use std::time::Instant;

use raft::Flaw;
use swarm::{Hunt, TrialOutcome};

use super::{Options, report};
use crate::parallel;
use crate::terminal::{Style, Terminal};

/// Hunts for one flaw, prints the first seed that fails, and returns whether there is one.
pub(super) fn find(flaw: Flaw, options: &Options, terminal: &mut Terminal<'_>) -> bool {
    let found = first_failure(flaw, options);
    match &found {
        Some((seed, outcome)) => {
            let label = format!("Seed {seed} with {}", flaw.name());
            report::print_failure(&outcome.shrink(), &label, &options.rerun_command(*seed), terminal);
        }
        None => terminal.print(&format!("# {}: none of {} seeds failed", flaw.name(), options.seeds())),
    }
    found.is_some()
}

/// Hunts for every flaw, prints a table, and returns whether all were found.
pub(super) fn find_all(options: &Options, terminal: &mut Terminal<'_>) -> bool {
    parallel::name_items_in_panics("the hunt for flaw number");
    let start_time = Instant::now();
    let count = Flaw::ALL.len();
    let results = parallel::map(0, count as u64, |index| first_failure(Flaw::ALL[index as usize], options));
    let bound = options.seeds();
    terminal.print(&row("flaw", "property broken", "seeds needed", "bound"));
    for (flaw, result) in Flaw::ALL.iter().zip(&results) {
        let line = match result.as_ref().and_then(|(seed, outcome)| Some((seed, outcome.failure.as_ref()?))) {
            Some((seed, failure)) => row(flaw.name(), failure.name(), seed, bound),
            None => terminal.paint(Style::Failure, row(flaw.name(), "not found", "", bound)),
        };
        terminal.print(&line);
    }
    let found = results.iter().flatten().count();
    let (verdict, missing) = (if found == count { "ok" } else { "FAILED" }, count - found);
    // The format of cargo's test results, which `cargo xtask test` parses.
    let elapsed = start_time.elapsed().as_secs_f64();
    terminal.print(&format!(
        "\ntest result: {verdict}. {found} passed; {missing} failed; finished in {elapsed:.1}s"
    ));
    found == count
}

/// The first seed that fails with a flaw, and its run.
fn first_failure(flaw: Flaw, options: &Options) -> Option<(u64, TrialOutcome)> {
    let hunt = Hunt { flaw };
    let seeds = options.from..=options.from + (options.seeds() - 1);
    let mut runs = seeds.map(|seed| (seed, options.run(hunt.plan(seed))));
    runs.find(|(_, outcome)| outcome.failure.is_some())
}

fn row(flaw: &str, property: &str, seeds: impl std::fmt::Display, bound: impl std::fmt::Display) -> String {
    format!("{flaw:<37}{property:<27}{seeds:>12}{bound:>8}")
}
