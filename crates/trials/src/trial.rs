//! A single run.

use experiment::Experiment;
use raft::{Dice, Duration, Term, Time};
use scenario::{Scenario, Statement, Text};
use sim::{EventKind, Host, Setup, World};

use crate::Question;
use crate::question::LIMIT_US;

/// The time limit of a trial's `until` lines: [`LIMIT_US`](crate::question::LIMIT_US).
const WITHIN_LIMIT: &str = "within 20s";
/// The key of a trial's own random stream, which is not part of its world.
const TRIAL_STREAM: u64 = 103;

/// One run of an experiment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Trial {
    /// What it measures.
    pub question: Question,
    /// The cluster, with the seed of this run.
    pub setup: Setup,
    /// Where its point is on the horizontal axis.
    pub at: u64,
    /// The first lines. After them, the cluster has a leader, and the conditions that the experiment starts from.
    pub(crate) begin: Vec<Statement>,
}

impl Trial {
    /// What happens in it. Running this scenario gives the same history.
    ///
    /// # Panics
    ///
    /// Never: a test parses the lines of every question.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let lines = match self.question {
            Question::Takeover | Question::SplitVote => {
                let min_timeout = self.setup.config.election_timeout_min;
                let max_timeout = min_timeout.as_micros() + self.at;
                // "The leader was crashed uniformly randomly within its heartbeat interval, which was half of the minimum
                // election timeout for all tests" (§9.3). It has just sent an entry, so all timers start together.
                let heartbeat = Duration::from_micros(min_timeout.as_micros() / 2);
                let rest = Dice::keyed(self.setup.seed, &[TRIAL_STREAM])
                    .between(Duration::from_micros(1), heartbeat);
                format!(
                    "try option heartbeat-interval {}us\ntry option election-timeout {}us..{max_timeout}us\n\
                     request set x 1\nuntil leader log >= 1 {WITHIN_LIMIT}\nwait {}us\ncrash leader\nuntil a leader {WITHIN_LIMIT}",
                    heartbeat.as_micros(),
                    min_timeout.as_micros(),
                    rest.as_micros(),
                )
            }
            Question::Loss => format!("loss all -> all {}%\nwait 20s", self.at),
            Question::Commit => {
                // After the first answer, the client and all followers know the leader. Then it asks at any moment between
                // two heartbeats.
                let heartbeat = self.setup.config.heartbeat_interval;
                let rest = Dice::keyed(self.setup.seed, &[TRIAL_STREAM])
                    .between(Duration::from_micros(1), heartbeat);
                format!(
                    "request set x 1\nuntil C1 answered {WITHIN_LIMIT}\nwait {}us\n\
                     request set x 2\nuntil C1 answered {WITHIN_LIMIT}",
                    rest.as_micros(),
                )
            }
        };
        let statement = |line| Statement::parse(line).ok().flatten().expect("every line is valid");
        Scenario::new(
            Text::new(self.question.title()),
            self.setup.clone(),
            self.begin.iter().cloned().chain(lines.lines().map(statement)).collect(),
        )
    }

    /// Runs it and returns the value, in the question's [`Unit`](crate::Unit). If nothing happens in time, that is the
    /// time limit.
    ///
    /// # Panics
    ///
    /// If the setup is invalid.
    #[must_use]
    pub fn run(&self) -> u64 {
        let mut run = Experiment::unchecked(self.scenario()).expect("the setup is valid");
        let mut measurement = Measurement::new(run.world());
        run.finish(|now| {
            measurement.advance(now.world());
            if now.happened().iter().any(|event| matches!(event.kind, EventKind::Acted(_))) {
                measurement = Measurement::new(now.world());
            }
        });
        measurement.advance(run.world());
        let passed = measurement.now.since(measurement.begun).as_micros();
        if run.watch().director().failure().is_some() {
            // There was no leader to begin with, or nothing happened in time.
            return match self.question {
                Question::Takeover | Question::Commit => passed.max(LIMIT_US),
                Question::Loss => 0,
                Question::SplitVote => 1_000,
            };
        }
        match self.question {
            Question::Takeover | Question::Commit => passed,
            Question::Loss => measurement.led.as_micros() * 1_000 / passed.max(1),
            Question::SplitVote => 1_000 * u64::from(measurement.term.next() < term(run.world())),
        }
    }
}

/// The time and the leadership since the last action.
struct Measurement {
    begun: Time,
    now: Time,
    /// The term at that time.
    term: Term,
    /// How long there was a leader.
    led: Duration,
    has_leader: bool,
}

impl Measurement {
    fn new(world: &World) -> Measurement {
        let now = world.now();
        let has_leader = world.leader().is_some();
        Measurement { begun: now, now, term: term(world), led: Duration::from_micros(0), has_leader }
    }

    fn advance(&mut self, world: &World) {
        if self.has_leader {
            let passed = world.now().since(self.now).as_micros();
            self.led = Duration::from_micros(self.led.as_micros() + passed);
        }
        (self.now, self.has_leader) = (world.now(), world.leader().is_some());
    }
}

/// The highest term.
fn term(world: &World) -> Term {
    world.hosts().iter().map(Host::term).max().unwrap_or_default()
}
