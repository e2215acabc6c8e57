//! The height that the logs need besides their rows, in free play and beside the tools. A lesson has its `plan`.

use scenario::Symbol;

use super::copies::copies;
use super::{pointers, steps};
use crate::features::prelude::*;

/// How many lines the logs need besides their rows: those below them, and those for the pointers of this step.
pub(super) fn lines(cx: &ViewContext) -> usize {
    let player = cx.player;
    let is_foot_empty = || {
        !player.shows(Symbol::Matches)
            && steps::reason(player).is_none()
            && copies(player, cx.screen).is_none()
    };
    match (lines_below(player, cx.screen), pointers::height(&steps::pointers(cx))) {
        // Pointers take the line of a tally that isn't there.
        (1, height @ 1..) if is_foot_empty() => height,
        (below, height) => below + height,
    }
}

/// How many lines to keep free below the logs: for the lesson's table, or else for the tally.
fn lines_below(player: &Player, screen: &Screen) -> usize {
    match () {
        () if screen.detail(player) == Detail::Values => 0,
        () if player.shows(Symbol::Disks) => 4,
        () if player.shows(Symbol::Serials) => 2,
        () => super::roster::lines(player),
    }
}
