//! Selects the operations that the chart shows, and the linearizability violations (`Contradiction`s) to mark among them.

use std::sync::Arc;

use experiment::{Asked, Contradiction};

use super::State;
use crate::features::prelude::*;

/// The maximum number of operations in the chart.
pub(crate) const MAX_SHOWN: usize = 36;

impl State {
    /// The operations that the chart shows, newest first.
    pub(super) fn shown_operations<'a>(&'a self, player: &'a Player) -> Vec<&'a Arc<Asked>> {
        let until = self.until.unwrap_or(u64::MAX);
        let all = player.run.operations().iter().rev();
        all.filter(|asked| asked.number <= until).take(MAX_SHOWN).collect()
    }

    /// The value to give `until` (the number of the chart's last operation) so that the chart shows the previous page of operations. `None`
    /// if there are no older operations.
    pub(super) fn earlier_operation(&self, player: &Player) -> Option<u64> {
        let first = self.shown_operations(player).iter().map(|asked| asked.number).min()?;
        let mut all = player.run.operations().iter();
        all.any(|asked| asked.number < first).then(|| first - 1)
    }

    /// The linearizability violations up to the current moment. If the visitor is stepping through a later violation on this branch, that
    /// violation is included too.
    pub(super) fn contradictions<'a>(&'a self, player: &'a Player) -> Vec<&'a Arc<Contradiction>> {
        let here = player.run.operations().contradictions();
        let is_ahead = |contradiction: &Contradiction| {
            player.run.moment() < contradiction.moment && contradiction.moment <= player.run.end()
        };
        let followed = self.followed.as_ref().filter(|(branch, _)| *branch == player.run.branch().id());
        let ahead = followed.map(|(_, contradiction)| contradiction).filter(|ahead| is_ahead(ahead));
        here.iter().chain(ahead).collect()
    }
}
