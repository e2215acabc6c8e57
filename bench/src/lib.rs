//! The benchmarks of `cargo xtask bench`: the core alone, and the simulation with its checks.
//!
//! Each benchmark runs natively (`main.rs`, `bin/hour.rs`) and in wasm (`wasm.mjs`). The page is built for size, less
//! strictly in the crates that run for every event (`raft`, `sim`, `check`), so the wasm is also measured as it ships.

mod cluster;
mod hour;
mod reordering;

pub use hour::{clone_world, keyframes, record, seek};
pub use reordering::{CaughtUp, SEEDS, catch_up};

use check::Judges;
use cluster::OurCluster;
use experiment::Experiment;
use harness::Load;
use raft::{Duration, Time};
use sim::{Setup, World};

/// Simulates a cluster of five under load for at least `events` events, with all checks and reasons. Returns the
/// number of events.
///
/// # Panics
///
/// If a property of Raft is broken.
#[unsafe(no_mangle)]
pub extern "C" fn simulate(events: u32) -> u32 {
    let mut world = World::new(under_load()).expect("a valid setup");
    let mut judges = Judges::new(&world);
    let mut record = Vec::new();
    while world.events() < u64::from(events) {
        world.step(&mut record);
        judges.observe(&world, &record);
        record.clear();
    }
    assert!(judges.violations().is_empty(), "{:?}", judges.violations());
    world.events() as u32
}

/// Runs the cluster of [`simulate`] as an experiment, with all watchers and keyframes. Returns the number of events.
///
/// # Panics
///
/// If a property of Raft is broken.
#[unsafe(no_mangle)]
pub extern "C" fn experiment(events: u32) -> u32 {
    let mut experiment = Experiment::bare(under_load()).expect("a valid setup");
    experiment.run(Time::from_micros(u64::MAX), events.into(), |_| false);
    let violations = experiment.judges().violations();
    assert!(violations.is_empty(), "{violations:?}");
    experiment.world().events() as u32
}

fn under_load() -> Setup {
    Setup { load_interval: Some(Duration::from_millis(5)), ..Setup::default() }
}

/// Runs five servers with a window of commands. Returns the number of messages.
#[unsafe(no_mangle)]
pub extern "C" fn replicate(window: u32, batched: bool, commits: u32) -> u32 {
    harness::run::<OurCluster>(Load { window, batched }, commits)
}

/// Runs the scenario with this name. Returns the number of messages or events.
#[must_use]
pub fn run(scenario: &str, count: u32) -> u32 {
    match scenario {
        "simulation" => simulate(count),
        "experiment" => experiment(count),
        _ => harness::run::<OurCluster>(Load::named(scenario), count),
    }
}

#[cfg(test)]
mod tests {
    use super::run;

    #[test]
    fn a_command_takes_four_requests_and_their_answers() {
        // When the last command is committed, two answers to it are still on their way.
        assert_eq!(run("1", 1_000), 8 * 1_000 - 2);
        assert!(run("64-batched", 1_000) < 1_000);
    }
}
