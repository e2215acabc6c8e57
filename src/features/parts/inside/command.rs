//! The commands of a server's card, which change the server's links or show another side of the card.

use scenario::Instruction;
use sim::{Action, LinkAction, Links};

use super::{Side, State};
use crate::features::prelude::*;

commands! {
    "server", "Selected server" {
        /// Cut all links of this server.
        CutOff(ServerId) = button("cut-off", "Cut off", "Cut off");
        /// Undo `CutOff` for this server. Links that were cut for other reasons stay cut.
        Reconnect(ServerId) = one_of(&["reconnect"]);
        /// Move a server to another side of a network partition. The `ServerSet` holds the servers on that side.
        Join(ServerId, ServerSet) = one_of(&["part"]);
        /// Cut or heal the link from one server to another.
        Switch(ServerId, ServerId) = one_of(&["cut"]);
        /// Show another page of the server's card, such as the page with its links. A small screen shows only one page at a time.
        Turn(Side);
    }
}

impl Command {
    fn actions(&self, player: &Player) -> Vec<Action> {
        let only = |server| ServerSet::from_iter([server]);
        match *self {
            Command::CutOff(server) => vec![Action::Links(
                Links { from: only(server), to: Links::ALL.to, both_ways: true },
                LinkAction::Cut,
            )],
            Command::Reconnect(server) => player.reconnection(server),
            Command::Join(server, side) => vec![player.joining(server, side)],
            Command::Switch(from, to) => {
                let action =
                    if player.world().link(from, to).cut { LinkAction::Heal } else { LinkAction::Cut };
                vec![Action::Links(Links { from: only(from), to: only(to), both_ways: false }, action)]
            }
            Command::Turn(_) => Vec::new(),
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

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let Command::Turn(side) = self else { return player.act_all_or_report(self.actions(player)) };
        state.side = side;
        if side == Side::Sides {
            screen.focus(Focus::Control("join-side"));
        }
    }
}
