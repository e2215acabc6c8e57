//! Records the reader's results, and asks earlier questions again with different servers and a different seed.

use homework::Variant;
use lessons::Lesson;

use crate::event::PlayerEvent;
use crate::progress::ReviewItem;
use crate::reading::OpenScenario;
use crate::{Place, Player, Scene};

impl Player {
    /// Begins a round of the questions that are due first, even if they aren't due yet.
    pub fn ask_again(&mut self) {
        self.lesson.round = self.progress.reviews.soonest();
        self.ask_next_of_round();
    }

    /// Asks the next review question. A review round consists of the questions that were due when the round began.
    pub fn review(&mut self) {
        if self.reviews_left() == 0 || self.scene != Scene::Frame {
            self.lesson.round = self.progress.reviews.due();
        }
        self.ask_next_of_round();
    }

    fn ask_next_of_round(&mut self) {
        match (!self.lesson.round.is_empty()).then(|| self.lesson.round.remove(0)) {
            Some(ReviewItem::Question(lesson, index)) => self.open_review(lesson, index),
            Some(ReviewItem::Practice(kind)) => self.open_practice(kind, true),
            None => {}
        }
    }

    /// How many questions are left in the current review round, not counting the open one.
    pub fn reviews_left(&self) -> usize {
        if self.is_review() { self.lesson.round.len() } else { 0 }
    }

    /// Opens a new variant of a lesson at one of its questions. The variant ends with the answer to that question.
    fn open_review(&mut self, lesson: &'static Lesson, index: usize) {
        let mut variant = Variant::nth(lesson, u64::from(self.progress.reviews.today) + self.runs + 1);
        let Some(question) = variant.questions.get(index).cloned() else { return };
        let is_kept =
            |(number, line): &(u32, &str)| *number <= question.decision.0 || line.starts_with(lessons::FOCUS);
        variant.text =
            (1..).zip(variant.text.split_inclusive('\n')).take_while(is_kept).map(|(_, line)| line).collect();
        let earlier = variant.questions[..index].iter().map(|earlier| (earlier.line, None)).collect();
        let reviewed = Some(ReviewItem::Question(lesson, index));
        self.open_variant(
            variant,
            OpenScenario { name: Some(lesson.name), reviewed, ..OpenScenario::default() },
        );
        self.reading.answers.given = earlier;
        self.enter_frame(false);
        self.seek(Place::OwnLine(question.line));
        self.select_stop(self.stops().take_while(|stop| stop.number < question.line).count());
    }

    /// Schedules a review for each first answer that the run has judged. This doesn't wait for the end of the lesson, because the reader
    /// may never get there.
    pub(crate) fn record_verdicts(&mut self) {
        if self.reading.answers.unjudged.is_empty() {
            return;
        }
        let practice = self.practice().map(ReviewItem::Practice);
        let lesson = self.current_lesson();
        for (index, question) in self.run.director().questions().enumerate() {
            let answers = &mut self.reading.answers;
            if answers.unjudged.contains(&question.line) && answers.is_judged(&question) {
                answers.unjudged.retain(|line| *line != question.line);
                if let Some(item) = practice.or(lesson.map(|lesson| ReviewItem::Question(lesson, index))) {
                    self.progress.answered(item, !answers.is_missed(&question));
                    self.events.push(PlayerEvent::ProgressChanged);
                }
            }
        }
    }

    /// Marks the lesson as finished once its last step is visible. If the lesson has a task, the reader must have reached its goals.
    pub(crate) fn record_finish(&mut self) {
        if self.reading.is_finished
            || self.reading.aside.is_some()
            || self.has_next_step()
            || !self.has_reached_goals()
        {
            return;
        }
        self.reading.is_finished = true;
        if let Some(lesson) = self.current_lesson().filter(|_| !self.shows_solution() && !self.is_review()) {
            self.progress.finish(lesson, self.has_missed());
            self.events.push(PlayerEvent::ProgressChanged);
        }
    }
}
