//! Reduces a failing run to fewer actions, fewer servers and simpler settings that cause the same failure.

use raft::{Config, Duration, Time};
use sim::Setup;

use crate::outcome::{Deed, TrialOutcome};
use crate::trial::ClusterTrial;

impl TrialOutcome {
    /// The maximum number of runs for one reduction.
    pub const MAX_REPLAYS: u32 = 1_500;

    /// Finds a run with fewer actions and simpler settings that fails in the same way (delta debugging:
    /// Zeller and Hildebrandt, 2002). If this run did not fail, returns it unchanged.
    #[must_use]
    pub fn shrink(&self) -> TrialOutcome {
        self.shrink_within(TrialOutcome::MAX_REPLAYS)
    }

    /// Like [`TrialOutcome::shrink`], with at most `replays` runs. The result may be longer.
    #[must_use]
    pub fn shrink_within(&self, replays: u32) -> TrialOutcome {
        let until_harm = self.until_harm;
        self.shrink_with(replays, &mut |setup, deeds, heal, end| {
            ClusterTrial::rerun(setup, deeds, heal, end, until_harm)
        })
    }

    /// Shrinks a failing run of any kind of cluster, with at most `replays` calls of [`again`](Again).
    #[must_use]
    pub fn shrink_with(&self, replays: u32, again: &mut Again<'_>) -> TrialOutcome {
        let Some(failure) = &self.failure else {
            return self.clone();
        };
        let mut shrinker = Shrinker { best: self.clone(), name: failure.name(), left: replays, again };
        shrinker.shrink_actions();
        shrinker.shrink_settings();
        shrinker.shrink_actions();
        shrinker.best
    }

    /// The actions that are faults or load.
    fn faults(&self) -> &[Deed] {
        &self.deeds[..self.faults]
    }
}

/// A callback that replays actions on a new cluster with the given setup. It repairs everything at the optional time, or
/// else stops at the other one.
pub type Again<'a> = dyn FnMut(&Setup, &[Deed], Option<Time>, Time) -> TrialOutcome + 'a;

struct Shrinker<'a, 'b> {
    again: &'a mut Again<'b>,
    best: TrialOutcome,
    /// The name of the failure to preserve.
    name: &'static str,
    /// How many runs are left.
    left: u32,
}

impl Shrinker<'_, '_> {
    /// Removes ever smaller chunks of actions as long as the run still fails.
    fn shrink_actions(&mut self) {
        let mut size = self.best.faults.div_ceil(2);
        while 0 < size {
            let before = self.best.faults;
            // Starts at the end, where actions are most likely to have come too late to matter.
            let mut end = before;
            while 0 < end && 0 < self.left {
                let start = end.saturating_sub(size);
                self.try_without(start, end);
                end = start.min(self.best.faults);
            }
            let helped = self.best.faults < before;
            size = if size == 1 && helped { 1 } else { size / 2 };
        }
    }

    fn try_without(&mut self, start: usize, end: usize) -> bool {
        let faults = self.best.faults();
        if faults.len() < end {
            return false;
        }
        let rest: Vec<Deed> = faults[..start].iter().chain(&faults[end..]).cloned().collect();
        self.attempt(self.best.setup.clone(), &rest)
    }

    /// Replaces settings with their defaults one by one.
    fn shrink_settings(&mut self) {
        for change in SIMPLIFICATIONS {
            let mut setup = self.best.setup.clone();
            change(&mut setup);
            if setup != self.best.setup && setup.validate().is_ok() {
                let faults = self.best.faults().to_vec();
                self.attempt(setup, &faults);
            }
        }
        for servers in 1..self.best.setup.servers {
            let faults = self.best.faults().to_vec();
            if self.attempt(Setup { servers, ..self.best.setup.clone() }, &faults) {
                break;
            }
        }
    }

    /// Runs a candidate and keeps it if it fails in the same way.
    fn attempt(&mut self, setup: Setup, faults: &[Deed]) -> bool {
        if self.left == 0 {
            return false;
        }
        self.left -= 1;
        let last = faults.last().map_or(Time::ZERO, |deed| deed.at);
        // Repair shortly after the last action. Waiting longer would show nothing that can't also happen
        // afterwards.
        let heal = self.best.healed.map(|healed| healed.min(last + Duration::from_millis(1)));
        // A failure much later than the original one probably has another cause.
        let end = self.best.end + self.best.setup.config.election_timeout_max;
        let outcome = (self.again)(&setup, faults, heal, end);
        let same = outcome.failure.as_ref().is_some_and(|failure| failure.name() == self.name);
        let same = same && outcome.faults <= self.best.faults;
        if same {
            self.best = outcome;
        }
        same
    }
}

/// Changes that simplify a setup.
const SIMPLIFICATIONS: [fn(&mut Setup); 14] = [
    |setup| setup.load_interval = None,
    |setup| setup.compact_after = None,
    |setup| setup.config = Config { flaws: setup.config.flaws, ..Config::default() },
    |setup| setup.config.lease_reads = false,
    |setup| setup.config.leader_stickiness = false,
    |setup| setup.config.check_quorum = false,
    |setup| setup.config.pre_vote = false,
    |setup| setup.config.no_op = false,
    |setup| setup.config.sessions = false,
    |setup| setup.config.backtracking = false,
    |setup| setup.config.max_in_flight = Config::default().max_in_flight,
    |setup| setup.config.max_batch = Config::default().max_batch,
    |setup| setup.config.snapshot_chunk = Config::default().snapshot_chunk,
    |setup| {
        let plain = Setup::default();
        (setup.latency, setup.disk_latency) = (plain.latency, plain.disk_latency);
        setup.client_patience = plain.client_patience;
    },
];
