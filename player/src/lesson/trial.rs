//! *Try it* for beginners: they play with the cluster as it was at the question. The lesson waits meanwhile, so nothing that
//! they do can spoil it.

use experiment::Experiment;

use crate::Player;
use crate::reading::{Phase, Quiz, Reading, SuspendedLesson};
use crate::run::MAX_EVENTS_PER_LOADING_FRAME;

impl Player {
    /// Plays the lesson again up to the question, without the lines after it. Time passes only when the visitor wants.
    pub(crate) fn begin_trial(&mut self, quiz: Quiz) {
        let mut scenario = self.run.scenario().clone();
        scenario.lines.retain(|line| line.number < quiz.question.line);
        let Ok(mut run) = Experiment::new(scenario) else {
            return;
        };
        run.run(self.world().now(), MAX_EVENTS_PER_LOADING_FRAME, |run| run.director().has_ended());
        let lesson = self.suspend_for(run);
        self.reading.phase = Phase::Trying(Box::new((lesson, quiz)));
    }

    /// Returns to the lesson, if the visitor tries a question. True if so.
    pub(crate) fn end_trial(&mut self) -> bool {
        if !self.is_trying() {
            return false;
        }
        if let Phase::Trying(trial) = std::mem::take(&mut self.reading.phase) {
            self.resume(trial.0);
        }
        true
    }

    /// Shows another run, and returns the lesson as it is.
    pub(super) fn suspend_for(&mut self, run: Experiment) -> SuspendedLesson {
        self.set_playing(false);
        let own = Reading { opened: self.reading.opened.clone(), ..Reading::default() };
        let (start, reading, undo) =
            (self.start, std::mem::take(&mut self.reading), std::mem::take(&mut self.undo));
        let fresh_caption = self.caption.for_next_run();
        let (compare, caption) = (self.branches.take(), std::mem::replace(&mut self.caption, fresh_caption));
        SuspendedLesson { run: self.replace_run(run, own), start, reading, undo, compare, caption }
    }

    pub(super) fn resume(&mut self, lesson: SuspendedLesson) {
        self.set_playing(false);
        self.replace_run(lesson.run, lesson.reading);
        (self.start, self.undo, self.branches, self.caption) =
            (lesson.start, lesson.undo, lesson.compare, lesson.caption);
    }
}
