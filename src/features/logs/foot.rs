//! Computes the height that the table of logs needs in addition to its rows (one per server). This applies in free play and while the tools
//! are open. For lessons, the `plan` module computes the height.

use scenario::Symbol;

use super::copies::copies;
use super::{pointers, steps};
use crate::features::prelude::*;

/// The height that the table of logs needs in addition to its rows (one per server), measured in lines of text. This includes the footer
/// below the table, and the labels that point into the logs to show Raft variables such as commitIndex.
pub(super) fn lines(cx: &ViewContext) -> usize {
    let player = cx.player;
    let is_foot_empty = || {
        !player.shows(Symbol::Matches)
            && steps::reason(player).is_none()
            && copies(player, cx.screen).is_none()
    };
    match (lines_below(player, cx.screen), pointers::height(&steps::pointers(cx))) {
        // If the footer's only line has nothing to show, the labels for Raft variables (`pointers`) can use its space.
        (1, height @ 1..) if is_foot_empty() => height,
        (below, height) => below + height,
    }
}

/// How many lines of text to reserve below the logs. The space holds either a table that the lesson asks for (of disks or of serial
/// numbers), or the count of servers that have the highlighted entry.
fn lines_below(player: &Player, screen: &Screen) -> usize {
    match () {
        () if screen.detail(player) == Detail::Values => 0,
        () if player.shows(Symbol::Disks) => 4,
        () if player.shows(Symbol::Serials) => 2,
        () => super::roster::lines(player),
    }
}
