//! Shows the result of checking a log from another Raft implementation.

mod verdict;

use crate::features::prelude::*;

/// The feature that shows the verdict on a log. It has no state, because the player holds the log.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        verdict::trace(cx, on)
    }
}

commands! {
    "share", "Sharing" {
        /// Show another run of the open log.
        ShowRun(usize) = one_of(FILES);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, _: &mut Screen) {
        let Command::ShowRun(index) = self;
        player.choose_run(index);
    }
}
