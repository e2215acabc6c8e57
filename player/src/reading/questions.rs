//! The questions of the open scenario, and what the reader has answered.

use experiment::{MarkKind, News};
use language::{lesson_line, translatable, words};
use raft::ServerId;
use raft::ServerSet;
use scenario::focus::Names;
use scenario::{AnswerKind, Line, Question, QuizAnswer, QuizLine, QuizQuestion, Sentence, Statement, Weight};
use sim::Moment;

use super::{Phase, Quiz, QuizStage};
use crate::refusal::Unavailable;
use crate::servers::all_servers;
use crate::{Player, text};

/// The message that explains why playback is blocked at an unanswered question.
pub const ANSWER_FIRST: &str = translatable("Answer first, or choose Show answer");

// `find_reason` is kept out of the main bundle and loaded lazily, because it depends on all the code of the *Why not?* feature.
crate::linked! {
    static FIND_REASON: fn(&Player, u32) -> Option<Sentence> = Player::find_reason;
    fn reason_finder();
    /// Registers the lazily loaded function that finds the reason for a question's answer.
    pub(crate) fn link_reasons();
}

impl Player {
    /// Whether the current step is a question.
    pub fn is_at_question(&self) -> bool {
        self.asked_here().is_some()
    }

    /// Whether the previous step is a `say` line at the same moment of the run as the current step. If so, the reader has just seen the
    /// same picture of the cluster.
    pub fn follows_sentence_here(&self) -> bool {
        let before = self.current_stop().and_then(|index| index.checked_sub(1));
        let is_here = self.first_stop_here().is_some_and(|first| Some(first) <= before);
        is_here
            && before
                .and_then(|index| self.stops().nth(index))
                .is_some_and(|line| matches!(line.statement, Statement::Say(_)))
    }

    /// The servers of the cluster whose names are in a text.
    pub(crate) fn servers_named_in(&self, text: &str) -> ServerSet {
        Names::in_sentence(text).servers.intersection(all_servers(self.world()))
    }

    pub(crate) fn has_missed(&self) -> bool {
        self.run.director().questions().any(|question| self.reading.answers.is_missed(&question))
    }

    /// Whether the reader answers the current question in the role of a server. If so, the picture of the cluster takes its focus only from
    /// the question's text, and later from the reason for the answer.
    pub(crate) fn is_question_the_step(&self) -> bool {
        self.is_at_question() && self.you().is_some()
    }

    /// The lesson's translated explanation of the right answer, once the run has revealed that answer.
    pub fn reason_of_lesson(&self) -> Option<String> {
        let quiz = self.quiz().filter(|quiz| quiz.stage == QuizStage::Decided)?;
        Some(lesson_line(quiz.question.reason?.as_str()))
    }

    /// The question that the reader is currently at, if any.
    pub fn quiz(&self) -> Option<Quiz> {
        if let Phase::Trying(trial) = &self.reading.phase {
            return Some(trial.1.clone());
        }
        let line = self.current_line()?;
        let is_shown = match line.statement {
            Statement::Quiz(QuizLine::Decide(_)) => !self.withholds_answer(),
            Statement::Quiz(_) => false,
            // If the scenario has a goal, the reader is meant to find the answer, so reveal it only once the goal is reached.
            _ => self.has_reached_goals(),
        };
        let mut question = match line.statement {
            Statement::Quiz(_) => self.run.director().question_of(line.number)?,
            _ => self.question_before(self.current_stop()?)?,
        };
        let given = self.reading.answers.latest_to(question.line);
        let stage = match is_shown {
            true => QuizStage::Decided,
            false if self.waits_for_answer() => QuizStage::Open,
            false => QuizStage::Answered,
        };
        if stage != QuizStage::Decided {
            question.answer = None;
        }
        Some(Quiz { question, stage, given: given.flatten().filter(|_| stage != QuizStage::Open) })
    }

    /// Whether the answer at the current line is hidden from beginners. This applies to an answer that is known right after the question,
    /// before anything has happened in the cluster. Beginners see such an answer together with the next step instead. A review has no next step.
    pub(crate) fn withholds_answer(&self) -> bool {
        self.is_for_beginners()
            && !self.is_review()
            && self.current_line().is_some_and(|line| self.is_decided_at_once(line))
    }

    /// The question whose answer is shown at `step`, if there is one. This only applies to beginners, who see some answers one step late;
    /// see `withholds_answer`.
    fn question_before(&self, step: usize) -> Option<QuizQuestion> {
        let before = self.stops().nth(step.checked_sub(1)?).filter(|_| self.is_for_beginners())?;
        let question = self.run.director().question_of(before.number)?;
        self.is_decided_at_once(before).then_some(question)
    }

