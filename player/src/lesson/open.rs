//! Opening a lesson, and starting it again.

use std::rc::Rc;

use homework::{Number, SavedAnswers, Variant, own_name};
use language::tr;
use lessons::Lesson;
use scenario::{Scenario, ScenarioErrors};
use sim::Setup;

use crate::coursework::coursework;
use crate::event::PlayerEvent;
use crate::reading::{Attempt, OpenScenario};
use crate::run::fresh;
use crate::scene::Scene;
use crate::seek::Place;
use crate::{Player, text};

/// Parses a scenario from outside the playground, which is either a lesson's name or a scenario's text. A name has no spaces, and a
/// text always has some. Returns the lesson for a name, and `None` for a valid text.
///
/// # Errors
///
/// For an unknown name, the error suggests the closest lesson name. For an invalid text, it describes the first error.
pub fn parse_lesson_or_text(given: &str) -> Result<Option<&'static Lesson>, String> {
    let name = given.trim();
    if !name.is_empty() && !name.contains(char::is_whitespace) {
        return Lesson::named(name).map(Some).ok_or_else(|| lessons::no_such(&text::short(name)));
    }
    if text::says_nothing(given) {
        return Err("the scenario is empty: write a statement, such as until a leader".to_owned());
    }
    Scenario::parse(given).map(|_| None).map_err(|errors| text::first_error(&errors))
}

impl Player {
    /// Opens a lesson at its beginning.
    pub fn open_named(&mut self, name: &str) {
        if let Some(lesson) = Lesson::named(name) {
            self.open_lesson(lesson);
            self.enter_frame(!self.shows.host_panels);
        }
    }

    /// Opens a lesson name or a scenario text that the host page has provided. Returns false if the name or text is invalid.
    pub fn open_name_or_text(&mut self, given: &str) -> bool {
        let lesson = parse_lesson_or_text(given);
        match &lesson {
            Ok(Some(lesson)) => self.open_named(lesson.name),
            Ok(None) => self.open_host_text(given),
            Err(why) => self.report_invalid_scenario(why),
        }
        lesson.is_ok()
    }

    /// Opens a scenario from the host page.
    pub fn open_host_text(&mut self, text: &str) {
        let student = self.lesson.student.clone();
        if let Some(lesson) = Lesson::with_text(text).filter(|_| student.is_some()) {
            self.open_lesson_text(lesson, text);
        } else if let Some(student) = student.filter(|_| Scenario::parse(text).is_ok()) {
            self.open_homework(student, None, text);
        } else if let Err(errors) = self.begin_text(text) {
            self.report_invalid_scenario(&text::first_error(&errors));
        }
        // Don't skip to the first step, because the host page may want to control its own scenario from the beginning.
        self.enter_frame(false);
    }

    /// Opens a student's variant of a lesson, and restores the first answers that they have given so far. If `name` is `None`, `text`
    /// is a lecturer's own scenario rather than a built-in lesson.
    fn open_homework(&mut self, student: Number, name: Option<&'static str>, text: &str) {
        let lesson = name.map_or_else(|| own_name(text), str::to_owned);
        let begun = self.lesson.attempts.iter().find(|attempt| attempt.lesson == lesson).cloned();
        let attempt = begun.unwrap_or_else(|| {
            let read = if name.is_some() { SavedAnswers::read } else { SavedAnswers::of_own };
            let saved = read(&self.lesson.earlier.take().unwrap_or_default());
            let attempt = Rc::new(Attempt::new(student.clone(), lesson, saved));
            self.lesson.attempts.push(attempt.clone());
            attempt
        });
        let saved = attempt.with_saved(|saved| saved.clone());
        let variant = (coursework().variant)(text, &attempt.lesson, &student, saved.naming);
        let given = saved.given(&variant.questions);
        self.open_variant(variant, OpenScenario { name, attempt: Some(attempt), ..OpenScenario::default() });
        self.reading.answers.given = given;
        self.save_answers();
    }

    /// Opens a variant that was generated for a student or for a review. `opened` identifies the lesson, or the lecturer's own
    /// scenario, that the variant is based on.
    pub(super) fn open_variant(&mut self, variant: Variant, opened: OpenScenario) {
        if let Ok(scenario) = Scenario::parse(&variant.text) {
            let questions = || variant.questions.iter();
            let answer_key = questions().map(|question| (question.line, question.answer)).collect();
            let choice_orders =
                questions().map(|question| (question.line, variant.choice_order(question))).collect();
            let opened = OpenScenario { text: variant.text.into(), answer_key, choice_orders, ..opened };
            self.begin_scenario(scenario, Some(opened));
            self.forget_replaced_run();
        }
    }

    /// Shows the scenario that was just opened. If `skips_description` is true, or if the page is being presented to a class, this skips
    /// the scenario's description and goes to its first step.
    pub(crate) fn enter_frame(&mut self, skips_description: bool) {
        (self.scene, self.inspection.selection) = (Scene::Frame, None);
        if skips_description || self.shows.to_class {
            self.skip_description();
        }
    }

    /// Goes to the first step, unless a step is already shown.
    pub fn skip_description(&mut self) {
        if self.has_scenario() && self.sentence().is_none() {
            self.jump_to_next_step(false);
        }
    }

    /// Goes to the first step if the scenario is a figure (a recorded run with captions), because a figure has no description to read.
    pub fn skip_to_figure(&mut self) {
        if self.is_figure() {
            self.skip_description();
        }
    }

