//! The goals and rules of a task, as a checklist.

use language::lesson_line;
use scenario::{Condition, Statement};

use crate::Player;

/// A `goal` or a `never`, as a line of a checklist.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TaskLine {
    /// Its translated label; without one, its condition as code.
    pub words: String,
    /// How far the reader is with it.
    pub state: TaskState,
}

/// How far the reader is with a `goal` or a `never`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TaskState {
    /// A goal that isn't reached. If only more servers are missing: how many there are, and how many it takes.
    Open(Option<(u32, u32)>),
    /// A goal that is reached.
    Reached,
    /// A `never` that has held so far.
    Kept,
    /// A `never` that has happened.
    Broken,
}

impl Player {
    /// The goals that are set, and then the `never`s in force that the reader knows of.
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
            // The bare condition would say the opposite of the rule.
            add(*line, "never ", condition, if is_broken { TaskState::Broken } else { TaskState::Kept });
        }
        lines
    }

    /// What has happened, translated, if the reader has run into a `never` that says so.
    pub fn dead_end(&self) -> Option<String> {
        self.dead_end_in(self.run.director().failure()?.line)
    }

    /// The last sentence of the solution, translated, if its `expect` lines show that it is true of the reader's own run.
    pub fn outcome_of_task(&self) -> Option<String> {
        let mut is_proven = false;
        for line in self.solution().iter().rev() {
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
