//! Runs a single line of the scenario language that the visitor has entered. The line starts at the cursor, which is the current moment in
//! the run's history.

use scenario::{Condition, Director, Failure, Next, Scenario, Statement};
use sim::{Action, Event, EventKind, Refused};

use crate::feed::News;
use crate::{Experiment, feed};

/// A running command: a line that the visitor enters, independent of the experiment's scenario.
///
/// The command has its own interpreter (`Director`), which is not stored in the experiment's history. The command's actions are
/// recorded as manual actions, so replays and saved branches contain the actions but not the line itself.
#[derive(Clone, Debug)]
pub struct StatementRun {
    director: Director,
    acted: bool,
    refused: Option<Refused>,
}

impl StatementRun {
    /// Whether the command has performed at least one action.
    #[must_use]
    pub fn has_acted(&self) -> bool {
        self.acted
    }

    /// Why the world last refused one of the command's actions. This is set even if the refusal didn't make the command fail.
    #[must_use]
    pub fn refused(&self) -> Option<Refused> {
        self.refused
    }
}

impl Experiment {
    /// Starts running one scenario line at the cursor. The line's conditions can refer to two kinds of earlier events in the
    /// event log (`Feed`): answers to clients, and the servers' decisions since the last action.
    #[must_use]
    pub fn begin_statement(&self, statement: Statement) -> StatementRun {
        self.begin_statements(vec![statement])
    }

    /// Starts several commands, which run one after another.
    #[must_use]
    pub fn begin_statements(&self, statements: Vec<Statement>) -> StatementRun {
        let mut director = self.director_of(statements);
        director.saw(self.world(), self.judges(), &self.events_so_far());
        StatementRun { director, acted: false, refused: None }
    }

    /// Whether a condition holds at the current moment. As in `begin_statement`, the condition can refer to earlier answers to clients, and
    /// to the servers' decisions since the last action.
    #[must_use]
    pub fn holds(&self, condition: &Condition) -> bool {
        let mut director = self.director_of(Vec::new());
        // Pass the earlier events to the interpreter (`director`) only if the condition needs them. Passing them is slow, and the
        // conditions that are checked repeatedly rarely need them.
        if condition.asks_what_was_said() {
            director.saw(self.world(), self.judges(), &self.events_so_far());
        }
        director.holds(condition, self.world(), self.judges())
    }

    fn director_of(&self, statements: Vec<Statement>) -> Director {
        Director::new(Scenario::new(None, self.history().setup().clone(), statements))
    }

    /// Runs at most `max_steps` further steps of `statement_run`. Calls `before` just before each action. Returns `None` if the statement
    /// is still running.
    ///
    /// If the run has been rewound, its recorded history is replayed until the statement performs its first action. That action creates a
    /// new branch.
    pub fn carry_out(
        &mut self,
        statement_run: &mut StatementRun,
        max_steps: u64,
        mut before: impl FnMut(&Experiment, &Action),
    ) -> Option<Result<(), Failure>> {
        self.pending_seek = None;
        for _ in 0..max_steps {
            match statement_run.director.next(self.world(), self.judges()) {
                Next::Begin(_) => {}
                Next::Act(action) => {
                    before(self, &action);
                    match self.act(action) {
                        Ok(()) => statement_run.acted = true,
                        Err(refused) => {
                            statement_run.refused = Some(refused);
                            statement_run.director.acted(Err(refused));
                            continue;
                        }
                    }
                    statement_run.director.saw(self.world(), self.judges(), self.happened());
                }
                Next::Rest(until) if !self.has_next_by(until) => self.history.rest_until(until),
                // `Rest` asks to wait until a given time. Advance only one step, because a scenario line or a recorded action may be due
                // before that time.
                Next::Step | Next::Rest(_) => {
                    self.advance();
                    statement_run.director.saw(self.world(), self.judges(), self.happened());
                }
                Next::Fail(failure) => return Some(Err(failure)),
                Next::Finish => return Some(Ok(())),
            }
        }
        None
    }

    /// The events in the event log (`Feed`) up to the current moment, oldest first. The servers' decisions (`Explained` events) from before
    /// the last action are omitted.
    fn events_so_far(&self) -> Vec<Event> {
        let mut events: Vec<Event> = Vec::new();
        for item in self.feed().since(0, true) {
            match &item.news {
                News::Explained(moment, server, reason) => {
                    events.push(feed::explained(*moment, *server, *reason));
                }
                News::Happened(event) => {
                    if matches!(event.kind, EventKind::Acted(_)) {
                        events.retain(|event| !matches!(event.kind, EventKind::Explained { .. }));
                    }
                    events.push((**event).clone());
                }
                News::Line(..) | News::Violated(..) | News::Failed(..) => {}
            }
        }
        events
    }
}
