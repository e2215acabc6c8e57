//! The question about what has not happened.

use scenario::Question;

use super::State;
use crate::features::prelude::*;

commands! {
    "look", "View" {
        /// Ask about the selected server or entry.
        AskOfChoice = button("ask-of-choice", "Ask about selection", "Ask about selection");
        /// Ask a question.
        Ask(Question);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, _: &mut Screen) {
        player.asked = match self {
            Command::AskOfChoice => None,
            Command::Ask(question) => Some(question),
        };
    }
}
