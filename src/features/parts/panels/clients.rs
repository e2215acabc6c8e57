//! The Clients panel, where the visitor sends requests and sees the history of client operations.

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

/// The state of the Clients panel: where the next request goes, and which part of the history is visible.
#[derive(Default)]
pub struct State {
    /// The receiver of the next request; `None` for the server that the client believes to be the leader.
    via: Option<ServerId>,
    /// The number of the last operation in the chart; `None` for the newest.
    until: Option<u64>,
    /// The linearizability violation that the visitor is stepping through, and the branch that it is on. The run only reports violations up
    /// to the current moment, so this copy keeps the violation visible when the visitor goes back in time.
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
