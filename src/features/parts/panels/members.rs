//! The Members panel, where the visitor changes the cluster's membership and its election timers.

mod command;
mod panel;

use player::servers::membership;

use crate::features::prelude::*;

pub use command::Command;

/// The membership change that the visitor is preparing.
#[derive(Default)]
pub struct State {
    /// The new set of voters, if the visitor has chosen one.
    voters: Option<ServerSet>,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel::cluster(&cx.for_feature(), on)
    }

    fn begin_run(&mut self) {
        *self = State::default();
    }
}

impl State {
    /// The voters that the visitor has chosen, or the current voters if the visitor hasn't chosen any.
    pub(in crate::features) fn chosen_voters(&self, player: &Player) -> ServerSet {
        self.voters.unwrap_or_else(|| membership(player.world()).voters)
    }

    fn choose_voter(&mut self, server: ServerId, player: &Player) {
        let mut voters = self.chosen_voters(player);
        let is_new = voters.insert(server);
        self.voters = Some(if is_new { voters } else { voters.without(server) });
    }
}

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "cluster",
    shows: "members and election timers",
    control: crate::control::button(
        "open-cluster",
        translatable("Members"),
        translatable("Members and timers"),
    )
    .help(translatable("Manage members and timers")),
    pane: Pane::lazy(Follows::Events, LazyFeature::Members).unless(Player::hides_commits),
};
