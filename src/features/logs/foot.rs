//! Computes the height that the logs need in addition to their rows, in free play or while the tools are open. The `plan` module does the
//! same for lessons.

use scenario::Symbol;

use super::copies::copies;
use super::{pointers, steps};
use crate::features::prelude::*;

/// How many lines the logs need in addition to their rows: the lines below the table, plus the lines for the current step's pointers.
pub(super) fn lines(cx: &ViewContext) -> usize {
    let player = cx.player;
    let is_foot_empty = || {
        !player.shows(Symbol::Matches)
            && steps::reason(player).is_none()
            && copies(player, cx.screen).is_none()
    };
    match (lines_below(player, cx.screen), pointers::height(&steps::pointers(cx))) {
        // If the line below the logs has nothing to show, the pointers can use its space.
        (1, height @ 1..) if is_foot_empty() => height,
        (below, height) => below + height,
    }
}

/// How many lines to reserve below the logs, either for the table that a lesson asks for, or for the number of copies.
fn lines_below(player: &Player, screen: &Screen) -> usize {
    match () {
        () if screen.detail(player) == Detail::Values => 0,
        () if player.shows(Symbol::Disks) => 4,
        () if player.shows(Symbol::Serials) => 2,
        () => super::roster::lines(player),
    }
}
