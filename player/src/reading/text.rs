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

    /// The number by which a host page names a line of the open scenario. A lesson's annotations aren't counted, so that
    /// `start="line 12"` stays the same moment when the lesson gains one.
    pub fn line_for_hosts(&self, number: u32) -> u32 {
        let shown = self.line_in_text(number);
        let text = self.reading.text().filter(|_| self.lesson().is_some()).map_or("", |text| text);
        let before = text.lines().take((shown as usize).saturating_sub(1));
        shown - before.filter(|line| scenario::is_annotation(line)).count() as u32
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
        let Some(lesson) = Lesson::named(name) else { return };
        let Some(text) = lesson.loaded_text() else { return };
        let Ok(whole) = Scenario::parse(text) else { return };
        let (mut rest, mut numbers, mut lacks_annotations) =
            (whole.lines.iter().peekable(), Vec::new(), false);
        for Line { statement, .. } in &self.run.scenario().lines {
            while rest
                .next_if(|line| line.statement.is_annotation() && line.statement != *statement)
                .is_some()
            {
                lacks_annotations = true;
            }
            match rest.next_if(|line| line.statement == *statement) {
                Some(line) => numbers.push(line.number),
                None if statement.is_annotation() => numbers.push(numbers.last().copied().unwrap_or(1)),
                None => return,
            }
        }
        self.reading.opened = Some(OpenScenario {
            name: Some(lesson.name),
            text: text.into(),
            numbers: Some(numbers),
            lacks_annotations,
            ..OpenScenario::default()
        });
    }

    /// The kind of the open question, if it is for practice.
    pub fn practice(&self) -> Option<Practice> {
        self.reading.opened.as_ref()?.practice
    }
}
