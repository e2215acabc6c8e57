//! The commands that choose the question in the *Why not?* panel.

use scenario::Question;

use super::State;
use crate::features::prelude::*;

commands! {
    "look", "View" {
        /// Ask about the selected server or entry.
        AskOfChoice = button("ask-of-choice", "Ask about selection", "Ask about selection");
        /// Ask this question instead of a question about the selection.
        Ask(Question);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, _: &mut Screen) {
        player.inspection.asked = match self {
            Command::AskOfChoice => None,
            Command::Ask(question) => Some(question),
        };
    }
}
