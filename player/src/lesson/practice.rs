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
        self.open_practice(practice, Vec::new());
    }

    pub(super) fn open_practice(&mut self, practice: Practice, reviewed: Vec<ReviewItem>) {
        // The start page has the same seed every day.
        let seed =
            Dice::keyed(self.world().setup().seed ^ u64::from(self.progress.reviews.today), &[self.runs])
                .roll();
        let text = practice.question(self.lesson.levels[practice as usize], seed);
        let scenario = Scenario::parse(&text).expect("a test parses such questions");
        let opened =
            OpenScenario { text: text.into(), practice: Some(practice), reviewed, ..OpenScenario::default() };
        self.begin_scenario(scenario, Some(opened));
        self.enter_frame(true);
    }
}
