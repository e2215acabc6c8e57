//! Plans for servers of another implementation, which run in our world as guests.

use raft::{Config, Dice, Duration, Time};
use sim::{Setup, Span};

use crate::generator::ActionGenerator;
use crate::outcome::Deed;
use crate::plan::{Kind, Plan, one_in};
use crate::trial::{Broken, Cluster, ClusterTrial};

/// A test run of guests after its faults. It has either failed, or all faults are repaired.
#[derive(Debug)]
pub struct Visit<C> {
    /// The cluster.
    pub cluster: C,
    /// The actions in order.
    pub deeds: Vec<Deed>,
    /// How many of them are faults or load. The others repair everything.
    pub faults: usize,
    /// When everything was repaired, if the run got that far.
    pub healed: Option<Time>,
}

/// The key of the random number stream for a guests' plan.
const GUESTS: u64 = 103;

impl Plan {
    /// A plan for guests, with some of these kinds of faults, and with requests.
    ///
    /// They have election timeouts of their own, so faults last for up to a few seconds.
    #[must_use]
    pub fn for_guests(seed: u64, servers: u8, faults: &[Kind]) -> Plan {
        let dice = &mut Dice::keyed(seed, &[GUESTS]);
        let setup = Setup {
            servers,
            seed,
            latency: Span::millis(1, 1 + dice.below(20)),
            disk_latency: Span::millis(0, dice.below(5)),
            client_patience: Duration::from_millis(2_000),
            // A repeated command may take effect twice.
            client_attempts: Some(1),
            config: Config { clock_drift_bound_permille: 100, ..Config::default() },
            ..Setup::default()
        };
        let pause = dice.between(Duration::from_millis(30), Duration::from_millis(200));
        let mut plan = Plan { setup, shares: Vec::new(), pause, length: Plan::LENGTH, until_harm: false };
        for kind in faults {
            if one_in(dice, 2) {
                plan.add(*kind, 1 + dice.below(3));
            }
        }
        plan.add(Kind::Write, 6 + dice.below(10));
        plan.add(Kind::Read, 2 + dice.below(4));
        plan
    }

    /// Runs the plan on a cluster of guests.
    pub fn visit<C: Cluster>(&self, cluster: C) -> Visit<C> {
        let end = Time::ZERO + self.length;
        let mut trial = ClusterTrial { cluster, deeds: Vec::new() };
        let faults = trial.inject_faults(&mut ActionGenerator::new(self), end);
        trial.into_visit(&faults, Some(end))
    }
}

impl<C: Cluster> Visit<C> {
    /// Replays recorded actions on another cluster, and repairs everything at `heal`, or ends at `end`.
    pub fn again(cluster: C, deeds: &[Deed], heal: Option<Time>, end: Time) -> Visit<C> {
        let mut trial = ClusterTrial { cluster, deeds: Vec::new() };
        let faults = trial.replay(deeds, heal.unwrap_or(end));
        trial.into_visit(&faults, heal)
    }
}

impl<C: Cluster> ClusterTrial<C> {
    pub(crate) fn into_visit(mut self, faults: &Result<(), Broken>, heal: Option<Time>) -> Visit<C> {
        let count = self.deeds.len();
        let healed = heal.filter(|_| faults.is_ok() && self.heal().is_ok());
        Visit { cluster: self.cluster, deeds: self.deeds, faults: count, healed }
    }
}
