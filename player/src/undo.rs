//! Where the visitor was before each action, and before each undo.

use sim::{BranchId, Moment};

use crate::run::BranchMoment;
use crate::{Player, Scene};

/// The most actions that can be undone.
const MAX_UNDO_DEPTH: usize = 200;

#[derive(Default)]
pub(crate) struct Undo {
    done: Vec<BranchMoment>,
    undone: Vec<BranchMoment>,
}

impl Undo {
    /// Records where the visitor has acted, and clears the redo stack.
    pub(crate) fn record(&mut self, there: BranchMoment) {
        if self.done.len() == MAX_UNDO_DEPTH {
            self.done.remove(0);
        }
        self.done.push(there);
        self.undone.clear();
    }

    /// Where an undo leads. A redo returns here.
    pub(crate) fn back(&mut self, here: BranchMoment) -> Option<BranchMoment> {
        self.done.pop().inspect(|_| self.undone.push(here))
    }

    /// Where a redo leads.
    pub(crate) fn forward(&mut self, here: BranchMoment) -> Option<BranchMoment> {
        self.undone.pop().inspect(|_| self.done.push(here))
    }

    /// Where the visitor has acted before a moment, the latest action last.
    pub(crate) fn actions_before(&self, end: Moment) -> impl Iterator<Item = Moment> {
        self.done.iter().map(|entry| entry.moment).filter(move |moment| moment.events < end.events)
    }

    /// Keeps the entries for a copy of the run that has one branch, and ends here.
    pub(crate) fn end_at(&mut self, end: BranchMoment) {
        self.done = self.actions_before(end.moment).map(|moment| BranchMoment { moment, ..end }).collect();
        self.undone.clear();
    }

    /// Removes the entries of a deleted branch.
    pub(crate) fn forget(&mut self, branch: BranchId) {
        self.done.retain(|entry| entry.branch != branch);
        self.undone.retain(|entry| entry.branch != branch);
    }
}

impl Player {
    /// Whether there is anything to undo.
    pub fn can_undo(&self) -> bool {
        !self.undo.done.is_empty()
    }

    /// Whether the visitor has acted, also before the run was reopened.
    pub fn has_changed_run(&self) -> bool {
        let chronicle = self.run.chronicle();
        self.can_undo()
            || self.has_scenario() && chronicle.last_action().is_some()
            || self.scene == Scene::Welcome && chronicle.intervention().is_some()
    }

    /// Whether there is anything to redo.
    pub fn can_redo(&self) -> bool {
        !self.undo.undone.is_empty()
    }
}
