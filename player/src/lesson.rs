//! What a reader does with a lesson: open it, go through its steps, answer, and try things.
//!
//! Nothing that a visitor does to the cluster ends a lesson, because a beginner wouldn't know how to repair the run. The *Try it*
//! button gives beginners a separate cluster (see `trial`). If a line of the lesson fails after the visitor has changed the cluster,
//! the *Next* button discards those changes and continues.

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
pub use rehearsal::Rehearsal;

/// The state that is kept when the reader goes from one lesson to another.
#[derive(Default)]
pub(crate) struct Learner {
    free_play: free_play::FreePlay,
    /// The difficulty level for each kind of practice question.
    levels: [u64; Practice::ALL.len()],
    /// The remaining questions of the current review round.
    round: Vec<ReviewItem>,
    /// The student number, if lessons are done as homework.
    student: Option<Number>,
    /// The saved answers from an interrupted homework lesson: the student's first answer to each question.
    earlier: Option<String>,
    /// The student's attempts, one for each lesson that they have opened.
    attempts: Vec<Rc<Attempt>>,
}

impl Player {
    /// Treats every lesson that is opened from now on as the homework of `student`. `earlier` holds the saved answers from an interrupted
    /// lesson, which are restored in the next lesson that opens.
    pub fn enroll(&mut self, student: Option<Number>, earlier: Option<String>) {
        (self.lesson.student, self.lesson.earlier) = (student, earlier);
        self.lesson.attempts.clear();
    }

    /// The student number of the reader, if the reader does the lessons as homework.
    pub fn student(&self) -> Option<&Number> {
        self.lesson.student.as_ref()
    }
}
