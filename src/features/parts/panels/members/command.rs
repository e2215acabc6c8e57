//! The commands that replace all voters at once, using joint consensus (§6).

use raft::Change;
use sim::{Action, ClusterAction};

use super::State;
use crate::features::prelude::*;

commands! {
    "cluster", "Cluster" {
        /// Replace the voters with the chosen set.
        ReplaceVoters = button("replace", "Replace", "Replace all voters")
            .help("Switch to the chosen voters through a joint configuration, in which both sets must agree (§6)");
        /// Include a server in the new set of voters, or exclude it.
        ChooseVoter(ServerId) = button("choose-voter", "", "Choose the new voters");
    }
}

impl State {
    fn replacement(&self, player: &Player) -> Action {
        Action::Cluster(ClusterAction::ChangeMembership {
            via: None,
            change: Change::Replace(self.chosen_voters(player)),
        })
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match self {
            Command::ReplaceVoters => Availability::of(cx.player.check(Ok(cx.state.replacement(cx.player)))),
            Command::ChooseVoter(_) => Availability::Enabled,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, _: &mut Screen) {
        match self {
            Command::ReplaceVoters => {
                player.act(state.replacement(player));
                state.voters = None;
            }
            Command::ChooseVoter(server) => state.choose_voter(server, player),
        }
    }
}
