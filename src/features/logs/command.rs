//! The commands of the log table: collapsing it and selecting cells.

use player::LogCell;

use super::{Room, State};
use crate::features::prelude::*;

commands! {
    "look", "View" {
        /// Select the last entry of the log in which a cell is selected.
        End = button("end-of-logs", "End", "Go to the end of the log").icon(icon::END);
        /// Close the card of an entry.
        CloseEntry = button("close-entry", "", "Close the entry").icon(icon::CLOSE).always();
        /// Collapse the logs to the leader's row, or expand them again. This applies to layouts that show the logs above the tools.
        Fold(bool) = button("fold-logs", "Logs", "Fold or unfold the logs").always();
        /// Select a cell.
        Choose(LogCell);
        /// The room for the table has changed.
        Resize(Room) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::End => {
                let host = player.inspection.cell.and_then(|cell| player.world().host(cell.server));
                let last =
                    host.map(|host| LogCell { server: host.id(), index: Some(host.log().last_index()) });
                player.select_cell(last);
            }
            Command::CloseEntry => player.select_cell(None),
            Command::Choose(cell) => {
                player.deselect();
                player.select_cell(Some(cell));
                screen.spare_why_not(player);
            }
            Command::Fold(is_folded) => state.fold = Some(is_folded),
            Command::Resize(room) => state.room = Some(room),
        }
    }
}
