//! Collects many runs of a planned cluster, a few at a time.

use crate::blueprint::Blueprint;
use crate::product::Timeouts;
use crate::runs::{Stability, Takeover};

/// Each round adds to every figure. After the first there is a report, and after the last it is final.
const ROUNDS: u64 = 25;
/// The crashes in a round, spread over the members.
const CRASHES: u64 = 36;

/// The results of the runs with one set of timeouts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Study {
    pub(crate) name: String,
    pub(crate) blueprint: Blueprint,
    /// From the shortest outage to the longest, without the members that can't lead.
    pub(crate) takeovers: Vec<Takeover>,
    pub(crate) stability: Stability,
    /// The stability with a disk that takes no time. It is only measured if leaders are lost.
    pub(crate) without_disk: Stability,
}

/// An incremental simulation of a planned cluster. The result doesn't depend on how the work is divided.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Forecast {
    /// The plan's own settings, and then others.
    pub(crate) studies: Vec<Study>,
    /// The write latencies for each site of the leader and of the clients, from the fastest to the slowest.
    pub(crate) writes: Vec<Vec<u64>>,
    round: u64,
    step: usize,
}

impl Forecast {
    /// A forecast for the plan's settings, and for others that are worth trying.
    #[must_use]
    pub fn new(blueprint: Blueprint) -> Forecast {
        let (product, own) = (blueprint.product, blueprint.timeouts);
        let (distance, default) = (blueprint.longest_round_trip().div_ceil(1_000), product.defaults());
        // A leader must hear a majority within one timeout, or half of it with a lease, and its heartbeats wait for its slowest write.
        let enough = (3 * distance).max(3 * blueprint.disk_tail / 1_000);
        let others = [
            (format!("{}'s default timeouts", product.name()), Some(default)),
            (
                "longer timeouts".to_owned(),
                product.at_least(enough).filter(|_| own.election.max(default.election) < enough),
            ),
            // A heartbeat for each round trip, and a timeout of ten.
            (
                "etcd's tuning guide".to_owned(),
                product.at_least(10 * distance).filter(|_| product.runs_etcd() && 100 < distance),
            ),
        ];
        let mut forecast = Forecast::alone(blueprint);
        for (name, timeouts) in others {
            // An old version can't have Pre-Vote.
            if let Some(timeouts) = timeouts
                .map(|timeouts| Timeouts { pre_vote: own.pre_vote, ..timeouts })
                .filter(|timeouts| forecast.studies.iter().all(|study| study.blueprint.timeouts != *timeouts))
            {
                forecast.studies.push(Study::new(name, forecast.blueprint(), timeouts));
            }
        }
        forecast
    }

    /// A forecast for the plan's settings only.
    #[must_use]
    pub fn alone(blueprint: Blueprint) -> Forecast {
        let writes = vec![Vec::new(); blueprint.leaders().len() * blueprint.clients.len()];
        Forecast {
            studies: vec![Study::new("Your settings".to_owned(), &blueprint, blueprint.timeouts)],
            writes,
            round: 0,
            step: 0,
        }
    }

    /// The plan.
    #[must_use]
    pub fn blueprint(&self) -> &Blueprint {
        &self.studies[0].blueprint
    }

    /// How much of the work is done. There is a report once it is more than 0.
    #[must_use]
    pub fn percent(&self) -> u64 {
        100 * self.round / ROUNDS
    }

    /// Runs the next batch of simulations, and returns how many events that took: 0 if all is done.
    pub fn sharpen(&mut self) -> u64 {
        if self.round == ROUNDS {
            return 0;
        }
        let (mut work, cells) = (1, self.writes.len());
        if let Some(step) = self.step.checked_sub(cells) {
            let study = &mut self.studies[step / 2];
            if step % 2 == 0 {
                study.run_crashes(self.round, &mut work)
            } else {
                study.run_without_faults(self.round, &mut work)
            }
        } else {
            let blueprint = self.blueprint();
            let (leader, clients) =
                (self.step / blueprint.clients.len(), self.step % blueprint.clients.len());
            let times = blueprint.writes(
                blueprint.leaders()[leader],
                blueprint.clients[clients],
                self.round,
                &mut work,
            );
            self.writes[self.step].extend(times);
            self.writes[self.step].sort_unstable();
        }
        self.step = (self.step + 1) % (cells + 2 * self.studies.len());
        self.round += u64::from(self.step == 0);
        work
    }

    /// The scenario of the crash with the median outage, if the cluster survives one.
    #[must_use]
    pub fn typical_crash(&self) -> Option<String> {
        let Takeover { crashed, seed, .. } =
            experiment::quantile(&self.studies[0].takeovers, 500).filter(|run| run.next.is_some())?;
        Some(self.blueprint().crash(crashed, seed))
    }
}

impl Study {
    fn new(name: String, blueprint: &Blueprint, timeouts: Timeouts) -> Study {
        let (takeovers, stability, without_disk) = Default::default();
        Study {
            name,
            blueprint: Blueprint { timeouts, ..blueprint.clone() },
            takeovers,
            stability,
            without_disk,
        }
    }

    fn run_crashes(&mut self, round: u64, work: &mut u64) {
        // Without a majority, nothing follows.
        for seed in (round * CRASHES..(round + 1) * CRASHES).filter(|_| 0 < self.blueprint.fault_tolerance())
        {
            let run = self.blueprint.takeover(seed as usize % self.blueprint.members.len(), seed, work);
            self.takeovers.extend(run.has_led.then_some(run));
        }
        self.takeovers.sort_unstable();
    }

    fn run_without_faults(&mut self, seed: u64, work: &mut u64) {
        // With very fast heartbeats, a long run would block the page.
        let lines = format!(
            "option load-interval 200ms\nwait {}ms",
            (500 * self.blueprint.timeouts.heartbeat).min(20_000)
        );
        let stability = self.blueprint.stability(&lines, seed, work);
        self.stability += stability;
        if 0 < stability.losses {
            self.without_disk +=
                Blueprint { disk: 0, disk_tail: 0, ..self.blueprint.clone() }.stability(&lines, seed, work);
        }
    }
}
