//! The question about what has not happened.

mod command;
mod panel;
mod question;

use crate::features::prelude::*;

pub use command::Command;

/// The player keeps the question, because links contain it.
#[derive(Default)]
pub struct State;

impl Feature for State {}

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "why-not",
    shows: "reasons why something has not happened",
    tab: "Reasons",
    control: crate::control::button("open-why-not", "Why not?", "Why not?")
        .help("Explain why something has not happened")
        .keys(&["w"]),
    is_wide: false,
    pane: Pane::new(Follows::Events, |hall, on| panel::why_not(&hall.enter(), on).into())
        .unless(Player::waits_for_answer),
};
