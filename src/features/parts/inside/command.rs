//! The commands of a server's card, which change the server's links or go back to one of its decisions.

use scenario::Instruction;
use sim::{Action, LinkAction, Links};

use super::State;
use crate::features::prelude::*;

commands! {
    "server", "Selected server" {
        /// Move a server to another side of a network partition. The `ServerSet` holds the servers on that side.
        Join(ServerId, ServerSet) = one_of(&["part"]);
        /// Cut or heal the link from one server to another.
        Switch(ServerId, ServerId) = one_of(&["cut"]);
        /// Go back to the decision at this moment, and explain it.
        Visit(Moment) = NAVIGATION;
    }
}

impl Command {
    fn actions(&self, player: &Player) -> Vec<Action> {
        let only = |server| ServerSet::from_iter([server]);
        match *self {
            Command::Join(server, side) => vec![player.joining(server, side)],
            Command::Switch(from, to) => {
                let action =
                    if player.world().link(from, to).cut { LinkAction::Heal } else { LinkAction::Cut };
                vec![Action::Links(Links { from: only(from), to: only(to), both_ways: false }, action)]
            }
            Command::Visit(_) => Vec::new(),
        }
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        Availability::of(
            self.actions(cx.player).into_iter().try_for_each(|action| cx.player.check(Ok(action))),
        )
    }

    /// Allows the command only if the host page also allows its actions as scenario statements. A saved session stores actions as
    /// statements, and a session that contains a forbidden statement couldn't be loaded again.
    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        self.actions(cx.player)
            .iter()
            .find_map(|action| cx.screen.allowed.missing_for_instruction(&Instruction::from(action)))
    }

    fn run(self, _: &mut State, player: &mut Player, _: &mut Screen) {
        match self {
            Command::Visit(moment) => player.go_to_decision(moment),
            _ => player.act_all_or_report(self.actions(player)),
        }
    }
}
