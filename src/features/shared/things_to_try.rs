//! Tracks the visitor's progress on the “things to try” checklist. The narrator (the text that describes the run) suggests the next item,
//! and the feature `tries` shows the list.

use experiment::{Feat, Feats};

use crate::features::prelude::*;

/// The checklist items that the visitor has completed. They are stored outside the run, so that they survive starting a new run.
#[derive(Default)]
pub(crate) struct Ticks {
    /// The items completed in an embedded playground. On the site, they are saved with the learning progress instead.
    in_embed: Feats,
    /// The items that the current run had completed at the previous `update`.
    seen: Feats,
}

impl Ticks {
    /// All checklist items that the visitor has completed.
    pub(crate) fn all(&self, player: &Player, screen: &Screen) -> Feats {
        if screen.location.site.is_some() { player.progress.tried } else { self.in_embed }
    }

    /// Checks off the items that the visitor has just completed in free play.
    pub(in crate::features) fn update(&mut self, player: &mut Player, screen: &mut Screen) {
        let feats = player.feats();
        let is_own_run = player.is_free_play() && !player.is_demonstrating();
        if !is_own_run || std::mem::replace(&mut self.seen, feats) == feats {
            return;
        }
        let ticks = self.all(player, screen).union(feats);
        if screen.location.site.is_none() {
            self.in_embed = ticks;
        } else if std::mem::replace(&mut player.progress.tried, ticks) != ticks {
            screen.save_progress();
        }
    }
}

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

/// The first checklist item that isn't completed. The `chosen` item, whose hint the visitor has opened, takes priority.
pub(crate) fn next_try(chosen: Option<Feat>, cx: &ViewContext) -> Option<Feat> {
    chosen.into_iter().chain(Feat::ALL.iter().copied()).find(|feat| !cx.ticks().contains(*feat))
}
