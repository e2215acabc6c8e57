//! The code that embeds the playground.

mod command;
pub(crate) mod dialog;
pub mod snippet;
mod start;
pub mod wish;

use crate::features::prelude::*;

use start::Finding;
use wish::EmbedWish;

pub use command::Command;

const DIALOG: &str = "embed";

/// The dialog and its settings.
#[derive(Default)]
pub struct State {
    /// The settings.
    wish: EmbedWish,
    /// What is known about the starting moment, while the dialog is open.
    found: Option<Finding>,
}

impl Feature for State {
    fn view(&self, hall: &Hall, on: &Callback<crate::features::Command>) -> Html {
        dialog::embed(&hall.enter(), on)
    }

    fn follow(&mut self, _: &Player, screen: &mut Screen) {
        self.found.take_if(|_| !screen.has_dialog(DIALOG));
    }

    fn pass(&mut self, _: u64, _: &mut Player, screen: &mut Screen) {
        self.go_on_to_start(screen);
    }

    fn is_busy(&self) -> bool {
        matches!(self.found, Some(Finding::Underway(..)))
    }
}
