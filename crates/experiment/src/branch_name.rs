//! Translates branch names for display. The names are stored in English, because shared links and saved files contain them.

use language::{lesson_line, tr, translatable, translated};

use crate::Experiment;

/// The name of the branch on which a correct Raft implementation faces the same faults as the servers in an imported log.
pub(crate) const CORRECT_RAFT: &str = translatable("correct Raft");

/// Translates a branch name into the current language, if the playground generated the name.
#[must_use]
pub fn translated_branch_name(name: &str) -> String {
    if let Some(action) = name.strip_suffix(" instead") {
        tr!("{action} instead")
    } else if let Some(flaws) = name.strip_prefix("without ") {
        tr!("without {flaws}")
    } else if name == Experiment::FIRST_BRANCH || name == CORRECT_RAFT {
        translated(name).to_owned()
    } else {
        lesson_line(name)
    }
}