    /// Whether the current step is a `decide` line, which reveals the answer to a question.
    pub fn is_at_decision(&self) -> bool {
        self.current_line().is_some_and(is_decision)
    }

    /// Whether `line` reveals the answer to a question immediately after the question is asked.
    fn is_decided_at_once(&self, line: &Line) -> bool {
        let question = self.run.director().question_of(line.number);
        is_decision(line)
            && question.is_some_and(|question| self.run.scenario().is_decided_at_once(&question))
    }

    /// Whether playback is blocked until the reader answers a question.
    pub fn waits_for_answer(&self) -> bool {
        self.current_line().is_some_and(|line| self.is_asked(line)) && self.has_next_step()
    }

    /// How many of the reader's first answers were right, and how many questions they have answered or skipped.
    pub fn prediction_score(&self) -> (usize, usize) {
        let questions = self.run.director().questions();
        let given = questions.filter_map(|question| {
            let given = self.reading.answers.to(question.line)?;
            Some(given.is_some() && question.answer == given)
        });
        given.fold((0, 0), |(right, all), is_right| (right + usize::from(is_right), all + 1))
    }

    /// Whether the page must hide what will or can happen next, because that would give away an answer. In homework, forecasts stay hidden
    /// until all questions are answered. Otherwise, a student could look up the forecast one step before the question.
    pub fn hides_forecasts(&self) -> bool {
        self.waits_for_answer() || self.owes_answer()
    }

    /// The question that the open scenario asks, if it was opened for a review.
    pub(crate) fn reviewed(&self) -> Option<crate::progress::ReviewItem> {
        self.reading.opened.as_ref()?.reviewed
    }

    /// Whether the open scenario was opened to ask a review question.
    pub fn is_review(&self) -> bool {
        self.reviewed().is_some()
    }

    /// The last index of a server's log to show as written to disk. In most lessons, a disk write finishes before it matters, so the whole
    /// log counts as on disk.
    pub fn last_on_disk(&self, host: &sim::Host, has_tools: bool) -> u64 {
        let is_shown = has_tools
            || host.disk_latency().is_some()
            || self.current_lesson().is_some_and(|lesson| lesson.flaw().is_some()) && !self.has_own_buttons();
        host.server().filter(|_| is_shown).map_or(u64::MAX, |server| server.state().log().durable_index().0)
    }

    /// Whether the page must hide which entries are committed, because the open question asks about them. Nothing is hidden in a figure (a
    /// recorded run with captions), because a figure's questions are only about its next step.
    pub fn hides_commits(&self) -> bool {
        self.waits_for_answer()
            && self.quiz().is_some_and(|quiz| quiz.question.reads_commits())
            && !self.replays_taps()
    }

    /// Why the reader can't submit their answer yet; `None` if they can.
    pub fn answer_error(&self) -> Option<Unavailable> {
        let Some(Quiz { question, .. }) = self.quiz() else {
            return Some(Unavailable::Message(translatable("There is no question")));
        };
        let missing = match question.kind {
            AnswerKind::Number => translatable("Enter a whole number"),
            _ => translatable("Choose at least one server, or None"),
        };
        self.entered(&question).is_none().then_some(Unavailable::Message(missing))
    }

    /// The translated explanation of why the reader's first answer is wrong, once the run has revealed the right answer. Every built-in
    /// lesson and practice question has a reply to each wrong answer, but an author's scenario may not.
    pub fn reply(&self) -> Option<String> {
        let quiz =
            self.quiz().filter(|quiz| quiz.stage == QuizStage::Decided && quiz.question.answer.is_some())?;
        quiz.question.reply_to(quiz.given?).map(|reply| lesson_line(reply.as_str()))
    }

    /// The Raft decision that explains the answer that is shown, if any. See [`link_reasons`](crate::link_reasons).
    pub fn reason_of_answer(&self) -> Option<&Sentence> {
        self.reading.answers.shown.as_ref()?.1.as_ref()
    }

    /// The question that is waiting for the reader's answer, if any. A question is no longer open once it has been answered.
    pub fn open_question(&self) -> Option<QuizQuestion> {
        self.quiz().filter(|quiz| quiz.stage == QuizStage::Open).map(|quiz| quiz.question)
    }

    /// Finds and stores the reason for an answer as soon as the answer is shown. This can't wait, because the run's event feed may later
    /// drop the relevant events.
    pub(crate) fn sync_answer(&mut self) {
        let Some(find_reason) = reason_finder() else {
            return;
        };
        let decided = self.current_line().filter(|line| is_decision(line)).map(|line| line.number);
        let shown = decided.map(|line| (self.run.branch().id(), line));
        if shown != self.reading.answers.shown.as_ref().map(|(known, _)| *known) {
            let reason = decided.and_then(|line| find_reason(self, line));
            self.reading.answers.shown = shown.map(|shown| (shown, reason));
        }
    }

