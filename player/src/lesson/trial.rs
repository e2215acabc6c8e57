//! The *Try it* button for beginners. It opens a copy of the cluster as it was when the lesson asked its question. The lesson is suspended
//! in the meantime, so nothing that the reader does to the copy can spoil the lesson.

use experiment::Experiment;

use crate::Player;
use crate::reading::{Phase, Quiz, Reading, SuspendedLesson};

/// The most events that are replayed to get to the question.
const MAX_EVENTS: u64 = 30_000;

impl Player {
    /// Starts *Try it*: suspends the lesson, and replays it in a new run up to the question in `quiz`. The new run starts paused, and
    /// doesn't contain the rest of the lesson.
    pub(crate) fn begin_trial(&mut self, quiz: Quiz) {
        let mut scenario = self.run.scenario().clone();
        scenario.lines.retain(|line| line.number < quiz.question.line);
        let Ok(mut run) = Experiment::new(scenario) else {
            return;
        };
        run.run(self.world().now(), MAX_EVENTS, |run| run.director().has_ended());
        let lesson = self.suspend_for(run);
        self.reading.phase = Phase::Trying(Box::new((lesson, quiz)));
    }

    /// Ends *Try it* and resumes the lesson. Returns false if the visitor wasn't in *Try it*.
    pub(crate) fn end_trial(&mut self) -> bool {
        if !self.is_trying() {
            return false;
        }
        if let Phase::Trying(trial) = std::mem::take(&mut self.reading.phase) {
            self.resume(trial.0);
        }
        true
    }

    /// Switches to `run`, and returns the state of the current lesson so that `resume` can restore it.
    pub(super) fn suspend_for(&mut self, run: Experiment) -> SuspendedLesson {
        self.set_playing(false);
        let own = Reading { opened: self.reading.opened.clone(), ..Reading::default() };
        self.exchange_run(run, own)
    }
}
