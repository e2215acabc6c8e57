//! Comparing the current branch with another one.

use experiment::{Comparison, Destination, Experiment};
use sim::{BranchError, BranchId};

use crate::Player;
use crate::run::MAX_EVENTS_PER_FRAME;

/// A side-by-side comparison of the current branch and another branch, both at the same virtual time.
pub struct BranchComparison {
    /// The current branch and the other one.
    pub branches: [BranchId; 2],
    /// What has happened on each of the two branches since they split.
    pub found: Comparison,
    /// A second copy of the run, which shows the other branch at the current time. If that branch ends earlier, the copy is at the branch's
    /// end.
    pub second: Experiment,
    /// Updates the comparison. This is a function pointer so that the comparison code stays out of the page's main bundle.
    sync: fn(&mut Player),
}

/// The most events to replay when looking for the first difference.
const MAX_EVENTS: u64 = 20_000;

impl BranchComparison {
    fn new(run: &Experiment, other: BranchId) -> Result<BranchComparison, BranchError> {
        let shown = run.branch().id();
        let found = run.compare(shown, other, MAX_EVENTS)?;
        let mut compare = BranchComparison {
            branches: [shown, other],
            found,
            second: run.beside(other)?,
            sync: Player::move_second_cursor,
        };
        compare.second.go_on(MAX_EVENTS_PER_FRAME);
        Ok(compare)
    }
}

impl Player {
    /// The comparison with another branch, if there is one.
    pub fn comparison(&self) -> Option<&BranchComparison> {
        self.branches.as_deref()
    }

    /// Compares a branch with the current one, or stops comparing.
    pub fn compare_with(&mut self, other: Option<BranchId>) {
        match other.map(|other| BranchComparison::new(&self.run, other)).transpose() {
            Ok(compare) => self.branches = compare.map(Box::new),
            Err(error) => self.notify(error.to_string()),
        }
    }

    /// Keeps the comparison up to date, if there is one.
    pub(crate) fn sync_comparison(&mut self) {
        if let Some(compare) = &self.branches {
            (compare.sync)(self);
        }
    }

    /// Moves the compared branch (`second`) to the main run's current time. If the visitor has switched branches, starts a new comparison
    /// for the branch that is shown.
    fn move_second_cursor(&mut self) {
        let is_playing = self.is_playing();
        let Some(compare) = &mut self.branches else {
            return;
        };
        let shown = self.run.branch().id();
        if compare.branches[0] != shown {
            let [was_shown, other] = compare.branches;
            self.branches = None;
            // If the visitor switched to the compared branch, the two branches swap places.
            let other = if other == shown { was_shown } else { other };
            return self.compare_with(Some(other));
        }
        let now = self.run.moment().at;
        if compare.second.moment().at != now && compare.second.set_out(Destination::Time(now)).is_ok() {
            compare.second.go_on(MAX_EVENTS_PER_FRAME);
        }
        // If no difference was found yet, one may still appear as the branch grows. During playback, wait until the branch has grown by a
        // quarter before searching again. All searches together then cost only a few times as much as the last search.
        let (known, all) = (compare.found.events[0], self.run.end().events - compare.found.parted.events);
        let is_due = known + known / 4 < all || !is_playing && known < all;
        if compare.found.difference.is_none()
            && is_due
            && let Ok(found) = self.run.compare(shown, compare.branches[1], MAX_EVENTS)
        {
            compare.found = found;
        }
    }
}
