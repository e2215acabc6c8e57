//! Practice: questions about new clusters, which get harder as long as the answers are right.

use lessons::Practice;
use raft::Dice;
use scenario::Scenario;

use crate::Player;
use crate::progress::ReviewItem;
use crate::reading::OpenScenario;

impl Player {
    /// Asks a new question.
    pub fn start_practice(&mut self, practice: Practice) {
        let level = self.lesson.levels[practice as usize];
        if self.practice() == Some(practice) && self.is_over() {
            self.lesson.levels[practice as usize] =
                if self.has_missed() { level.saturating_sub(1) } else { (level + 1).min(Practice::HARDEST) };
        }
        self.open_practice(practice, false);
    }

    /// If the session that was just opened contains a practice question, translates that question into the reader's language.
    pub fn translate_practice(&self) {
        let recipe = self.reading.opened.as_ref().and_then(|opened| opened.recipe.as_deref());
        let words: Vec<&str> = recipe.unwrap_or_default().split(' ').collect();
        if let [_, name, level, seed] = words[..]
            && let Some(practice) = Practice::ALL.into_iter().find(|kind| kind.name() == name)
            && let (Ok(level), Ok(seed)) = (level.parse(), seed.parse())
        {
            practice.translate(level, seed);
        }
    }

    pub(super) fn open_practice(&mut self, practice: Practice, is_review: bool) {
        // Mix the date into the seed. The start page has the same seed every day, so the questions would otherwise repeat.
        let seed =
            Dice::keyed(self.world().setup().seed ^ u64::from(self.progress.reviews.today), &[self.runs])
                .roll();
        let level = self.lesson.levels[practice as usize];
        let text = practice.question(level, seed);
        practice.translate(level, seed);
        let scenario = Scenario::parse(&text).expect("a test parses such questions");
        let opened = OpenScenario {
            text: text.into(),
            practice: Some(practice),
            recipe: Some(format!("practice {} {level} {seed}", practice.name())),
            reviewed: is_review.then_some(ReviewItem::Practice(practice)),
            ..OpenScenario::default()
        };
        self.begin_scenario(scenario, Some(opened));
        self.forget_replaced_run();
        self.enter_frame(true);
    }
}
