//! Where the visitor was before each action, and before each undo.

use sim::BranchId;

use crate::Player;
use crate::run::Spot;

/// The most actions that can be undone.
const MAX_UNDONE: usize = 200;

#[derive(Default)]
pub(crate) struct Undo {
    done: Vec<Spot>,
    undone: Vec<Spot>,
}

impl Undo {
    /// The visitor has acted there.
    pub(crate) fn did(&mut self, there: Spot) {
        if self.done.len() == MAX_UNDONE {
            self.done.remove(0);
        }
        self.done.push(there);
        self.undone.clear();
    }

    /// Where an undo leads. A redo returns here.
    pub(crate) fn back(&mut self, here: Spot) -> Option<Spot> {
        self.done.pop().inspect(|_| self.undone.push(here))
    }

    /// Where a redo leads.
    pub(crate) fn forward(&mut self, here: Spot) -> Option<Spot> {
        self.undone.pop().inspect(|_| self.done.push(here))
    }

    /// A branch was deleted.
    pub(crate) fn forget(&mut self, branch: BranchId) {
        self.done.retain(|spot| spot.branch != branch);
        self.undone.retain(|spot| spot.branch != branch);
    }
}

impl Player {
    /// Whether there is anything to undo.
    pub fn can_undo(&self) -> bool {
        !self.undo.done.is_empty()
    }

    /// Whether there is anything to redo.
    pub fn can_redo(&self) -> bool {
        !self.undo.undone.is_empty()
    }
}
