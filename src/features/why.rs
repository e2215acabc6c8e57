//! The event list's commands, and the view that shows an event's causes and effects. The list itself is in a lazy chunk.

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

/// The event list's state. It only records how to resume playback after the visitor has jumped back to a past episode, such as an election.
/// The list's filter is stored in `Screen`, and the highlighted causes of an event are stored in `Player`.
#[derive(Default)]
pub struct State {
    /// Whether the run was playing when the visitor jumped back to an episode.
    was_playing: bool,
}

impl Feature for State {
    fn begin_run(&mut self) {
        *self = State::default();
    }
}