    /// The number of words in the explanation that appears below a question once its answer is revealed.
    pub(crate) fn words_of_answer(&self) -> usize {
        if self.quiz().is_none_or(|quiz| quiz.stage != QuizStage::Decided) {
            return 0;
        }
        match self.reply().or_else(|| self.reason_of_lesson()) {
            Some(why) => words(&why),
            None => self.reason_of_answer().map_or(0, |rule| words(&rule.headline) + words(&rule.detail)),
        }
    }

    /// Whether `line` asks a question that the reader still has to answer. A page that doesn't show the steps asks no questions.
    fn is_asked(&self, line: &Line) -> bool {
        self.shows.steps
            && matches!(line.statement, Statement::Quiz(QuizLine::Ask(_)))
            && (self.reading.answers.to(line.number).is_none()
                || self.reading.answers.reopened == Some(line.number))
    }

    /// The index in `stops` of the next question at this moment that the reader still has to answer.
    pub(crate) fn next_question_here(&self) -> Option<usize> {
        let (here, last) = (self.current_stop()?, self.last_stop()?);
        let mut later = self.stops().enumerate().take(last + 1).skip(here + 1);
        later.find(|(_, line)| self.is_asked(line)).map(|(index, _)| index)
    }

    /// The answer that the reader has entered so far: a typed number, or a set of chosen servers.
    pub(crate) fn entered(&self, question: &QuizQuestion) -> Option<QuizAnswer> {
        let answers = &self.reading.answers;
        match question.kind {
            AnswerKind::Number => answers.typed.trim().parse().ok().map(QuizAnswer::Number),
            _ => (!answers.chosen.is_empty()).then_some(QuizAnswer::Servers(answers.chosen)),
        }
    }

    /// The moment at which the current question was asked. Returns `None` once the reader has moved on to the next step.
    pub(crate) fn asked_here(&self) -> Option<Moment> {
        let line = self.current_line().filter(|line| matches!(line.statement, Statement::Quiz(_)))?;
        self.asked_at(self.run.director().question_of(line.number)?.line)
    }

    /// The moment at which the question on `line` was asked on this branch.
    pub(crate) fn asked_at(&self, line: u32) -> Option<Moment> {
        let mut marks = self.run.timeline().marks();
        marks.find(|mark| mark.kind == MarkKind::Line(line)).map(|mark| mark.from)
    }

    /// Finds a sentence that explains why the reader's answer is wrong, or why the right answer is "No". If there is no such sentence, this
    /// looks at what the servers in the question have decided since it was asked, and describes the most important decision. The latest
    /// decision wins a tie.
    fn find_reason(&self, decided: u32) -> Option<Sentence> {
        let (experiment, world) = (&self.run, self.world());
        let question =
            experiment.director().question_of(decided).filter(|question| question.reason.is_none())?;
        let wrong = match question.answer? {
            QuizAnswer::No => Some(QuizAnswer::Yes),
            _ => self.reading.answers.to(question.line).flatten(),
        };
        let why = |wrong| experiment.director().why_wrong(&question, wrong, world, experiment.judges());
        let why = wrong.and_then(why).and_then(|(about, sentences)| match about {
            // `sentences` starts with one sentence about the client and ends with one about the client's next retry. The sentences in
            // between say why the servers don't answer. Prefer the first of those.
            Question::Answers(_) => sentences.split_last()?.1.iter().take(2).next_back().cloned(),
            _ => sentences.into_iter().next(),
        });
        if why.is_some() {
            return why;
        }
        let asked = question.line;
        let items = self.run.told_since(self.asked_at(asked)?);
        let condition = question.decided_by();
        let about = self.servers_named_in(&condition);
        // If the condition mentions the leader, consider all servers, because any of them could be the leader.
        let concerns =
            |server: &ServerId| about.is_empty() || about.contains(*server) || condition.contains("leader");
        let decisions =
            items.filter(|item| matches!(&item.news, News::Explained(_, server, _) if concerns(server)));
        let sentences =
            decisions.filter_map(text::sentence).filter(|sentence| Weight::Decision <= sentence.weight);
        sentences.reduce(|best, sentence| if best.weight < sentence.weight { sentence } else { best })
    }
}

fn is_decision(line: &Line) -> bool {
    matches!(line.statement, Statement::Quiz(QuizLine::Decide(_)))
}
