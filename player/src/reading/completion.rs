//! Lessons as homework: a student's first answer to each question, and the completion code that the student hands in as proof of the
//! result.

use std::cell::{Cell, OnceCell};

use homework::{Number, SavedAnswers, Task};
use language::translatable;

use super::{OpenScenario, Phase, Reading};
use crate::Player;
use crate::coursework::coursework;

/// The message for a student who tries to change the cluster before answering all questions. A change could skip a question, or make
/// the cluster contradict a question's right answer.
pub const QUESTIONS_FIRST: &str =
    translatable("In homework, you can change the cluster once you have answered all questions");

/// The state that determines a student's points for one lesson. All runs of the lesson share this state, so restarting the lesson
/// doesn't give the student a second try.
pub(crate) struct Attempt {
    student: Number,
    /// The lesson's name in completion codes.
    pub(crate) lesson: String,
    saved: Cell<SavedAnswers>,
    /// The first completion code (the student's proof of the result) that was generated, and the outcome of the lesson's task that it
    /// records.
    code: OnceCell<(String, Option<Task>)>,
}

impl Attempt {
    pub(crate) fn new(student: Number, lesson: String, saved: SavedAnswers) -> Attempt {
        Attempt { student, lesson, saved: saved.into(), code: OnceCell::new() }
    }

    /// Reads or changes the student's first answers.
    pub(crate) fn with_saved<T>(&self, access: impl FnOnce(&mut SavedAnswers) -> T) -> T {
        let mut saved = self.saved.take();
        let result = access(&mut saved);
        self.saved.set(saved);
        result
    }
}

impl Player {
    /// The reading state of the open lesson. It is also available while the lesson is suspended for *Try it*, where the reader experiments
    /// with a separate cluster.
    fn lesson_reading(&self) -> &Reading {
        if let Phase::Trying(trial) = &self.reading.phase { &trial.0.reading } else { &self.reading }
    }

    /// The open lesson and the student's attempt at it, if it is homework.
    fn homework(&self) -> Option<(&OpenScenario, &Attempt)> {
        let opened = self.reading.opened.as_ref()?;
        Some((opened, opened.attempt.as_ref()?))
    }

    /// Whether the lesson is unfinished homework, which means that its completion code hasn't been generated yet.
    pub fn has_open_homework(&self) -> bool {
        self.homework().is_some_and(|(_, attempt)| attempt.code.get().is_none())
    }

    /// Whether the lesson is unfinished homework in which the student hasn't answered every question yet. Later questions count too.
    pub fn owes_answer(&self) -> bool {
        self.first_owed_line().is_some()
    }

    /// The line of the first question that the student still has to answer.
    pub(crate) fn first_owed_line(&self) -> Option<u32> {
        let (opened, _) = self.homework().filter(|_| self.has_open_homework())?;
        let answers = &self.lesson_reading().answers;
        opened.answer_key.iter().map(|(line, _)| *line).find(|line| answers.to(*line).is_none())
    }

    /// Whether the student has to answer all questions before changing the cluster. This doesn't apply in *Try it*, which uses a
    /// separate cluster.
    pub fn must_answer_first(&self) -> bool {
        self.owes_answer() && self.shows.steps && !self.is_trying()
    }

    /// Returns how many questions the student answered correctly at the first try, and the total number of questions. Like the lecturer's
    /// check, this uses the answer key of the student's own variant of the lesson. The key applies even if the host page has changed the
    /// cluster so that the run gave a different answer.
    pub fn first_answers(&self) -> (usize, usize) {
        self.homework().map_or((0, 0), |(opened, _)| {
            let answers = &self.lesson_reading().answers;
            let key = opened.answer_key.iter();
            let right = key.filter(|(line, right)| right.is_some() && answers.to(*line) == Some(*right));
            (right.count(), opened.answer_key.len())
        })
    }

    /// The student's number and completion code, once the lesson is over.
    pub fn completion_code(&self) -> Option<(&Number, &str)> {
        let (_, attempt) = self.homework()?;
        let (code, _) = attempt.code.get().filter(|_| !self.has_next_step())?;
        Some((&attempt.student, code))
    }

    /// The outcome of the lesson's task, as recorded in the student's completion code. `None` if there is no task or no completion code.
    pub fn completed_task(&self) -> Option<Task> {
        self.homework()?.1.code.get()?.1
    }

    /// Whether the task earns no point, because the student chose *Show me how* before solving it.
    pub fn has_given_up_task(&self) -> bool {
        self.homework().is_some_and(|(_, attempt)| attempt.with_saved(|saved| saved.has_seen_solution))
    }

    /// A student's first answers so far, in the format of the `answers` setting; empty if there are none.
    pub fn answers_so_far(&self) -> String {
        self.homework().map_or_else(String::new, |(_, attempt)| attempt.with_saved(|saved| saved.to_string()))
    }

    /// Copies a student's first answers into their `Attempt`, so that the answers outlive this run.
    pub(crate) fn save_answers(&self) {
        if let Some((opened, attempt)) = self.homework() {
            let given = opened.answer_key.iter().map(|(line, _)| self.reading.answers.to(*line));
            attempt.with_saved(|saved| saved.set_given(given));
        }
    }

    /// Records that the student has seen the solution of the task. A student who has already earned the task's point keeps that point.
    pub(crate) fn give_up_task(&self) {
        if let Some((_, attempt)) = self.homework().filter(|_| self.has_open_homework()) {
            attempt.with_saved(|saved| saved.has_seen_solution = true);
        }
    }

    /// Generates the completion code as soon as the lesson is over. Nothing that the student does afterwards affects the code.
    pub(crate) fn sync_homework(&self) {
        let Some((opened, attempt)) = self.homework() else { return };
        if !self.has_open_homework() || self.reading.aside.is_some() || self.has_next_step() {
            return;
        }
        let answer = |line| self.reading.answers.to(line).flatten();
        let has_given_up = self.has_given_up_task();
        let code = (coursework().code)(
            &attempt.lesson,
            &attempt.student,
            &opened.text,
            &self.run,
            &answer,
            has_given_up,
        );
        let task = Task::of(&self.run).map(|task| if has_given_up { Task::Shown } else { task });
        if let Some(code) = code {
            attempt.code.get_or_init(|| (code, task));
        }
    }

    /// The display order of the choices for the question on `line`, as indexes of those choices. `None` unless the lesson is a student's
    /// own variant, in which the choices are shuffled.
    pub fn choice_order(&self, line: u32) -> Option<&[u8]> {
        let orders = &self.reading.opened.as_ref()?.choice_orders;
        orders.iter().find(|(asked, _)| *asked == line).map(|(_, order)| &**order)
    }
}
