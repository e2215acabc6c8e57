//! What the visitor looks at: a server, a message or an entry.

use raft::{LogIndex, ServerId};
use sim::MessageId;

use crate::Player;
use crate::event::PlayerEvent;

/// The server or message that the visitor looks at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selected {
    /// A server.
    Server(ServerId),
    /// A message.
    Message(MessageId),
}

/// A cell in the table of logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogCell {
    /// The server of its row.
    pub server: ServerId,
    /// The index of its column; `None` for the column with the state machine.
    pub index: Option<LogIndex>,
}

impl Player {
    /// The selected message, while it is in flight.
    pub fn selected_flight(&self) -> Option<(MessageId, &sim::Flight)> {
        let Some(Selected::Message(id)) = self.selection else { return None };
        Some((id, self.world().flight(id)?))
    }

    /// The selected server, if any.
    pub fn selected_server(&self) -> Option<ServerId> {
        match self.selection {
            Some(Selected::Server(server)) => Some(server),
            _ => None,
        }
    }

    /// Selects a server, or a message that is in flight. With `is_read`, time stands still while a message is selected.
    pub fn select(&mut self, selection: Selected, is_read: bool) {
        let is_message = matches!(selection, Selected::Message(_));
        if self.is_there(selection) {
            self.deselect();
            self.selection = Some(selection);
            self.select_cell(None);
            if is_message && is_read {
                self.hold();
            }
        }
    }

    /// Selects no server and no message.
    pub fn deselect(&mut self) {
        self.selection = None;
        self.release();
    }

    /// Selects an entry, or none. The question follows the selection again.
    pub fn select_cell(&mut self, cell: Option<LogCell>) {
        (self.cell, self.asked) = (cell, None);
        self.events.push(PlayerEvent::Selected);
    }

    /// A message is no longer selected once it is gone.
    pub(crate) fn sync_selection(&mut self) {
        if self.selection.is_some_and(|selection| !self.is_there(selection)) {
            self.deselect();
        }
    }

    fn is_there(&self, selection: Selected) -> bool {
        !matches!(selection, Selected::Message(id) if self.world().flight(id).is_none())
    }
}
