//! The commands of the log table: scrolling, collapsing and selecting cells.

use player::LogCell;

use super::{LogView, State};
use crate::features::prelude::*;

commands! {
    "look", "View" {
        /// Scroll to the end of the logs and stay there.
        End = button("end-of-logs", "End", "Scroll to the end of the logs").icon(icon::END);
        /// Close the card of an entry.
        CloseEntry = button("close-entry", "", "Close the entry").icon(icon::CLOSE).always();
        /// Collapse the logs to the leader's row, or expand them again. This applies to layouts that show the logs above the tools.
        Fold(bool) = button("fold-logs", "Logs", "Fold or unfold the logs").always();
        /// Select a cell.
        Choose(LogCell);
        /// The logs were scrolled, or their width has changed.
        Scroll(LogView) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::End => {
                state.is_scrolled_back = false;
                player.select_cell(None);
            }
            Command::CloseEntry => player.select_cell(None),
            Command::Choose(cell) => {
                // The inspector shows only one card at a time, so close the card of the selected server or message.
                if screen.detail(player) != Detail::Tools {
                    player.deselect();
                }
                player.select_cell(Some(cell));
            }
            Command::Fold(is_folded) => state.fold = Some(is_folded),
            Command::Scroll(view) => *state = LogView { fold: state.fold, ..view },
        }
    }
}
