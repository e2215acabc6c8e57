//! The open scenario and its text.

use std::rc::Rc;

use lessons::{Lesson, Practice};
use scenario::focus::Word;
use scenario::{Scenario, Statement};

use super::OpenScenario;
use crate::Player;
use crate::editions::released_number;

impl Player {
    /// The title of the open scenario, if there is one.
    pub fn scenario_title(&self) -> Option<&str> {
        let title = self.run.scenario().title.as_ref().map(scenario::Text::as_str);
        title.or(self.has_scenario().then_some("Untitled"))
    }

    /// Converts a line number of the running scenario to the line number in the text that the visitor sees. The numbers can differ if the
    /// running scenario was parsed from a different text, as in a restored session.
    pub fn line_in_text(&self, number: u32) -> u32 {
        let in_text = |opened: &OpenScenario| {
            let index = self.run.scenario().lines.iter().position(|line| line.number == number)?;
            opened.numbers.as_ref()?.get(index).copied()
        };
        self.reading.opened.as_ref().and_then(in_text).unwrap_or(number)
    }

    /// Converts a line number of the running scenario to the stable number that host pages use. With stable numbers, `start="line 12"`
    /// still refers to the same moment after lines are added to a lesson.
    pub fn line_for_hosts(&self, number: u32) -> u32 {
        let shown = self.line_in_text(number);
        let text = self.reading.text().filter(|_| self.lesson().is_some());
        text.map_or(shown, |text| released_number(text, shown))
    }

    /// The line number of the current statement, or of the statement that was executed last. `None` without a scenario.
    pub fn current_line_number(&self) -> Option<u32> {
        let line = self.run.director().line()?;
        Some(self.line_in_text(line.number))
    }

    /// The name of the open scenario, if it is a built-in lesson.
    pub fn lesson(&self) -> Option<&'static str> {
        self.reading.opened.as_ref()?.name
    }

    /// The open scenario as a `Lesson`, if it is a built-in lesson.
    pub fn current_lesson(&self) -> Option<&'static Lesson> {
        self.lesson().and_then(Lesson::named)
    }

    /// Whether an unedited built-in lesson is open, and the run uses the random seed that the lesson's text specifies.
    pub fn has_lessons_seed(&self) -> bool {
        let is_unchanged = self
            .reading
            .opened
            .as_ref()
            .is_some_and(|opened| opened.name.is_some() && Lesson::with_text(&opened.text).is_some());
        is_unchanged
            && self.whole_scenario().is_some_and(|whole| whole.setup.seed == self.world().setup().seed)
    }

    /// The complete open scenario, including the solution to its task. The result stays the same while the player shows the consequences of
    /// a wrong answer or replays the run.
    pub fn whole_scenario(&self) -> Option<&Rc<Scenario>> {
        self.reading.opened.as_ref()?.whole.as_ref()
    }

    /// Whether any statement of the open scenario, including its solution, satisfies `is_such`.
    pub(crate) fn has_statement(&self, is_such: fn(&Statement) -> bool) -> bool {
        self.whole_scenario().is_some_and(|whole| whole.statements().any(is_such))
    }

    /// Whether the scenario replays requests that were recorded in free play. Figures (recorded runs with captions) do this. The reader of
    /// such a scenario also sees the status of each request.
    pub fn replays_taps(&self) -> bool {
        self.has_statement(|statement| matches!(statement, Statement::Do(scenario::Instruction::Request { client, .. }) if sim::Client::is_one_shot(*client)))
    }

    /// Whether the scenario supplies any text for the caption. If not, the caption narrates the run's events instead. That happens when a
    /// scenario has ended and has no steps, description or results, as on some host pages.
    pub fn has_words(&self) -> bool {
        let has_result = || {
            self.has_expectations()
                || !self.run.failures().is_empty()
                || !self.run.judges().violations().is_empty()
                || self.run.director().warnings().next().is_some()
        };
        self.has_scenario()
            && (self.sentences().next().is_some()
                || !self.reading.about().is_empty()
                || !self.is_over()
                || has_result())
    }

    /// Whether the scenario is drawn as a ticket shop, in which one key stands for the seat on sale. For that, the scenario must have the
    /// comment `# focus shop`, and must define names for the key's values.
    pub fn has_shop(&self) -> bool {
        self.names().key().is_some() && self.reading.comments().is_some_and(|comments| comments.has_shop)
    }

    /// The author's replacement for a piece of text that the page adds to the scenario, if any.
    pub fn own_word(&self, word: Word) -> Option<&str> {
        let replaced = self.reading.comments()?.words.iter().rfind(|(other, _)| *other == word)?;
        Some(&replaced.1)
    }

    /// Whether the scenario has any `expect`, `goal` or `never` lines.
    pub fn has_expectations(&self) -> bool {
        use Statement::{Expect, ExpectRefused, Goal, Never};
        let mut lines = self.run.scenario().lines.iter();
        lines.any(|line| matches!(line.statement, Expect(_) | ExpectRefused(_) | Goal(_) | Never(_)))
    }

    /// Marks a restored run as the lesson `name`. Does nothing if the run's statements don't match the lesson. That happens if the run was
    /// saved by another version of the playground, in which the lesson differed in more than its wording.
    pub(crate) fn recognize_lesson(&mut self, name: &str) {
        let Some(lesson) = Lesson::named(name) else { return };
        if let Some(opened) = lesson.loaded_text().and_then(|text| self.opened_from(text)) {
            self.reading.opened = Some(OpenScenario { name: Some(lesson.name), ..opened });
        }
    }

    /// Makes `text` the source of the visitor's own scenario, if it has the same statements. Returns whether `text` is the source now.
    pub fn adopt_source(&mut self, text: &str) -> bool {
        if self.reading.text().is_some_and(|own| **own == *text) {
            return true;
        }
        // Only a session's scenario, which was printed, has line numbers that differ from its text.
        let is_printed = |opened: &OpenScenario| {
            opened.name.is_none() && opened.recipe.is_none() && opened.numbers.is_some()
        };
        let running = self.run.scenario();
        let is_same = |whole: &Scenario| {
            whole.title == running.title
                && whole.setup == running.setup
                && whole.solution() == running.solution()
        };
        let source = self
            .reading
            .opened
            .as_ref()
            .filter(|opened| is_printed(opened))
            .and_then(|_| self.opened_from(text));
        let Some(opened) = source.filter(|opened| opened.whole.as_deref().is_some_and(is_same)) else {
            return false;
        };
        self.reading.opened = Some(opened);
        true
    }

    /// The running scenario with `text` as its source, if `text` begins with the same statements.
    fn opened_from(&self, text: &str) -> Option<OpenScenario> {
        let whole = Scenario::parse(text).ok()?;
        let stored = self.run.scenario().lines.iter().map(|line| &line.statement);
        whole.lines.iter().take(stored.len()).map(|line| &line.statement).eq(stored).then(|| OpenScenario {
            text: text.into(),
            numbers: Some(whole.lines.iter().map(|line| line.number).collect()),
            whole: Some(Rc::new(whole)),
            ..OpenScenario::default()
        })
    }

    /// The kind of practice question, if the open scenario is a generated practice question.
    pub fn practice(&self) -> Option<Practice> {
        self.reading.opened.as_ref()?.practice
    }
}
