//! Reviews, which ask the questions of earlier lessons again with different servers and a different seed.

use homework::Variant;
use lessons::Lesson;

use crate::Player;
use crate::progress::ReviewItem;
use crate::reading::OpenScenario;

impl Player {
    /// Asks the questions of a finished lesson again.
    pub fn ask_again(&mut self) {
        if let Some(lesson) = self.progress.to_ask_again() {
            self.open_again(lesson, Vec::new());
        }
    }

    /// Asks the next review question. A review round consists of the questions that were due when the round began.
    pub fn review(&mut self) {
        if self.reviews_left() == 0 {
            self.lesson.round = self.progress.reviews.due();
        }
        let Some(first) = self.lesson.round.first().copied() else { return };
        let is_with_first = |other: &mut ReviewItem| match (first, *other) {
            (ReviewItem::Question(lesson, _), ReviewItem::Question(other, _)) => lesson == other,
            (_, other) => other == first,
        };
        let asked: Vec<ReviewItem> = self.lesson.round.extract_if(.., is_with_first).collect();
        match first {
            ReviewItem::Question(lesson, _) => self.open_again(lesson, asked),
            ReviewItem::Practice(kind) => self.open_practice(kind, asked),
        }
    }

    /// Whether the open scenario was opened to ask review questions.
    pub fn is_review(&self) -> bool {
        self.reading.opened.as_ref().is_some_and(|opened| !opened.reviewed.is_empty())
    }

    /// How many questions are left in the current review round, not counting those in the open scenario.
    pub fn reviews_left(&self) -> usize {
        if self.is_review() { self.lesson.round.len() } else { 0 }
    }

    /// Opens a lesson again, as a new variant with a different seed. If `reviewed` isn't empty, only the questions that it lists are asked.
    fn open_again(&mut self, lesson: &'static Lesson, reviewed: Vec<ReviewItem>) {
        let variant = Variant::nth(lesson, u64::from(self.progress.reviews.today) + self.runs + 1);
        let is_skipped =
            |index| !reviewed.is_empty() && !reviewed.contains(&ReviewItem::Question(lesson, index));
        let questions = variant.questions.iter().enumerate();
        let skipped = questions
            .filter(|(index, _)| is_skipped(*index))
            .map(|(_, question)| (question.line, None))
            .collect();
        self.open_variant(
            variant,
            OpenScenario { name: Some(lesson.name), reviewed, ..OpenScenario::default() },
        );
        self.reading.answers.given = skipped;
        self.enter_frame(true);
    }

    /// Records the reader's first answers to the lesson or practice question that has just ended. Returns false if the open scenario is
    /// neither a lesson nor a practice question.
    pub(super) fn record_answers(&mut self) -> bool {
        let Some(opened) = &self.reading.opened else { return false };
        if let Some(kind) = opened.practice {
            self.progress.record_practice(kind, !self.has_missed());
            return true;
        }
        let Some(lesson) = self.current_lesson() else { return false };
        for (index, question) in self.run.director().questions().enumerate() {
            let asked = ReviewItem::Question(lesson, index);
            if opened.reviewed.is_empty() || opened.reviewed.contains(&asked) {
                self.progress.answered(asked, !self.is_missed(&question));
            }
        }
        if self.shows_solution() {
            self.progress.record_shown(lesson);
        } else if !self.is_review() {
            self.progress.finish(lesson, self.has_missed());
        }
        true
    }
}
