//! The commands for switching, renaming and deleting branches of the history.

use sim::BranchId;

use super::State;
use crate::features::prelude::*;

commands! {
    "branches", "Time" {
        /// Switch to a branch and pause at the given time. Without a time, pause at the current time, or at the end of the branch if it is
        /// shorter.
        GoTo(BranchId, Option<Time>) = button("go-to-branch", "○", "Switch to this branch");
        /// Delete a branch.
        Delete(BranchId) = button("delete-branch", "", "Delete this branch").icon(icon::CLOSE);
        /// Rename a branch.
        Rename(BranchId, String);
    }
}

impl CommandHandler<State> for Command {
    fn run(self, _: &mut State, player: &mut Player, _: &mut Screen) {
        match self {
            Command::GoTo(branch, time) => player.go_to_branch(branch, time),
            Command::Rename(branch, name) => player.rename(branch, &name),
            Command::Delete(branch) => player.delete(branch),
        }
    }
}
