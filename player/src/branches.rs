//! Switches to, renames and deletes the branches of a run's history. Also implements undo and redo.

mod compare;
mod without;

use experiment::Destination;
use language::tr;
use raft::Time;
use sim::{Branch, BranchError, BranchId, Target};

use crate::run::BranchMoment;
use crate::undo::Undo;
use crate::{Player, text};

pub use compare::BranchComparison;
pub use without::NO_FLAW;

impl Player {
    /// Returns to the moment before the visitor's latest action.
    pub fn undo(&mut self) {
        self.undo_or_redo(Undo::back);
    }

    /// Returns to the moment before the latest undo.
    pub fn redo(&mut self) {
        self.undo_or_redo(Undo::forward);
    }

    fn undo_or_redo(&mut self, pop: fn(&mut Undo, BranchMoment) -> Option<BranchMoment>) {
        self.stop();
        let here = self.here();
        if let Some(BranchMoment { branch, moment }) = pop(&mut self.undo, here) {
            self.go(Destination::On(branch, Target::Moment(moment)));
        }
    }

    /// The name of a branch as the visitor reads it, or an empty string if the branch doesn't exist. Links and the API have another name
    /// for a branch that is named after an action: the action's statement in the scenario language.
    pub fn branch_name(&self, branch: BranchId) -> String {
        let Some(branch) = self.branch(branch) else { return String::new() };
        match experiment::naming_action(branch).map(text::action) {
            Some(action) => tr!("{action} instead"),
            None => experiment::translated_branch_name(branch.name()),
        }
    }

    /// Switches to another branch at `time`. If `time` is `None`, the current virtual time is kept, provided that the branch forked before
    /// then. Otherwise this goes to the end of the branch.
    pub fn go_to_branch(&mut self, branch: BranchId, time: Option<Time>) {
        let now = self.world().now();
        let has_parted = self.branch(branch).is_some_and(|branch| branch.fork().at < now);
        let target = match time.or(has_parted.then_some(now)) {
            Some(time) => Target::Time(time),
            None => Target::End,
        };
        self.go(Destination::On(branch, target));
    }

    fn branch(&self, branch: BranchId) -> Option<&Branch> {
        self.run.history().branches().iter().find(|known| known.id() == branch)
    }

    /// Renames a branch, or reports why that is not possible.
    pub fn rename(&mut self, branch: BranchId, name: &str) {
        let name = name.trim();
        if !name.is_empty()
            && name != self.branch_name(branch)
            && let Err(error) = self.run.rename(branch, name)
        {
            self.notify(self.refusal_of(error));
        }
    }

    /// Deletes a branch, or reports why that is not possible.
    pub fn delete(&mut self, branch: BranchId) {
        if let Err(error) = self.run.delete(branch) {
            return self.notify(self.refusal_of(error));
        }
        self.undo.forget(branch);
        self.branches.take_if(|compare| compare.branches[1] == branch);
    }

    fn refusal_of(&self, error: BranchError) -> String {
        let name = |branch| format!("“{}”", self.branch_name(branch));
        match error {
            BranchError::CursorIsThere(branch) => {
                tr!("Can't delete {}, because it is open. Switch to another branch first", name(branch))
            }
            BranchError::HasBranch { branch, child } => {
                tr!("{} branches off from {}. Delete that branch first", name(child), name(branch))
            }
            error => error.to_string(),
        }
    }
}
