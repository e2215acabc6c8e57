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

/// The visit to an episode. The screen has the filter, and the player has the causes.
#[derive(Default)]
pub struct State {
    /// Whether time was passing when the visitor left the present for an episode.
    was_playing: bool,
}

impl Feature for State {
    fn begin_run(&mut self) {
        *self = State::default();
    }
}
