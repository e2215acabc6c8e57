//! The parts of the log table that are only needed to illustrate the steps of a scenario. They are in the same lazily loaded chunk as the
//! lessons, so free play doesn't load them.

use player::Pointer;
use player::argument::Argument;

use super::columns::Column;
use super::marks::{self, Grid};
use super::matches::{self, Matches};
use super::pointers;
use super::reasons::{self, Reason};
use crate::features::prelude::*;

struct Parts {
    pointers: fn(&Player) -> Vec<Pointer>,
    line_of_pointers: fn(&[Pointer], ServerId, &[Column]) -> Option<Html>,
    reason: fn(&Player) -> Option<Reason>,
    matches: fn(&Player, &[Column]) -> Option<Matches>,
    marks: fn(&Argument, Grid<'_>) -> Option<Html>,
}

player::linked! {
    static PARTS: &'static Parts = &Parts {
        pointers: Player::pointers,
        line_of_pointers: pointers::line,
        reason: reasons::reason,
        matches: matches::matches,
        marks: marks::foot,
    };
    fn parts();
    /// Registers the lazily loaded code that annotates the log table for a scenario's steps.
    pub(crate) fn link_steps();
}

/// The labels for Raft variables, such as commitIndex, that the current step shows below the logs. There are no such labels while the table
/// shows only what one server knows, because the table's margin then shows the leader's matchIndex and nextIndex.
pub(super) fn pointers(cx: &ViewContext) -> Vec<Pointer> {
    let parts = parts().filter(|_| cx.player.inspection.sight.is_none());
    parts.map(|parts| (parts.pointers)(cx.player)).unwrap_or_default()
}

pub(super) fn line_of_pointers(pointers: &[Pointer], server: ServerId, columns: &[Column]) -> Option<Html> {
    (parts()?.line_of_pointers)(pointers, server, columns)
}

pub(super) fn reason(player: &Player) -> Option<Reason> {
    (parts()?.reason)(player)
}

pub(super) fn matches(player: &Player, columns: &[Column]) -> Option<Matches> {
    (parts()?.matches)(player, columns)
}

pub(super) fn marks(argument: &Argument, grid: Grid<'_>) -> Option<Html> {
    (parts()?.marks)(argument, grid)
}
