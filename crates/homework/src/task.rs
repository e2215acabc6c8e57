//! The task at the end of a lesson.

use experiment::Experiment;
use raft::Time;
use scenario::{Scenario, Statement};
use sim::Moment;

/// The latest moment of an action: more events than a week of playing has, which take seconds to replay, and a day. The
/// clocks of the servers overflow much later.
const MAX_MOMENT: Moment = Moment { events: 5_000_000, at: Time::from_micros(86_400_000_000) };

/// Whether an action at this moment can be replayed.
pub(crate) fn is_replayable(moment: Moment) -> bool {
    moment.events <= MAX_MOMENT.events && moment.at <= MAX_MOMENT.at
}

/// What became of a lesson's task.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Task {
    /// The student's actions solve it.
    Solved,
    /// The student chose *Show me how*.
    Shown,
    /// The task is neither solved nor shown.
    Open,
}

impl Task {
    /// The task of a lesson that is over, if it has one.
    #[must_use]
    pub fn of(experiment: &Experiment) -> Option<Task> {
        let scenario = experiment.scenario();
        let is_shown = scenario.has_solution() || !is_replayable(experiment.moment());
        has_goal(scenario).then_some(if is_shown { Task::Shown } else { Task::Solved })
    }
}

pub(crate) fn has_goal(scenario: &Scenario) -> bool {
    scenario.lines.iter().any(|line| matches!(line.statement, Statement::Goal(_)))
}
