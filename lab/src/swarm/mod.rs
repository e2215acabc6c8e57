//! The `swarm` command: runs random clusters with random faults on all cores, and hunts for deliberate flaws.

mod hunts;
mod report;
mod seeds;

use raft::{Duration, Flaw};
use swarm::{Hunt, Plan, TrialOutcome};

use crate::terminal::Terminal;

/// The help text.
pub(crate) const HELP: &str = "\
Runs random clusters with random faults, options and load, and checks every property. Then it heals
all faults and expects progress. For each failing seed, it prints a minimized scenario.

  raft-lab swarm [--seeds N] [--from SEED] [--seconds S]
  raft-lab swarm --flaw NAME [--seeds N] [--from SEED] [--seconds S]
  raft-lab swarm --flaws [--seeds N] [--seconds S]

  --seeds N     number of seeds (default: 2000, or 500 with --flaw or --flaws)
  --from SEED   first seed (default: 1)
  --seconds S   virtual seconds with faults in each run (default: 10)
  --flaw NAME   run servers with this flaw until a seed fails, and print its minimized scenario
  --flaws       do that for every flaw, and print a table of broken properties and seeds needed

Everything in the output except the scenario is a comment, so you can pipe it:
  raft-lab swarm --flaw vote-twice | raft-lab run --why -

The exit status is 0 if no seed failed or, with --flaw or --flaws, if every flaw was found. It is 1
if not, and 2 for an invalid command.
";

/// The options of `swarm`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Options {
    /// What to look for.
    pub(crate) target: Target,
    /// The number of seeds.
    pub(crate) seeds: u64,
    /// The first seed.
    pub(crate) from: u64,
    /// The virtual seconds with faults. None leaves it to the plan.
    pub(crate) seconds: Option<u64>,
}

impl Options {
    /// The command that reruns one seed.
    fn rerun_command(&self, seed: u64) -> String {
        let seconds = self.seconds.map_or(String::new(), |seconds| format!(" --seconds {seconds}"));
        let flaw = match self.target {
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

impl Target {
    /// The default number of seeds.
    pub(crate) fn seeds(self) -> u64 {
        match self {
            Target::NoFlaw => 2_000,
            Target::Flaw(_) | Target::EveryFlaw => Hunt::MAX_SEEDS,
        }
    }
}

/// Runs the command, and returns whether it succeeded.
pub(crate) fn run(options: &Options, terminal: &mut Terminal<'_>) -> bool {
    match options.target {
        Target::NoFlaw => seeds::run(options, terminal),
        Target::Flaw(flaw) => hunts::find(flaw, options, terminal),
        Target::EveryFlaw => hunts::find_all(options, terminal),
    }
}
