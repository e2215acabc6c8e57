//! The selected message.

mod command;
mod menu;

use sim::{Endpoint, Flight};

use crate::features::prelude::*;

pub use command::Command;
pub(crate) use menu::menu;

/// The reason that is shown when a command is unavailable because no message is selected.
pub const NO_MESSAGE: &str = translatable("Select a message first. Click it or press m");
/// How much later a message arrives when the visitor delays it.
pub const EXTRA_DELAY: Duration = Duration::from_millis(20);

/// What the page remembers about the most recently selected message.
#[derive(Default)]
pub struct State {
    /// The server that gets the keyboard focus when the selected message disappears.
    pub(super) focus_next: Option<ServerId>,
    /// Whether a message was selected when the previous command finished.
    was_selected: bool,
}

impl Feature for State {
    fn begin_run(&mut self) {
        *self = State::default();
    }

    fn sync(&mut self, player: &mut Player, _: &mut Screen) {
        let flight = player.selected_flight().map(|(_, flight)| flight);
        let was_selected = std::mem::replace(&mut self.was_selected, flight.is_some());
        self.focus_next = flight.map_or(self.focus_next.filter(|_| was_selected), focus_after);
    }
}

/// The server to focus once this message is gone: its receiver, or its sender if the message is an answer to a client.
fn focus_after(flight: &Flight) -> Option<ServerId> {
    let ends = [flight.packet.to(), flight.packet.from()];
    ends.into_iter().find_map(|end| match end {
        Endpoint::Server(server) => Some(server),
        Endpoint::Client(_) => None,
    })
}
