//! The question about what has not happened.

mod command;
mod panel;
mod question;

use scenario::Question;

use crate::features::prelude::*;

pub use command::Command;

/// What the visitor asks.
#[derive(Default)]
pub struct State {
    /// The visitor's question; `None` asks about the selected server or entry.
    asked: Option<Question>,
}

impl Feature for State {
    fn hear(&mut self, cue: &Cue, _: &mut Player, _: &mut Screen) {
        if let Cue::RunBegan | Cue::Selected = cue {
            // The question follows the selection again.
            self.asked = None;
        }
    }
}

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "why-not",
    shows: "reasons why something has not happened",
    control: crate::control::button("open-why-not", "Why not?", "Why not?")
        .help("Explain why something has not happened")
        .keys(&["w"]),
    is_wide: false,
    pane: Pane::new(Follows::Events, |hall, on| panel::why_not(&hall.enter(), on).into())
        .unless(Player::waits_for_answer),
};
