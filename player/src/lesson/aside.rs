//! Runs beside the lesson: a wrong answer plays on to its end (`if`), and a solved task plays again with the rule on
//! (`again`). The lesson waits meanwhile, with its answers, and it alone is saved and counts as progress.

use experiment::Experiment;
use language::lesson_line;
use scenario::{QuizAnswer, QuizQuestion};

use crate::Player;
use crate::reading::{Aside, AsideKind};
use crate::replay::Replay;

impl Player {
    /// Plays what follows from a wrong answer, if the question has an `if` for it. True if so.
    pub(crate) fn begin_detour(&mut self, question: &QuizQuestion, answer: QuizAnswer) -> bool {
        let detour = self.run.scenario().detour(question.line, answer);
        self.reading.answers.reopened = detour.as_ref().map(|_| question.line);
        let reply = question.reply_to(answer).map(|reply| lesson_line(reply.as_str()));
        detour
            .and_then(Experiment::at_first_step)
            .map(|run| self.begin_aside(run, AsideKind::Detour(reply)))
            .is_some()
    }

    /// Plays the reader's moves again, if that is on offer. True if so.
    pub(crate) fn begin_replay(&mut self) -> bool {
        let Some(task) = self.solved_task() else { return false };
        let Some(run) = self.run.replay_of(task).and_then(Experiment::at_first_step) else { return false };
        let replay = if self.tells_replay() { Replay::of(task, &run) } else { None };
        self.begin_aside(run, AsideKind::Replay(replay.map(Box::new)));
        true
    }

    fn begin_aside(&mut self, run: Experiment, kind: AsideKind) {
        let lesson = self.suspend_for(run);
        // A student still owes the same answers.
        self.reading.answers.given.clone_from(&lesson.reading.answers.given);
        self.reading.aside = Some(Box::new(Aside { lesson, kind }));
        if !self.is_over() {
            self.next_step();
        }
    }

    /// Returns to the lesson, if it waits for a detour or a replay. True if so.
    pub(crate) fn end_aside(&mut self) -> bool {
        self.reading.aside.take().map(|aside| self.resume(aside.lesson)).is_some()
    }
}
