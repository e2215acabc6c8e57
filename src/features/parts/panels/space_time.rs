//! The space–time diagram: a lane for each server, with time from left to right.

mod captions;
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

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "space-time",
    shows: "messages between servers, with time from left to right",
    control: crate::control::button(
        "open-space-time",
        translatable("Messages"),
        translatable("Messages in a space–time diagram"),
    )
    .help(translatable("Show messages between servers over time"))
    .keys(&["S"]),
    pane: Pane::lazy(Follows::Time, LazyFeature::SpaceTime).unless(Player::waits_for_answer),
};

fn draw_panel(cx: &ViewContext, on: &Callback<crate::features::Command>) -> Drawing {
    Drawing::Moving(Box::new(panel::view(&cx.for_feature(), on)))
}
