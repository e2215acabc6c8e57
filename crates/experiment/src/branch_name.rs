//! Translates branch names for display. The names are stored in English, because shared links and saved files contain them.

use language::{lesson_line, tr, translatable, translated};

use scenario::Instruction;
use sim::{Action, Branch};

/// The name of the branch on which a run begins.
pub(crate) const FIRST: &str = translatable("the first run");

/// The name of the branch on which a correct Raft implementation faces the same faults as the servers in an imported log.
pub(crate) const CORRECT_RAFT: &str = translatable("correct Raft");

/// The name of a branch that `action` has started.
pub(crate) fn named_after(action: &Action) -> String {
    format!("{} instead", Instruction::from(action))
}

/// The action that a branch is named after. `None` if the branch has been given another name.
#[must_use]
pub fn naming_action(branch: &Branch) -> Option<&Action> {
    let action = &branch.actions().first()?.action;
    named_after(action).chars().take(Branch::LONGEST_NAME).eq(branch.name().chars()).then_some(action)
}

/// Translates a branch name into the current language, if the playground generated the name.
#[must_use]
pub fn translated_branch_name(name: &str) -> String {
    if let Some(action) = name.strip_suffix(" instead") {
        tr!("{action} instead")
    } else if let Some(flaws) = name.strip_prefix("without ") {
        tr!("without {flaws}")
    } else if name == FIRST || name == CORRECT_RAFT {
        translated(name).to_owned()
    } else {
        lesson_line(name)
    }
}
