//! Side runs that interrupt a lesson. A detour (an `if` block in the lesson) plays out the consequences of a wrong answer. A replay (an
//! `again` block) repeats a solved task, this time with the Raft rule that was missing during the task. In the meantime, the lesson is
//! suspended with its answers. Only the lesson itself is saved and counts as progress.

use experiment::Experiment;
use language::lesson_line;
use scenario::{QuizAnswer, QuizQuestion};

use crate::Player;
use crate::reading::{Aside, AsideKind};
use crate::replay::Replay;

impl Player {
    /// Plays out the consequences of a wrong answer, if the question has an `if` block for that answer. Returns whether such a detour
    /// has started.
    pub(crate) fn begin_detour(&mut self, question: &QuizQuestion, answer: QuizAnswer) -> bool {
        let detour = self.run.scenario().detour(question.line, answer);
        self.reading.answers.reopened = detour.as_ref().map(|_| question.line);
        let reply = question.reply_to(answer).map(|reply| lesson_line(reply.as_str()));
        detour
            .and_then(Experiment::at_first_step)
            .map(|run| self.begin_aside(run, AsideKind::Detour(reply)))
            .is_some()
    }

    /// Replays the reader's actions, if they have solved a task that offers a replay. The replay's sentences only fit the task's buttons, so
    /// after any other move, this plays the lesson's solution first. Returns whether either has started.
    pub(crate) fn begin_replay(&mut self) -> bool {
        if self.has_own_move() && self.line_of_replay_offer().is_some() {
            self.solve();
            return true;
        }
        let Some(task) = self.solved_task() else { return false };
        let Some(run) = self.run.replay_of(task).and_then(Experiment::at_first_step) else { return false };
        let replay = if self.tells_replay() { Replay::of(task, &run) } else { None };
        self.begin_aside(run, AsideKind::Replay(replay.map(Box::new)));
        true
    }

    fn begin_aside(&mut self, run: Experiment, kind: AsideKind) {
        let lesson = self.suspend_for(run);
        // Copy the lesson's answers to the side run (the detour or replay), so that both runs agree on which homework questions are still
        // unanswered.
        self.reading.answers.given.clone_from(&lesson.reading.answers.given);
        self.reading.aside = Some(Box::new(Aside { lesson, kind }));
        if !self.is_over() {
            self.next_step();
        }
    }

    /// Ends the current detour or replay and resumes the lesson. Returns false if there was no detour or replay.
    pub(crate) fn end_aside(&mut self) -> bool {
        self.reading.aside.take().map(|aside| self.resume(aside.lesson)).is_some()
    }
}
