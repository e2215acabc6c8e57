//! Schedules when each question is asked again. The algorithm is SM-2 (Woźniak, 1990), with the grade 5 for a right answer and 2 for a
//! wrong one.

use lessons::{Lesson, Practice};

/// The prefix of a review line in the stored progress.
pub(super) const PREFIX: &str = "review ";
const OFF: &str = "review off";
const PRACTICE: &str = "practice";
/// The maximum number of questions in a round. More would be a chore.
const MAX_AT_A_TIME: usize = 5;
/// The maximum interval: ten years.
const MAX_DAYS: u32 = 3_650;

/// A question that can be scheduled for review.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReviewItem {
    /// A question of a lesson, by its index.
    Question(&'static Lesson, usize),
    /// A practice question of this kind, which is newly generated for each review.
    Practice(Practice),
}

impl ReviewItem {
    /// The question as it is stored, such as `log-you-sell 1`.
    pub(crate) fn words(self) -> String {
        match self {
            ReviewItem::Question(lesson, index) => format!("{} {index}", lesson.name),
            ReviewItem::Practice(kind) => format!("{PRACTICE} {}", kind as usize),
        }
    }

    /// Reads what [`ReviewItem::words`] has written from the start of `words`. Returns `None` if the question no longer exists.
    pub(crate) fn read(words: &mut std::str::Split<'_, char>) -> Option<ReviewItem> {
        let name = words.next()?;
        let index = words.next()?.parse::<u32>().ok()? as usize;
        Some(match name {
            PRACTICE => ReviewItem::Practice(Practice::ALL.into_iter().find(|kind| *kind as usize == index)?),
            _ => {
                ReviewItem::Question(Lesson::named(name).filter(|lesson| index < lesson.questions())?, index)
            }
        })
    }
}

/// The questions that the visitor has answered, and when each one is due.
#[derive(Clone, Default)]
pub struct Reviews {
    cards: Vec<Card>,
    /// Whether the visitor has switched reviews off. The schedule is still updated.
    pub is_off: bool,
    /// The visitor's date, in days since 1970.
    pub today: u32,
}

#[derive(Clone, Copy)]
struct Card {
    question: ReviewItem,
    /// The day of the latest answer.
    answered: u32,
    /// The number of days from the latest answer until the question is due.
    interval: u32,
    /// The number of consecutive right answers.
    repetitions: u32,
    /// The factor by which a right answer multiplies the interval, in percent.
    ease: u32,
}

impl Card {
    fn due(&self) -> u32 {
        self.answered.saturating_add(self.interval)
    }

    /// A sort key that decides which of two records for the same question is kept. The record with the higher key is kept: the one with the
    /// later answer or, if both answers are from the same day, the one with the worse result.
    fn rank(&self) -> [u32; 4] {
        [self.answered, !self.repetitions, !self.interval, !self.ease]
    }

    fn grade(&mut self, is_right: bool, today: u32) {
        self.interval = match self.repetitions {
            _ if !is_right => 1,
            0 => 1,
            1 => 6,
            _ => self.interval.saturating_mul(self.ease).div_ceil(100).min(MAX_DAYS),
        };
        self.repetitions = if is_right { self.repetitions.saturating_add(1) } else { 0 };
        self.ease =
            if is_right { self.ease.saturating_add(10) } else { self.ease.saturating_sub(32).max(130) };
        self.answered = today;
    }
}

impl Reviews {
    /// The questions that are due, the longest overdue first, up to the limit for one round.
    pub fn due(&self) -> Vec<ReviewItem> {
        if self.is_off { Vec::new() } else { self.due_by(self.today) }
    }

    /// A round of the questions that are due first, even if that is in the future.
    pub fn soonest(&self) -> Vec<ReviewItem> {
        self.due_by(u32::MAX)
    }

    fn due_by(&self, day: u32) -> Vec<ReviewItem> {
        let mut due: Vec<&Card> = Vec::new();
        for card in self.cards.iter().filter(|card| card.due() <= day) {
            due.insert(due.partition_point(|earlier| earlier.due() <= card.due()), card);
        }
        due.into_iter().take(MAX_AT_A_TIME).map(|card| card.question).collect()
    }

    /// Whether the latest answer to a question was wrong.
    pub fn is_missed(&self, question: ReviewItem) -> bool {
        self.cards.iter().any(|card| card.question == question && card.repetitions == 0)
    }

    pub(super) fn knows(&self, question: ReviewItem) -> bool {
        self.cards.iter().any(|card| card.question == question)
    }

