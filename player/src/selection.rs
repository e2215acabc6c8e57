//! The visitor's selection: a server, a message or an entry.

use std::rc::Rc;

use raft::{LogIndex, ServerId};
use sim::MessageId;

use crate::Player;
use crate::event::PlayerEvent;
use crate::explain::sight::Sight;
use crate::explain::spotlight::Spotlight;

/// What the visitor has selected or asked about in the run.
#[derive(Default)]
pub struct Inspection {
    pub(crate) selection: Option<Selected>,
    /// What is open for the selected server, message or cell.
    pub opened: Opened,
    /// The selected cell in the table of logs.
    pub cell: Option<LogCell>,
    /// The question that the visitor has chosen in the *Why not?* panel. If `None`, the panel uses a question about the selection.
    pub asked: Option<scenario::Question>,
    /// The event or the broken guarantee that is being explained.
    pub spotlight: Spotlight,
    /// Whether each server stands beside its log, as in a lesson on a phone. That picture has no room for a card's `sight`.
    pub is_in_rows: bool,
    /// What the selected server knows about the cluster. Set while the picture shows that server's point of view instead of the real state.
    pub sight: Option<Rc<Sight>>,
}

/// The server or message that the visitor has selected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selected {
    /// A server, whether it is running or crashed.
    Server(ServerId),
    /// A message that is in flight.
    Message(MessageId),
}

/// What the page shows about the selection.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Opened {
    /// Nothing. The selection is only outlined, and shortcuts and tools apply to it.
    #[default]
    Nothing,
    /// A small menu of actions beside it.
    Menu,
    /// A card with its details.
    Card,
}

/// A cell in the table of logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogCell {
    /// The server whose row contains the cell.
    pub server: ServerId,
    /// The log index of the cell's column; `None` for the column with the state machine.
    pub index: Option<LogIndex>,
}

impl Player {
    /// The selected message, while it is in flight.
    pub fn selected_flight(&self) -> Option<(MessageId, &sim::Flight)> {
        let Some(Selected::Message(id)) = self.inspection.selection else { return None };
        Some((id, self.world().flight(id)?))
    }

    /// The selected server, if any.
    pub fn selected_server(&self) -> Option<ServerId> {
        match self.inspection.selection {
            Some(Selected::Server(server)) => Some(server),
            _ => None,
        }
    }

    /// The simulated machine on which the selected server runs.
    pub fn selected_host(&self) -> Option<&sim::Host> {
        self.world().host(self.selected_server()?)
    }

    /// Selects a server, or a message that is in flight, and opens its card. If `holds_time` is true, playback pauses until the selection is cleared.
    pub fn select(&mut self, selection: Selected, holds_time: bool) {
        if self.is_there(selection) {
            self.deselect();
            self.inspection.selection = Some(selection);
            self.select_cell(None);
            self.inspection.opened = Opened::Card;
            if holds_time {
                self.hold();
            }
        }
    }

    /// Closes the menu or the card, but keeps the selection.
    pub fn close_menu_or_card(&mut self) {
        self.inspection.opened = Opened::Nothing;
        self.release();
    }

    /// Whether playback only waits for a menu to close.
    fn waits_for_menu(&self) -> bool {
        self.is_held() && self.inspection.opened == Opened::Menu
    }

    /// Whether the playback row and the headline look as they do during playback.
    pub fn looks_playing(&self) -> bool {
        self.is_playing() || self.waits_for_menu()
    }

    /// Whether the page offers *Pause* instead of *Play*.
    pub fn can_pause(&self) -> bool {
        self.is_moving() || self.waits_for_menu()
    }

    /// Clears the selected server or message.
    pub fn deselect(&mut self) {
        self.inspection.selection = None;
        self.playback.decision = None;
        self.release();
    }

    /// Selects a log cell, or deselects the cell if `cell` is `None`. Also clears the question that was chosen in the *Why not?* panel, so
    /// that the panel asks about the selection again.
    pub fn select_cell(&mut self, cell: Option<LogCell>) {
        (self.inspection.cell, self.inspection.asked) = (cell, None);
        if cell.is_some() {
            self.inspection.opened = Opened::Card;
        }
        self.events.push(PlayerEvent::Selected);
    }

    /// Updates the selection. While a card shows a server's decision, that server is selected, until the run moves to another moment. A
    /// message is deselected once it is no longer in flight.
    pub(crate) fn sync_selection(&mut self) {
        if let Some(decision) = self.playback.decision
            && !self.is_under_way()
        {
            if decision == self.here() && !self.is_playing() {
                self.inspection.selection =
                    self.run.last_decision().map(|(_, server)| Selected::Server(server));
                (self.inspection.cell, self.inspection.opened) = (None, Opened::Card);
            } else {
                self.deselect();
            }
        }
        if self.inspection.selection.is_some_and(|selection| !self.is_there(selection)) {
            self.deselect();
        }
    }

    fn is_there(&self, selection: Selected) -> bool {
        !matches!(selection, Selected::Message(id) if self.world().flight(id).is_none())
    }
}
