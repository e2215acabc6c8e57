//! The selected server.

mod actions;
mod aim;
mod command;
mod menu;

pub(crate) mod offers;

use crate::features::prelude::*;
use crate::features::shared::typed::Typed;

pub(crate) use actions::all_actions;
pub use aim::ActionButton;
pub(crate) use aim::target;
pub use command::{Command, ServerSetting};
pub(crate) use menu::menu;

/// The reason that is shown when a command is unavailable because no server is selected.
pub const NO_SERVER: &str = translatable("Select a server first. Click it or press its number");

/// The state of the controls that act on a server.
#[derive(Default)]
pub struct State {
    /// What is being typed in the card of the selected server.
    typed: Typed,
    aim: aim::Aim,
}

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::RunBegan | PlayerEvent::Selected = event {
            self.typed = Typed::default();
        }
    }

    fn sync(&mut self, player: &mut Player, _: &mut Screen) {
        self.aim.follow(player);
    }
}
