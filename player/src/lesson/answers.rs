//! Answering the questions of a lesson.

use experiment::Destination;
use raft::{ClientId, ServerId, ServerSet};
use scenario::{QuizAnswer, QuizQuestion};
use sim::World;

use crate::Player;
use crate::reading::{Phase, QuizStage};

impl Player {
    /// Stores the text that the reader has typed so far as a numeric answer.
    pub fn type_answer(&mut self, text: String) {
        self.reading.answers.typed = text;
    }

    /// Toggles whether a server is part of the reader's answer.
    pub fn choose_answer(&mut self, server: ServerId) {
        let chosen = &mut self.reading.answers.chosen;
        if !chosen.insert(server) {
            *chosen = chosen.without(server);
        }
    }

    /// Submits the answer that the reader has typed or chosen.
    pub fn enter_answer(&mut self) {
        if let Some(answer) = self.open_question().and_then(|question| self.entered(&question)) {
            self.show_answer(Some(answer));
        }
    }

    /// Records the reader's answer to the open question (`None` if they gave no answer), and plays on to the line that reveals the
    /// right answer.
    pub fn show_answer(&mut self, answer: Option<QuizAnswer>) {
        let is_one = |question: &QuizQuestion| answer.is_none_or(|answer| question.accepts(answer));
        let Some(question) = self.open_question().filter(is_one) else {
            return;
        };
        let answers = &mut self.reading.answers;
        let is_first = answers.to(question.line).is_none();
        let list = if is_first { &mut answers.given } else { &mut answers.retried };
        list.push((question.line, answer));
        answers.unjudged.extend(is_first.then_some(question.line));
        answers.reopened = None;
        (answers.chosen, answers.typed) = (ServerSet::EMPTY, String::new());
        self.save_answers();
        self.record_verdicts();
        if answer.is_some_and(|answer| self.begin_detour(&question, answer)) {
            return;
        }
        self.next_step();
        if self.reading.is_auto_playing() {
            if !self.is_playing() {
                self.set_playing(true);
            }
        } else if self.is_playing() {
            self.playback.plays_to_answer = true;
        }
    }

    /// Shows the next hint for the task.
    pub fn show_hint(&mut self) {
        self.reading.answers.hints += usize::from(self.has_hint_left());
    }

    /// Goes back to the moment of the question, so that the reader can experiment. An action at that moment creates a new branch of the
    /// run. In a lesson for beginners, this method opens a separate copy of the cluster instead.
    pub fn try_question(&mut self) {
        let Some(quiz) = self.quiz().filter(|quiz| quiz.stage != QuizStage::Open) else {
            return;
        };
        let line = quiz.question.line;
        if self.is_for_beginners() {
            self.begin_trial(quiz);
        } else if let Some(moment) = self.asked_at(line) {
            let index = self.stops().position(|stop| stop.number == line);
            self.reading.phase = Phase::Manual;
            self.reading.chosen = index.map(|index| (moment, index));
            self.go(Destination::Moment(moment));
        }
    }

    /// Pauses playback at a question that needs an answer, and returns whether it did so. Call this before advancing virtual time.
    pub(crate) fn stops_at_question(&mut self) -> bool {
        if !self.is_reading()
            && let Some(index) = self.next_question_here()
        {
            self.select_stop(index);
        }
        let stops = self.waits_for_answer();
        if stops {
            self.set_playing(false);
        }
        stops
    }

    /// During a task, assigns the visitor's next request to an idle client. Requests in a task often get no answer, and the next
    /// request must not queue up behind them.
    pub(crate) fn sync_task(&mut self) {
        let waits = |id: &ClientId| {
            self.world().clients().iter().any(|client| client.id() == *id && client.call().is_some())
        };
        if self.is_hands_on_task()
            && let Some(idle) = (1..=World::MAX_CLIENTS).map(ClientId).find(|id| !waits(id))
        {
            self.request.client = idle;
        }
    }
}
