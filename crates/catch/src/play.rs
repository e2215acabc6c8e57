//! Runs a solution on correct and on broken servers.

use std::fmt::{self, Display, Formatter};
use std::ops::RangeInclusive;

use check::Judges;
use experiment::{Experiment, Ran, Unchecked};
use language::tr;
use raft::{Flaw, Time};
use scenario::{Failure, Scenario, Sentence, narrate_verdict};

/// The maximum number of events in a run: more than a minute of five servers.
pub const MOST_EVENTS: u64 = 20_000;

/// The seeds with which a solution must pass on correct Raft, besides its own. Otherwise, an expectation could hold by
/// chance, and any change of the timing would break it.
const SEEDS: RangeInclusive<u64> = 1..=10;

/// A failed run: its seed, and why it failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failed {
    /// The seed of the run.
    pub seed: u64,
    /// Whether new leaders appended an empty entry (§8).
    pub no_op: bool,
    /// The line, and what was true instead.
    pub failure: Failure,
    /// Why its condition wasn't true, if the servers' reasons explain it.
    pub why: Vec<Sentence>,
}

impl Display for Failed {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Failed { seed, failure, .. } = self;
        f.write_str(&tr!("fails on correct Raft with seed {seed}: {failure}"))
    }
}

/// A copy of a solution for servers with a flaw.
pub(crate) fn with_flaw(scenario: &Scenario, flaw: Flaw) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.setup.config.flaws.set(flaw, true);
    scenario
}

/// A copy of a solution with another seed.
pub(crate) fn with_seed(scenario: &Scenario, seed: u64) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.setup.seed = seed;
    scenario
}

/// A copy of a solution for servers that append an empty entry when they become the leader (§8).
pub(crate) fn with_no_op(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.setup.config.no_op = true;
    scenario
}

/// Runs a solution on correct servers, and returns the variant that passes. Raft is correct without the empty entry of a new
/// leader (Figure 2) and with it (§8), so a solution that fails without it is retried with it.
///
/// # Errors
///
/// If both variants fail: the failure of the one that got further.
pub(crate) fn on_correct(scenario: &Scenario) -> Result<Scenario, Failed> {
    let Err(failed) = with_each_seed(scenario) else { return Ok(scenario.clone()) };
    if scenario.setup.config.no_op {
        return Err(failed);
    }
    let scenario = with_no_op(scenario);
    match with_each_seed(&scenario) {
        Ok(()) => Ok(scenario),
        Err(later) if failed.failure.line < later.failure.line => Err(later),
        Err(_) => Err(failed),
    }
}

/// Runs a solution on correct servers, with its own seed and some others.
///
/// # Errors
///
/// The reason if it fails, or if it breaks what no Raft can survive, such as the loss of a disk.
fn with_each_seed(scenario: &Scenario) -> Result<(), Failed> {
    let own = scenario.setup.seed;
    let mut seeds = [own].into_iter().chain(SEEDS.filter(|seed| *seed != own));
    seeds.try_for_each(|seed| once_on_correct(with_seed(scenario, seed)))
}

fn once_on_correct(scenario: Scenario) -> Result<(), Failed> {
    let (seed, no_op) = (scenario.setup.seed, scenario.setup.config.no_op);
    let mut run = begin(scenario);
    let mut judges = Judges::new(run.world());
    finish(&mut run, |now| judges.observe(now.world(), now.happened()))?;
    let failed =
        |line, message| Err(Failed { seed, no_op, failure: Failure { line, message }, why: Vec::new() });
    if let Some(warning) = run.watch().director().warnings().next() {
        return failed(warning.line, warning.message.clone());
    }
    if let Some(verdict) = judges.violations().first() {
        let detail = narrate_verdict(verdict).detail;
        return failed(0, tr!("these faults are more than Raft can survive: {detail}"));
    }
    Ok(())
}

/// Runs a solution on servers with a flaw. Broken guarantees don't count.
///
/// # Errors
///
/// The reason if it fails.
pub(crate) fn on_broken(scenario: &Scenario, flaw: Flaw) -> Result<(), Failed> {
    finish(&mut begin(with_flaw(scenario, flaw)), |_| {})
}

/// The time of the first event that differs between correct and broken servers, or else the end of the broken run.
pub(crate) fn divergence_time(scenario: &Scenario, flaw: Flaw) -> Time {
    let [mut correct, mut broken] = [scenario.clone(), with_flaw(scenario, flaw)].map(begin);
    while !broken.watch().director().has_ended() && broken.moment().events < MOST_EVENTS {
        let stepped = [correct.step(), broken.step()];
        if correct.happened() != broken.happened() {
            return correct.world().now().min(broken.world().now());
        }
        if stepped == [false; 2] {
            break;
        }
    }
    broken.world().now()
}

fn begin(scenario: Scenario) -> Experiment<Unchecked> {
    Experiment::unchecked(scenario).expect("what was parsed has a setup that works")
}

/// Runs a scenario to its end. Calls `watch` after each step.
fn finish(
    run: &mut Experiment<Unchecked>,
    mut watch: impl FnMut(&Experiment<Unchecked>),
) -> Result<(), Failed> {
    let (seed, no_op) = (run.world().setup().seed, run.world().setup().config.no_op);
    let has_ended = |now: &Experiment<Unchecked>| now.watch().director().has_ended();
    if !has_ended(run) {
        let ran = run.run(Time::from_micros(u64::MAX), MOST_EVENTS, |now| {
            watch(now);
            has_ended(now)
        });
        if ran == Ran::OutOfSteps {
            let line = run.watch().director().line().map_or(0, |line| line.number);
            let message = tr!("the run takes more than {MOST_EVENTS} events");
            return Err(Failed { seed, no_op, failure: Failure { line, message }, why: Vec::new() });
        }
    }
    let director = run.watch().director();
    let Some(failure) = director.failure().cloned() else { return Ok(()) };
    let why = director.why(run.world(), &Judges::new(run.world()));
    Err(Failed { seed, no_op, failure, why: why.map_or(Vec::new(), |(_, sentences)| sentences) })
}
