//! The goals and rules of a task, as a checklist.

use language::lesson_line;
use scenario::{Condition, Statement};

use crate::Player;

/// One line of a task's checklist: either a `goal` to reach, or a `never` rule that must not be broken.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TaskLine {
    /// The translated label, or the condition as code if there is no label.
    pub words: String,
    /// Whether the goal is reached or, for a `never` rule, whether the rule still holds.
    pub state: TaskState,
}

/// The status of a `goal` or a `never`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TaskState {
    /// A goal that isn't reached. If the goal only needs more servers to meet its condition, the value is the current and the required
    /// number of servers.
    Open(Option<(u32, u32)>),
    /// A goal that is reached.
    Reached,
    /// A `never` whose condition hasn't occurred so far.
    Kept,
    /// A `never` whose condition has occurred.
    Broken,
}

impl Player {
    /// The checklist of the task: first the active goals, then the active `never` rules. Dead ends (`never` rules that come with an
    /// explanation) are left out, because the reader isn't told about them in advance.
    pub fn task_lines(&self) -> Vec<TaskLine> {
        let (director, mut lines) = (self.run.director(), Vec::new());
        let mut add = |line, prefix: &str, condition: &Condition, state| {
            let label = director.scenario().label_of(line);
            let words =
                label.map_or_else(|| format!("{prefix}{condition}"), |label| lesson_line(label.as_str()));
            lines.push(TaskLine { words, state });
        };
        for goal in director.goals() {
            let state = match goal.reached {
                true => TaskState::Reached,
                false => TaskState::Open(director.count(&goal.condition, self.world(), self.run.judges())),
            };
            add(goal.line, "", &goal.condition, state);
        }
        for (line, condition) in
            director.nevers().iter().filter(|(line, _)| self.dead_end_in(*line).is_none())
        {
            let is_broken = director.failure().is_some_and(|failure| failure.line == *line);
            // Add the prefix "never", because the condition describes what must not happen.
            add(*line, "never ", condition, if is_broken { TaskState::Broken } else { TaskState::Kept });
        }
        lines
    }

    /// The translated explanation of the dead end that the reader has reached, if any. A dead end is a broken `never` rule of the task, for
    /// which the lesson provides a text that says what happened.
    pub fn dead_end(&self) -> Option<String> {
        self.dead_end_in(self.run.director().failure()?.line)
    }

    /// Whether the open task has buttons, but none of them does just these `actions`.
    pub(crate) fn lacks_button_for(&self, actions: &[sim::Action]) -> bool {
        let Some(whole) = self.whole_scenario().filter(|_| self.is_at_task()) else { return false };
        let does_them = |(_, statements): (_, Vec<Statement>)| match &statements[..] {
            [Statement::Do(only)] | [Statement::Do(only), Statement::Wait(_)] => {
                only.whole(self.world()).is_ok_and(|own| own == actions)
            }
            _ => false,
        };
        whole.all_buttons().next().is_some() && !whole.all_buttons().any(does_them)
    }

    /// Whether the reader has made a move that the task has no button for. An author can only foresee the buttons, so the task's hints, its
    /// dead ends and its closing words may not fit such a run.
    pub fn has_own_move(&self) -> bool {
        self.reading.first_own_move.is_some_and(|first| self.manual_actions().any(|moment| moment == first))
    }

    /// Describes what the reader achieved in a task, using the translated last sentence of the lesson's solution. Returns `None` unless the
    /// reader kept to the task's buttons, and the `expect` lines after that sentence also hold in their run.
    pub fn outcome_of_task(&self) -> Option<String> {
        let mut is_proven = false;
        for line in self.solution().iter().rev().filter(|_| !self.has_own_move()) {
            match &line.statement {
                Statement::Expect(claim)
                    if self.run.director().holds(claim, self.world(), self.run.judges()) =>
                {
                    is_proven = true;
                }
                Statement::Say(text) if is_proven => return Some(lesson_line(text.as_str())),
                _ => break,
            }
        }
        None
    }

    fn dead_end_in(&self, number: u32) -> Option<String> {
        let line = self.run.scenario().lines.iter().find(|line| line.number == number)?;
        if let Statement::DeadEnd(_, text) = &line.statement {
            Some(lesson_line(text.as_str()))
        } else {
            None
        }
    }
}
