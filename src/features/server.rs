//! The selected server.

mod actions;
mod card;
mod command;
mod followers;

pub(crate) mod offers;

use crate::features::prelude::*;
use crate::features::shared::typed::Typed;

pub(crate) use actions::{common_actions, has_short_menu};
pub(crate) use card::{menu, panel};
pub use command::{Command, ServerSetting};

/// The reason that is shown when a command is unavailable because no server is selected.
pub const NO_SERVER: &str = translatable("Select a server first. Click it or press its number");

/// What is being typed in the card of the selected server.
#[derive(Default)]
pub struct State(Typed);

impl Feature for State {
    fn on_event(&mut self, event: &PlayerEvent, _: &mut Player, _: &mut Screen) {
        if let PlayerEvent::RunBegan | PlayerEvent::Selected = event {
            *self = State::default();
        }
    }
}
