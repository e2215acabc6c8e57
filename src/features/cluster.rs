//! The whole cluster, its members and its timers.

mod command;
mod panel;

use player::servers::membership;

use crate::features::prelude::*;

pub use command::Command;

/// What the visitor prepares.
#[derive(Default)]
pub struct State {
    /// The new set of voters, if the visitor has chosen one.
    voters: Option<ServerSet>,
}

impl Feature for State {
    fn begin_run(&mut self) {
        *self = State::default();
    }
}

impl State {
    /// The chosen voters; by default the current ones.
    pub(super) fn chosen_voters(&self, player: &Player) -> ServerSet {
        self.voters.unwrap_or_else(|| membership(player.world()).voters)
    }

    fn choose_voter(&mut self, server: ServerId, player: &Player) {
        let mut voters = self.chosen_voters(player);
        let is_new = voters.insert(server);
        self.voters = Some(if is_new { voters } else { voters.without(server) });
    }
}

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "cluster",
    shows: "members and election timers",
    tab: "Setup",
    control: crate::control::button("open-cluster", "Cluster", "Members and timers")
        .help("Manage members and timers"),
    is_wide: false,
    pane: Pane::new(Follows::Events, |hall, on| panel::cluster(&hall.enter(), on).into())
        .unless(Player::hides_commits),
};
