//! The requests of the clients.

mod chart;
mod command;
mod operations;
mod panel;
mod verdict;

use std::sync::Arc;

use experiment::Contradiction;
use sim::BranchId;

use crate::features::prelude::*;

pub use command::Command;

/// The next request, and the visible part of the history.
#[derive(Default)]
pub struct State {
    /// The receiver of the next request; `None` for the server that the client believes to be the leader.
    via: Option<ServerId>,
    /// The number of the last operation in the chart; `None` for the newest.
    until: Option<u64>,
    /// The contradiction whose moments the visitor is visiting, with its branch. Before the moment of the
    /// contradiction the run does not know it.
    followed: Option<(BranchId, Arc<Contradiction>)>,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        panel::clients(&cx.for_feature(), on)
    }

    fn begin_run(&mut self) {
        *self = State::default();
    }
}

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "clients",
    shows: "requests and answers of the clients",
    control: crate::control::button(
        "open-clients",
        translatable("Clients"),
        translatable("Requests and answers"),
    )
    .help(translatable("Show requests and answers of the clients"))
    .keys(&["G"]),
    pane: Pane::lazy(Follows::Time, LazyFeature::Clients).unless(Player::hides_commits),
};
