//! Runs beside the lesson: a wrong answer plays on to its end (`if`), and a solved task plays again with the rule on
//! (`again`). The lesson waits meanwhile, with its answers, and it alone is saved and counts as progress.

use experiment::Experiment;
use language::lesson_line;
use scenario::{QuizAnswer, QuizQuestion, Scenario};

use crate::Player;
use crate::reading::{Aside, AsideKind};

impl Player {
    /// Plays what follows from a wrong answer, if the question has an `if` for it. True if so.
    pub(crate) fn begin_detour(&mut self, question: &QuizQuestion, answer: QuizAnswer) -> bool {
        let detour = self.run.scenario().detour(question.line, answer);
        self.reading.answers.reopened = detour.as_ref().map(|_| question.line);
        let reply = question.reply_to(answer).map(|reply| lesson_line(reply.as_str()));
        detour.is_some_and(|detour| self.begin_aside(detour, AsideKind::Detour(reply)))
    }

    /// Plays the reader's moves again, if that is on offer. True if so.
    pub(crate) fn begin_replay(&mut self) -> bool {
        let replay = self.solved_task().and_then(|whole| self.run.replay_of(whole));
        replay.is_some_and(|replay| self.begin_aside(replay, AsideKind::Replay))
    }

    fn begin_aside(&mut self, scenario: Scenario, kind: AsideKind) -> bool {
        let Some(run) = Experiment::at_first_step(scenario) else { return false };
        let lesson = self.suspend_for(run);
        // A host page keeps a student's answers and code as they come.
        self.reading.answers.given.clone_from(&lesson.reading.answers.given);
        self.reading.code.clone_from(&lesson.reading.code);
        self.reading.aside = Some(Box::new(Aside { lesson, kind }));
        if !self.is_over() {
            self.next_step();
        }
        true
    }

    /// Returns to the lesson, if it waits for a detour or a replay. True if so.
    pub(crate) fn end_aside(&mut self) -> bool {
        self.reading.aside.take().map(|aside| self.resume(aside.lesson)).is_some()
    }
}
