//! The `swarm` command: runs random clusters with random faults on all cores, and hunts for deliberate flaws.

mod hunts;
mod report;
mod seeds;

use clap::{Args, value_parser};
use raft::{Duration, Flaw};
use swarm::{Hunt, Plan, TrialOutcome};

use crate::terminal::Terminal;
use crate::values::one_of;

/// The end of the help text.
const AFTER_HELP: &str = "\
Each seed chooses a cluster, its options, a load and faults. The run checks every property, then heals
all faults and expects progress. For each failing seed, it prints a minimized scenario.

Everything in the output except the scenario is a comment, so you can pipe it:
  raft-lab swarm --flaw vote-twice | raft-lab run --why -

The exit status is 0 if no seed failed or, with --flaw or --flaws, if every flaw was found. It is 1
if not, and 2 for an invalid command.";

/// The options of `swarm`.
#[derive(Args, Clone, Copy, Debug, PartialEq, Eq)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Options {
    /// The number of seeds (default: 2000, or 500 with --flaw or --flaws).
    #[arg(long, value_name = "N", value_parser = value_parser!(u64).range(1..=1_000_000_000))]
    seeds: Option<u64>,
    /// The first seed.
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    pub(crate) from: u64,
    /// The virtual seconds with faults in each run (default: 10).
    #[arg(long, value_name = "S", value_parser = value_parser!(u64).range(1..=3_600))]
    pub(crate) seconds: Option<u64>,
    /// Run servers with this flaw until a seed fails, and print its minimized scenario.
    #[arg(long, value_name = "NAME", hide_possible_values = true, group = "target")]
    #[arg(value_parser = one_of(Flaw::ALL.map(Flaw::name), Flaw::named))]
    flaw: Option<Flaw>,
    /// Hunt for every flaw from the first seed, and print a table of broken properties and seeds needed.
    #[arg(long, conflicts_with = "from", group = "target")]
    flaws: bool,
}

impl Options {
    /// What to look for.
    pub(crate) fn target(&self) -> Target {
        match self.flaw {
            Some(flaw) => Target::Flaw(flaw),
            None if self.flaws => Target::EveryFlaw,
            None => Target::NoFlaw,
        }
    }

    /// The number of seeds. Its default depends on the target.
    pub(crate) fn seeds(&self) -> u64 {
        self.seeds.unwrap_or(if self.target() == Target::NoFlaw { 2_000 } else { Hunt::MAX_SEEDS })
    }

    /// Checks that the last seed fits into a `u64`.
    pub(crate) fn validate(&self) -> Result<(), String> {
        let (seeds, from) = (self.seeds(), self.from);
        match from.checked_add(seeds - 1) {
            Some(_) => Ok(()),
            None => Err(format!(
                "{seeds} seeds are too many with --from {from}: the highest seed is {}",
                u64::MAX
            )),
        }
    }

    /// The command that reruns one seed.
    fn rerun_command(&self, seed: u64) -> String {
        let seconds = self.seconds.map_or(String::new(), |seconds| format!(" --seconds {seconds}"));
        let flaw = match self.target() {
            Target::Flaw(flaw) => format!(" --flaw {}", flaw.name()),
            Target::NoFlaw | Target::EveryFlaw => String::new(),
        };
        crate::with_program_name(&format!("raft-lab swarm{flaw} --from {seed} --seeds 1{seconds}"))
    }

    /// Runs a seed's plan.
    fn run(&self, mut plan: Plan) -> TrialOutcome {
        plan.length = self.seconds.map_or(plan.length, |seconds| Duration::from_millis(1_000 * seconds));
        plan.run()
    }
}

/// What to look for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    /// No flaw: every seed must pass.
    NoFlaw,
    /// The first seed on which this flaw breaks something.
    Flaw(Flaw),
    /// The first failing seed of every flaw.
    EveryFlaw,
}

/// Runs the command, and returns whether it succeeded.
pub(crate) fn run(options: &Options, terminal: &mut Terminal<'_>) -> bool {
    match options.target() {
        Target::NoFlaw => seeds::run(options, terminal),
        Target::Flaw(flaw) => hunts::find(flaw, options, terminal),
        Target::EveryFlaw => hunts::find_all(options, terminal),
    }
}
