//! The selected message.

mod command;

use sim::{Endpoint, Flight};

use crate::features::prelude::*;

pub use command::Command;

/// Why a command is unavailable while no message is selected.
pub const NO_MESSAGE: &str = translatable("Select a message first. Click it or press m");
/// The extra time of a delayed message.
pub const EXTRA_DELAY: Duration = Duration::from_millis(20);

/// What is known about the message that was selected last.
#[derive(Default)]
pub struct State {
    /// Where the focus goes when the selected message is gone.
    pub(super) focus_next: Option<ServerId>,
    /// Whether a message was selected after the previous command.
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

/// The receiver of a message; for an answer to a client, its sender.
fn focus_after(flight: &Flight) -> Option<ServerId> {
    let ends = [flight.packet.to(), flight.packet.from()];
    ends.into_iter().find_map(|end| match end {
        Endpoint::Server(server) => Some(server),
        Endpoint::Client(_) => None,
    })
}