    /// Runs a scenario text from the beginning. If the text has errors, nothing changes.
    ///
    /// # Errors
    ///
    /// If the text has errors.
    pub fn begin_text(&mut self, text: &str) -> Result<(), ScenarioErrors> {
        let scenario = Scenario::parse(text)?;
        let name = Lesson::with_text(text).map(|lesson| lesson.name);
        self.begin_scenario(
            scenario,
            Some(OpenScenario { name, text: text.into(), ..OpenScenario::default() }),
        );
        Ok(())
    }

    /// Opens a lesson, whose text must already be loaded. A student gets their own variant of the lesson.
    pub fn open_lesson(&mut self, lesson: &Lesson) {
        match lesson.loaded_text() {
            Some(text) => self.open_lesson_text(lesson, text),
            None => self.notify(tr!(
                "Can't open “{}”: its text hasn't loaded",
                language::lesson_line(lesson.title())
            )),
        }
    }

    fn open_lesson_text(&mut self, lesson: &Lesson, text: &str) {
        if let Some(student) = self.lesson.student.clone() {
            return self.open_homework(student, Some(lesson.name), text);
        }
        if let Err(errors) = self.begin_text(text) {
            self.notify(errors.to_string());
        }
        self.forget_replaced_run();
    }

    fn report_invalid_scenario(&mut self, why: &str) {
        self.notify(format!("Can't open the scenario of this page: {why}"));
    }

    /// Starts a scenario without its solution, which is left to the reader.
    pub(crate) fn begin_scenario(&mut self, mut scenario: Scenario, mut opened: Option<OpenScenario>) {
        // `whole` is the scenario including its solution. Don't overwrite it if it is set: when a scenario is restarted, the solution has
        // already been removed from `scenario`.
        if let Some(opened) = &mut opened {
            opened.whole.get_or_insert_with(|| scenario.clone().into());
        }
        scenario.lines.truncate(scenario.solution());
        self.begin_full_scenario(scenario, opened);
    }

    /// Plays the task's solution, starting at the moment when the reader took control.
    pub fn solve(&mut self) {
        let opened = self.reading.opened.clone();
        let whole = self.whole_scenario().map(|whole| Scenario::clone(whole));
        if let Some(scenario) = whole
            && let Some(line) = scenario.lines.get(scenario.solution()).map(|line| line.number)
        {
            self.give_up_task();
            if let Some(task) = self.current_lesson() {
                self.progress.record_shown(task);
                self.events.push(PlayerEvent::ProgressChanged);
            }
            let answers = std::mem::take(&mut self.reading.answers);
            self.begin_full_scenario(scenario, opened);
            self.forget_replaced_run();
            self.reading.answers = answers;
            self.seek(Place::OwnLine(line));
            // Several steps can share this moment. Skip past the steps before the solution, because the reader has already read them.
            self.select_stop(self.stops().take_while(|stop| stop.number < line).count().saturating_sub(1));
            if !self.is_under_way() {
                self.next_step();
                // Don't auto-play during a presentation, because a lecturer advances the steps with a remote control.
                self.set_auto_play(!self.shows.to_class);
            }
        }
    }

    /// Closes the open scenario, if any, and returns to free play. The new cluster has the setup that was in use before the scenario was
    /// opened.
    pub fn leave_scenario(&mut self) {
        if !self.has_scenario() {
            return;
        }
        let setup = self.free_setup.take().unwrap_or_default();
        self.begin(fresh(setup));
        self.forget_replaced_run();
    }

    /// Discards the visitor's changes to the run, and returns to the lesson's current step.
    pub fn return_to_lesson(&mut self) {
        if self.end_aside() {
            return;
        }
        let index = self.current_stop();
        let line = index.and_then(|index| self.stops().nth(index)).map(|line| line.number);
        self.begin_without_changes();
        if let Some((index, line)) = index.zip(line) {
            self.seek(Place::OwnLine(line));
            // Several steps can share this moment, so select the step that the reader was at.
            self.select_stop(index);
        }
    }

    /// Goes back to where the task began. The reader's actions stay in the history, and playback repeats them.
    pub fn rewind_task(&mut self) {
        self.end_aside();
        self.scene = crate::Scene::Frame;
        if let Some(last) = self.stops().last() {
            self.seek(Place::OwnLine(last.number));
        }
    }

    /// Starts the open scenario again with this seed.
    pub fn start(&mut self, seed: u64) {
        self.end_trial();
        self.end_aside();
        let setup = Setup { seed, ..self.world().setup().clone() };
        if !self.has_scenario() {
            return self.begin(fresh(setup));
        }
        let mut scenario = self.run.scenario().clone();
        let mut opened = self.reading.opened.clone();
        if let Some(opened) = opened.as_mut().filter(|_| seed != self.seed()) {
            // Drop the homework attempt and the task's solution, because both are only valid for the old seed.
            opened.attempt = None;
            opened.whole = None;
        }
        let is_homework = opened.as_ref().is_some_and(|opened| opened.attempt.is_some());
        // When homework is restarted, it keeps the lesson's original setup, because the student's completion code (the proof of having
        // finished) is verified by a replay with that setup. It also keeps the student's first answers, because the completion code
        // contains them.
        if is_homework {
            let first_answers = std::mem::take(&mut self.reading.answers.given);
            self.begin_scenario(scenario, opened);
            self.forget_replaced_run();
            self.reading.answers.given = first_answers;
        } else {
            scenario.setup = setup;
            self.begin_scenario(scenario, opened);
        }
    }
}
