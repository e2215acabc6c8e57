//! Finds the troubles at a time. The logs of a month may have tens of thousands.

use crate::model::{Episode, EpisodeKind};
use crate::time::{MINUTE, Millis};

/// Most troubles are shorter.
const SHORT: Millis = 5 * MINUTE;

/// All episodes but leaders, gaps and elections.
#[derive(Default)]
pub(super) struct TroubleIndex {
    /// In the order of time.
    pub(super) all: Vec<Episode>,
    /// The indexes in `all` of the long troubles.
    long: Vec<usize>,
    /// The additions and removals, which last.
    pub(super) changes: Vec<Episode>,
}

impl TroubleIndex {
    pub(super) fn new(mut all: Vec<Episode>) -> TroubleIndex {
        all.sort_by_key(|episode| episode.from);
        let long = (0..all.len()).filter(|index| SHORT < all[*index].perhaps_to - all[*index].from).collect();
        let is_change =
            |episode: &&Episode| matches!(episode.kind, EpisodeKind::Joins | EpisodeKind::Removed);
        TroubleIndex { changes: all.iter().filter(is_change).cloned().collect(), all, long }
    }

    /// The troubles that may overlap a time range, in order.
    pub(super) fn between(&self, from: Millis, to: Millis) -> Vec<&Episode> {
        let first = self.all.partition_point(|episode| episode.from < from - SHORT);
        let long = self.long.iter().take_while(|index| **index < first).map(|index| &self.all[*index]);
        let all = long.chain(&self.all[first..]).take_while(|episode| episode.from <= to);
        all.filter(|episode| from <= episode.perhaps_to).collect()
    }

    /// The first trouble of a server and a kind that is proven within a time range.
    pub(super) fn find(
        &self,
        kind: EpisodeKind,
        server: usize,
        from: Millis,
        to: Millis,
    ) -> Option<&Episode> {
        let is_it =
            |episode: &&Episode| (episode.kind, episode.server) == (kind, Some(server)) && from <= episode.to;
        self.between(from, to).into_iter().find(is_it)
    }
}
