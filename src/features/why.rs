//! The commands of the list of events, and the causes and effects of one event. The list itself is in a part.

pub(super) mod causes;
mod command;

use crate::features::prelude::*;

pub use command::Command;

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "why",
    shows: "events and their reasons",
    control: crate::control::button("open-why", "What happened", "What happened, and why")
        .help("Explain what happened"),
    pane: Pane::lazy(Follows::Events, LazyFeature::EventList).unless(Player::waits_for_answer),
};

/// It has no state: the screen has the filter, and the player has the causes.
#[derive(Default)]
pub struct State;

impl Feature for State {}
