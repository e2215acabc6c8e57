//! The commands that choose which branch to compare with the current one.

use sim::BranchId;

use super::State;
use crate::features::prelude::*;

commands! {
    "branches", "Time" {
        /// Compare a branch with the current one.
        Compare(BranchId) = button("compare", "Compare", "Compare")
            .help("Compare it with the current branch").leads_to("compare");
        /// Compare the current branch with the newest other branch. If a comparison is already open, stop comparing.
        CompareLast = button("compare-last", "Compare", "Compare branches").icon(icon::COMPARE).keys(&["b"]).leads_to("compare");
        /// Stop comparing.
        CompareNone = button("compare-none", "", "Stop comparing").icon(icon::CLOSE);
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::CompareLast => Availability::disabled_if(
                cx.player.run.history().branches().len() < 2,
                translatable(
                    "There is only one branch. Go back in time and change something to create another",
                ),
            ),
            _ => Availability::Enabled,
        }
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        let shown = player.run.branch().id();
        match self {
            Command::Compare(other) if other != shown && screen.panels.shows(Panel::Tab(Tab::Compare)) => {
                player.compare_with(Some(other));
                screen.enter_tab(Tab::Compare, player);
            }
            Command::Compare(_) => {}
            Command::CompareLast if player.comparison().is_none() => {
                let last =
                    player.run.history().branches().iter().map(sim::Branch::id).rfind(|id| *id != shown);
                last.into_iter().for_each(|other| screen.then(Command::Compare(other)));
            }
            Command::CompareLast | Command::CompareNone => player.compare_with(None),
        }
    }
}