    /// Records an answer that was given on `day`. A right answer before the question is due changes nothing, because it proves no more
    /// than the previous answer did.
    pub(super) fn answer(&mut self, question: ReviewItem, is_right: bool, day: u32) {
        if !self.knows(question) {
            // Start with one repetition instead of none. The first answer is a prediction that the reader made before the topic was taught,
            // so it already counts as the first repetition.
            self.cards.push(Card { question, answered: day, interval: 0, repetitions: 1, ease: 250 });
        }
        let card = self.cards.iter_mut().find(|card| card.question == question);
        if let Some(card) = card.filter(|card| !is_right || card.due() <= day) {
            card.grade(is_right, day);
        }
    }

    /// The stored form, with a line for each question.
    pub(super) fn lines(&self) -> String {
        let line = |Card { question, answered, interval, repetitions, ease }: &Card| {
            format!("{PREFIX}{} {answered} {interval} {repetitions} {ease}\n", question.words())
        };
        self.cards.iter().map(line).chain(self.is_off.then(|| format!("{OFF}\n"))).collect()
    }

    /// Parses a line of the stored progress and adds its review record (`Card`), unless a later answer to the same question is already
    /// known. Lines that aren't about reviews are ignored.
    pub(super) fn add(&mut self, line: &str) {
        self.is_off |= line.trim() == OFF;
        let Some(card) = read(line) else { return };
        match self.cards.iter_mut().find(|known| known.question == card.question) {
            Some(known) if known.rank() < card.rank() => *known = card,
            Some(_) => {}
            None => self.cards.push(card),
        }
    }
}

fn read(line: &str) -> Option<Card> {
    let mut words = line.trim().strip_prefix(PREFIX)?.split(' ');
    let question = ReviewItem::read(&mut words)?;
    let mut number = || words.next()?.parse::<u32>().ok();
    Some(Card { question, answered: number()?, interval: number()?, repetitions: number()?, ease: number()? })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn questions() -> impl Iterator<Item = ReviewItem> {
        lessons::basics().map(|lesson| ReviewItem::Question(lesson, 0))
    }

    /// Gives each of the `answers` (true for a right answer) on the day on which the question is due. Returns how many days pass after each
    /// answer until the question is due again.
    fn intervals(answers: &[bool]) -> Vec<u32> {
        let (mut reviews, question) = (Reviews::default(), ReviewItem::Practice(Practice::Win));
        let wait = |is_right: &bool| {
            let day = reviews.today;
            reviews.answer(question, *is_right, day);
            while reviews.due().is_empty() {
                reviews.today += 1;
            }
            reviews.today - day
        };
        answers.iter().map(wait).collect()
    }

    #[test]
    fn a_wrong_answer_comes_back_the_next_day_and_a_right_one_later_and_later() {
        assert_eq!(intervals(&[true; 4]), [6, 16, 44, 124]);
        assert_eq!(intervals(&[false, true, true, true]), [1, 1, 6, 15]);
        assert_eq!(intervals(&[true, true, false, true, true]), [6, 16, 1, 1, 6]);
    }

    #[test]
    fn reading_a_lesson_again_does_not_put_its_question_off() {
        let (mut reviews, question) = (Reviews::default(), ReviewItem::Practice(Practice::Win));
        for is_right in [false, true, true, true] {
            reviews.answer(question, is_right, 0);
        }
        reviews.today = 1;
        assert_eq!(reviews.due(), [question]);
    }

    #[test]
    fn at_most_five_come_at_a_time_and_none_if_the_visitor_wants_none() {
        let mut reviews = Reviews { today: 100, ..Reviews::default() };
        for (index, question) in questions().enumerate() {
            reviews.answer(question, 2 < index, 20 - 2 * index as u32);
        }
        let all: Vec<_> = questions().collect();
        assert_eq!(reviews.due(), [7, 6, 5, 2, 4].map(|index| all[index]));
        reviews.is_off = true;
        assert_eq!(reviews.due(), []);
    }

    #[test]
    fn of_two_browsers_the_later_answer_counts_and_wrong_lines_do_no_harm() {
        let (earlier, later) = ("review basics-1-crash 0 10 1 0 218", "review basics-1-crash 0 20 6 2 238");
        let wrong = [
            "review gone 0 1 1 1 1",
            "review basics-1-crash 7 1 1 1 1",
            "review practice 99 1 1 1 1",
            "review basics-3-leader 0 x",
        ];
        for lines in [[earlier, later], [later, earlier]] {
            let mut reviews = Reviews::default();
            lines.iter().chain(&wrong).chain(&[OFF]).for_each(|line| reviews.add(line));
            assert_eq!(reviews.lines(), format!("{later}\n{OFF}\n"));
        }
    }
}
