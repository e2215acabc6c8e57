//! The names of branches. A run keeps them in English, because links and files have them.

use language::{lesson_line, tr, translatable, translated};

use crate::Experiment;

/// The name of a branch that repeats the faults around a log.
pub(crate) const CORRECT_RAFT: &str = translatable("correct Raft");

/// The name of a branch in the installed language, if the program has given it.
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
