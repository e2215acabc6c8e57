//! The list of events, and the causes and effects of one of them.

pub(super) mod causes;
mod command;
mod panel;

use crate::features::prelude::*;

pub use command::Command;

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "why",
    shows: "events and their reasons",
    control: crate::control::button("open-why", "What happened", "What happened, and why")
        .help("Explain what happened"),
    pane: Pane::new(Follows::Events, |cx, on| panel::why(&cx.for_feature(), on).into())
        .unless(Player::waits_for_answer),
};

/// The state of the list of events.
#[derive(Default)]
pub struct State {
    /// How many times the visitor has clicked on the timeline or dragged it.
    drags: u32,
}

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::Dragged = event {
            self.drags = self.drags.wrapping_add(1);
        }
    }
}
