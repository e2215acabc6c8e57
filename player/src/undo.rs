//! The undo and redo stacks, which store the run's branch and moment before each action and before each undo.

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
    /// Pushes `there`, the branch and moment at which the visitor has acted, onto the undo stack. Clears the redo stack.
    pub(crate) fn record(&mut self, there: BranchMoment) {
        if self.done.len() == MAX_UNDO_DEPTH {
            self.done.remove(0);
        }
        self.done.push(there);
        self.undone.clear();
    }

    /// Pops the branch and moment that an undo goes to, and pushes `here` onto the redo stack.
    pub(crate) fn back(&mut self, here: BranchMoment) -> Option<BranchMoment> {
        self.done.pop().inspect(|_| self.undone.push(here))
    }

    /// Pops the branch and moment that a redo goes to, and pushes `here` onto the undo stack.
    pub(crate) fn forward(&mut self, here: BranchMoment) -> Option<BranchMoment> {
        self.undone.pop().inspect(|_| self.done.push(here))
    }

    /// The moments before `end` at which the visitor has acted, oldest first.
    pub(crate) fn actions_before(&self, end: Moment) -> impl Iterator<Item = Moment> {
        self.done.iter().map(|entry| entry.moment).filter(move |moment| moment.events < end.events)
    }

    /// Updates the undo and redo stacks after the run was replaced by a copy that has a single branch and ends at `end`. Keeps only the
    /// undo entries from before `end`, and makes them refer to the copy's branch. Clears the redo stack.
    pub(crate) fn end_at(&mut self, end: BranchMoment) {
        self.done = self.actions_before(end.moment).map(|moment| BranchMoment { moment, ..end }).collect();
        self.undone.clear();
    }

    /// Removes the undo and redo entries that refer to a deleted branch.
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

    /// Whether the visitor has acted on the cluster. Actions from before the run was reopened count too.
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
