//! The branches of the history.

mod command;
pub(crate) mod side_by_side;

use crate::features::prelude::*;

pub use command::Command;

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "compare",
    shows: "two branches side by side",
    tab: "History",
    control: crate::control::button("open-compare", "Compare", "Branch comparison")
        .help("Compare two branches"),
    is_wide: false,
    pane: Pane::new(Follows::Time, |hall, on| side_by_side::compared(hall, on).into())
        .unless(Player::waits_for_answer),
};

/// It remembers nothing.
#[derive(Default)]
pub struct State;

impl Feature for State {}
