//! What a reader does with a lesson: open it, go through its steps, answer, and try things.
//!
//! Nothing that visitors do to the cluster ends a lesson, because a beginner can't repair a run. *Try it* gives beginners a
//! cluster of their own (`trial`), and if a line fails after the visitor's changes, *Next* continues without them.

mod answers;
mod aside;
pub(crate) mod free_play;
mod open;
mod practice;
mod rehearsal;
mod review;
mod scenes;
mod stepping;
mod take_back;
mod trial;

use std::rc::Rc;

use homework::Number;
use lessons::Practice;

use crate::Player;
use crate::progress::ReviewItem;
use crate::reading::Attempt;

pub use open::parse_lesson_or_text;

/// The reader's state that outlives a lesson.
#[derive(Default)]
pub(crate) struct Learner {
    free_play: free_play::FreePlay,
    /// The level of each kind of practice question.
    levels: [u64; Practice::ALL.len()],
    /// The questions that are left of a round of reviews.
    round: Vec<ReviewItem>,
    /// The number of the student who does lessons as homework.
    student: Option<Number>,
    /// The student's first answers before the lesson was interrupted.
    earlier: Option<String>,
    /// The lessons that the student has opened.
    attempts: Vec<Rc<Attempt>>,
}

impl Player {
    /// From now on, lessons are this student's homework. The next one begins with the `earlier` answers.
    pub fn enroll(&mut self, student: Option<Number>, earlier: Option<String>) {
        (self.lesson.student, self.lesson.earlier) = (student, earlier);
        self.lesson.attempts.clear();
    }

    /// The student, if lessons are homework.
    pub fn student(&self) -> Option<&Number> {
        self.lesson.student.as_ref()
    }
}
