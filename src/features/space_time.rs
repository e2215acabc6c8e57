//! The space–time diagram: a lane for each server, with time from left to right.

mod command;
mod diagram;
mod drawing;
pub(crate) mod panel;
mod state;
mod words;

use crate::features::prelude::*;
use crate::features::shared::pane::Drawing;

pub use command::Command;
pub use state::{Pixel, State};

pub(super) const PANEL: PanelEntry = PanelEntry {
    name: "space-time",
    shows: "messages between servers, with time from left to right",
    tab: "History",
    control: crate::control::button("open-space-time", "Space–time", "Space–time diagram")
        .help("Show messages between servers over time")
        .keys(&["S"]),
    is_wide: false,
    pane: Pane::new(Follows::Time, |hall, on| Drawing::Moving(Box::new(panel::view(&hall.enter(), on))))
        .unless(Player::waits_for_answer),
};
