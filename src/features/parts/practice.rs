//! Practice questions about newly generated clusters, and review questions that repeat earlier material.

use lessons::Practice;

use crate::features::prelude::*;

/// The feature that asks practice questions. It has no state, because `Player` stores the reader's progress.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, player: &mut Player, _: &mut Screen) {
        if let PlayerEvent::Reopened(..) = event {
            player.translate_practice();
        }
    }
}

commands! {
    "scenario", "Lessons" {
        /// Ask earlier questions again, even if they aren't due.
        AskAgain = button("ask-again", "Ask me again", "Ask me again")
            .help("Repeat a question with different servers").always();
        /// Ask the next question that is due for review.
        Review = button("review", "Next question", "Answer earlier questions again").always();
        /// Ask a question about a new cluster.
        Practice(Practice) = button("practice", "", "Answer a question about a new cluster").always();
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        Availability::visible_if(
            *self != Command::AskAgain || !cx.player.progress.reviews.soonest().is_empty(),
        )
    }

    fn needs(&self, _: &FeatureContext<State>) -> Vec<Need> {
        vec![Need::Views(Views::Lesson)]
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        let answered = player.prediction_score().1;
        match self {
            Command::AskAgain => player.ask_again(),
            Command::Review => player.review(),
            Command::Practice(practice) => player.start_practice(practice),
        }
        if answered < player.prediction_score().1 {
            screen.focus(Focus::Turn);
        }
    }
}
