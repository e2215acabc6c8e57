//! Lessons as homework: the student's own variants, and completion codes.

use homework::{Number, Task};
use scenario::{QuizLine, Statement};

use super::{OpenScenario, Phase, Reading};
use crate::Player;
use crate::coursework::coursework;

/// Separates answers.
pub const ANSWER_SEPARATOR: &str = ";";
/// Stands for *Show answer*.
pub(crate) const SHOWN: &str = "shown";

impl Player {
    /// The student's lesson, also while it waits for *Try it*.
    fn homework(&self) -> Option<(&Reading, &OpenScenario)> {
        let reading =
            if let Phase::Trying(trial) = &self.reading.phase { &trial.0.reading } else { &self.reading };
        Some((reading, reading.opened.as_ref().filter(|opened| opened.student.is_some())?))
    }

    /// Whether the lesson is homework that has no completion code yet.
    pub fn has_open_homework(&self) -> bool {
        self.homework().is_some_and(|(reading, _)| reading.code.is_none())
    }

    /// Whether a question of such homework, here or later, still lacks its first answer.
    pub fn owes_answer(&self) -> bool {
        self.homework().is_some_and(|(Reading { code, answers, .. }, opened)| {
            code.is_none() && opened.answer_key.iter().any(|(line, _)| answers.to(*line).is_none())
        })
    }

    /// How many of a student's first answers are right, and the number of questions. As for the lecturer, the variant
    /// decides, even if the student's changes to the cluster have led to another answer.
    pub fn first_answers(&self) -> (usize, usize) {
        self.homework().map_or((0, 0), |(reading, opened)| {
            let key = opened.answer_key.iter();
            let right =
                key.filter(|(line, right)| right.is_some() && reading.answers.to(*line) == Some(*right));
            (right.count(), opened.answer_key.len())
        })
    }

    /// The student's number and completion code, once the lesson is over.
    pub fn completion_code(&self) -> Option<(&Number, &str)> {
        let (code, _) = self.reading.code.as_ref().filter(|_| !self.has_next_step())?;
        Some((self.reading.opened.as_ref()?.student.as_ref()?, code))
    }

    /// What the completion code says about the lesson's task, if there is one.
    pub fn completed_task(&self) -> Option<Task> {
        self.reading.code.as_ref()?.1
    }

    /// How many questions a student has answered.
    pub fn answers_given(&self) -> usize {
        let is_students = self.reading.opened.as_ref().is_some_and(|opened| opened.student.is_some());
        if is_students { self.reading.answers.given.len() } else { 0 }
    }

    /// A student's first answers so far, for the setting `answers`; empty without any.
    pub fn answers_so_far(&self) -> String {
        if self.answers_given() == 0 {
            return String::new();
        }
        let answers = &self.reading.answers;
        let lines = self.lesson_run().scenario().lines.iter();
        let questions = lines.filter(|line| matches!(line.statement, Statement::Quiz(QuizLine::Ask(_))));
        let given = questions.map(|question| match answers.to(question.number) {
            None => String::new(),
            Some(None) => SHOWN.to_owned(),
            Some(Some(answer)) => answer.to_string(),
        });
        given.collect::<Vec<_>>().join(ANSWER_SEPARATOR)
    }

    /// Makes the code as soon as the lesson is over. What the reader does afterwards doesn't belong to it.
    pub(crate) fn sync_homework(&mut self) {
        let reading = &self.reading;
        let Some(OpenScenario { name, text, student: Some(student), custom_name, .. }) = &reading.opened
        else {
            return;
        };
        if reading.code.is_none()
            && reading.aside.is_none()
            && !self.has_next_step()
            && let Some(name) = name.or(custom_name.as_deref())
        {
            let answer = |line| reading.answers.to(line).flatten();
            let code = (coursework().code)(name, student, text, &self.run, &answer);
            self.reading.code = code.map(|code| (code, Task::of(&self.run)));
        }
    }
}
