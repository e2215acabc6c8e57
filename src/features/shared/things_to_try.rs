//! What the narrator needs of the things to try. Their list is the part `tries`.

use experiment::Feat;

use crate::features::prelude::*;

pub(crate) fn title(feat: Feat) -> &'static str {
    translatable(match feat {
        Feat::Commit => "Commit a write",
        Feat::NewLeader => "Replace a crashed leader",
        Feat::TwoLeaders => "Have two leaders at once",
        Feat::Overwritten => "Get a write overwritten",
        Feat::SplitVote => "Split the vote",
        Feat::CannotWin => "Start a candidate that can't win",
        Feat::CrashAll => "Crash all servers, and lose nothing",
        Feat::Deposed => "Let a returning server depose the leader",
        Feat::RunsTwice => "Make one request run twice",
        Feat::FigureEight => "Overwrite an entry that a majority has",
        Feat::LostWrite => "Lose a confirmed write",
        _ => "Read a stale value",
    })
}

/// The one whose hint the visitor has opened, or else the first, unless it is ticked off.
pub(crate) fn next_try(cx: &ViewContext) -> Option<Feat> {
    let ticks = cx.screen.ticks(cx.player);
    cx.player
        .things_to_try
        .chosen
        .into_iter()
        .chain(Feat::ALL.iter().copied())
        .find(|feat| !ticks.contains(*feat))
}
