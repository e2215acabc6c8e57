//! Drives the director, which is the interpreter that executes the lines of a scenario.
//!
//! After every event, the experiment asks the director for its next action. If the director is waiting for a certain time, the experiment
//! also asks at that time. If the run is at the end of its branch, the director's action is added to the history. A replay uses the
//! recorded actions instead (`TimedAction::was_wanted`). Saved sessions omit the director's actions, because running the scenario produces
//! them again.

use check::Judges;
use raft::Time;
use scenario::{Director, Line, Next};
use sim::{Action, Event, World};

/// A scenario's interpreter (`Director`), together with what it wants to do next (`wanted`). `wanted` is computed after each event, so that
/// a replay gets the same result.
#[derive(Clone, Debug)]
pub(crate) struct Driver {
    director: Director,
    wanted: Next,
}

impl Driver {
    pub(crate) fn new(director: Director) -> Driver {
        Driver { director, wanted: Next::Step }
    }

    pub(crate) fn director(&self) -> &Director {
        &self.director
    }

    /// Records that `action` was executed. Returns true if the action came from the scenario, and false if it came from the visitor.
    pub(crate) fn acted(&mut self, action: &Action) -> bool {
        let is_wanted = self.wants() == Some(action);
        if is_wanted {
            self.wanted = Next::Step;
        }
        is_wanted
    }

    pub(crate) fn saw(&mut self, world: &World, judges: &Judges, happened: &[Event]) {
        if self.director.is_attentive() {
            self.director.saw(world, judges, happened);
        }
    }

    /// Asks the scenario's interpreter (`Director`) what to do next. Returns the scenario lines that start as a result.
    pub(crate) fn advance(&mut self, world: &World, judges: &Judges) -> Vec<Line> {
        let mut begun = Vec::new();
        while !self.director.has_ended() {
            // If the world would refuse the scenario's action, tell the director at once. Waiting wouldn't help: no event happens before
            // the action is executed, so only the visitor could change the world in the meantime.
            if let Next::Act(action) = &self.wanted {
                match world.check(action) {
                    Ok(()) => return begun,
                    Err(refused) => self.director.acted(Err(refused)),
                }
            }
            self.wanted = self.director.next(world, judges);
            match &self.wanted {
                Next::Begin(line) => begun.push(line.clone()),
                Next::Act(_) => {}
                Next::Step | Next::Rest(_) | Next::Fail(_) | Next::Finish => return begun,
            }
        }
        begun
    }

    pub(crate) fn looks_at(&self) -> Option<Time> {
        match self.wanted {
            Next::Rest(until) => Some(until),
            _ => None,
        }
    }

    pub(crate) fn wants(&self) -> Option<&Action> {
        match &self.wanted {
            Next::Act(action) => Some(action),
            _ => None,
        }
    }
}
