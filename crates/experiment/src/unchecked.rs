//! Runs scenarios without a history or checks, fast enough for thousands of runs.

use check::Judges;
use raft::Time;
use scenario::{Director, Scenario};
use sim::{Action, Event, EventKind, Observer, SetupError, World};

use crate::driver::Driver;
use crate::{Experiment, Watch};

/// A minimal observer that only executes a scenario. It doesn't check Raft's properties, so conditions about violations are never true.
#[derive(Clone, Debug)]
pub struct Unchecked {
    judges: Judges,
    driver: Driver,
}

impl Unchecked {
    /// The scenario's interpreter.
    #[must_use]
    pub fn director(&self) -> &Director {
        self.driver.director()
    }
}

impl Experiment<Unchecked> {
    /// Creates an experiment without a history, a feed or checks, fast enough for thousands of runs. The scenario produces the
    /// same events as in a full experiment.
    ///
    /// # Errors
    ///
    /// If the setup is invalid.
    pub fn unchecked(scenario: Scenario) -> Result<Experiment<Unchecked>, SetupError> {
        let setup = scenario.setup.clone();
        Experiment::watched(setup, |world| {
            let mut unchecked =
                Unchecked { judges: Judges::new(world), driver: Driver::new(Director::new(scenario)) };
            unchecked.driver.advance(world, &unchecked.judges);
            unchecked
        })
    }

    /// Runs the scenario to its end. Calls `watch` after each step.
    pub fn finish(&mut self, mut watch: impl FnMut(&Experiment<Unchecked>)) {
        if !self.watch().director().has_ended() {
            self.run(Time::from_micros(u64::MAX), u64::MAX, |now| {
                watch(now);
                now.watch().director().has_ended()
            });
        }
    }
}

impl Observer for Unchecked {
    fn observe(&mut self, world: &World, happened: &[Event]) {
        if let Some(Event { kind: EventKind::Acted(action), .. }) = happened.first() {
            self.driver.acted(action);
        }
        self.driver.saw(world, &self.judges, happened);
        self.driver.advance(world, &self.judges);
    }

    fn looks_at(&self) -> Option<Time> {
        self.driver.looks_at()
    }

    fn wants(&self) -> Option<&Action> {
        self.driver.wants()
    }
}

impl Watch for Unchecked {
    fn judges(&self) -> &Judges {
        &self.judges
    }
}
