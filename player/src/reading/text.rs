//! The open scenario and its text.

use lessons::{Lesson, Practice};
use scenario::{Line, Scenario};

use super::OpenScenario;
use crate::Player;

impl Player {
    /// The title of the open scenario, if there is one.
    pub fn scenario_title(&self) -> Option<&str> {
        let title = self.run.scenario().title.as_ref().map(scenario::Text::as_str);
        title.or(self.has_scenario().then_some("Untitled"))
    }

    /// The line number in the visible text for a line of the open scenario.
    pub fn line_in_text(&self, number: u32) -> u32 {
        let in_text = |opened: &OpenScenario| {
            let index = self.run.scenario().lines.iter().position(|line| line.number == number)?;
            opened.numbers.as_ref()?.get(index).copied()
        };
        self.reading.opened.as_ref().and_then(in_text).unwrap_or(number)
    }

    /// The line number of the current statement, or of the last one; `None` without a scenario.
    pub fn current_line_number(&self) -> Option<u32> {
        let line = self.run.director().line()?;
        Some(self.line_in_text(line.number))
    }

    /// The name of the open lesson, if it is one.
    pub fn lesson(&self) -> Option<&'static str> {
        self.reading.opened.as_ref()?.name
    }

    /// The open lesson, if it is one.
    pub fn current_lesson(&self) -> Option<&'static Lesson> {
        self.lesson().and_then(Lesson::named)
    }

    /// Whether a lesson is open, and runs with the seed that it names itself.
    pub fn has_lessons_seed(&self) -> bool {
        let own = self.current_lesson().and_then(|lesson| scenario::Scenario::parse(lesson.text()).ok());
        own.is_some_and(|own| own.setup.seed == self.world().setup().seed)
    }

    /// After a reload, the run is still this lesson, unless another version has changed it.
    pub(crate) fn recognize_lesson(&mut self, name: &str) {
        let lines = &self.run.scenario().lines;
        let Some(lesson) = Lesson::named(name) else { return };
        let Some(text) = lesson.loaded_text() else { return };
        let Ok(whole) = Scenario::parse(text) else { return };
        let is_same = |(opened, line): (&Line, &Line)| opened.statement == line.statement;
        if lines.len() <= whole.lines.len() && lines.iter().zip(&whole.lines).all(is_same) {
            let numbers = Some(whole.lines.iter().map(|line| line.number).collect());
            let opened = OpenScenario {
                name: Some(lesson.name),
                text: text.into(),
                numbers,
                ..OpenScenario::default()
            };
            self.reading.opened = Some(opened);
        }
    }

    /// The kind of the open question, if it is for practice.
    pub fn practice(&self) -> Option<Practice> {
        self.reading.opened.as_ref()?.practice
    }
}
