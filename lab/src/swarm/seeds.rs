//! Runs seeds without flaws: every one must pass.

use std::time::Instant;

use check::{Gap, Property};
use swarm::{Plan, TrialOutcome};

use super::{Options, report};
use crate::parallel;
use crate::terminal::{Style, Terminal};

/// The result of a seed.
struct SeedResult {
    seed: u64,
    events: u64,
    micros: u64,
    /// How long it took until a client got an answer after healing, in thousandths of the limit.
    recovery_permille: u64,
    /// The properties that were not fully checked.
    partly_checked: Vec<Property>,
    /// The minimized run, if it failed.
    failed: Option<TrialOutcome>,
}

/// Runs all seeds, prints the failed ones and the speed, and returns whether all passed.
pub(super) fn run(options: &Options, terminal: &mut Terminal<'_>) -> bool {
    parallel::name_items_in_panics("seed");
    let start_time = Instant::now();
    let results = parallel::map(options.from, options.seeds(), |seed| run_seed(seed, options));
    let elapsed = start_time.elapsed().as_secs_f64();

    let mut failed = 0;
    for SeedResult { seed, failed: outcome, .. } in &results {
        if let Some(outcome) = outcome {
            failed += 1;
            report::print_failure(outcome, &format!("Seed {seed}"), &options.rerun_command(*seed), terminal);
        }
    }
    let events: u64 = results.iter().map(|result| result.events).sum();
    let seconds = results.iter().map(|result| result.micros).sum::<u64>() as f64 / 1e6;
    let seeds = options.seeds();
    let s = if seeds == 1 { "" } else { "s" };
    terminal.print(&format!(
        "# {seeds} seed{s}, {seconds:.1} virtual seconds, {events} events in {elapsed:.1} s: \
         {:.0} seeds/s, {:.2} million events/s",
        seeds as f64 / elapsed,
        events as f64 / elapsed / 1e6,
    ));
    if let Some(slowest) = results.iter().max_by_key(|result| result.recovery_permille) {
        let percent = slowest.recovery_permille.div_ceil(10);
        terminal.print(&format!(
            "# slowest recovery after healing: {percent} % of the limit (seed {})",
            slowest.seed
        ));
    }
    for property in Property::ALL {
        let count = results.iter().filter(|result| result.partly_checked.contains(&property)).count();
        if 0 < count {
            terminal
                .print(&format!("# not fully checked in {count} of {seeds} seed{s}: {}", property.name()));
        }
    }
    let verdict = match failed {
        0 => terminal.paint(Style::Success, "no seed failed"),
        failed => terminal.paint(Style::Failure, format!("{failed} of {seeds} seed{s} failed")),
    };
    terminal.print(&format!("# {verdict}"));
    failed == 0
}

fn run_seed(seed: u64, options: &Options) -> SeedResult {
    let outcome = options.run(Plan::new(seed));
    let (events, micros) = (outcome.events, outcome.end.as_micros());
    let recovery_permille = outcome
        .recovered_in
        .map_or(0, |waited| 1_000 * waited.as_micros() / outcome.patience.as_micros().max(1));
    SeedResult {
        seed,
        events,
        micros,
        recovery_permille,
        partly_checked: Gap::properties(&outcome.gaps),
        failed: outcome.failure.is_some().then(|| outcome.shrink()),
    }
}
