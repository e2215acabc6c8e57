//! The commands that show and dismiss notices for the visitor.

use super::State;
use crate::features::prelude::*;

commands! {
    "look", "View" {
        /// Dismiss a notice.
        Dismiss(u64) = button("dismiss", "", "Dismiss").icon(icon::CLOSE).always();
        /// Report a failure that happened outside the page's state, for example in a browser API.
        Notify(&'static str) = IDLE;
        /// Report a success that happened outside the page's state, for example in a browser API.
        Inform(&'static str) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, _: &mut Screen) {
        match self {
            Command::Dismiss(id) => player.notices.dismiss(id),
            Command::Notify(text) => player.notify(translated(text).to_owned()),
            Command::Inform(text) => player.inform(translated(text)),
        }
    }
}
