//! Sentences for a scenario's `say` and `ask` lines, and for its failed expectations.

use language::{lesson_line, translated};

use super::{Sentence, Weight, plain};
use crate::{Failure, Line};

/// The text of a `say` or `ask` line; none for any other line.
#[must_use]
pub fn narrate_line(line: &Line) -> Option<Sentence> {
    let prose = line.statement.prose()?;
    Some(Sentence { weight: Weight::Said, ..plain(lesson_line(prose.as_str()), "") })
}

/// A sentence about an expectation that failed.
#[must_use]
pub fn narrate_failure(failure: &Failure) -> Sentence {
    let sentence = plain(translated("The scenario stops: an expectation failed"), format!("{failure}."));
    Sentence { weight: Weight::Broken, ..sentence }
}
