//! Which things to try the visitor has ticked off. The narrator suggests the next one, and the part `tries` lists them.

use experiment::{Feat, Feats};

use crate::features::prelude::*;

/// Remembers the things to try that have succeeded, because a new run forgets them.
#[derive(Default)]
pub(crate) struct Ticks {
    /// What has succeeded in an embedded playground. The site keeps that in the stored progress instead.
    in_embed: Feats,
    /// What had succeeded in the run at the previous update.
    seen: Feats,
}

impl Ticks {
    /// The things to try that are ticked off.
    pub(crate) fn all(&self, player: &Player, screen: &Screen) -> Feats {
        if screen.location.site.is_some() { player.progress.tried } else { self.in_embed }
    }

    /// Ticks off what has just succeeded in the visitor's own run.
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

/// The first thing to try that isn't ticked off. The `chosen` one, whose hint the visitor has opened, comes before the others.
pub(crate) fn next_try(chosen: Option<Feat>, cx: &ViewContext) -> Option<Feat> {
    chosen.into_iter().chain(Feat::ALL.iter().copied()).find(|feat| !cx.ticks().contains(*feat))
}
